package zabra.tools.subtree;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import zabra.admin.export.Node;
import zabra.client.ZabraClient;
import zabra.tools.connect.Credential;
import zabra.tools.history.Habits;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;

/**
 * Puts a subtree of a past tree back, or only parts of its root. It changes only what its plan has
 * shown.
 */
public final class Undo implements PastMerge {
    /** A part of a znode that can come back alone. */
    public enum Part {
        DATA,
        ACL
    }

    private final ZabraClient client;
    private final List<Credential> logins;
    private final PastTree<SortedTree> past;
    private final String root;
    private final MergeRules rules;
    private final Consumer<String> progress;
    private final ShownSteps shown = new ShownSteps();
    private Set<Part> only = Set.of();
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

    /** Limits the undo to these parts of the root, unless the set is empty. */
    public Undo only(Set<Part> parts) {
        only = parts;
        return this;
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
        if (only.isEmpty()) {
            Ancestors.visit(client, subtree.ancestors(), planner::enter);
            Nodes.join(
                    subtree.reporting("Compared", progress),
                    new LiveNodes(client, root, ""),
                    planner::enter);
        } else {
            enterRoot(subtree, planner);
        }
        planner.finish();
    }

    /** A missing root comes back with its past data and ACL, and with its missing ancestors. */
    private void enterRoot(PastNodes subtree, Planner planner)
            throws IOException, InterruptedException {
        Node old = subtree.next();
        Node live = LiveNodes.one(client, root);
        if (live == null) {
            Ancestors.visit(client, subtree.ancestors(), planner::enter);
            planner.enter(old, null);
            return;
        }
        if (!only.contains(Part.ACL) && !old.hasDataOf(live) && !old.hasAclOf(live)) {
            LiveNodes.checkAclVisible(live);
            if (Rights.hidesMore(old.acl(), live.acl())) {
                throw new IOException(
                        "the present ACL of "
                                + root
                                + " may show the old data to clients that could not read it."
                                + " Nothing was changed. To put the old ACL back, too, give --only"
                                + " data,acl");
            }
        }
        planner.enter(
                old.with(
                        (only.contains(Part.DATA) ? old : live).data(),
                        (only.contains(Part.ACL) ? old : live).acl(),
                        live.sequence()),
                live);
    }
}
