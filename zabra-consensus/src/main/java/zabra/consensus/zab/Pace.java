package zabra.consensus.zab;

/** The time, as it is told to a member. */
final class Pace {
    private long now;
    private long batch;
    private long pausedMillis;
    private long patientUntil = Long.MIN_VALUE;

    long now() {
        return now;
    }

    /** A clock that stands still while this server is late, as in a garbage collection. */
    long running() {
        return now - pausedMillis;
    }

    /** The time at which {@link #running} reaches that value, if no pause comes. */
    long whenRunning(long runningMillis) {
        return runningMillis + pausedMillis;
    }

    /** A number that is different in each batch of events. */
    long batch() {
        return batch;
    }

    /** Before anything is due. */
    void begin(long nowMillis) {
        now = nowMillis;
    }

    /**
     * A new batch of events begins.
     *
     * @param due the latest time at which it should have begun
     * @param timeout the additional time that others get after this server was suspended
     * @return for how long this server has stood still before this batch
     */
    long advance(long nowMillis, long due, int timeout) {
        // An event may have moved a deadline into the past, which is no pause.
        long lateMillis = nowMillis > due ? nowMillis - Math.max(due, now) : 0;
        if (lateMillis > timeout) {
            // This batch is late, so this server was suspended. Messages that came meanwhile are
            // only processed now.
            patientUntil = nowMillis + timeout;
        }
        pausedMillis += lateMillis;
        now = nowMillis;
        batch++;
        return lateMillis;
    }

    /**
     * Whether a time-out has passed, and all messages that may have come in time were processed.
     */
    boolean isOver(long deadline) {
        return deadline <= now && patientUntil <= now;
    }

    /** No time-out ends before this time. */
    long patientUntil() {
        return patientUntil;
    }
}
