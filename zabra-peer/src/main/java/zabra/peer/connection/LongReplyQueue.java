package zabra.peer.connection;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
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

    /** The room while no long reply is under way. More would lose packets on a slow link. */
    private static final long BASE_BYTES = 1 << 20;

    /** Where the queue prefers some reads, the others still get one of so many turns. */
    private static final int TURNS = 4;

    /** An urgent read begins without room if no read has had a turn for so long. */
    private static final int STUCK_MILLIS = 750;

    // Parts of the session timeout for which a connection is silent. Its read is urgent when a ping
    // is missing, and late when the client may leave before the reply. At last the read must run.
    private static final int URGENT_PERCENT = 35;
    private static final int LATE_PERCENT = 55;
    private static final int LAST_PERCENT = 75;

    /** A read in the queue. */
    static final class Entry {
        private final long bytes;
        private final int timeoutMillis;
        private final Runnable admitted;
        private long number;
        private long addedMillis;
        private long silentSinceMillis;

        /**
         * @param admitted runs on any thread when the read has taken its room. It must not block
         */
        Entry(long bytes, int timeoutMillis, Runnable admitted) {
            this.bytes = bytes;
            this.timeoutMillis = timeoutMillis;
            this.admitted = admitted;
        }

        /** When the connection will have been silent for this percentage of its timeout. */
        private long at(int percent) {
            return silentSinceMillis + (long) timeoutMillis * percent / 100;
        }
    }

    /** What one lane has measured since its last call of {@link #apply}. */
    static final class Change {
        long roomBytes;
        int underWay;
        int measured;
        final SlowReplies.Signs signs = new SlowReplies.Signs();
    }

    private final Clock clock;
    private final CrowdRecord crowds;
    private final SlowReplies slow = new SlowReplies();
    private final SequencedSet<Entry> byArrival = new LinkedHashSet<>();
    private final NavigableSet<Entry> byLength = sortedBy(entry -> entry.bytes);
    private final NavigableSet<Entry> byLateTime = sortedBy(entry -> entry.at(LATE_PERCENT));
    private final NavigableSet<Entry> byLastTime = sortedBy(entry -> entry.at(LAST_PERCENT));
    private final List<NavigableSet<Entry>> orders = List.of(byLength, byLateTime, byLastTime);
    private volatile int longBytes = LONG_BYTES;
    private volatile long baseBytes = BASE_BYTES;
    private volatile boolean hasWaiters;

    // The sums over the ReplyPace of all connections.
    private volatile long roomBytes;
    private int underWay;
    private int measured;

    private long added;
    private long urgentTurns;
    private long otherTurns;
    private long turnMillis;

    /** The bytes of the replies that have passed the queue since the last turn. */
    private long passedBytes;

    LongReplyQueue(Clock clock) {
        this.clock = clock;
        this.crowds = new CrowdRecord(clock);
    }

    private static NavigableSet<Entry> sortedBy(ToLongFunction<Entry> key) {
        return new TreeSet<>(Comparator.comparingLong(key).thenComparingLong(each -> each.number));
    }

    /** Sets other limits for a simulation or a test, before the first reply. */
    public void resize(int newLongBytes, long newBaseBytes) {
        longBytes = newLongBytes;
        baseBytes = newBaseBytes;
    }

    public CrowdRecord crowds() {
        return crowds;
    }

    /** The reads that wait now. */
    public synchronized int size() {
        return byArrival.size();
    }

    boolean isLong(long replyBytes) {
        return replyBytes > longBytes;
    }

    /** Whether a connection that has added {@code ownBytes} to the room may begin a long reply. */
    boolean hasRoom(long ownBytes) {
        return !hasWaiters && baseBytes + roomBytes - ownBytes > 0;
    }

    /** Takes room for the read and returns true, or puts the read into the queue. */
    synchronized boolean enter(Entry entry, long ownBytes, long silentSinceMillis) {
        if (hasRoom(ownBytes)) {
            takeRoom(entry);
            return true;
        }
        entry.number = ++added;
        entry.addedMillis = clock.monotonicMillis();
        byArrival.add(entry);
        setSilentSince(entry, silentSinceMillis);
        apply(new Change());
        return false;
    }

    synchronized void setSilentSince(Entry entry, long millis) {
        if (byArrival.contains(entry)) {
            orders.forEach(order -> order.remove(entry));
            entry.silentSinceMillis = millis;
            orders.forEach(order -> order.add(entry));
        }
    }

    /** Takes a read out of the queue, unless it has had its turn. */
    synchronized void remove(Entry entry, boolean clientLeft) {
        if (byArrival.remove(entry)) {
            orders.forEach(order -> order.remove(entry));
            hasWaiters = !byArrival.isEmpty();
            crowds.count(clock.monotonicMillis() - entry.addedMillis, clientLeft);
        }
    }

    private synchronized void takeRoom(Entry entry) {
        roomBytes -= entry.bytes;
        underWay++;
    }

    /** Adds the measurements of a lane, and admits the reads that fit. */
    synchronized void apply(Change change) {
        roomBytes += change.roomBytes;
        underWay += change.underWay;
        measured += change.measured;
        if (underWay < 0 || measured < 0 || (underWay + measured == 0 && roomBytes != 0)) {
            throw new IllegalStateException(
                    "%d long replies under way and %d measured ones leave a room of %d bytes"
                            .formatted(underWay, measured, roomBytes));
        }
        long now = clock.monotonicMillis();
        slow.add(change.signs, underWay, now);
        hasWaiters = !byArrival.isEmpty();
        for (Entry next; hasWaiters && (next = next(now)) != null; ) {
            remove(next, false);
            takeRoom(next);
            next.admitted.run();
        }
    }

    /** The read that may begin now; null if all must wait. */
    private Entry next(long now) {
        // Case: a client that neither pings nor leaves. Its session would expire.
        if (now >= byLastTime.first().at(LAST_PERCENT)) {
            return byLastTime.first();
        }
        // Case: a reply of 50 KB in a crowd of 900 KB. Such replies get a fifth of the link.
        Entry oldest = byArrival.getFirst();
        if (passedBytes + byLength.first().bytes <= oldest.bytes / TURNS) {
            passedBytes += byLength.first().bytes;
            return byLength.first();
        }
        // Case: three servers on one link. With more replies, TCP would let some of them starve.
        long base = slow.isShared() ? baseBytes / 2 : baseBytes;
        boolean hasRoom = base + roomBytes > 0 || underWay < slow.allowed();
        // Case: C clients, which send no pings while they wait.
        Entry urgent = urgent(now);
        if (!hasRoom && (urgent == null || now - turnMillis < STUCK_MILLIS)) {
            return null;
        }
        passedBytes = 0;
        turnMillis = now;
        if (urgent != null && (!hasRoom || ++urgentTurns % TURNS != 0)) {
            return urgent;
        }
        // Cases: one more client during a crowd, and an oldest client that is about to leave.
        return ++otherTurns % TURNS == 0 || now > oldest.at(LATE_PERCENT)
                ? byArrival.getLast()
                : oldest;
    }

    /** The urgent read that would be late first; null if there is none. */
    private Entry urgent(long now) {
        Entry present = new Entry(0, 0, null);
        present.silentSinceMillis = now;
        Entry next = byLateTime.ceiling(present);
        return next != null && now >= next.at(URGENT_PERCENT) ? next : null;
    }
}
