package zabra.cli.files;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import zabra.server.run.ServerExit;
import zabra.tools.files.SizeDifference;
import zabra.tools.files.SizeTree;
import zabra.tools.files.SnapshotFile;

/** Prints a snapshot, in the reference's words. */
@Command(
        name = "snapshot",
        description = {
            "Prints the znodes and sessions in a snapshot, as ZooKeeper's zkSnapShotToolkit.sh"
                    + " does. The file is checked first.",
            "",
            "With --summary: how many znodes and bytes are below each znode that has children.",
            "With --compare: which znodes one snapshot has and another has not, or with more below"
                    + " them."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  zabra snapshot /var/lib/zookeeper/version-2/snapshot.0",
            "  zabra snapshot --json snapshot.5a | jq 'select(.ephemeral)'",
            "  zabra snapshot --summary /app --depth 2 snapshot.5a",
            "  zabra snapshot --compare snapshot.7f snapshot.5a"
        })
public final class SnapshotCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", description = "A file named snapshot.ZXID.")
    private Path file;

    @Option(
            names = {"-d", "--data"},
            description = "Print the data of each znode, in Base64.")
    private boolean data;

    @Option(names = "--json", description = "Print one JSON object a line.")
    private boolean json;

    @Option(
            names = "--ncdu",
            description = "Print the sizes for ncdu, a program that shows what takes space.")
    private boolean ncdu;

    @Option(
            names = "--summary",
            paramLabel = "PATH",
            description = "Print what is below this znode, instead of each znode.")
    private String summary;

    @Option(
            names = "--depth",
            paramLabel = "LEVELS",
            description = "With --summary: how far down; 0 for all (the default).")
    private int depth;

    @Option(
            names = "--compare",
            paramLabel = "FILE",
            description = "Print how this snapshot, the right one, differs from the other.")
    private Path right;

    @Option(
            names = "--bytes",
            paramLabel = "COUNT",
            description = "With --compare: only where more bytes than this differ, or")
    private long bytes;

    @Option(names = "--nodes", paramLabel = "COUNT", description = "... more znodes than this.")
    private long nodes;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        for (Path each : right == null ? List.of(file) : List.of(file, right)) {
            if (!Files.isRegularFile(each)) {
                spec.commandLine().getErr().println("File '" + each + "' does not exist.");
                return ServerExit.INVALID.number();
            }
        }
        PrintWriter out = spec.commandLine().getOut();
        SnapshotFile snapshot = new SnapshotFile(file);
        if (right != null) {
            SizeTree rightSizes = new SnapshotFile(right).sizes();
            new SizeDifference(bytes, nodes, out)
                    .print(snapshot.sizes().levels(), rightSizes.levels());
        } else if (ncdu) {
            snapshot.sizes().writeNcdu(out);
        } else if (summary != null) {
            snapshot.sizes().writeSummary(summary, depth == 0 ? Integer.MAX_VALUE : depth, out);
        } else if (json) {
            snapshot.printJson(out);
        } else {
            snapshot.print(out, data);
        }
        return 0;
    }
}
