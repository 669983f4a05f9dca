package zabra.tools.subtree;

import java.io.IOException;
import java.util.function.Consumer;
import zabra.client.ZabraClient;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;

/** Puts a subtree of a past tree back. It changes only what its plan has shown. */
public final class Undo implements Merge {
    private final ZabraClient client;
    private final PastTree<SortedTree> past;
    private final String root;
    private final MergeRules rules;
    private final Consumer<String> progress;
    private final ShownSteps shown = new ShownSteps();

    public Undo(
            ZabraClient client,
            PastTree<SortedTree> past,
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
        steps(shown.record(plan));
    }

    /** Compares again, because the user may have thought about the plan for a long time. */
    @Override
    public void apply(Consumer<String> warnings) throws IOException, InterruptedException {
        StepWriter writer = new StepWriter(client, progress, warnings);
        steps(shown.guard(writer));
        writer.finish();
    }

    private void steps(Step.Visitor visitor) throws IOException, InterruptedException {
        PastNodes subtree = PastNodes.ofExisting(past, root);
        Planner planner = new Planner(rules, Rights.of(client), visitor);
        client.sync(root).await();
        Ancestors.visit(client, subtree.ancestors(), planner::enter);
        Nodes.join(
                subtree.reporting("Compared", progress),
                new LiveNodes(client, root, ""),
                planner::enter);
        planner.finish();
    }
}
