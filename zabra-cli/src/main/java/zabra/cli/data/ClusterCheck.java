package zabra.cli.data;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import zabra.cli.terminal.Report;
import zabra.cli.terminal.TerminalWriter;
import zabra.json.JsonObject;
import zabra.protocol.Printable;
import zabra.recovery.Clusters;

/** Names the clusters of the backup and of the server, and warns if they differ. */
record ClusterCheck(Report report, Clusters clusters) {
    /** The first line of a restore. */
    void begin() {
        if (clusters.differ()) {
            warn();
        } else if (!clusters.source().isEmpty() && clusters.source().equals(clusters.server())) {
            report.say(
                    "The backup and this server belong to the cluster " + clusters.server() + ".");
        } else if (!clusters.source().isEmpty() || !clusters.server().isEmpty()) {
            report.say(
                    "The backup "
                            + name(clusters.source())
                            + ", and this server "
                            + name(clusters.server())
                            + ".");
        }
    }

    private static String name(String cluster) {
        return cluster.isEmpty()
                ? "names no cluster"
                : "belongs to the cluster " + Printable.line(cluster);
    }

    /**
     * Asks a person. A script needs {@code --yes}, unless the server has no znodes to lose.
     *
     * @param inputIsBackup whether the answer cannot come from standard input
     */
    void confirm(boolean inputIsBackup) throws IOException {
        // Any terminal shows a person, also if the output goes through tee.
        int descriptor = inputIsBackup ? 2 : 0;
        if (!clusters.differ()) {
            return;
        }
        if (!report.isJson() && TerminalWriter.isTerminal(descriptor)) {
            warn();
            // After su, the process may use its terminal, but may not open it again.
            report.confirm(inputIsBackup ? new FileInputStream(FileDescriptor.err) : System.in);
        } else if (clusters.hasZnodes()) {
            throw new IOException(
                    "this is the backup of another cluster, and it would replace the znodes of this"
                            + " server. Nothing was changed. If you want that, add --yes");
        }
    }

    void addTo(JsonObject json) {
        json.put("sourceCluster", clusters.source().isEmpty() ? null : clusters.source())
                .put("serverCluster", clusters.server().isEmpty() ? null : clusters.server());
    }

    /** The last line of a restore. */
    void end() {
        if (clusters.differ()) {
            report.out().flush();
            warn();
        }
    }

    private void warn() {
        report.warn(
                "this is the backup of ANOTHER CLUSTER. "
                        + (clusters.namesDiffer()
                                ? "The backup "
                                        + name(clusters.source())
                                        + ", and this server "
                                        + name(clusters.server())
                                : "The data of this server has the id of another ensemble"));
    }
}
