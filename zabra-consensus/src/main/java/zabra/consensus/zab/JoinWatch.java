package zabra.consensus.zab;

import zabra.consensus.election.Election;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/**
 * Notices that an elected leader fails before this server has joined it. The leader may have
 * nothing to send on the link for a long time, so this server queries it on the election port.
 */
final class JoinWatch {
    private static final int TIMEOUTS = 2;

    /** A voter that looks for a leader repeats its vote within this time. */
    private static final int REPORT_MILLIS = 2_500;

    private final PhaseContext member;
    private final LossReports reports;

    /** In running time. */
    private long heardAt;

    /** Since when the voters that have lost the leader are a quorum with this server. */
    private long neededSince;

    private long nextQuery;
    private long doubtEnd = Learners.NEVER;

    JoinWatch(PhaseContext member) {
        this.member = member;
        reports = new LossReports(member);
        neededSince = member.pace().running();
        heard();
    }

    /** The leader has sent something, or is only now expected to. */
    void heard() {
        heardAt = member.pace().running();
        nextQuery = member.now() + Voting.QUERY_MILLIS;
    }

    /** The link works. */
    void heardOnLink() {
        heard();
        doubtEnd = Learners.NEVER;
    }

    /**
     * The leader has answered on the link, and now looks for a leader. Either its vote is late, or
     * its machine has restarted, and the link only looks open.
     */
    void doubt() {
        if (member.failover().isEnabled()
                && member.pace().running() - heardAt >= Voting.QUERY_MILLIS) {
            doubtEnd =
                    Math.min(
                            doubtEnd,
                            member.now() + TIMEOUTS * member.failover().startTimeoutMillis());
        }
    }

    /** Whether the elected server should have ended its election by now. */
    boolean isOverdue() {
        return member.failover().isEnabled()
                && member.pace().running() - heardAt
                        >= TIMEOUTS * member.failover().startTimeoutMillis();
    }

    /** When a doubted link counts as dead. */
    long doubtEnd() {
        return doubtEnd;
    }

    /** Queries the voters. Returns false if the leader has not answered for too long. */
    boolean query(long leader) {
        if (member.pace().running() - heardAt
                < Voting.QUERY_MILLIS + TIMEOUTS * member.failover().startTimeoutMillis()) {
            nextQuery = member.now() + Voting.QUERY_MILLIS;
            member.voting().election().query();
            return true;
        }
        giveUp(leader);
        return false;
    }

    /**
     * Another voter has voted. Returns true if the leader has been silent for long, and this server
     * completes a quorum of voters that have lost that leader. This needs no answer to a query, so
     * it also holds for a leader that runs ZooKeeper, and during a transfer.
     */
    boolean isNeededElsewhere(long from, Notification vote, LearningStage stage) {
        if (!vote.query()
                && (vote.state() != PeerState.LOOKING || vote.zxid() == Election.NO_DATABASE)) {
            return false;
        }
        boolean wasNeeded = reports.areQuorum(REPORT_MILLIS);
        reports.add(from);
        long running = member.pace().running();
        neededSince = wasNeeded ? neededSince : running;
        return member.failover().isEnabled()
                && !stage.isOwnWork()
                && running - Math.max(heardAt, neededSince) >= member.failover().hangingMillis();
    }

    /** The leader is given up. The next one gets more time, because this one may only be slow. */
    void giveUp(long leader) {
        member.failover().startTimedOut();
        member.voting().election().markSilent(leader);
    }

    /** Silence alone ends no transfer, because the transfer would have to begin again. */
    long nextQuery(LearningStage stage) {
        return switch (stage) {
            case DIALING, INTRODUCED, PROMISED, SYNCHRONIZED ->
                    member.failover().isOn() ? nextQuery : Learners.NEVER;
            default -> Learners.NEVER;
        };
    }
}
