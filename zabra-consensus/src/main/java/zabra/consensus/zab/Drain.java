package zabra.consensus.zab;

import static zabra.consensus.zab.Learners.NEVER;

/**
 * How a primary stops in an orderly way: it proposes nothing more, and leaves when everything is
 * committed and the others know it, or when its time is over.
 */
final class Drain {
    private final PhaseContext member;
    private boolean begun;
    private boolean resigning;
    private long until;
    private long drainedAt = NEVER;

    Drain(PhaseContext member) {
        this.member = member;
    }

    /**
     * Stops proposing.
     *
     * @param forGood whether the server stops; otherwise it only stops leading
     */
    void begin(boolean forGood) {
        resigning |= forGood;
        if (!begun) {
            begun = true;
            until = member.now() + member.ticks(1);
        }
    }

    boolean hasBegun() {
        return begun;
    }

    boolean isResigning() {
        return resigning;
    }

    /**
     * Checks whether there is anything left to wait for.
     *
     * @param successor the server that must have everything; null if there is none
     */
    void check(Broadcast broadcast, LearnerState successor) {
        if (!begun || drainedAt != NEVER || !broadcast.isAllCommitted()) {
            return;
        }
        if (successor == null || successor.acked() == member.history().lastLogged()) {
            // The last commits must leave first, because closing a link loses what is queued on it.
            drainedAt = member.now() + 1;
        }
    }

    /** Whether everything is committed and the others know it. */
    boolean isDone() {
        return drainedAt != NEVER;
    }

    /** The time at which this server leaves in any case. */
    long endsAt() {
        return begun ? Math.min(until, drainedAt) : NEVER;
    }
}
