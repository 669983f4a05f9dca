package zabra.tools.subtree;

import java.io.IOException;
import java.util.List;
import zabra.admin.export.Node;
import zabra.protocol.Acl;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.tools.history.Habits;
import zabra.tools.history.Mistake;
import zabra.tools.subtree.Step.Action;

/**
 * Decides for each path, in tree order, which znode a {@link TakeBack} wants there. The {@link
 * Planner} turns that into steps.
 */
final class Reversal {
    private final Mistake mistake;
    private final MergeRules rules;
    private final Step.Visitor steps;
    private final Planner planner;
    private final Leftovers leftovers;

    /** The last znode that another session has consumed. Nothing below it comes back. */
    private String consumed;

    /** The highest znode around the current path that is to be deleted. */
    private String unwanted;

    /**
     * The highest path around the current one that a newer znode uses. Nothing below it comes back.
     */
    private String inUse;

    Reversal(
            Mistake mistake,
            MergeRules rules,
            Rights rights,
            Step.Visitor steps,
            Leftovers leftovers) {
        this.leftovers = leftovers;
        this.mistake = mistake;
        this.rules = rules;
        this.steps = steps;
        planner =
                new Planner(
                        new MergeRules(true, true, rules.sequences(), rules.sequencesMax()),
                        rights,
                        this::visitPlanned);
    }

    private void visitPlanned(Step step) throws IOException, InterruptedException {
        boolean stays =
                step.action() == Action.KEEP_ADDED || step.action() == Action.KEEP_EPHEMERAL;
        if (stays && step.wanted() != null) {
            leftovers.add(Leftovers.Reason.NAME_IN_USE, step.path());
        } else if (stays && !step.live().isEphemeral()) {
            leftovers.add(Leftovers.Reason.HAS_CHILDREN, step.path());
        }
        steps.visit(step);
    }

    void finish() throws IOException, InterruptedException {
        planner.finish();
    }

    /** Enters a znode above the subtree. Its data and ACL stay. */
    void enterAncestor(ZnodeHistory history, Node live) throws IOException, InterruptedException {
        if (live == null) {
            enterMissing(history);
        } else {
            planner.enter(
                    live.with(live.data(), history.lasting.acl(), history.takenSequence), live);
        }
    }

    void enter(ZnodeHistory history, Node live) throws IOException, InterruptedException {
        boolean wasTaken = history.touched && history.without != null;
        if (history.deletedLater != null) {
            steps.visit(new Step(Action.SKIP_LATER, history.deletedLater, null, 0));
        }
        if (history.deletedUnrelated) {
            leftovers.add(Leftovers.Reason.DELETED_TWICE, history.path);
        }
        // A flag that the application creates and deletes all the time is no loss, but a job is.
        if (history.displaced != null
                && (Habits.isSequential(history.path)
                        || !mistake.isConsumed().test(history.path))) {
            leftovers.add(Leftovers.Reason.DELETED_AGAIN, history.path);
        }
        if (wasTaken && !history.without.isEphemeral() && isNameInUse(history, live)) {
            enterNewer(history, live);
        } else if (live == null
                && wasTaken
                && history.logged == null
                && !isIn(history.path, consumed)) {
            planner.enter(history.counted(original(history)), null);
        } else if (live == null) {
            // A znode that the log has, and the server does not, was deleted a moment ago.
            if (history.lost || (wasTaken && !history.without.isEphemeral())) {
                steps.visit(new Step(Action.KEEP_DELETED, history.lasting, null, 0));
                if (history.displaced == null
                        && !history.returned
                        && !mistake.isConsumed().test(history.path)) {
                    leftovers.add(Leftovers.Reason.DELETED_AGAIN, history.path);
                }
            }
            enterMissing(history);
        } else if (live.isEphemeral()) {
            planner.keep(live);
        } else if (wasTaken && !history.without.isEphemeral()) {
            enterChanged(history, live);
        } else if (history.touched) {
            enterCreated(history, live);
        } else if (rules.delete() && isIn(live.path(), unwanted)) {
            planner.enter(null, live);
        } else {
            planner.keep(live);
        }
    }

    private boolean isNameInUse(ZnodeHistory history, Node live) {
        if (history.nameReused
                || isIn(history.path, inUse)
                || (live != null && live.isEphemeral())) {
            return true;
        }
        // A busy application is ahead of the files.
        return history.logged == null
                && live != null
                && Habits.isSequential(history.path)
                && !live.hasDataOf(history.without);
    }

    /** No option overwrites the newer znode: that would only exchange one lost job for another. */
    private void enterNewer(ZnodeHistory history, Node live)
            throws IOException, InterruptedException {
        inUse = isIn(history.path, inUse) ? inUse : history.path;
        if (live != null) {
            planner.keep(live);
        }
        steps.visit(new Step(Action.KEEP_NEWER, history.without, live, 0));
        leftovers.add(Leftovers.Reason.NAME_IN_USE, history.path);
    }

    private static boolean isIn(String path, String top) {
        return top != null && Paths.isIn(path, top);
    }

    private Node original(ZnodeHistory history) {
        return rules.overwrite() ? history.before : history.without;
    }

    /** The mistake has not deleted this znode, but may have deleted one below it. */
    private void enterMissing(ZnodeHistory history) throws IOException, InterruptedException {
        if (history.lasting == null || isIn(history.path, consumed)) {
            return;
        }
        Node node =
                history.touched && history.without != null ? original(history) : history.lasting;
        boolean byOthers = !history.ownDelete || history.logged != null;
        // The servers delete containers and TTL znodes because they are empty.
        if (byOthers
                && node.kind() == Node.Kind.PERSISTENT
                && mistake.isConsumed().test(history.path)) {
            consumed = history.path;
        } else {
            planner.enterOptional(history.counted(node));
        }
    }

    private void enterCreated(ZnodeHistory history, Node live)
            throws IOException, InterruptedException {
        if (rules.overwrite() || (history.ownsData(live) && history.ownsAcl(live))) {
            unwanted = isIn(live.path(), unwanted) ? unwanted : live.path();
            planner.enter(null, live);
        } else {
            planner.keep(live);
            steps.visit(new Step(Action.KEEP_CHANGED, null, live, 0));
            leftovers.add(Leftovers.Reason.OTHER_VALUE, history.path);
        }
    }

    private void enterChanged(ZnodeHistory history, Node live)
            throws IOException, InterruptedException {
        Node original = original(history);
        boolean unfinished = Rights.isStillOpen(live, original) || Rights.isNarrowed(live.acl());
        List<Acl> acl =
                history.aclTouched && (rules.overwrite() || history.ownsAcl(live) || unfinished)
                        ? original.acl()
                        : live.acl();
        // Another session may have opened the ACL since, for data that was no secret.
        boolean mayReturn =
                history.ownsData(live)
                        && (history.before == null || !Rights.hidesMore(history.before.acl(), acl));
        Slice data =
                history.dataTouched && (rules.overwrite() || mayReturn)
                        ? original.data()
                        : live.data();
        Node wanted = live.with(data, acl, history.takenSequence);
        planner.enter(wanted, live);
        if (!history.isAsBefore(wanted)) {
            steps.visit(new Step(Action.KEEP_CHANGED, history.before, live, 0));
            if (!history.returned) {
                leftovers.add(Leftovers.Reason.OTHER_VALUE, history.path);
            }
        }
    }
}
