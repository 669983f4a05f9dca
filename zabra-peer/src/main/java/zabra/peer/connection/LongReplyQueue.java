package zabra.peer.connection;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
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

    /** A read that comes second in the order still gets one of so many turns. */
    private static final int TURNS = 4;

    /** An urgent read begins without room if no read has had a turn for so long. */
    private static final int STUCK_MILLIS = 750;

    /** A read in the queue. */
    static final class Entry {
        private final long bytes;
        private final int timeoutMillis;
        private final Runnable admitted;
        private long number;
        private long sinceMillis;

        /** The middle of the time in which the read is urgent. */
        private long dueMillis;

        /**
         * @param admitted runs on any thread when the queue has taken the bytes from the room, and
         *     counted the reply as under way. It must not block
         */
        Entry(long bytes, int timeoutMillis, Runnable admitted) {
            this.bytes = bytes;
            this.timeoutMillis = timeoutMillis;
            this.admitted = admitted;
        }

        /**
         * Whether its client has heard nothing for 35 to 57 % of its timeout. Such a client has
         * sent no ping, and its reply can still arrive in time. Case: C clients.
         */
        private boolean isUrgent(long now) {
            return Math.abs(dueMillis - now) <= timeoutMillis * 11L / 100;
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
    private final NavigableSet<Entry> byDueTime = sortedBy(entry -> entry.dueMillis);
    private volatile int longBytes = LONG_BYTES;
    private volatile long baseBytes = BASE_BYTES;
    private volatile boolean hasWaiters;

    // The sums over the ReplyPace of all connections.
    private volatile long roomBytes;
    private int underWay;
    private int measured;

    private long added;
    private long turns;
    private long ordinaryTurns;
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

    boolean hasWaiters() {
        return hasWaiters;
    }

    /** Whether a connection that has added {@code ownBytes} to the room may begin a long reply. */
    boolean hasRoom(long ownBytes) {
        return !hasWaiters && baseBytes + roomBytes - ownBytes > 0;
    }

    /** The same, and counts the reply as under way. Otherwise each lane would begin one. */
    synchronized boolean takeRoom(long replyBytes, long ownBytes) {
        boolean taken = hasRoom(ownBytes);
        if (taken) {
            roomBytes -= replyBytes;
            underWay++;
        }
        return taken;
    }

    /** Adds a read whose client has heard nothing since {@code heardMillis}. */
    synchronized void add(Entry entry, long heardMillis) {
        entry.number = ++added;
        entry.sinceMillis = clock.monotonicMillis();
        byArrival.add(entry);
        byLength.add(entry);
        heard(entry, heardMillis);
        apply(new Change());
    }

    /** The client of a read has got a frame. */
    synchronized void heard(Entry entry, long heardMillis) {
        if (byArrival.contains(entry)) {
            byDueTime.remove(entry);
            entry.dueMillis = heardMillis + entry.timeoutMillis * 46L / 100;
            byDueTime.add(entry);
        }
    }

    /** Takes a read out of the queue. Returns false if the read has had its turn. */
    synchronized boolean remove(Entry entry, boolean clientLeft) {
        if (!byArrival.remove(entry)) {
            return false;
        }
        byLength.remove(entry);
        byDueTime.remove(entry);
        hasWaiters = !byArrival.isEmpty();
        crowds.count(clock.monotonicMillis() - entry.sinceMillis, clientLeft);
        return true;
    }

    /** Lets a read begin, with or without room. */
    synchronized void admit(Entry entry) {
        if (remove(entry, false)) {
            roomBytes -= entry.bytes;
            underWay++;
            entry.admitted.run();
        }
    }

    /** Adds the measurements of a lane, and admits the reads that fit. */
    synchronized void apply(Change change) {
        long now = clock.monotonicMillis();
        roomBytes += change.roomBytes;
        underWay += change.underWay;
        measured += change.measured;
        if (underWay < 0 || measured < 0 || (underWay + measured == 0 && roomBytes != 0)) {
            throw new IllegalStateException(
                    "%d long replies under way and %d measured ones leave a room of %d bytes"
                            .formatted(underWay, measured, roomBytes));
        }
        slow.add(change.signs, underWay, now);
        hasWaiters = !byArrival.isEmpty();
        for (Entry next = next(now); next != null; next = next(now)) {
            admit(next);
        }
    }

    /** The read that may begin now; null if all must wait. */
    private Entry next(long now) {
        if (byArrival.isEmpty()) {
            return null;
        }
        // Case: a reply of 50 KB in a crowd of 900 KB. It takes at most a fifth of the link.
        Entry shortest = byLength.first();
        if (passedBytes + shortest.bytes <= byArrival.getFirst().bytes / TURNS) {
            passedBytes += shortest.bytes;
            return shortest;
        }
        Entry urgent = urgent(now);
        // Case: three servers on one link. With more replies, TCP would let some of them starve.
        long base = slow.isShared() ? baseBytes / 2 : baseBytes;
        boolean hasRoom = base + roomBytes > 0 || underWay < slow.allowed();
        // Case: a C client, while slow replies keep the room.
        if (!hasRoom && (urgent == null || now - turnMillis < STUCK_MILLIS)) {
            return null;
        }
        passedBytes = 0;
        turnMillis = now;
        if (urgent != null && (!hasRoom || ++turns % TURNS != 0)) {
            return urgent;
        }
        // Case: one more client that comes during a crowd. It need not wait for the whole crowd.
        // The client of an overdue read pings or leaves before a reply could arrive.
        Entry oldest = byArrival.getFirst();
        boolean isOverdue = now > oldest.dueMillis && !oldest.isUrgent(now);
        return ++ordinaryTurns % TURNS == 0 || isOverdue ? byArrival.getLast() : oldest;
    }

    /** The urgent read that is next due, or else was last due; null if there is none. */
    private Entry urgent(long now) {
        Entry present = new Entry(0, 0, null);
        present.dueMillis = now;
        for (Entry each : Arrays.asList(byDueTime.ceiling(present), byDueTime.floor(present))) {
            if (each != null && each.isUrgent(now)) {
                return each;
            }
        }
        return null;
    }
}
