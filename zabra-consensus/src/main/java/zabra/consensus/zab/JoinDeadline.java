package zabra.consensus.zab;

import java.util.Set;
import zabra.consensus.election.Election;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/**
 * When a joining learner gives up a leader that makes no progress, and when the learner must show
 * its own progress. It gives up before initLimit only if an election could help.
 */
final class JoinDeadline {
    /** A voter that looks for a leader repeats its vote within this time. */
    private static final int REPORT_MILLIS = 2_500;

    /** A vote of the last election may arrive this long after a message on the link. */
    private static final int LATE_VOTE_MILLIS = 200;

    private final PhaseContext member;
    private final StartWaits waits;
    private final long leader;
    private final LossReports reports;
    private final long startedAt;
    private long heardAt;
    private long signOfLifeAt = Long.MIN_VALUE / 2;

    /** Whether the leader has looked for a leader since its last message. It may have restarted. */
    private boolean leaderLooks;

    /** Since when the voters that have lost the leader are a quorum with this server. */
    private long neededSince;

    JoinDeadline(PhaseContext member, long leader) {
        this.member = member;
        this.leader = leader;
        waits = member.startWaits();
        reports = new LossReports(member, leader);
        startedAt = member.now();
    }

    /**
     * Begins the wait again: the leader has sent something, or its next step is due from now on.
     */
    void heard() {
        heardAt = member.now();
        leaderLooks = false;
    }

    void voted(long from, Notification vote) {
        boolean looks = vote.state() == PeerState.LOOKING;
        if (from == leader) {
            leaderLooks = looks && member.now() - heardAt >= LATE_VOTE_MILLIS;
        } else if (looks || vote.query()) {
            neededSince = reports.areQuorum(REPORT_MILLIS) ? neededSince : member.now();
            reports.add(from, vote);
        }
    }

    /**
     * @param prospective whether the previous leader has yet to hand over to this one
     */
    long endsAt(LearningStage stage, boolean prospective) {
        if (stage.isOwnWork()) {
            return Learners.NEVER;
        }
        long millis = prospective || !waits.areShort() ? Learners.NEVER : waitMillis(stage);
        return heardAt + Math.min(millis, waits.limitMillis());
    }

    private long waitMillis(LearningStage stage) {
        boolean dials = stage == LearningStage.DIALING;
        // A leader that has its quorum may take long to find a history, and a transfer may stall.
        boolean mayWork = stage.isTransfer() || member.voting().election().hasFoundLeader();
        if (mayWork && !leaderLooks && !reports.areQuorum(REPORT_MILLIS)) {
            return dials ? waits.longMillis() : Learners.NEVER;
        }
        if (dials || leaderLooks) {
            return dials ? waits.dialMillis() : waits.stepMillis();
        }
        if (!member.voting().isQuorumWithout(Set.of(leader))) {
            return waits.longMillis();
        }
        // Another leader would begin the transfer again, so the wait is as long as the transfer
        // was.
        return stage.isTransfer()
                ? Math.max(0, neededSince - heardAt)
                        + Math.max(waits.stepMillis(), heardAt - startedAt)
                : waits.stepMillis();
    }

    /** The learner gives the leader up. */
    void passed(LearningStage stage) {
        // If this server cannot reach the leader, its clients may be better off elsewhere.
        if (stage != LearningStage.DIALING) {
            member.effects().leaderSilent();
        }
        Election election = member.voting().election();
        election.markSilent(leader);
        if (!election.hasFoundLeader() && waits.areShort()) {
            waits.failed();
            election.abandon(member.now() + waits.electedStepMillis());
        }
    }

    /** When the learner must tell a Zabra leader that its disk or its transfer still works. */
    long nextSignOfLife(LearningStage stage) {
        if (stage.isSynchronizingWork()) {
            return signOfLifeAt + member.ticks(1);
        }
        return stage.isTransfer() && heardAt > signOfLifeAt
                ? Math.max(signOfLifeAt, startedAt) + member.ticks(1)
                : Learners.NEVER;
    }

    void sentSignOfLife() {
        signOfLifeAt = member.now();
    }
}
