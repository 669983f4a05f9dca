package zabra.tools.subtree;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import zabra.protocol.Paths;
import zabra.tools.subtree.Step.Action;

/**
 * Compares a wanted subtree with a live one, and decides the steps. It keeps only the ancestors of
 * the current znode.
 */
final class Planner {
    private static final int DIGITS = 10;

    /** A larger number that the parent has never given out is taken for a time or an id. */
    private static final long PLAUSIBLE_SEQUENCE = 100_000;

    private final MergeRules rules;
    private final Step.Visitor steps;
    private final Deque<Parent> parents = new ArrayDeque<>();

    private static final class Parent {
        private final Node wanted;
        private final Node live;
        private long sequence;
        private long sequenceNeeded;
        private boolean blocked;
        private boolean hasEphemerals;

        Parent(Node wanted, Node live) {
            this.wanted = wanted;
            this.live = live;
            sequence = live == null ? 0 : live.sequence();
        }

        String path() {
            return (wanted == null ? live : wanted).path();
        }
    }

    private Planner(MergeRules rules, Step.Visitor steps) {
        this.rules = rules;
        this.steps = steps;
    }

    static void plan(Nodes wanted, Nodes live, MergeRules rules, Step.Visitor steps)
            throws IOException, InterruptedException {
        Planner planner = new Planner(rules, steps);
        Nodes.join(wanted, live, planner::enter);
        while (!planner.parents.isEmpty()) {
            planner.leave();
        }
    }

    private void enter(Node wanted, Node live) throws IOException, InterruptedException {
        if (wanted != null && wanted.isEphemeral() && live == null) {
            steps.visit(new Step(Action.SKIP_EPHEMERAL, wanted, null, 0));
            return;
        }
        Parent self = new Parent(wanted == null || wanted.isEphemeral() ? null : wanted, live);
        while (!parents.isEmpty() && !Paths.isIn(self.path(), parents.peek().path())) {
            leave();
        }
        Parent parent = parents.peek();
        parents.push(self);
        self.blocked = (live != null && live.isEphemeral()) || (parent != null && parent.blocked);
        if (self.blocked) {
            parents.forEach(each -> each.hasEphemerals = true);
            step(Action.KEEP_EPHEMERAL, self);
            return;
        }
        if (self.wanted == null) {
            return;
        }
        if (live == null) {
            step(Action.CREATE, self);
        } else {
            compare(self);
        }
        if (parent != null && parent.wanted != null) {
            count(parent, self);
        }
    }

    private void compare(Parent self) throws IOException, InterruptedException {
        boolean sameData = self.wanted.hasDataOf(self.live);
        boolean sameAcl = self.wanted.hasAclOf(self.live);
        if (!sameAcl) {
            LiveNodes.checkAclVisible(self.live);
        }
        if (!rules.overwrite()) {
            if (!sameData || !sameAcl) {
                step(Action.KEEP_CHANGED, self);
            }
            return;
        }
        if (!sameData) {
            step(Action.SET_DATA, self);
        }
        if (!sameAcl) {
            step(Action.SET_ACL, self);
        }
    }

    private static void count(Parent parent, Parent child) {
        if (child.live == null) {
            parent.sequence++;
        }
        String path = child.path();
        String end = path.substring(Math.max(0, path.length() - DIGITS));
        if (end.chars().allMatch(digit -> digit >= '0' && digit <= '9')) {
            long number = Long.parseLong(end);
            if (number < Math.max(parent.wanted.sequence(), PLAUSIBLE_SEQUENCE)) {
                parent.sequenceNeeded = Math.max(parent.sequenceNeeded, number + 1);
            }
        }
    }

    private void leave() throws IOException, InterruptedException {
        Parent self = parents.pop();
        if (self.blocked) {
            return;
        }
        if (self.wanted == null) {
            Action removal = self.hasEphemerals ? Action.KEEP_EPHEMERAL : Action.DELETE;
            step(rules.delete() ? removal : Action.KEEP_ADDED, self);
        } else if (rules.sequences() && self.sequenceNeeded > self.sequence) {
            steps.visit(
                    new Step(
                            Action.RAISE_SEQUENCE,
                            self.wanted,
                            self.live,
                            self.sequenceNeeded - self.sequence));
        }
    }

    private void step(Action action, Parent self) throws IOException, InterruptedException {
        steps.visit(new Step(action, self.wanted, self.live, 0));
    }
}
