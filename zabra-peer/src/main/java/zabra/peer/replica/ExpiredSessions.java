package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.function.LongConsumer;
import java.util.function.LongToIntFunction;

/**
 * Sessions that have expired and must be closed, a few in each millisecond. If a thousand were
 * closed at once, other clients would have to wait until all their ephemerals are deleted and all
 * their sockets closed. Replica thread.
 */
final class ExpiredSessions {
    /** Sessions that are closed in each millisecond, … */
    private static final int PER_MILLI = 2;

    /** … or more, so that all are closed within this time. */
    private static final int ALL_MILLIS = 1_000;

    /** Once the closed sessions have this many ephemerals, the others wait a millisecond. */
    private static final int EPHEMERALS_PER_MILLI = 256;

    private final ArrayDeque<Long> waiting = new ArrayDeque<>();
    private final LongToIntFunction ephemerals;
    private int perMilli = PER_MILLI;
    private long nextMillis = Long.MIN_VALUE / 2;

    /**
     * @param ephemerals counts the ephemerals of a session
     */
    ExpiredSessions(LongToIntFunction ephemerals) {
        this.ephemerals = ephemerals;
    }

    void add(long sessionId) {
        waiting.add(sessionId);
        perMilli = Math.max(perMilli, waiting.size() / ALL_MILLIS);
    }

    void clear() {
        waiting.clear();
    }

    /** Closes the sessions that are due. */
    void close(long nowMillis, LongConsumer close) {
        if (nowMillis >= nextMillis) {
            nextMillis = nowMillis + 1;
            int room = EPHEMERALS_PER_MILLI;
            for (int i = 0; i < perMilli && room > 0 && !waiting.isEmpty(); i++) {
                room -= ephemerals.applyAsInt(waiting.getFirst());
                close.accept(waiting.removeFirst());
            }
            if (waiting.isEmpty()) {
                perMilli = PER_MILLI;
            }
        }
    }

    /**
     * The time at which {@link #close} has something to do; far in the future if no session has
     * expired.
     */
    long nextMillis() {
        return waiting.isEmpty() ? Long.MAX_VALUE : nextMillis;
    }
}
