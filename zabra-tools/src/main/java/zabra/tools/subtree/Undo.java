package zabra.tools.subtree;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import zabra.client.ZabraClient;
import zabra.protocol.Paths;
import zabra.protocol.Stat;
import zabra.tools.history.PastTree;

/** Puts a subtree of a past tree back. It overwrites and deletes only what its plan has shown. */
public final class Undo implements Merge {
    private final ZabraClient client;
    private final PastTree past;
    private final String root;
    private final MergeRules rules;
    private final Consumer<String> progress;
    private final ShownSteps shown = new ShownSteps();

    public Undo(
            ZabraClient client,
            PastTree past,
            String root,
            MergeRules rules,
            Consumer<String> progress) {
        this.client = client;
        this.past = past;
        this.root = root;
        this.rules = rules;
        this.progress = progress;
    }

    @Override
    public void plan(Plan plan) throws IOException, InterruptedException {
        steps(step -> {
            plan.visit(step);
            shown.add(step);
        });
    }

    /** Compares again, because the user may have thought about the plan for a long time. */
    @Override
    public void apply() throws IOException, InterruptedException {
        List<Step> steps = new ArrayList<>();
        steps(step -> {
            shown.check(step);
            if (step.action().writes()) {
                steps.add(step);
            }
        });
        StepWriter writer = new StepWriter(client, progress);
        for (Step step : steps) {
            writer.visit(step);
        }
        writer.finish();
    }

    private void steps(Step.Visitor visitor) throws IOException, InterruptedException {
        Nodes wanted = PastNodes.ofExisting(past, root).reporting("Compared", progress);
        Nodes live = new LiveNodes(client, root, "");
        // Missing ancestors come back, too. The first one that exists may need a higher sequence
        // number.
        for (String path = root; !path.equals(Paths.ROOT); ) {
            path = Paths.parent(path);
            Node ancestor = new PastNodes(past, path).next();
            wanted = prepend(ancestor, wanted);
            Stat stat = client.exists(path).await().orElse(null);
            if (stat != null) {
                live =
                        prepend(
                                Node.of(
                                        path,
                                        ancestor.data(),
                                        ancestor.acl(),
                                        stat,
                                        stat.ephemeralOwner()),
                                live);
                break;
            }
        }
        Planner.plan(wanted, live, rules, visitor);
    }

    private static Nodes prepend(Node first, Nodes rest) {
        Iterator<Node> head = List.of(first).iterator();
        return () -> head.hasNext() ? head.next() : rest.next();
    }
}
