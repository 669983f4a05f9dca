package zabra.cli.history;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import zabra.cli.client.EnsembleOptions;
import zabra.cli.client.LocalOption;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;
import zabra.tools.subtree.Undo;

/** Puts a subtree of a past moment back into a running ensemble. */
@Command(
        name = "undo",
        description = {
            "Puts a subtree of a past moment back into a running ensemble.",
            "",
            "It shows its plan and asks first. It only creates missing znodes, unless you give"
                    + " --overwrite or --delete. It never creates or changes an ephemeral. If it is"
                    + " interrupted, run it again."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  zabra log zoo.cfg --path /app --kind delete --since 1h",
            "  zabra undo /app --from zoo.cfg --at before:0x300000a2c",
            "  zabra undo /app --from zoo.cfg --at 10m --local zoo.cfg",
            "  zabra undo /app/config --from backup.zip --at end --overwrite"
        })
public final class UndoCommand implements Callable<Integer> {
    @Mixin private SubtreeArgument subtree;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = LocalOption.LABEL,
            description = LocalOption.HELP)
    private String local;

    @Option(
            names = "--at",
            required = true,
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "When the subtree was right: " + Moment.FORMS + ".")
    private Moment at;

    @Mixin private SourceOptions source;
    @Mixin private EnsembleOptions session;
    @Mixin private MergeOptions merge;
    @Mixin private Report report;

    @Override
    public Integer call() throws IOException, InterruptedException {
        session.takeLocal(local);
        String path = subtree.path();
        try (Report out = report;
                SourceOptions _ = source) {
            PastTree<SortedTree> past = source.treeAt(at, out);
            return session.run(client -> {
                Undo undo = new Undo(client, past, path, merge.rules(), out::progress);
                return merge.apply(
                        undo,
                        merge.plan(undo, session.servers(), out),
                        new JsonObject().put("moment", past.point().json()),
                        out);
            });
        }
    }
}
