package zabra.consensus.zab.handover;

import static zabra.consensus.zab.handover.StepDown.NEVER;

import java.util.List;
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
        PROBING,
        /** The successor must expect the others before they connect. */
        ASKING_SUCCESSOR,
        ASKING_OTHERS,
        READY,
        FAILED
    }

    private final Server server;
    private final Leader leader;
    private final Voters voters;
    private final Successors successors;
    private final Probes probes;
    private final Set<Long> prepared = new TreeSet<>();
    private Stage stage = Stage.NOT_TRIED;
    private Learner successor;
    private long epoch;
    private boolean follows;

    /** Whether this server counts for the quorum of the successor. */
    private boolean stays;

    private long deadline = NEVER;

    Preparation(Server server, Leader leader, Probes probes) {
        this.server = server;
        this.leader = leader;
        this.probes = probes;
        voters = new Voters(server, leader);
        successors = new Successors(server, leader, voters);
    }

    /**
     * Looks for the successor of a leader that cannot go on, unless that was tried before. If there
     * is a choice, the members first probe the candidates.
     *
     * @param nextEpoch the epoch of the successor
     * @param follows whether this server follows the successor at once, which needs its disk
     * @return false if the preparation has failed
     */
    boolean begin(long nextEpoch, boolean follows) {
        if (stage != Stage.NOT_TRIED) {
            deadline = isUnderWay() ? Math.min(deadline, inHalfATick()) : deadline;
            return stage != Stage.FAILED;
        }
        epoch = nextEpoch;
        this.follows = follows;
        List<Learner> candidates = successors.whenNeeded();
        if (!isPossible()) {
            stage = Stage.FAILED;
        } else if (candidates.size() > 1) {
            stage = Stage.PROBING;
            probes.begin(candidates, false, server.ticks(1) / 4);
        } else {
            askBest(candidates);
        }
        return stage != Stage.FAILED;
    }

    private boolean isPossible() {
        return voters.areQuorumWithoutLeader(Learner::supportsHandover) && isFree(epoch);
    }

    private void askBest(List<Learner> candidates) {
        if (candidates.isEmpty() || !isPossible()) {
            fail();
        } else {
            ask(candidates.getFirst(), inHalfATick());
        }
    }

    private long inHalfATick() {
        return server.now() + Math.max(1, server.ticks(1) / 2);
    }

    /** Whether this server could promise that epoch. */
    boolean isFree(long nextEpoch) {
        return nextEpoch > server.history().acceptedEpoch() && nextEpoch <= Server.EPOCH_MAX;
    }

    /**
     * Asks that successor, which this server will follow and vote for. Only as the first try. Two
     * disks store the epoch one after the other. Each gets twice the time that its probe had.
     */
    void beginMove(Learner wanted, long nextEpoch) {
        epoch = nextEpoch;
        follows = true;
        stays = true;
        ask(wanted, server.now() + server.ticks(2));
    }

    private void ask(Learner chosen, long until) {
        successor = chosen;
        stage = Stage.ASKING_SUCCESSOR;
        deadline = until;
        successor.send(new Prepare(successor.sid(), epoch));
        if (follows) {
            server.history().storeAcceptedEpoch(epoch);
        }
    }

    boolean wasTried() {
        return stage != Stage.NOT_TRIED;
    }

    boolean isUnderWay() {
        return stage == Stage.PROBING
                || stage == Stage.ASKING_SUCCESSOR
                || stage == Stage.ASKING_OTHERS;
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
        return stage == Stage.PROBING ? probes.endsAt() : deadline;
    }

    /** The deadline has passed. The preparation takes its next step, or fails. */
    void timedOut() {
        if (stage == Stage.PROBING) {
            List<Learner> candidates = successors.whenNeeded();
            askBest(
                    probes.ranked().stream()
                            .map(successors::find)
                            .filter(candidates::contains)
                            .toList());
            return;
        }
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
