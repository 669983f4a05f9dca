package zabra.peer.limits;

import zabra.tree.watch.WatchBatch;
import zabra.tree.watch.Watcher;
import zabra.tree.watch.Watches;

/**
 * Decides whether there is room for more watches, and which connection must give its room to the
 * tree or to other watchers. So leaked watches hurt only their own client. Any thread.
 *
 * <p>A connection is <em>modest</em> with up to about 500 watches, and <em>greedy</em> if its
 * watches take a thirty-second of the stored part.
 */
public final class WatchLimit {
    private static final int MODEST_BYTES = 64 << 10;
    private static final int GREEDY_PARTS = 32;

    /** A connection may take all but an eighth of the room that the others leave. */
    private static final int ROOM_PARTS = 8;

    private final Watches watches;
    private final MemoryBudget budget;
    private final Account account;
    private final long reserveBytes;
    private final long greedyBytes;

    public WatchLimit(Watches watches, MemoryBudget budget) {
        this.watches = watches;
        this.budget = budget;
        this.account = budget.of(MemoryKind.WATCHES);
        this.reserveBytes = budget.limits().workingBytes() / 16;
        this.greedyBytes = Math.max(MODEST_BYTES, budget.limits().storedBytesMax() / GREEDY_PARTS);
    }

    /** Whether these bytes fit beside a full {@link WatchBatch}. It takes no lock. */
    public boolean hasPlenty(long bytes) {
        long max = account.max();
        return watches.heapBytesAtMost() + WatchBatch.BYTES_MAX + bytes <= max - max / ROOM_PARTS;
    }

    public boolean hasRoom(Watcher watcher, long bytes) {
        long all = watches.heapBytes() + bytes;
        long own = Math.min(all, watches.heapBytes(watcher) + bytes);
        long free = account.max() - all;
        if (free >= own / (ROOM_PARTS - 1)) {
            return true;
        }
        if (own <= MODEST_BYTES) {
            // The limit can fall faster than a greedy connection is closed.
            return -free <= 2 * reserveBytes || toDisconnect() != null;
        }
        // This connection may exceed the limit if a greedy one has over twice its watches. The
        // greedy connection is then disconnected.
        return all > 2 * own && -free <= borrowedBytesMax() && bytesOfGreedy() > 2 * own;
    }

    /**
     * The connection that must lose its watches because all watches exceed their limit, or null.
     * The tree of a learner can grow into their room, because the leader does not know of them.
     */
    public Watcher toDisconnect() {
        return watches.heapBytes() - account.max() > reserveBytes ? largest(MODEST_BYTES) : null;
    }

    /** The connection that must lose its watches before the tree counts as full, or null. */
    public Watcher greedy() {
        return largest(greedyBytes);
    }

    private Watcher largest(long aboveBytes) {
        Watcher largest = watches.largest();
        return largest != null && watches.heapBytes(largest) > aboveBytes ? largest : null;
    }

    /** The stored bytes that would stay without the watches of the {@link #greedy} connection. */
    public long storedBytesWithoutGreedy() {
        long others = Math.max(0, watches.heapBytes() - bytesOfGreedy());
        return budget.storedBytes() - account.used() + others;
    }

    private long bytesOfGreedy() {
        Watcher greedy = greedy();
        return greedy == null ? 0 : watches.heapBytes(greedy);
    }

    /** How far the tree or the watches may exceed their limit until a greedy connection ends. */
    public long borrowedBytesMax() {
        return 4 * reserveBytes;
    }
}
