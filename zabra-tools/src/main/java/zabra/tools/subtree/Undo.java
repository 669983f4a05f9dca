package zabra.tools.subtree;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import zabra.client.ZabraClient;
import zabra.protocol.Stat;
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
    public void apply() throws IOException, InterruptedException {
        StepWriter writer = new StepWriter(client, progress);
        steps(shown.guard(writer));
        writer.finish();
    }

    private void steps(Step.Visitor visitor) throws IOException, InterruptedException {
        PastNodes subtree = PastNodes.ofExisting(past, root);
        Nodes wanted = subtree.reporting("Compared", progress);
        Nodes live = new LiveNodes(client, root, "");
        // Missing ancestors come back, too. The first one that exists may need a higher sequence
        // number.
        for (Node ancestor : subtree.ancestors()) {
            String path = ancestor.path();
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
