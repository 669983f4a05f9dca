package zabra.peer.limits;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * One {@link Account} for each kind of memory, and the rule that divides the budget among them.
 *
 * <p>Each kind of work in progress has a fixed share of the working part, so that a server with a
 * full tree still works. It may also use a share of the room that the stored kinds leave free.
 */
public final class MemoryBudget {
    private static final MemoryKind[] KINDS = MemoryKind.values();
    private static final long UNREAD_BYTES_MAX = 64L << 20;

    /** Every server has room for a request of ZooKeeper's default length. */
    private static final long REQUEST_BYTES_MIN = 1 << 20;

    /** A write is in the buffers of sockets, links and the log, and in the tree, on each server. */
    private static final int REQUEST_COPIES = 10;

    private volatile MemoryLimits limits;
    private final Map<MemoryKind, Account> accounts = new EnumMap<>(MemoryKind.class);
    private volatile long replyBytesMax;
    private volatile long requestBytesMax;

    public MemoryBudget(MemoryLimits limits) {
        this.limits = limits;
        for (MemoryKind kind : KINDS) {
            accounts.put(kind, new Account(limit(kind, 0, 0)));
        }
        divide();
    }

    public MemoryLimits limits() {
        return limits;
    }

    /** Sets other limits for single clients. The size of the budget must stay. Any thread. */
    public void change(MemoryLimits next) {
        limits = next;
    }

    public Account of(MemoryKind kind) {
        return accounts.get(kind);
    }

    /** What stays until clients delete it or go away. */
    public long storedBytes() {
        return sum(MemoryKind::isStored);
    }

    /** The part of the budget that is not in use; negative if it is exceeded. */
    public long freeBytes() {
        return limits.budgetBytes() - sum(MemoryKind::isInHeap);
    }

    private long sum(Predicate<MemoryKind> counts) {
        long sum = 0;
        for (MemoryKind kind : KINDS) {
            sum += counts.test(kind) ? of(kind).used() : 0;
        }
        return sum;
    }

    /** A larger reply cannot fit, however long it waits. */
    public long replyBytesMax() {
        return replyBytesMax;
    }

    /** A longer request could fill the heap, beside what is stored now. */
    public long requestBytesMax() {
        return requestBytesMax;
    }

    /** Sets the limits for what is stored now. One thread. */
    public void divide() {
        long room = limits.storedBytesMax() - storedBytes();
        for (MemoryKind kind : KINDS) {
            of(kind).setMax(limit(kind, room, of(kind).used()));
        }
        replyBytesMax = limits.workingBytes() / 4 * 3 + Math.max(0, room) / 2;
        requestBytesMax =
                Math.max(
                        Math.max(REQUEST_BYTES_MIN, limits.budgetBytes() / 64),
                        room / REQUEST_COPIES);
    }

    /**
     * @param room what the stored kinds leave free; negative if they take too much
     * @param used by this kind
     */
    private long limit(MemoryKind kind, long room, long used) {
        long budget = limits.budgetBytes();
        long working = limits.workingBytes();
        long spare = Math.max(0, room);
        return switch (kind) {
            case TREE -> Math.max(0, used + room);
            case SESSIONS -> budget / 8;
            case WATCHES -> Math.clamp(used + room, limits.watchBytesMin(), budget / 2);
            case CONNECTIONS -> budget / 4;
            case LIMITS -> working / 4;
            case IDENTITIES, INPUT -> working / 16 + spare / 16;
            // A learner's requests must fit into the queue of its link.
            case REQUESTS -> Math.min(working / 8 + spare / 12, limits.linkBytesMax() / 2);
            case FORWARDED -> working / 2 + spare / 2;
            case REPLIES -> working / 4 + spare / 3;
            case EVENTS, SNAPSHOT -> working / 8 + spare / 4;
            case LOG -> working / 6 + spare / 6;
            case WINDOW -> limits.windowBytesMax();
            case UNREAD -> Math.min(UNREAD_BYTES_MAX, Math.min(budget, limits.directBytes()) / 12);
            case LINKS -> limits.linkBytesMax();
        };
    }
}
