package zabra.consensus.zab.handover;

import java.util.function.Consumer;
import java.util.function.Predicate;
import zabra.consensus.zab.handover.Leader.Learner;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.QuorumMessage.HandOver;
import zabra.protocol.quorum.QuorumMessage.HandOver.Cause;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;
import zabra.protocol.quorum.QuorumMessage.Probed;

/**
 * Ends the epoch of a leader in order: it prepares a successor, stops proposing, waits for the last
 * commits, and names the next leader. Whatever happens, the epoch ends one tick after the last
 * proposal at the latest.
 */
public final class StepDown {
    static final long NEVER = Long.MAX_VALUE;

    private final Server server;
    private final Leader leader;
    private final Voters voters;
    private final Probes probes;
    private final Moves moves;
    private final Preparation preparation;

    /** 0 until it is established. */
    private long epoch;

    /** When the epoch ends in any case; never while this leader proposes. */
    private long deadline = NEVER;

    /** When the epoch ends because nothing is left to wait for; never until that is so. */
    private long finishedAt = NEVER;

    /** Whether another server must lead next. Otherwise this one only needs a new epoch. */
    private boolean givesUpRole;

    /** What is wrong with the disk, if that is why this server steps down; otherwise null. */
    private String diskProblem;

    /** Whether the disk was syncLimit behind then. Clients need not wait for it. */
    private boolean diskGivenUp;

    /** Why this leader hands over. After a failed voluntary handover, the leader leads again. */
    private Cause cause = Cause.NEED;

    /**
     * @param chosen whether an administrator has chosen this leader
     */
    public StepDown(Server server, Leader leader, boolean chosen) {
        this.server = server;
        this.leader = leader;
        voters = new Voters(server, leader);
        probes = new Probes(server, leader);
        moves = new Moves(server, this, new Successors(server, leader, voters), probes, chosen);
        preparation = new Preparation(server, leader, probes);
    }

    /** This server is primary from now on. */
    public void established(long ofEpoch) {
        epoch = ofEpoch;
    }

    public boolean hasStoppedProposing() {
        return deadline != NEVER;
    }

    // ---- the reasons to step down

    /** The epoch has no zxids left. */
    public void exhausted() {
        stopProposing();
    }

    /** This server is about to stop. It hands over if it can, and otherwise goes on leading. */
    public void resign() {
        if (epoch == 0 || hasStoppedProposing() || !preparation.begin(epoch + 1, true)) {
            server.shutdown().resigned();
        }
    }

    /** This server stops now, with or without a successor. */
    public void leave() {
        if (epoch == 0) {
            server.leave(-1, 0);
            return;
        }
        giveUpRole();
        checkCommits();
    }

    /** This server is no voter any more, after a change of the members. */
    public void removed() {
        if (!isUnderWay() && !preparation.begin(epoch + 1, true)) {
            giveUpRole();
        }
    }

    /** An administrator wants that server to lead. The answer comes once, before the handover. */
    public void move(MoveLeader request, Consumer<MoveAnswer> answer) {
        moves.ask(request, answer);
    }

    /** Moves the leader if a steady follower has a higher preference. Call it regularly. */
    public void checkPreference() {
        moves.checkPreference();
    }

    /** A learner has answered a probe. */
    public void probed(Learner learner, Probed answer) {
        probes.answered(learner.sid(), answer);
    }

    /** This server does not lead any more. */
    public void close() {
        moves.answer(new MoveAnswer(MoveVerdict.NO_LEADER, server.sid()));
    }

    boolean isBusy() {
        return epoch == 0
                || hasStoppedProposing()
                || preparation.wasTried()
                || !preparation.isFree(epoch + 1)
                || server.shutdown().hasBegun()
                || server.roster().now().proposed().isPresent();
    }

    void beginMove(Learner successor, Cause why) {
        cause = why;
        server.effects().movingLeader(successor.sid(), why);
        preparation.beginMove(successor, epoch + 1);
    }

    private boolean isMove() {
        return cause != Cause.NEED;
    }

