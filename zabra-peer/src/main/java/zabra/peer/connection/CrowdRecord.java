package zabra.peer.connection;

import java.util.Optional;
import zabra.peer.port.Clock;

/** Counts the reads that have waited long in the {@link LongReplyQueue}. Thread-safe. */
public final class CrowdRecord {
    /** A read that waits for less than this does not count as part of a crowd. */
    private static final long CROWD_MILLIS = 1_000;

    private static final long REMEMBERED_MILLIS = 60_000;

    /**
     * The reads that have waited for more than a second, since the last calm minute.
     *
     * @param left the connections that have ended before their replies
     */
    public record Crowd(long reads, long left, long longestMillis) {}

    private final Clock clock;
    private Crowd crowd = new Crowd(0, 0, 0);
    private long crowdMillis;

    CrowdRecord(Clock clock) {
        this.clock = clock;
    }

    /** A read has left the queue. */
    synchronized void count(long waitedMillis, boolean clientLeft) {
        if (waitedMillis > CROWD_MILLIS) {
            Crowd old = last().orElse(new Crowd(0, 0, 0));
            crowd =
                    new Crowd(
                            old.reads + 1,
                            old.left + (clientLeft ? 1 : 0),
                            Math.max(old.longestMillis, waitedMillis));
            crowdMillis = clock.monotonicMillis();
        }
    }

    /** A connection has ended before its long reply. That counts only during a crowd. */
    synchronized void countUnfinished() {
        last().ifPresent(old -> crowd = new Crowd(old.reads, old.left + 1, old.longestMillis));
    }

    /** Empty if no read has ended a long wait in the last minute. */
    public synchronized Optional<Crowd> last() {
        return crowd.reads > 0 && clock.monotonicMillis() - crowdMillis < REMEMBERED_MILLIS
                ? Optional.of(crowd)
                : Optional.empty();
    }
}
