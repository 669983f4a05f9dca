package zabra.tools.subtree;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import zabra.admin.export.Node;
import zabra.client.ZabraClient;
import zabra.protocol.Paths;
import zabra.tools.connect.Credential;
import zabra.tools.history.Scratch;

/**
 * Writes an export into an ensemble. The plan reads the whole file, so a damaged one changes
 * nothing.
 */
public final class Import implements Merge {
    private final ZabraClient client;
    private final List<Credential> logins;
    private final Path file;
    private final String name;
    private final String target;
    private final MergeRules rules;
    private final Consumer<String> progress;
    private final ShownSteps shown = new ShownSteps();
    private final List<String> notes = new ArrayList<>();

    /** Null before the plan. */
    private CheckedExport export;

    /** {@code target} is the new path of the root; null to keep it. */
    public Import(
            ZabraClient client,
            List<Credential> logins,
            Path file,
            String target,
            MergeRules rules,
            Consumer<String> progress) {
        this(client, logins, file, file.toString(), target, rules, progress);
    }

    /** The same for a temporary copy. Messages call it {@code name}. */
    public Import(
            ZabraClient client,
            List<Credential> logins,
            Path file,
            String name,
            String target,
            MergeRules rules,
            Consumer<String> progress) {
        this.client = client;
        this.logins = logins;
        this.name = name;
        this.file = file;
        this.target = target;
        this.rules = rules;
        this.progress = progress;
    }

    @Override
    public void plan(Plan plan) throws IOException, InterruptedException {
        export =
                CheckedExport.of(
                        file, name, Scratch.in(Path.of(System.getProperty("java.io.tmpdir"))));
        Rights rights = Rights.of(client, logins);
        Trial trial = new Trial(client, rights, shown.record(plan));
        export.read(nodes -> steps(nodes, rights, trial, progress));
        if (plan.raised() > rules.sequencesMax()) {
            throw new RefusedPlanException(
                    "the import would raise sequence numbers by %d in all, and --sequences-max allows %d. Each number costs a create and a delete in the servers' logs. Give --sequences-max %1$d, or --no-sequences"
                            .formatted(plan.raised(), rules.sequencesMax()));
        }
        trial.finish();
        if (!export.isInstant()) {
            notes.add(
                    "The export is not of one instant: clients changed the subtree while it was"
                            + " read.");
        }
        if (export.isOfClient()) {
            notes.add(
                    "The export was read through a client, so containers and TTL znodes become"
                            + " persistent.");
        }
    }

    /** What the user should know about the export. Known after the plan. */
    public List<String> notes() {
        return notes;
    }

    @Override
    public void apply(Consumer<String> warnings) throws IOException, InterruptedException {
        StepWriter writer = new StepWriter(client, progress, warnings);
        Rights rights = Rights.of(client, logins);
        export.read(nodes -> steps(nodes, rights, shown.guard(writer), _ -> {}));
        writer.finish();
    }

    private void steps(Nodes nodes, Rights rights, Step.Visitor visitor, Consumer<String> report)
            throws IOException, InterruptedException {
        String root = target == null ? export.root() : target;
        Nodes live = new LiveNodes(client, root, "");
        if (!root.equals(Paths.ROOT) && client.exists(Paths.parent(root)).await().isEmpty()) {
            throw new IOException(Paths.parent(root) + " does not exist. Create it first");
        }
        Nodes wanted =
                () -> {
                    Node node = nodes.next();
                    return node == null ? null : node.at(moved(node.path(), export.root(), root));
                };
        Planner.plan(wanted.reporting("Checked", report), live, rules, rights, visitor);
    }

    private static String moved(String path, String from, String to) throws IOException {
        String moved =
                path.equals(from)
                        ? to
                        : Paths.child(
                                to,
                                path.substring(from.equals(Paths.ROOT) ? 1 : from.length() + 1));
        if (Node.isSystem(moved)) {
            throw new IOException(
                    path + " would become " + moved + ", which belongs to the servers");
        }
        return moved;
    }
}
