package zabra.cli.files;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.history.PathConverter;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;
import zabra.server.run.ServerExit;
import zabra.tools.data.InputFile;
import zabra.tools.files.SizeDifference;
import zabra.tools.files.SizeTree;
import zabra.tools.files.SnapshotFile;

/** Prints a snapshot, in the reference's words. */
@Command(
        name = "snapshot",
        description = {
            "Prints the znodes and sessions in a snapshot.",
            "",
            "The format is that of ZooKeeper's zkSnapShotToolkit.sh. The file is checked first.",
            "With --summary: how many znodes and bytes are below each znode that has children.",
            "With --compare: which znodes one snapshot has and another has not, or with more below"
                    + " them."
        },
        footer = {
            "",
            "Examples:",
            "  zabra snapshot /var/lib/zookeeper/version-2/snapshot.0",
            "  zabra snapshot --json snapshot.5a | jq 'select(.ephemeral)'",
            "  zabra snapshot --summary /app --depth 2 snapshot.5a",
            "  zabra snapshot --compare snapshot.7f snapshot.5a"
        })
public final class SnapshotCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "A file named snapshot.ZXID.")
    private Path file;

    @Option(
            names = {"-d", "--data"},
            description = "Print the data of each znode, in Base64.")
    private boolean data;

    @Option(
            names = "--ncdu",
            description = "Print the sizes for ncdu, a program that shows what takes space.")
    private boolean ncdu;

    @Option(
            names = "--summary",
            paramLabel = "PATH",
            converter = PathConverter.class,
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
            description = "With --compare: show a subtree if more bytes than this differ.")
    private long bytes;

    @Option(
            names = "--nodes",
            paramLabel = "COUNT",
            description = "With --compare: also show it if more znodes than this differ.")
    private long nodes;

    @Override
    protected int run() throws IOException {
        for (Path each : right == null ? List.of(file) : List.of(file, right)) {
            if (!Files.isRegularFile(each) && !InputFile.isPipe(each)) {
                return fail(
                        "",
                        Failure.invalid("File '" + each + "' does not exist."),
                        ServerExit.INVALID.number());
            }
        }
        report.printInBlocks();
        PrintWriter out = report.out();
        SnapshotFile snapshot = new SnapshotFile(InputFile.unpacked(file));
        if (right != null) {
            SizeTree rightSizes = new SnapshotFile(InputFile.unpacked(right)).sizes();
            SizeDifference difference = new SizeDifference(bytes, nodes, out);
            if (report.isJson()) {
                difference.printJson(snapshot.sizes().levels(), rightSizes.levels());
            } else {
                difference.print(snapshot.sizes().levels(), rightSizes.levels());
            }
        } else if (ncdu) {
            snapshot.sizes().writeNcdu(out);
        } else if (summary != null) {
            int levels = depth == 0 ? Integer.MAX_VALUE : depth;
            if (report.isJson()) {
                snapshot.sizes().writeSummaryJson(summary, levels, out);
            } else {
                snapshot.sizes().writeSummary(summary, levels, out);
            }
        } else if (report.isJson()) {
            snapshot.printJson(out);
        } else {
            snapshot.print(out, data);
        }
        return 0;
    }
}
