package zabra.peer.limits;

/**
 * The size of a server's memory budget, and the limits of single clients. All sizes in bytes.
 *
 * @param budgetBytes the heap for everything that clients and other servers can make grow
 * @param workingBytes the part of the budget that is reserved for requests, replies and
 *     transactions in progress
 * @param directBytes the direct memory that the JVM allows
 * @param identityBytesMax the heap for the identities of one connection
 * @param multiReadOpsMax the parts of a multiRead; 0 or less for no limit
 * @param multiReadBytesMax the data and names in the reply to a multiRead; 0 or less for no limit
 */
public record MemoryLimits(
        long budgetBytes,
        long workingBytes,
        long directBytes,
        long identityBytesMax,
        int multiReadOpsMax,
        long multiReadBytesMax) {
    /** Requests and replies up to this size do not wait for larger ones. */
    public static final int SMALL_BYTES = 4 << 10;

    public static final int IDENTITY_BYTES_DEFAULT = 384 << 10;
    public static final long MULTI_READ_BYTES_DEFAULT = 64L << 20;

    /**
     * What an idle server needs, its reused buffers, and the objects of one request for a moment.
     */
    private static final long SERVER_BYTES = 34L << 20;

    /** The buffers and the cache of one event loop. */
    private static final long LANE_BYTES = 2L << 20;

    private static final int ROOM_PERCENT = 97;
    private static final long WORKING_BYTES_BASE = 24L << 20;
    private static final long REPLY_CACHE_BYTES_MAX = 64L << 20;
    private static final long LINK_BYTES_MAX = 128L << 20;

    /** The defaults for a heap of this size, and as much direct memory. */
    public static MemoryLimits ofHeap(long heapBytes) {
        long budget = budgetOf(heapBytes, 1);
        return new MemoryLimits(
                budget,
                workingPartOf(budget),
                heapBytes,
                IDENTITY_BYTES_DEFAULT,
                0,
                MULTI_READ_BYTES_DEFAULT);
    }

    /** The default budget. A tenth of the heap is left to the garbage collector. */
    public static long budgetOf(long heapBytes, int lanes) {
        return Math.max(heapBytes / 2, heapBytes / 10 * 9 - SERVER_BYTES - lanes * LANE_BYTES);
    }

    public static long workingPartOf(long budgetBytes) {
        return Math.min(budgetBytes / 3, WORKING_BYTES_BASE + budgetBytes / 16);
    }

    /** What znodes, sessions, watches and connections may take together. */
    public long storedBytesMax() {
        return budgetBytes - workingBytes;
    }

    /** A full stored part has room again below this size. */
    public long storedBytesLow() {
        return storedBytesMax() / 100 * ROOM_PERCENT;
    }

    /** Watches may take this much beside a full tree. */
    public long watchBytesMin() {
        return workingBytes / 8;
    }

    /**
     * Transactions that a leader has proposed and not applied. They must fit into a link's queue.
     */
    public long proposedBytesMax() {
        return Math.min(workingBytes / 6, linkBytesMax() / 4);
    }

    /** The size of the cache of large replies: at most half of the memory for replies. */
    public long replyCacheBytesMax() {
        return Math.min(workingBytes / 8, REPLY_CACHE_BYTES_MAX);
    }

    /** The window of recent transactions. */
    public long windowBytesMax() {
        return workingBytes / 8;
    }

    /** What may wait for another server. Followers share these buffers. */
    public long linkBytesMax() {
        return Math.min(LINK_BYTES_MAX, Math.min(budgetBytes, directBytes) / 4);
    }

    /** What may be read from another server before the replica has processed it. */
    public long linkInputBytesMax() {
        return workingBytes / 16;
    }

    /** The entries that may wait for the audit log. */
    public long auditBytesMax() {
        return workingBytes / 16;
    }
}
