package zabra.tools.subtree;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import zabra.client.ZabraClient;
import zabra.tools.connect.Credential;
import zabra.tools.history.Habits;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;

/** Puts a subtree of a past tree back. It changes only what its plan has shown. */
public final class Undo implements PastMerge {
    private final ZabraClient client;
    private final List<Credential> logins;
    private final PastTree<SortedTree> past;
    private final String root;
    private final MergeRules rules;
    private final Consumer<String> progress;
    private final ShownSteps shown = new ShownSteps();
    private Leftovers leftovers = new Leftovers();

    public Undo(
            ZabraClient client,
            List<Credential> logins,
            PastTree<SortedTree> past,
            String root,
            MergeRules rules,
            Consumer<String> progress) {
        this.client = client;
        this.logins = logins;
        this.past = past;
        this.root = root;
        this.rules = rules;
        this.progress = progress;
    }

    @Override
    public void plan(Plan plan) throws IOException, InterruptedException {
        Rights rights = Rights.of(client, logins);
        Trial trial = new Trial(client, rights, shown.record(plan));
        steps(rights, trial);
        trial.finish();
    }

    /** Compares again, because the user may have thought about the plan for a long time. */
    @Override
    public void apply(Consumer<String> warnings) throws IOException, InterruptedException {
        StepWriter writer = new StepWriter(client, progress, warnings);
        steps(Rights.of(client, logins), shown.guard(writer));
        writer.finish();
    }

    @Override
    public Leftovers leftovers() {
        return leftovers;
    }

    private void countLeftover(Step step) {
        if (step.action() == Step.Action.KEEP_CHANGED) {
            boolean mayBeNew =
                    Habits.isSequential(step.path()) && !step.wanted().hasDataOf(step.live());
            leftovers.add(
                    mayBeNew ? Leftovers.Reason.OTHER_SEQUENTIAL : Leftovers.Reason.OTHER_VALUE,
                    step.path());
        } else if (step.action() == Step.Action.KEEP_EPHEMERAL && step.wanted() != null) {
            leftovers.add(Leftovers.Reason.NAME_IN_USE, step.path());
        }
    }

    private void steps(Rights rights, Step.Visitor visitor)
            throws IOException, InterruptedException {
        PastNodes subtree = PastNodes.ofExisting(past, root);
        leftovers = new Leftovers();
        Planner planner =
                new Planner(
                        rules,
                        rights,
                        step -> {
                            countLeftover(step);
                            visitor.visit(step);
                        });
        client.sync(root).await();
        Ancestors.visit(client, subtree.ancestors(), planner::enter);
        Nodes.join(
                subtree.reporting("Compared", progress),
                new LiveNodes(client, root, ""),
                planner::enter);
        planner.finish();
    }
}
