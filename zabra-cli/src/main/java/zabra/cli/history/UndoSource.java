package zabra.cli.history;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Report;
import zabra.tools.connect.LocalTarget;
import zabra.tools.data.DataLocation;

/** The files that undo reads: those of {@code --from}, or else those of the local server. */
final class UndoSource {
    @Mixin private SourceOptions source;

    private boolean ofLocalServer;

    /** The other commands that read a source require {@code --from}. */
    @Spec(Spec.Target.MIXEE)
    void addedTo(CommandSpec command) {
        OptionSpec from = command.findOption("--from");
        command.remove(from);
        command.addOption(from.toBuilder().required(false).build());
    }

    /** Fails early if the user has named no server, or the local one gives no access. */
    SourceOptions find(ConnectionOptions connection, boolean hasMoment, Report report)
            throws IOException, InterruptedException {
        if (!connection.isLocal()) {
            // The default of --server could be another ensemble than that of the files.
            if (!source.isGiven()
                    || (!hasMoment && !connection.hasServers() && !connection.usesVariable())) {
                throw report.usage(
                        "Give the server's zoo.cfg after the path, or give --from and --server");
            }
            return source;
        }
        DataLocation location = connection.location();
        if (connection.hasServers()) {
            if (!source.isGiven()) {
                connection.forgetLocal();
                source.useUnlessGiven(location.place(), null);
            }
            return source;
        }
        ofLocalServer = !source.isGiven();
        Path data = location.dirs().data().toAbsolutePath();
        Path running = server(location).dataDir();
        if (running.equals(data)) {
            source.useUnlessGiven(location.place(), null);
        } else {
            // The directories of this zoo.cfg are relative to the file.
            Path log = location.dirs().logFiles().getParent();
            source.useUnlessGiven(running, location.place().toAbsolutePath().resolveSibling(log));
        }
        return source;
    }

    /** Whether {@link #find} has taken the files of the server to which undo connects. */
    boolean isOfLocalServer() {
        return ofLocalServer;
    }

    private LocalTarget server(DataLocation location) throws IOException, InterruptedException {
        try {
            return LocalTarget.of(location);
        } catch (IOException e) {
            throw new IOException(
                    Failure.text(e)
                            + ". If the server is ZooKeeper, or is stopped, "
                            + (source.isGiven() ? "replace " + location.place() + " by" : "add")
                            + " --server HOST:PORT with a running member. Add --auth-file if the"
                            + " znodes have ACLs",
                    e);
        }
    }
}
