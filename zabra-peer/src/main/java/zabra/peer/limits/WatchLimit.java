package zabra.peer.limits;

import zabra.tree.watch.WatchBatch;
import zabra.tree.watch.Watcher;
import zabra.tree.watch.WatcherWeight;
import zabra.tree.watch.Watches;

/**
 * Decides whether there is room for more watches, and which connection must give its room to the
 * tree or to other watchers. Any thread.
 *
 * <p>A connection <em>leaks</em> if its watches on paths that do not exist take a thirty-second of
 * the stored part. No other connection ever loses its watches.
 */
public final class WatchLimit {
    /** About 500 watches. */
    private static final int MODEST_BYTES = 64 << 10;

    private static final int LEAK_PARTS = 32;

    /** A connection may take all but an eighth of the room that the others leave. */
    private static final int ROOM_PARTS = 8;

    // How far restored watches, the watches of a modest connection, and any watches may exceed the
    // limit, in sixteenths of the working part. The numbers rise, so that restored watches leave
    // room for modest connections, and both leave room for a cache that sets its watches again.
    private static final int RESTORED_RESERVES = 2;
    private static final int MODEST_RESERVES = 3;
    private static final int RESERVES_MAX = 4;

    private final Watches watches;
    private final MemoryBudget budget;
    private final Account account;
    private final long reserveBytes;
    private final long leakBytesMin;

    public WatchLimit(Watches watches, MemoryBudget budget) {
        this.watches = watches;
        this.budget = budget;
        this.account = budget.of(MemoryKind.WATCHES);
        this.reserveBytes = budget.limits().workingBytes() / 16;
        this.leakBytesMin = Math.max(MODEST_BYTES, budget.limits().storedBytesMax() / LEAK_PARTS);
    }

    /** Whether these bytes fit beside a full {@link WatchBatch}. It takes no lock. */
    public boolean hasPlenty(long bytes) {
        long max = account.max();
        return watches.heapBytesAtMost() + WatchBatch.BYTES_MAX + bytes <= max - max / ROOM_PARTS;
    }

    /**
     * Whether the connection may set more watches. The sizes are sums of {@link Watches#weight}.
     *
     * @param missingBytes the part of {@code bytes} for paths that do not exist
     * @param restores whether the client had these watches on an earlier connection
     */
    public boolean hasRoom(Watcher watcher, long bytes, long missingBytes, boolean restores) {
        WatcherWeight own = watches.weight(watcher);
        long all = watches.heapBytes() + bytes;
        long excess = all - account.max();
        long missing = own.missingBytes() + missingBytes;
        if (missingBytes > 0
                && missing > leakBytesMin
                && wouldFill(all)
                && !displacesLeak(2 * missing, excess)) {
            // The replica would disconnect this client at once, and again after each return.
            return false;
        }
        if (own.bytes() + bytes <= own.peakBytes() && excess <= borrowedBytesMax()) {
            // A cache sets each watch again after its event.
            return true;
        }
        if (restores && missing <= leakBytesMin && excess <= RESTORED_RESERVES * reserveBytes) {
            return true;
        }
        if (missingBytes > 0
                && !fits(Math.min(all, missing), excess)
                && !displacesLeak(2 * missing, excess)) {
            return false;
        }
        return bytes == missingBytes
                || fits(Math.min(all, own.bytes() + bytes), excess)
                || displacesLeak(own.missingBytes(), excess);
    }

    /** Whether watches of this size would take the last room of the stored part. */
    private boolean wouldFill(long watchBytes) {
        long others = budget.storedBytes() - account.used();
        long max = budget.limits().storedBytesMax();
        // The size of new watches is an estimate, which may be a little too low.
        long marginBytes = watchBytes / ROOM_PARTS;
        return others < max
                && others + watchBytes + marginBytes >= budget.limits().storedBytesLow();
    }

    private boolean fits(long ownBytes, long excess) {
        if (-excess >= ownBytes / (ROOM_PARTS - 1)) {
            return true;
        }
        // The limit can fall faster than a leaking connection is closed.
        return ownBytes <= MODEST_BYTES
                && (excess <= MODEST_RESERVES * reserveBytes || toDisconnect() != null);
    }

    /** Whether a leak above this size exists, whose disconnection would make room. */
    private boolean displacesLeak(long aboveBytes, long excess) {
        return excess <= borrowedBytesMax() && leakedBytes() > aboveBytes;
    }

    /**
     * The connection that must lose its watches because all watches exceed their limit, or null.
     */
    public Watcher toDisconnect() {
        return watches.heapBytes() - account.max() > reserveBytes ? leaking() : null;
    }

    /** The connection with the largest leak; null if none leaks. */
    public Watcher leaking() {
        Watcher most = watches.mostMissing();
        return most != null && watches.weight(most).missingBytes() > leakBytesMin ? most : null;
    }

    private long leakedBytes() {
        Watcher leaking = leaking();
        return leaking == null ? 0 : watches.weight(leaking).missingBytes();
    }

    /** The heap of the watches for which the tree must leave room: all but the largest leak. */
    public long keptBytes() {
        return Math.max(0, watches.heapBytes() - leakedBytes());
    }

    /** The stored bytes that would stay without the largest leak. */
    public long storedBytesWithoutLeak() {
        return budget.storedBytes() - account.used() + keptBytes();
    }

    /** How far the tree or the watches may exceed their limit. */
    public long borrowedBytesMax() {
        return RESERVES_MAX * reserveBytes;
    }
}
