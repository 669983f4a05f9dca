package zabra.peer.replica;

/**
 * The room that the watches of all servers leave for the rest of the stored part. Each server has
 * the whole tree, so the server with the least room decides.
 *
 * <p>A value holds for five to ten ticks. So the tree does not grow into the room of a cache while
 * that cache sets its watches again, or moves to another server. Replica thread only.
 */
final class TreeRoom {
    private static final int PERIOD_TICKS = 5;

    private final long periodMillis;
    private long period = Long.MIN_VALUE;
    private long least = Long.MAX_VALUE;
    private long leastBefore = Long.MAX_VALUE;

    TreeRoom(int tickMillis) {
        periodMillis = (long) PERIOD_TICKS * tickMillis;
    }

    /** One server has this much room now. Returns the least room of the last ticks. */
    long add(long bytes, long nowMillis) {
        long current = Math.floorDiv(nowMillis, periodMillis);
        if (current > period) {
            leastBefore = current == period + 1 ? least : Long.MAX_VALUE;
            least = Long.MAX_VALUE;
            period = current;
        }
        least = Math.min(least, bytes);
        return Math.min(least, leastBefore);
    }
}
