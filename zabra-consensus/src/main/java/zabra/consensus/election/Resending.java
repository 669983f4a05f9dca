package zabra.consensus.election;

import java.util.SortedSet;
import java.util.TreeSet;

/** When a server that looks for a leader sends its vote again: soon at first, then less often. */
final class Resending {
    /** Pause before the first repeated vote; each later pause is twice as long. */
    static final int MIN_MILLIS = 200;

    /** The longest pause if some voter answers, or if nobody else tells us about a leader. */
    static final int ANSWERED_MAX_MILLIS = 2_000;

    static final int MAX_MILLIS = 60_000;

    /**
     * Nobody tells a server without a vote that an election has ended, so it asks often at first.
     */
    private static final int QUICK_REPEATS = 10;

    private static final long NEVER = Long.MAX_VALUE;

    /** Voters that were heard since the vote was sent. */
    private final SortedSet<Long> heard = new TreeSet<>();

    private long pauseMillis;
    private int repeats;
    private long at = NEVER;

    /** A new round begins. */
    void begin() {
        pauseMillis = MIN_MILLIS;
        repeats = 0;
    }

    /** The vote was sent to all. */
    void sent(long nowMillis) {
        heard.clear();
        at = nowMillis + pauseMillis;
    }

    void heard(long from, long nowMillis) {
        heard.add(from);
        if (pauseMillis > ANSWERED_MAX_MILLIS) {
            pauseMillis = ANSWERED_MAX_MILLIS;
            at = Math.min(at, nowMillis + pauseMillis);
        }
    }

    /** Whether the vote was sent several times. */
    boolean isSlow() {
        return pauseMillis >= ANSWERED_MAX_MILLIS;
    }

    /** How many voters were heard since the vote was sent. */
    int heardCount() {
        return heard.size();
    }

    /**
     * The vote is sent again now, and the next pause is longer.
     *
     * @param patient whether this server can wait long: the others will tell it about a leader
     */
    void slowDown(boolean patient) {
        if (!patient && !heard.isEmpty() && repeats < QUICK_REPEATS) {
            repeats++;
            return;
        }
        boolean silent = patient && heard.isEmpty();
        pauseMillis = Math.min(2 * pauseMillis, silent ? MAX_MILLIS : ANSWERED_MAX_MILLIS);
    }

    /** The time at which the vote is due again. */
    long at() {
        return at;
    }
}
