package zabra.consensus.zab;

import static zabra.consensus.zab.Learners.NEVER;

import java.util.Set;
import java.util.TreeSet;
import zabra.protocol.quorum.QuorumMessage.Prepare;

/**
 * Prepares the successor of a leader that is about to stop, while the old one still leads. It asks
 * the follower with the longest history to be the successor, and then tells all others to prepare
 * for it. Connections and the epoch on every disk take time, so they are done before anybody has to
 * wait for them.
 *
 * <p>Only Zabra servers can do this. If they are no quorum without this server, or are not ready in
 * time, the others have to elect.
 */
final class Handover {
    private enum Stage {
        NOT_ASKED,
        /** The successor must know about it before others connect. */
        ASKING_SUCCESSOR,
        ASKING_OTHERS,
        READY,
        FAILED
    }

    private final PhaseContext member;
    private final Learners learners;
    private final Set<Long> prepared = new TreeSet<>();
    private Stage stage = Stage.NOT_ASKED;
    private LearnerState successor;
    private long epoch;
    private boolean follows;
    private long until = NEVER;

    Handover(PhaseContext member, Learners learners) {
        this.member = member;
        this.learners = learners;
    }

    /**
     * Asks the others.
     *
     * @param nextEpoch the epoch of the successor
     * @param follows whether this server follows the successor at once, which needs its disk
     * @return false if there is no possible successor
     */
    boolean begin(long nextEpoch, boolean follows) {
        if (stage != Stage.NOT_ASKED) {
            return stage != Stage.FAILED;
        }
        successor = learners.bestSuccessor(true);
        if (successor == null
                || !learners.isQuorumCapable(false)
                || nextEpoch <= member.history().acceptedEpoch()
                || nextEpoch > PhaseContext.EPOCH_MAX) {
            stage = Stage.FAILED;
            return false;
        }
        epoch = nextEpoch;
        stage = Stage.ASKING_SUCCESSOR;
        until = member.now() + Math.max(1, member.options().timing().tickMillis() / 2);
        successor.link().send(new Prepare(successor.sid(), epoch));
        this.follows = follows;
        if (follows) {
            member.history().storeAcceptedEpoch(epoch);
        }
        return true;
    }

    boolean isUnderWay() {
        return stage == Stage.ASKING_SUCCESSOR || stage == Stage.ASKING_OTHERS;
    }

    /** Whether any server was asked. */
    boolean hasBegun() {
        return stage != Stage.NOT_ASKED;
    }

    /** Whether everything is ready for the handover. */
    boolean isReady() {
        return stage == Stage.READY;
    }

    /** The successor; null if there is none. */
    LearnerState successor() {
        return stage == Stage.FAILED ? null : successor;
    }

    /** That learner has stored the epoch. */
    void prepared(LearnerState learner, long promised) {
        if (!isUnderWay() || promised != epoch) {
            return;
        }
        if (learner == successor && stage == Stage.ASKING_SUCCESSOR) {
            stage = Stage.ASKING_OTHERS;
            for (LearnerState other : learners.all()) {
                if (other != successor && isCapable(other)) {
                    other.link().send(new Prepare(successor.sid(), epoch));
                }
            }
            if (follows) {
                member.prospects().expect(successor.sid(), epoch);
            }
        }
        if (learner.isVoter()) {
            prepared.add(learner.sid());
        }
        check(false);
    }

    /** This server has stored the epoch. */
    void preparedHere() {
        check(false);
    }

    static boolean isCapable(LearnerState learner) {
        return learner.stage() == LearnerState.Stage.SERVING && learner.hasRanges();
    }

    private void check(boolean late) {
        if (stage != Stage.ASKING_OTHERS
                || (follows && member.history().acceptedEpoch() != epoch)) {
            return;
        }
        boolean all = true;
        for (LearnerState learner : learners.all()) {
            all &= !isCapable(learner) || !learner.isVoter() || prepared.contains(learner.sid());
        }
        if ((all || late) && learners.isQuorum(prepared)) {
            stage = Stage.READY;
            until = NEVER;
        }
    }

    void gone(LearnerState learner) {
        if (learner == successor) {
            fail();
        } else if (isUnderWay() && learner.isAtLeast(LearnerState.Stage.INTRODUCED)) {
            prepared.remove(learner.sid());
        }
    }

    /** Deadline for followers to confirm the handover. */
    long endsAt() {
        return until;
    }

    /** That deadline has passed. */
    void time() {
        check(true);
        if (stage != Stage.READY) {
            fail();
        }
    }

    private void fail() {
        if (stage != Stage.NOT_ASKED) {
            stage = Stage.FAILED;
            until = NEVER;
            prepared.clear();
        }
    }
}
