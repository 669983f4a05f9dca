package zabra.consensus.zab.handover;

import static zabra.consensus.zab.handover.StepDown.NEVER;

import java.util.Set;
import java.util.TreeSet;
import zabra.consensus.zab.handover.Leader.Learner;
import zabra.protocol.quorum.QuorumMessage.Prepare;

/**
 * Chooses the successor, and collects PREPARED from the voters. New connections and the next epoch
 * on every disk take time, so they are made while this leader still serves writes. A leader tries
 * this once.
 */
final class Preparation {
    private enum Stage {
        NOT_TRIED,
        /** The successor must expect the others before they connect. */
        ASKING_SUCCESSOR,
        ASKING_OTHERS,
        READY,
        FAILED
    }

    private final Server server;
    private final Leader leader;
    private final Voters voters;
    private final Set<Long> prepared = new TreeSet<>();
    private Stage stage = Stage.NOT_TRIED;
    private Learner successor;
    private long epoch;
    private boolean follows;

    /** Whether this server counts for the quorum of the successor. */
    private boolean stays;

    private long deadline = NEVER;

    Preparation(Server server, Leader leader) {
        this.server = server;
        this.leader = leader;
        voters = new Voters(server, leader);
    }

    /**
     * Asks the successor, unless that was tried before.
     *
     * @param nextEpoch the epoch of the successor
     * @param follows whether this server follows the successor at once, which needs its disk
     * @return false if the preparation has failed
     */
    boolean begin(long nextEpoch, boolean follows) {
        if (stage != Stage.NOT_TRIED) {
            return stage != Stage.FAILED;
        }
        Learner best = new Successors(server, leader, voters).whenNeeded();
        if (best == null
                || !voters.areQuorumWithoutLeader(Learner::supportsHandover)
                || !isFree(nextEpoch)) {
            stage = Stage.FAILED;
            return false;
        }
        ask(best, nextEpoch, follows);
        return true;
    }

    /** Whether this server could promise that epoch. */
    boolean isFree(long nextEpoch) {
        return nextEpoch > server.history().acceptedEpoch() && nextEpoch <= Server.EPOCH_MAX;
    }

    /** Asks that successor, which this server will follow and vote for. Only as the first try. */
    void beginMove(Learner wanted, long nextEpoch) {
        stays = true;
        ask(wanted, nextEpoch, true);
    }

    private void ask(Learner chosen, long nextEpoch, boolean follows) {
        successor = chosen;
        epoch = nextEpoch;
        stage = Stage.ASKING_SUCCESSOR;
        deadline = server.now() + Math.max(1, server.ticks(1) / 2);
        successor.send(new Prepare(successor.sid(), epoch));
        this.follows = follows;
        if (follows) {
            server.history().storeAcceptedEpoch(epoch);
        }
    }

    boolean wasTried() {
        return stage != Stage.NOT_TRIED;
    }

    boolean isUnderWay() {
        return stage == Stage.ASKING_SUCCESSOR || stage == Stage.ASKING_OTHERS;
    }

    boolean isReady() {
        return stage == Stage.READY;
    }

    boolean hasFailed() {
        return stage == Stage.FAILED;
    }

    /** Only while it is ready. */
    Learner successor() {
        return successor;
    }

    /** That learner has stored that epoch. */
    void prepared(Learner learner, long stored) {
        if (!isUnderWay() || stored != epoch) {
            return;
        }
        if (learner.equals(successor) && stage == Stage.ASKING_SUCCESSOR) {
            askOthers();
        }
        if (learner.isVoter()) {
            prepared.add(learner.sid());
        }
        checkReady(false);
    }

    private void askOthers() {
        stage = Stage.ASKING_OTHERS;
        for (Learner other : leader.learners()) {
            if (!other.equals(successor) && other.supportsHandover()) {
                other.send(new Prepare(successor.sid(), epoch));
            }
        }
        if (follows) {
            server.expectLeader(successor.sid(), epoch);
        }
    }

    /** This server has stored the epoch. */
    void preparedHere() {
        if (stays) {
            prepared.add(server.sid());
        }
        checkReady(false);
    }

    /** Waits for all voters until the deadline. Then a quorum is enough. */
    private void checkReady(boolean late) {
        if (stage != Stage.ASKING_OTHERS
                || (follows && server.history().acceptedEpoch() != epoch)) {
            return;
        }
        if ((late || prepared.containsAll(voters.sids(Learner::supportsHandover)))
                && server.roster().quorums().containsQuorum(prepared)) {
            stage = Stage.READY;
            deadline = NEVER;
        }
    }

    void lost(Learner learner) {
        if (learner.equals(successor)) {
            fail();
        } else if (isUnderWay() && learner.isIntroduced()) {
            prepared.remove(learner.sid());
        }
    }

    long deadline() {
        return deadline;
    }

    /** The deadline has passed. The preparation is ready afterwards, or has failed. */
    void timedOut() {
        checkReady(true);
        if (stage != Stage.READY) {
            fail();
        }
    }

    void fail() {
        stage = Stage.FAILED;
        deadline = NEVER;
    }
}
