package zabra.tools.subtree;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import zabra.admin.export.Node;
import zabra.protocol.Acl;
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
    private final Rights rights;
    private final Step.Visitor steps;
    private Parent current;

    private static final class Parent {
        private final Parent parent;
        private final Node wanted;
        private Node live;
        private long sequence;
        private long sequenceNeeded;
        private boolean exists;
        private boolean optional;
        private boolean blocked;
        private boolean hasEphemerals;
        private boolean keepsChildren;
        private boolean narrowed;

        /** The step that sets the ACL after the children; null without one. */
        private Action lastAcl;

        Parent(Parent parent, Node wanted, Node live) {
            this.parent = parent;
            this.wanted = wanted;
            this.live = live;
            exists = live != null;
            sequence = live == null ? 0 : live.sequence();
        }

        String path() {
            return (wanted == null ? live : wanted).path();
        }
    }

    /** The caller enters the znodes in tree order, and then calls {@link #finish}. */
    Planner(MergeRules rules, Rights rights, Step.Visitor steps) {
        this.rules = rules;
        this.rights = rights;
        this.steps = steps;
    }

    static void plan(Nodes wanted, Nodes live, MergeRules rules, Rights rights, Step.Visitor steps)
            throws IOException, InterruptedException {
        Planner planner = new Planner(rules, rights, steps);
        Nodes.join(wanted, live, planner::enter);
        planner.finish();
    }

    void finish() throws IOException, InterruptedException {
        while (current != null) {
            leave();
        }
    }

    /** Enters a missing znode that comes back only if a znode below it does. */
    void enterOptional(Node wanted) throws IOException, InterruptedException {
        if (!wanted.isEphemeral()) {
            enter(wanted, null);
            current.optional = true;
        }
    }

    /** Enters a live znode that stays as it is. */
    void keep(Node live) throws IOException, InterruptedException {
        push(live, live);
    }

    void enter(Node wanted, Node live) throws IOException, InterruptedException {
        if (wanted != null && wanted.isEphemeral() && live == null) {
            steps.visit(new Step(Action.SKIP_EPHEMERAL, wanted, null, 0));
            return;
        }
        push(wanted, live);
        if (!current.blocked && current.wanted != null && live != null) {
            compare(current);
            count(current);
        }
    }

    private void push(Node wanted, Node live) throws IOException, InterruptedException {
        String path = (wanted == null ? live : wanted).path();
        while (current != null && !Paths.isIn(path, current.path())) {
            leave();
        }
        Parent self =
                new Parent(current, wanted == null || wanted.isEphemeral() ? null : wanted, live);
        current = self;
        self.blocked =
                (live != null && live.isEphemeral())
                        || (self.parent != null && self.parent.blocked);
        if (self.blocked) {
            for (Parent each = self; each != null; each = each.parent) {
                each.hasEphemerals = true;
            }
            step(Action.KEEP_EPHEMERAL, self);
        }
    }

    /**
     * A znode is created when it is known whether it gets children, which decides its first ACL.
     */
    private void create(Parent self, boolean getsChildren)
            throws IOException, InterruptedException {
        Deque<Parent> missing = new ArrayDeque<>();
        for (Parent each = self; each != null && !each.exists; each = each.parent) {
            missing.push(each);
        }
        while (!missing.isEmpty()) {
            createAlone(missing.pop(), getsChildren || !missing.isEmpty());
        }
    }

    private void createAlone(Parent self, boolean getsChildren)
            throws IOException, InterruptedException {
        if (self.parent != null) {
            if (self.parent.lastAcl == Action.SET_ACL) {
                narrow(self.parent);
            }
            self.parent.sequence++;
        }
        count(self);
        self.exists = true;
        Node node = self.wanted;
        if (getsChildren && rights.isReadOnly(node.acl())) {
            self.lastAcl = Action.CLOSE_ACL;
            node = node.with(node.data(), rights.opened(node.acl()), node.sequence());
        }
        steps.visit(new Step(Action.CREATE, node, null, 0));
    }

    private void compare(Parent self) throws IOException, InterruptedException {
        if (Rights.isStillOpen(self.live, self.wanted)) {
            self.lastAcl = Action.CLOSE_ACL;
        }
        boolean sameData = self.wanted.hasDataOf(self.live);
        boolean sameAcl = self.lastAcl != null || self.wanted.hasAclOf(self.live);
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
            narrow(self);
            step(Action.SET_DATA, self);
        }
        if (sameAcl) {
            return;
        }
        // A wider ACL waits, so that it shows no child that is about to be deleted.
        boolean waits =
                rules.delete()
                        && Rights.hidesMore(self.live.acl(), self.wanted.acl())
                        && mayWriteChildrenNow(self);
        if (waits || !rights.mayWriteChildren(self.wanted.acl())) {
            self.lastAcl = Action.SET_ACL;
        } else {
            step(Action.SET_ACL, self);
        }
    }

    /**
     * Shuts out those who must not see the new data or children. No request changes both the data
     * and the ACL, and the wanted ACL could show the old data to others, or lock this session out.
     */
    private void narrow(Parent self) throws IOException, InterruptedException {
        Node live = self.live;
        if (self.narrowed || !Rights.hidesMore(self.wanted.acl(), live.acl())) {
            return;
        }
        List<Acl> acl = rights.narrowed(live.acl(), self.wanted.acl());
        steps.visit(new Step(Action.NARROW_ACL, live.with(live.data(), acl, 0), live, 0));
        self.narrowed = true;
        Node.Revision old = live.revision();
        self.live =
                live.in(
                        new Node.Revision(
                                old.mzxid(), old.pzxid(), old.version(), old.aversion() + 1));
    }

    /** A new sequential child must come after this one. */
    private static void count(Parent child) {
        Parent parent = child.parent;
        String path = child.path();
        String end = path.substring(Math.max(0, path.length() - DIGITS));
        if (parent != null
                && parent.wanted != null
                && end.chars().allMatch(digit -> digit >= '0' && digit <= '9')) {
            long number = Long.parseLong(end);
            if (number < Math.max(parent.wanted.sequence(), PLAUSIBLE_SEQUENCE)) {
                parent.sequenceNeeded = Math.max(parent.sequenceNeeded, number + 1);
            }
        }
    }

    private void leave() throws IOException, InterruptedException {
        Parent self = current;
        current = self.parent;
        if (self.blocked || (self.optional && !self.exists)) {
            return;
        }
        if (self.wanted != null) {
            raiseSequence(self);
            create(self, false);
            if (self.lastAcl != null) {
                step(self.lastAcl, self);
            }
        } else if (rules.delete() && self.hasEphemerals) {
            step(Action.KEEP_EPHEMERAL, self);
        } else if (rules.delete() && !self.keepsChildren) {
            step(Action.DELETE, self);
            return;
        } else {
            step(Action.KEEP_ADDED, self);
        }
        if (self.parent != null) {
            self.parent.keepsChildren = true;
        }
    }

    private void raiseSequence(Parent self) throws IOException, InterruptedException {
        long next = Math.max(self.sequence, rules.sequences() ? self.sequenceNeeded : 0);
        long stored = Integer.toUnsignedLong(self.wanted.sequence());
        // The servers delete an empty container that has had a child, and its number with it.
        boolean lasts = self.wanted.kind() != Node.Kind.CONTAINER || self.keepsChildren;
        if (stored > next && lasts) {
            if (rules.sequences()
                    && stored - self.sequence <= rules.sequencesMax()
                    && mayWriteChildren(self)) {
                next = stored;
            } else {
                steps.visit(new Step(Action.KEEP_SEQUENCE, self.wanted, self.live, next));
            }
        }
        if (next > self.sequence) {
            create(self, true);
            steps.visit(
                    new Step(
                            Action.RAISE_SEQUENCE,
                            self.wanted,
                            self.live,
                            next - self.sequence,
                            self.sequenceNeeded <= self.sequence));
        }
    }

    private boolean mayWriteChildren(Parent self) {
        List<Acl> acl = self.wanted.acl();
        if (self.live == null) {
            return rights.mayWriteChildren(acl) || rights.isReadOnly(acl);
        }
        return (rules.overwrite() && self.lastAcl == null)
                ? rights.mayWriteChildren(acl)
                : mayWriteChildrenNow(self);
    }

    private boolean mayWriteChildrenNow(Parent self) {
        return self.narrowed || rights.mayWriteChildren(self.live.acl());
    }

    private void step(Action action, Parent self) throws IOException, InterruptedException {
        steps.visit(new Step(action, self.wanted, self.live, 0));
    }
}
