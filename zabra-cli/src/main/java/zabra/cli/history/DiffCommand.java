package zabra.cli.history;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.terminal.Subcommand;
import zabra.tools.history.Moment;
import zabra.tools.subtree.Difference;
import zabra.tools.subtree.PastNodes;

/** Compares a subtree at two moments. */
@Command(
        name = "diff",
        description = {
            "Compares a subtree at two moments.",
            "",
            "It shows which znodes were added (+), deleted (-) or changed (~)."
        },
        footer = {"", "Example:", "  zabra diff /app --from zoo.cfg --since 14:05 --until 14:20"})
public final class DiffCommand extends Subcommand {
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

    @Override
    protected int run() throws IOException, InterruptedException {
        String path = subtree.path();
        try (SourceOptions _ = source) {
            PastNodes before = new PastNodes(source.treeAt(since, report), path);
            PastNodes after = new PastNodes(source.treeAt(until, report), path);
            if (before.isEmpty() && after.isEmpty()) {
                throw new IOException(path + " exists at neither moment");
            }
            Difference.find(
                    before.reporting("Compared", report::progress),
                    after,
                    difference -> report.result(difference::json, difference::text));
            return 0;
        }
    }
}
