package zabra.peer.replica;

import java.util.random.RandomGenerator;
import zabra.peer.durable.Journal;
import zabra.peer.port.SnapshotPort;
import zabra.storage.LogRoom;
import zabra.tree.DataTree;

/**
 * Decides when a snapshot is due: after half to all of {@code snapCount} transactions, or of the
 * limit on the size of the log. The number is random, so that the servers of an ensemble do not all
 * write at the same time.
 *
 * <p>Unless the user has set {@code snapCount}, a large tree also waits until a snapshot pays:
 * until a start would spend a fixed share of its time on the log. The log still begins a new file
 * after {@code snapCount} transactions, because a search for one transaction reads a file from its
 * beginning.
 *
 * <p>A large tree that changes fast would be written all the time, which takes a core from the
 * clients, and memory for the old state. So after a snapshot that took long there is a pause in
 * proportion. The log may then have more than {@code snapCount} transactions, but not exceed its
 * limit of size; a restart reads a million transactions a second. Replica thread.
 *
 * <p>The {@link LogRoom} may lower the limit of size, and asks for a snapshot when the log waits
 * for room.
 *
 * <p>Refused writes do not count, because they change nothing. But only a snapshot lets their log
 * be deleted. So one is also due when they take a quarter to half of its size in the log.
 */
public final class SnapshotSchedule {
    /**
     * With this factor snapshots take at most a fifth of the time, because the writer already
     * pauses for half of the time of a snapshot.
     */
    private static final double REST_FACTOR = 1.5;

    private static final long SHORT_MILLIS = 100;
    private static final long REST_MAX_MILLIS = 60_000;

    /** Refused writes cause no snapshot before their log has at least half of this size. */
    private static final long REFUSED_BYTES_MIN = 16L << 20;

    /**
     * A snapshot pays when a start needs about this share of the tree's loading time for the log.
     */
    private static final double LOG_SHARE = 0.6;

    /** The unit of work is a start's time for one znode, one transaction, or so many bytes. */
    private static final int BYTES_PER_WORK = 1024;

    private final SnapshotPort port;
    private final RandomGenerator random;

    /** Null for a server without files. */
    private final LogRoom room;

    /** The last transaction of the last snapshot that this schedule has begun. */
    private long savedZxid = -1;

    /** The tree is measured at most once in a millisecond. */
    private long measuredMillis;

    private long measuredZxid = -1;
    private int snapCount;
    private boolean followsTree;
    private long snapSizeBytes;

    /** The {@link #count} at the beginning of the newest log file. */
    private long countAtRoll;

    private long count;
    private long bytes;
    private long refusedBytes;
    private long countLimit;
    private long bytesLimit;

    /** The start of the snapshot that is being written; -1 if there is none. */
    private long begunMillis = -1;

    private long restUntilMillis = Long.MIN_VALUE;

    public SnapshotSchedule(SnapshotPort port, ReplicaOptions options, RandomGenerator random) {
        this.port = port;
        this.random = random;
        room = port.logRoom().orElse(null);
        change(options);
        // A server that restarts often would otherwise never write a snapshot of a large tree.
        count = followsTree ? port.replayedTransactions() : 0;
    }

    /** The transactions since the last snapshot count towards the new limits. */
    void change(ReplicaOptions options) {
        followsTree = options.snapshotsFollowTree();
        int nextCount = Math.max(2, options.snapCount());
        if (nextCount != snapCount || options.snapSizeBytes() != snapSizeBytes) {
            snapCount = nextCount;
            snapSizeBytes = options.snapSizeBytes();
            draw();
        }
    }

    private void draw() {
        countLimit = (long) snapCount / 2 + random.nextInt(snapCount / 2);
        bytesLimit =
                snapSizeBytes > 1
                        ? snapSizeBytes / 2 + random.nextLong(snapSizeBytes / 2)
                        : Long.MAX_VALUE;
    }

    void applied(int txnBytes, boolean refused) {
        bytes += txnBytes;
        if (refused) {
            refusedBytes += txnBytes;
        } else {
            count++;
        }
    }

    /** The limit has the same random factor as the limit on the count. */
    private boolean hasTooManyRefusals(DataTree tree) {
        return refusedBytes > REFUSED_BYTES_MIN / 2
                && refusedBytes
                        > Math.max(REFUSED_BYTES_MIN, tree.snapshotBytes() / 2)
                                * ((double) countLimit / snapCount);
    }

    /**
     * Starts a snapshot and a new log file, if one is due and none is being written.
     *
     * @param nowMillis the monotonic clock
     */
    void consider(DataTree tree, Journal journal, long nowMillis) {
        if (begunMillis != -1 && !port.isBusy()) {
            rest(nowMillis);
        }
        boolean pays = count > countLimit && pays(tree);
        boolean many = pays || hasTooManyRefusals(tree);
        boolean due = isLogTooLarge() || (many && nowMillis >= restUntilMillis);
        if (due && !port.isBusy()) {
            journal.roll();
            save(tree, nowMillis);
        } else if (!pays && count - countAtRoll > countLimit) {
            journal.roll();
            countAtRoll = count;
        }
    }

    /** The limit has the same random factor as the limit on the count. */
    private boolean pays(DataTree tree) {
        if (!followsTree) {
            return true;
        }
        long treeWork = tree.znodeCount() + tree.snapshotBytes() / BYTES_PER_WORK;
        return count + bytes / BYTES_PER_WORK
                > treeWork * LOG_SHARE * ((double) countLimit / snapCount);
    }

    private boolean isLogTooLarge() {
        return bytes > bytesLimit
                || (room != null && bytes > room.bytesMax() * ((double) countLimit / snapCount));
    }

    /**
     * Begins a snapshot if the log waits for one, also while the server does not serve. No
     * truncation runs while the log waits. A later one deletes the snapshot if that snapshot has
     * removed transactions.
     *
     * @param isExact false if the tree may have parts of later transactions
     */
    void serveWaitingLog(DataTree tree, boolean isExact, long nowMillis) {
        if (room == null) {
            return;
        }
        if (tree.lastZxid() != measuredZxid && nowMillis != measuredMillis && !tree.isUnloaded()) {
            measuredZxid = tree.lastZxid();
            measuredMillis = nowMillis;
            room.setTreeBytes(tree.snapshotBytes());
        }
        if (isAwaited()) {
            if (isExact && !tree.isUnloaded() && tree.lastZxid() != savedZxid && !port.isBusy()) {
                save(tree, nowMillis);
            }
            room.answered();
        }
    }

    /** Whether the log waits for {@link #serveWaitingLog}. */
    boolean isAwaited() {
        return room != null && room.state() == LogRoom.State.AWAITS_REPLICA;
    }

    private void save(DataTree tree, long nowMillis) {
        count = 0;
        countAtRoll = 0;
        bytes = 0;
        refusedBytes = 0;
        draw();
        begunMillis = nowMillis;
        savedZxid = tree.lastZxid();
        port.save(tree.image());
    }

    private void rest(long nowMillis) {
        long tookMillis = nowMillis - begunMillis;
        begunMillis = -1;
        if (tookMillis > SHORT_MILLIS) {
            long rest = Math.min((long) (REST_FACTOR * tookMillis), REST_MAX_MILLIS);
            restUntilMillis = nowMillis + rest;
        }
    }
}
