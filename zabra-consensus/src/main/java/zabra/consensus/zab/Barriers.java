package zabra.consensus.zab;

import java.util.ArrayDeque;

/**
 * The barriers of a primary that are not reached yet. A barrier is reached when two things are
 * true. First, a quorum has answered a ping, or acknowledged a proposal, that was sent after the
 * barrier was asked for. This proves that no other leader was established before. Second, all
 * earlier proposals are delivered.
 */
final class Barriers {
    private record Barrier(long token, long round, long zxid) {}

    private final ArrayDeque<Barrier> waiting = new ArrayDeque<>();

    /**
     * @param round the first round of pings whose answers count
     * @param zxid the last proposal
     */
    void add(long token, long round, long zxid) {
        waiting.add(new Barrier(token, round, zxid));
    }

    /** Adds a barrier that needs no ping. It still waits for the barriers before it. */
    void addConfirmed(long token, long zxid) {
        add(token, newestRound(), zxid);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Whether a barrier was asked for before {@code zxid} was proposed. */
    boolean isFirstBefore(long zxid) {
        return !waiting.isEmpty() && waiting.element().zxid < zxid;
    }

    /** The last proposal before the oldest barrier. */
    long first() {
        return waiting.element().zxid;
    }

    /** The round that the newest barrier waits for; {@link Long#MIN_VALUE} without barriers. */
    long newestRound() {
        return waiting.isEmpty() ? Long.MIN_VALUE : waiting.getLast().round;
    }

    /**
     * Answers the barriers that are reached, now that a quorum has answered {@code round} and all
     * up to {@code committed} is committed.
     */
    void reach(long round, long committed, EnsembleEffects effects) {
        while (!waiting.isEmpty()
                && waiting.element().round <= round
                && waiting.element().zxid <= committed) {
            effects.reached(waiting.remove().token);
        }
    }
}
