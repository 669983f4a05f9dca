package zabra.cli.history;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.terminal.Subcommand;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;
import zabra.tools.history.Source;
import zabra.tools.subtree.Difference;
import zabra.tools.subtree.PastNodes;

/** Compares a subtree at two moments. */
@Command(
        name = "diff",
        description = {
            "Compares a subtree at two moments.",
            "",
            "It shows which znodes were added (+), deleted (-) or changed (~). With --saved-copy it"
                    + " shows what that copy has and the tree lacks."
        },
        footer = {
            "",
            "Examples:",
            "  zabra diff /app --from zoo.cfg --since 14:05 --until 14:20",
            "  zabra diff /app/config --from zoo.cfg --since 10m --values",
            "  zabra diff / --from zoo.cfg --saved-copy saved-1"
        })
public final class DiffCommand extends Subcommand {
    @Mixin private SubtreeArgument subtree;

    @Option(
            names = "--since",
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "The first moment: " + Moment.FORMS + ".")
    private Moment since;

    @Option(
            names = "--until",
            defaultValue = "end",
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "The second moment (end).")
    private Moment until;

    @Option(
            names = "--saved-copy",
            paramLabel = "COPY",
            converter = PlaceConverter.class,
            description =
                    "Compare with this saved copy instead of a first moment. Give its path, or its"
                            + " name in dataDir.")
    private String copy;

    @Mixin private ValuesOption values;

    @Mixin private SourceOptions source;

    @Override
    protected int run() throws IOException, InterruptedException {
        if ((since == null) == (copy == null)) {
            throw report.usage("Give either --since or --saved-copy");
        }
        String path = subtree.path();
        try (SourceOptions _ = source;
                Source files = source.open(report)) {
            PastNodes before = new PastNodes(firstTree(files), path);
            PastNodes after = new PastNodes(source.treeAt(files, until, report), path);
            if (before.isEmpty() && after.isEmpty()) {
                throw new IOException(path + " exists at neither moment");
            }
            report.printInBlocks();
            AtomicLong count = new AtomicLong();
            Difference.find(
                    before.reporting("Compared", report::progress),
                    after,
                    difference -> {
                        if (copy == null || difference.isLoss()) {
                            count.incrementAndGet();
                            report.result(
                                    difference::json,
                                    values.isGiven()
                                            ? difference::textWithValues
                                            : difference::text);
                        }
                    });
            if (copy != null) {
                report.note(summary(path, count.get()));
            } else if (count.get() == 0) {
                report.note("No differences.");
            }
            return 0;
        }
    }

    private PastTree<SortedTree> firstTree(Source files) throws IOException {
        if (copy == null) {
            return source.treeAt(files, since, report);
        }
        try (Source saved = SourceOptions.openSavedCopy(copy, files)) {
            return source.treeAt(saved, Moment.END, SourceOptions.room(files), report);
        }
    }

    private static String summary(String path, long count) {
        return count == 0
                ? "The tree has all that the saved copy has at or below "
                        + path
                        + ", not counting ephemerals and /zookeeper."
                : "Znodes of the saved copy that the tree lacks (-) or has with other values (~): "
                        + count
                        + ". Clients may have deleted or changed them since.";
    }
}
