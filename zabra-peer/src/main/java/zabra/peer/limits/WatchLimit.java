package zabra.peer.limits;

import zabra.tree.watch.WatchBatch;
import zabra.tree.watch.Watcher;
import zabra.tree.watch.Watches;

/**
 * Decides whether there is room for more watches. A connection with few watches gets them beyond
 * the limit, so that one greedy client does not break all others. Any thread.
 */
public final class WatchLimit {
    /** About 500 watches. */
    private static final int FEW_BYTES = 64 << 10;

    private final Watches watches;
    private final Account account;
    private final long reserveBytes;

    public WatchLimit(Watches watches, MemoryBudget budget) {
        this.watches = watches;
        this.account = budget.of(MemoryKind.WATCHES);
        this.reserveBytes = budget.limits().workingBytes() / 16;
    }

    /** Whether these bytes fit beside a full {@link WatchBatch}. It takes no lock. */
    public boolean hasPlenty(long bytes) {
        return watches.heapBytesAtMost() + WatchBatch.BYTES_MAX + bytes <= account.max();
    }

    public boolean hasRoom(Watcher watcher, long bytes) {
        long over = watches.heapBytes() + bytes - account.max();
        if (over <= 0) {
            return true;
        }
        // The limit can fall faster than a greedy connection is closed.
        return watches.heapBytes(watcher) + bytes <= FEW_BYTES
                && (over <= 2 * reserveBytes || toDisconnect() != null);
    }

    /**
     * The connection that must lose its watches, or null. The tree of a learner can grow into their
     * room, because the leader does not know of them.
     */
    public Watcher toDisconnect() {
        if (watches.heapBytes() - account.max() <= reserveBytes) {
            return null;
        }
        Watcher largest = watches.largest();
        return largest != null && watches.heapBytes(largest) > FEW_BYTES ? largest : null;
    }
}
