package zabra.consensus.zab;

/**
 * Notices that an elected leader fails before this server has joined it. The leader may have
 * nothing to send on the link for a long time, so this server queries it on the election port.
 */
final class JoinWatch {
    private static final int TIMEOUTS = 2;

    private final PhaseContext member;

    /** In running time. */
    private long heardAt;

    private long nextQuery;

    JoinWatch(PhaseContext member) {
        this.member = member;
        heard();
    }

    /** The leader has sent something, or is only now expected to. */
    void heard() {
        heardAt = member.pace().running();
        nextQuery = member.now() + Voting.QUERY_MILLIS;
    }

    /** Queries the voters. Returns false if the leader has not answered for too long. */
    boolean query(long leader) {
        if (member.pace().running() - heardAt
                < Voting.QUERY_MILLIS + TIMEOUTS * member.failover().startTimeoutMillis()) {
            nextQuery = member.now() + Voting.QUERY_MILLIS;
            member.voting().election().query();
            return true;
        }
        member.failover().startTimedOut();
        member.voting().election().markSilent(leader);
        return false;
    }

    /** A transfer is never given up early, because it would have to begin again. */
    long nextQuery(LearningStage stage) {
        return switch (stage) {
            case DIALING, INTRODUCED, PROMISED, SYNCHRONIZED ->
                    member.failover().isOn() ? nextQuery : Learners.NEVER;
            default -> Learners.NEVER;
        };
    }
}
