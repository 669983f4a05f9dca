package zabra.tools.subtree;

import java.io.IOException;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.server.export.Node;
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

    /** The last znode that another session has consumed. Nothing below it comes back. */
    private String consumed;

    /** The highest znode around the current path that is to be deleted. */
    private String unwanted;

    Reversal(Mistake mistake, MergeRules rules, Rights rights, Step.Visitor steps) {
        this.mistake = mistake;
        this.rules = rules;
        this.steps = steps;
        planner =
                new Planner(
                        new MergeRules(true, true, rules.sequences(), rules.sequencesMax()),
                        rights,
                        steps);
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
        if (live == null && wasTaken && history.logged == null && !isIn(history.path, consumed)) {
            planner.enter(history.counted(original(history)), null);
        } else if (live == null) {
            // A znode that the log has, and the server does not, was deleted a moment ago.
            if (history.lost || (wasTaken && !history.without.isEphemeral())) {
                steps.visit(new Step(Action.KEEP_DELETED, history.lasting, null, 0));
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
        }
    }

    private void enterChanged(ZnodeHistory history, Node live)
            throws IOException, InterruptedException {
        Node original = original(history);
        boolean open = Rights.isStillOpen(live, original);
        Slice data =
                history.dataTouched && (rules.overwrite() || history.ownsData(live))
                        ? original.data()
                        : live.data();
        List<Acl> acl =
                history.aclTouched && (rules.overwrite() || history.ownsAcl(live) || open)
                        ? original.acl()
                        : live.acl();
        Node wanted = live.with(data, acl, history.takenSequence);
        planner.enter(wanted, live);
        if ((history.dataTouched && !wanted.hasDataOf(history.before))
                || (history.aclTouched && !wanted.hasAclOf(history.before))) {
            steps.visit(new Step(Action.KEEP_CHANGED, history.before, live, 0));
        }
    }
}
