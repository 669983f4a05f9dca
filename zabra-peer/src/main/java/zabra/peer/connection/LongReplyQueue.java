package zabra.peer.connection;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedSet;
import java.util.TreeSet;
import zabra.peer.port.Clock;

/**
 * The reads of all lanes that wait before a long reply, and the room for such replies. There is one
 * queue, because the lanes share the link and the CPU. Thread-safe.
 *
 * <p>A client leaves if no whole frame comes for two thirds of its session timeout, and then asks
 * again. If the replies of a crowd shared the link evenly, all would be late, again and again.
 */
public final class LongReplyQueue {
    /** Shorter replies never wait. */
    private static final int LONG_BYTES = 32 << 10;

    /** The bytes of long replies that may begin while no long reply is under way. */
    private static final long BASE_BYTES = 1 << 20;

    /** The newest read gets one of so many turns, so that it need not wait for a whole crowd. */
    private static final int TURNS = 4;

    /** Between two turns, shorter replies may pass with this part of the oldest one's bytes. */
    private static final int PASSING_DIVISOR = 4;

    private static final ThroughputSearch.Traffic NO_TRAFFIC = new ThroughputSearch.Traffic();

    /** A read that waits for less than this does not count as part of a crowd. */
    private static final long CROWD_MILLIS = 1_000;

    private static final long REMEMBERED_MILLIS = 60_000;

    /**
     * The reads that have waited for more than a second, since the last calm minute.
     *
     * @param left the connections that have ended before their replies
     */
    public record Crowd(long reads, long left, long longestMillis) {}

    /** A read in the queue. */
    static final class Entry {
        private final long bytes;
        private final long sinceMillis;
        private final Runnable admitted;
        private long number;

        /**
         * @param admitted runs on any thread when the queue has taken the bytes from the room, and
         *     counted the reply as under way. It must not block
         */
        Entry(long bytes, long sinceMillis, Runnable admitted) {
            this.bytes = bytes;
            this.sinceMillis = sinceMillis;
            this.admitted = admitted;
        }
    }

    private final Clock clock;
    private final SequencedSet<Entry> waiting = new LinkedHashSet<>();
    private final SortedSet<Entry> byLength =
            new TreeSet<>(
                    Comparator.<Entry>comparingLong(entry -> entry.bytes)
                            .thenComparingLong(entry -> entry.number));
    private final ThroughputSearch search = new ThroughputSearch();
    private volatile int longBytes = LONG_BYTES;
    private volatile long baseBytes = BASE_BYTES;

    /** The sum of {@link ReplyPace#room} of all connections. */
    private volatile long roomBytes;

    private volatile boolean hasWaiters;
    private int underWay;
    private int turn;
    private long added;

    /** The bytes of the replies that have passed the queue since the last turn. */
    private long passedBytes;

    private Crowd crowd = new Crowd(0, 0, 0);
    private long crowdMillis;

    LongReplyQueue(Clock clock) {
        this.clock = clock;
    }

    /** Sets other limits for a simulation or a test, before the first reply. */
    public void resize(int newLongBytes, long newBaseBytes) {
        longBytes = newLongBytes;
        baseBytes = newBaseBytes;
    }

    boolean isLong(long replyBytes) {
        return replyBytes > longBytes;
    }

    boolean hasWaiters() {
        return hasWaiters;
    }

    /**
     * Whether a long reply may begin at once.
     *
     * @param ownBytes what the asking connection has added to the room
     */
    boolean hasRoom(long ownBytes) {
        return !hasWaiters && baseBytes + roomBytes - ownBytes > 0;
    }

    synchronized void add(Entry entry) {
        entry.number = ++added;
        waiting.add(entry);
        byLength.add(entry);
        change(0, 0, NO_TRAFFIC);
    }

    /** Removes a read whose connection has ended, unless the read has had its turn. */
    synchronized void remove(Entry entry) {
        if (waiting.remove(entry)) {
            byLength.remove(entry);
            count(entry, 1);
            hasWaiters = !waiting.isEmpty();
        }
    }

    /** A connection has ended before its long reply. That counts only during a crowd. */
    synchronized void countUnfinished() {
        if (hasWaiters && lastCrowd().isPresent()) {
            crowd = new Crowd(crowd.reads, crowd.left + 1, crowd.longestMillis);
        }
    }

    /**
     * Adds the measurements of a lane, and admits the reads that fit.
     *
     * @param moreRoom the change of the room
     * @param moreReplies the change of the number of connections with a long reply under way
     * @param traffic has reached clients since the lane's last call
     */
    synchronized void change(long moreRoom, int moreReplies, ThroughputSearch.Traffic traffic) {
        long room = roomBytes + moreRoom;
        search.note(traffic, underWay, !waiting.isEmpty(), clock.monotonicMillis());
        underWay += moreReplies;
        while (!waiting.isEmpty()) {
            Entry next = next(baseBytes + room > 0 || underWay < search.replies());
            if (next == null) {
                break;
            }
            waiting.remove(next);
            byLength.remove(next);
            room -= next.bytes;
            underWay++;
            count(next, 0);
            next.admitted.run();
        }
        roomBytes = room;
        hasWaiters = !waiting.isEmpty();
    }

    /** The read that may begin now; null if all must wait. */
    private Entry next(boolean hasRoom) {
        Entry shortest = byLength.first();
        if (passedBytes + shortest.bytes <= waiting.getFirst().bytes / PASSING_DIVISOR) {
            passedBytes += shortest.bytes;
            return shortest;
        }
        if (!hasRoom) {
            return null;
        }
        passedBytes = 0;
        turn = (turn + 1) % TURNS;
        return turn == 0 ? waiting.getLast() : waiting.getFirst();
    }

    private void count(Entry entry, int left) {
        long nowMillis = clock.monotonicMillis();
        long millis = nowMillis - entry.sinceMillis;
        if (millis > CROWD_MILLIS) {
            Crowd old = lastCrowd().orElse(new Crowd(0, 0, 0));
            crowd = new Crowd(old.reads + 1, old.left + left, Math.max(old.longestMillis, millis));
            crowdMillis = nowMillis;
        }
    }

    /** Empty if no read has ended a long wait in the last minute. */
    public synchronized Optional<Crowd> lastCrowd() {
        return crowd.reads > 0 && clock.monotonicMillis() - crowdMillis < REMEMBERED_MILLIS
                ? Optional.of(crowd)
                : Optional.empty();
    }

    /** The reads that wait now. */
    public synchronized int size() {
        return waiting.size();
    }
}
