package zabra.cli.history;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.cli.client.ConnectionOptions;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;
import zabra.tools.history.Moment;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;
import zabra.tools.subtree.Undo;

/** Puts a subtree of a past moment back into a running ensemble. */
@Command(
        name = "undo",
        description = {
            "Puts a past subtree back into a running ensemble.",
            "",
            "It shows its plan and asks first. It only creates missing znodes, unless you give"
                    + " --overwrite or --delete. It never creates or changes an ephemeral. If it is"
                    + " interrupted, run it again."
        },
        footer = {
            "",
            "Examples:",
            "  zabra log zoo.cfg --path /app --kind delete --since 1h",
            "  zabra undo /app --from zoo.cfg --at before:0x300000a2c",
            "  zabra undo /app --from zoo.cfg --at 10m --local zoo.cfg",
            "  zabra undo /app/config --from backup.zip --at end --overwrite"
        })
public final class UndoCommand extends Subcommand {
    @Mixin private SubtreeArgument subtree;

    @Option(
            names = "--at",
            required = true,
            paramLabel = "MOMENT",
            converter = MomentConverter.class,
            description = "When the subtree was right: " + Moment.FORMS + ".")
    private Moment at;

    @Mixin private SourceOptions source;
    @Mixin private ConnectionOptions connection;
    @Mixin private MergeOptions merge;

    @Override
    protected int run() throws IOException, InterruptedException {
        String servers = connection.describe();
        String path = subtree.path();
        try (SourceOptions _ = source) {
            PastTree<SortedTree> past = source.treeAt(at, report);
            return connection.run(client -> {
                Undo undo = new Undo(client, past, path, merge.rules(), report::progress);
                return merge.apply(
                        undo,
                        merge.plan(undo, servers, report),
                        new JsonObject().put("moment", past.point().json()),
                        report);
            });
        }
    }
}