    /**
     * Steps down if this disk stops the writes: the queue of the log is full, or the quorum needs
     * the disk. Otherwise the followers commit without it, and a handover would only harm the
     * clients of this server, which cannot follow before its disk has caught up. A step that
     * disconnects clients waits for syncLimit.
     *
     * @return whether the disk hangs, and no commit can do without it. The leader then says so to
     *     the voters, because they may be a quorum with a voter that cannot reach the leader
     */
    public boolean checkDisk(DiskLag disk) {
        if (epoch == 0 || isUnderWay()) {
            return false;
        }
        long limit = leader.syncMillis();
        diskGivenUp = disk.lagMillis() > limit;
        Learner best = voters.best(Learner::isServing);
        long behindMillis = disk.behindFollowerMillis(best == null ? 0 : best.acked());
        boolean hangs = leader.holdsClients() && disk.isHanging(behindMillis);
        boolean full = leader.isLogQueueFull();
        boolean late = diskGivenUp || (leader.holdsClients() && disk.isLate());
        // A failed move has used the one preparation, and ends this epoch as soon as the disk
        // works.
        boolean cannotWait = diskGivenUp || (late && isMove() && preparation.hasFailed());
        if (full
                && late
                && voters.areQuorumWithoutLeader(Learner::supportsHandover)
                && preparation.begin(epoch + 1, false)) {
            diskProblem = disk.describe();
        } else if (full && cannotWait && voters.areQuorumWithoutLeader(Learner::isServing)) {
            diskProblem = disk.describe();
            giveUpRole();
        } else if ((behindMillis > limit && keepsQuorumWaiting(Learner::isIntroduced))
                || (hangs && keepsQuorumWaiting(Learner::waitsForLog))) {
            diskProblem =
                    "the disk of this server is "
                            + behindMillis
                            + " ms behind that of a follower, and another voter waits to join";
            giveUpRole();
        } else {
            return hangs && !voters.areQuorumWithoutLeader(learner -> keepsUp(learner, disk));
        }
        leader.stallEndedRole();
        return false;
    }

    private boolean keepsUp(Learner learner, DiskLag disk) {
        return learner.isServing()
                && !disk.isHanging(server.now() - Math.min(server.now(), learner.owesSince()));
    }

    /** Whether the followers would be a quorum only with these voters, which have not joined. */
    private boolean keepsQuorumWaiting(Predicate<Learner> waits) {
        return !voters.areQuorumWithoutLeader(Learner::isServing)
                && voters.areQuorumWithoutLeader(waits.or(Learner::isServing));
    }

    private boolean isUnderWay() {
        return hasStoppedProposing() || preparation.isUnderWay();
    }

    // ---- preparing the successor

    /** A learner has stored that epoch for the successor. Must be the last call in an event. */
    public void prepared(Learner learner, long stored) {
        preparation.prepared(learner, stored);
        checkPrepared();
    }

    /** This server has stored the epoch of the successor. */
    public void preparedHere() {
        preparation.preparedHere();
        checkFailedMove();
        checkPrepared();
    }

    /** The connection to that learner is closed. */
    public void lost(Learner learner) {
        boolean wasUnderWay = preparation.isUnderWay();
        preparation.lost(learner);
        if (wasUnderWay && !preparation.isUnderWay()) {
            preparationFailed();
        } else {
            checkFailedMove();
        }
    }

    private void checkPrepared() {
        if (preparation.isReady() && !hasStoppedProposing()) {
            givesUpRole = !isMove();
            stopProposing();
            checkCommits();
        }
    }

    /** A server that stops leads until {@link #leave}. For other reasons it steps down now. */
    private void preparationFailed() {
        server.shutdown().resigned();
        if (!server.roster().votes() || diskProblem != null) {
            giveUpRole();
        }
        checkFailedMove();
    }

    /**
     * A server that has reserved the next epoch could not join this one again, and would force an
     * election. So after a failed move, this leader hands over to itself in a later epoch.
     */
    private void checkFailedMove() {
        if (isMove()
                && preparation.hasFailed()
                && !server.history().hasSteps()
                && !server.shutdown().hasBegun()) {
            stopProposing();
            checkFinished();
        }
    }

    // ---- waiting for the last commits

    private void giveUpRole() {
        givesUpRole = true;
        stopProposing();
    }

    private void stopProposing() {
        if (!hasStoppedProposing()) {
            deadline = server.now() + server.ticks(1);
        }
    }

    /** More is committed, or more servers have it. Must be the last call in an event. */
    public void checkCommits() {
        if (!hasStoppedProposing()) {
            return;
        }
        checkFinished();
        if (nextLeader() >= 0) {
            end();
        }
    }

