package zabra.consensus.zab;

/**
 * Connects to a leader that may not listen yet: a few attempts with a pause between them. If a
 * follower gave up after the first failure, its leader could lack the quorum that elected it.
 */
final class Dialing {
    private static final int ATTEMPTS_MAX = 5;
    private static final int PAUSE_MILLIS = 100;

    private final PhaseContext member;
    private final long leader;
    private int attempts;
    private long nextAt = Learners.NEVER;

    Dialing(PhaseContext member, long leader) {
        this.member = member;
        this.leader = leader;
    }

    void dial() {
        attempts++;
        nextAt = Learners.NEVER;
        member.startWaits().dialBegins(leader);
        member.effects().dialLeader(leader);
    }

    /**
     * The last attempt failed.
     *
     * @return whether there will be another one
     */
    boolean failed() {
        if (attempts >= ATTEMPTS_MAX) {
            return false;
        }
        nextAt = member.now() + PAUSE_MILLIS;
        return true;
    }

    /** The time of the next attempt. */
    long nextAt() {
        return nextAt;
    }

    boolean isFirstAttempt() {
        return attempts == 1;
    }
}
