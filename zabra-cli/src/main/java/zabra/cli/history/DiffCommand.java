package zabra.cli.history;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.terminal.Report;
import zabra.tools.history.Moment;
import zabra.tools.subtree.Difference;
import zabra.tools.subtree.PastNodes;

/** Compares a subtree at two moments. */
@Command(
        name = "diff",
        description =
                "Shows which znodes were added (+), deleted (-) or changed (~) between two"
                        + " moments.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  zabra diff /app --from zoo.cfg --since 14:05 --until 14:20"})
public final class DiffCommand implements Callable<Integer> {
    @Mixin private SubtreeArgument subtree;

    @Option(
            names = "--since",
            required = true,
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

    @Mixin private SourceOptions source;
    @Mixin private Report report;

    @Override
    public Integer call() throws IOException, InterruptedException {
        String path = subtree.path();
        try (Report out = report;
                SourceOptions _ = source) {
            PastNodes before = new PastNodes(source.treeAt(since, out), path);
            PastNodes after = new PastNodes(source.treeAt(until, out), path);
            if (before.isEmpty() && after.isEmpty()) {
                throw new IOException(path + " exists at neither moment");
            }
            Difference.find(
                    before.reporting("Compared", out::progress),
                    after,
                    difference -> out.result(difference::json, difference::text));
            return 0;
        }
    }
}
