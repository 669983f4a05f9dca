package zabra.consensus.zab;

import java.util.List;
import zabra.protocol.quorum.QuorumMessage.HandOver;

/**
 * The end of a primary: its server stops, does not vote any more, has a slow disk, or its epoch has
 * no zxids left. If enough voters are Zabra servers, it names the next leader: itself in the last
 * case, and another server in the others. Otherwise the followers notice that it is gone, and
 * elect.
 */
final class Ending {
    private final PhaseContext member;
    private final Learners learners;
    private final Drain drain;
    private final Handover handover;
    private Broadcast broadcast;
    private long epoch;

    /** What is wrong with the disk, if that is why this server steps down; otherwise null. */
    private String diskProblem;

    /** Whether the disk was syncLimit behind then. Clients need not wait for it. */
    private boolean diskGivenUp;

    Ending(PhaseContext member, Learners learners) {
        this.member = member;
        this.learners = learners;
        drain = new Drain(member);
        handover = new Handover(member, learners);
    }

    /** This server is primary from now on. */
    void established(Broadcast primary, long ofEpoch) {
        broadcast = primary;
        epoch = ofEpoch;
    }

    /** Whether it has stopped proposing. */
    boolean hasBegun() {
        return drain.hasBegun();
    }

    /** The epoch has no zxids left. */
    void exhausted() {
        drain.begin(false);
    }

    /** See {@link Zab#resign}. */
    void resign() {
        if (broadcast == null || drain.hasBegun() || !handover.begin(epoch + 1, true)) {
            member.departure().resigned();
        }
    }

    /**
     * This server does not vote any more, after a change of the membership. Others have to lead.
     */
    void removed() {
        if (!drain.hasBegun() && !handover.isUnderWay() && !handover.begin(epoch + 1, true)) {
            drain.begin(true);
        }
    }

    /**
     * Steps down if the disk is too slow. This server cannot follow before its disk has caught up,
     * so it stays while its clients could not wait that long. Without a handover all clients have
     * to reconnect, so that waits for syncLimit.
     */
    void checkDisk(DiskLag disk) {
        if (broadcast == null || drain.hasBegun() || handover.isUnderWay()) {
            return;
        }
        long limit = member.options().timing().syncMillis();
        diskGivenUp = disk.lagMillis() > limit;
        if (disk.isTooSlow()
                && (diskGivenUp
                        || disk.catchUpMillis(limit) <= member.replica().clientsCanWaitMillis())
                && learners.isQuorumCapable(false)
                && handover.begin(epoch + 1, false)) {
            diskProblem = disk.describe();
        } else if (diskGivenUp && learners.canDoWithoutThis()) {
            diskProblem = disk.describe();
            drain.begin(true);
        }
    }

    private void stepDownForDisk() {
        member.effects().diskTooSlow(diskProblem);
        member.look(diskProblem);
    }

    /** See {@link Zab#leave}. */
    void leave() {
        if (broadcast == null) {
            member.leave(-1, 0);
            return;
        }
        drain.begin(true);
        check();
    }

    /** A learner has stored the epoch of the successor. Must be the last call in an event. */
    void prepared(LearnerState learner, long promised) {
        handover.prepared(learner, promised);
        checkReady();
    }

    /** This server has stored the epoch of the successor. */
    void preparedHere() {
        handover.preparedHere();
        checkReady();
    }

    private void checkReady() {
        if (handover.isReady() && !drain.hasBegun()) {
            drain.begin(true);
            check();
        }
    }

    /** More is committed, or more servers know it. Must be the last call in an event. */
    void check() {
        drain.check(broadcast, drain.isResigning() ? successor() : null);
        if (drain.isDone() && heir() >= 0) {
            end();
        }
    }

    /** The next leader that this one names; -1 if it cannot name one. */
    private long heir() {
        if (handover.isReady()) {
            // The members may have changed since it was chosen.
            return handover.successor().isVoter() ? handover.successor().sid() : -1;
        }
        if (drain.isResigning()
                || epoch >= PhaseContext.EPOCH_MAX
                || !learners.isQuorumCapable(true)) {
            return -1;
        }
        if (handover.hasBegun()) {
            // It has reserved the next epoch for another server, so it cannot use that itself.
            member.effects().nextEpochReserved();
            return -1;
        }
        return member.options().sid();
    }

    private LearnerState successor() {
        return handover.isReady() ? handover.successor() : learners.bestSuccessor(false);
    }

    void gone(LearnerState learner) {
        boolean wasUnderWay = handover.isUnderWay();
        handover.gone(learner);
        if (wasUnderWay && !handover.isUnderWay()) {
            failed();
        }
    }

    /**
     * Does everything that is due. Returns whether there was anything; the phase may then be over.
     */
    boolean time() {
        if (drain.endsAt() <= member.now()) {
            end();
            return true;
        }
        if (handover.endsAt() <= member.now()) {
            handover.time();
            if (!handover.isReady()) {
                failed();
            }
            checkReady();
            return true;
        }
        return false;
    }

    /** The handover cannot take place. */
    private void failed() {
        member.departure().resigned();
        if (!member.roster().votes() || diskProblem != null) {
            drain.begin(true);
        }
    }

    long nextMillis() {
        return Math.min(drain.endsAt(), handover.endsAt());
    }

    private void end() {
        if (drain.isDone() && heir() >= 0) {
            handOverTo(heir());
        } else if (member.departure().hasBegun()) {
            // Elected by this server's vote, the other one would lead alone until initLimit.
            LearnerState best = learners.canDoWithoutThis() ? learners.bestSuccessor(false) : null;
            member.leave(best == null ? -1 : best.sid(), best == null ? 0 : best.acked());
        } else if (diskProblem != null) {
            stepDownForDisk();
        } else {
            member.look(
                    drain.isResigning()
                            ? "this server does not vote any more"
                            : "the counter of epoch " + epoch + " is used up");
        }
    }

    /**
     * Tells the new leader to all that understand it. The others will notice that this leader is
     * gone.
     */
    private void handOverTo(long next) {
        HandOver last =
                new HandOver(next, member.history().lastLogged(), member.voting().round() + 1);
        for (LearnerState learner : List.copyOf(learners.all())) {
            if (Handover.isCapable(learner)) {
                learners.remove(learner.link());
                learner.link().send(last);
                member.departure().farewell(learner.link());
            }
        }
        if (diskProblem == null) {
            member.change(next, last.round());
        } else if (diskGivenUp) {
            stepDownForDisk();
        } else {
            member.effects().handedOverForDisk(diskProblem);
            member.look(diskProblem);
        }
    }
}