    private void checkFinished() {
        if (!isFinished() && leader.isAllCommitted() && isNextLeaderReady()) {
            // The last commits must leave first, because closing a link loses what is queued on it.
            finishedAt = server.now() + 1;
        }
    }

    private boolean isNextLeaderReady() {
        if (givesUpRole || (isMove() && preparation.isReady())) {
            return successorHasAll();
        }
        return !isMove() || !server.history().hasSteps();
    }

    private boolean isFinished() {
        return finishedAt != NEVER;
    }

    private boolean successorHasAll() {
        Learner successor =
                preparation.isReady() ? preparation.successor() : voters.best(Learner::isServing);
        return successor == null || successor.acked() == server.history().lastLogged();
    }

    // ---- time

    /**
     * Does everything that is due. Returns whether there was anything; the phase may then be over.
     */
    public boolean time() {
        if (Math.min(deadline, finishedAt) <= server.now()) {
            end();
            return true;
        }
        if (moves.nextMillis() <= server.now()) {
            moves.decide();
            return true;
        }
        if (preparation.deadline() <= server.now()) {
            preparation.timedOut();
            if (preparation.hasFailed()) {
                preparationFailed();
            }
            checkPrepared();
            return true;
        }
        return false;
    }

    /** The time at which something is due. */
    public long nextMillis() {
        return Math.min(
                Math.min(deadline, finishedAt),
                Math.min(moves.nextMillis(), preparation.deadline()));
    }

    // ---- the end of the epoch

    /** The server that this leader can name now; -1 for none. */
    private long nextLeader() {
        if (!isFinished()) {
            return -1;
        }
        // The members may have changed since it was chosen.
        if (preparation.isReady() && preparation.successor().isVoter()) {
            return preparation.successor().sid();
        }
        // After a preparation, the next epoch may be reserved for another server. After a move,
        // this server has stored that epoch, too, and so takes the one after it.
        return wouldLeadAgain() && (isMove() || !preparation.wasTried()) ? server.sid() : -1;
    }

    private boolean wouldLeadAgain() {
        return !givesUpRole
                && server.roster().votes()
                && Math.max(epoch, server.history().acceptedEpoch()) < Server.EPOCH_MAX
                && voters.areQuorumWithLeader(Learner::supportsHandover);
    }

    private void end() {
        if (isMove() && !isFinished()) {
            // The successor is late with the last transactions.
            preparation.fail();
            checkFinished();
        }
        long next = nextLeader();
        if (next >= 0) {
            handOverTo(next);
            return;
        }
        if (isFinished() && !preparation.isReady() && wouldLeadAgain()) {
            server.effects().nextEpochReserved();
        }
        if (server.shutdown().hasBegun()) {
            leaveWithVote();
        } else if (diskProblem != null) {
            server.effects().diskTooSlow(diskProblem);
            server.look(diskProblem);
        } else if (givesUpRole || !server.roster().votes()) {
            server.look("this server does not vote any more");
        } else if (isMove()) {
            server.look("the handover has failed");
        } else {
            server.look("the counter of epoch " + epoch + " is used up");
        }
    }

    /**
     * Votes for the best follower, if the others are a quorum. Otherwise it would be elected by
     * this vote, and lead alone until initLimit.
     */
    private void leaveWithVote() {
        Learner best =
                voters.areQuorumWithoutLeader(Learner::isServing)
                        ? voters.best(Learner::isServing)
                        : null;
        server.leave(best == null ? -1 : best.sid(), best == null ? 0 : best.acked());
    }

    /** ZooKeeper servers get no message. They notice that this leader is gone. */
    private void handOverTo(long next) {
        Cause own = moves.isChosen() ? Cause.CHOICE : Cause.NEED;
        HandOver message =
                new HandOver(
                        next,
                        server.history().lastLogged(),
                        leader.electionRound() + 1,
                        next == server.sid() ? own : cause);
        leader.sendLast(message);
        if (diskProblem == null) {
            server.change(message);
            return;
        }
        if (diskGivenUp) {
            server.effects().diskTooSlow(diskProblem);
        } else {
            server.effects().handedOverForDisk(diskProblem);
        }
        server.look(diskProblem);
    }
}
