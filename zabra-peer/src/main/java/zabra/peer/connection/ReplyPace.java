package zabra.peer.connection;

import zabra.peer.port.Delivery;

/**
 * Measures how fast one connection gets its long replies, and says what that means for the replies
 * that wait. A fast reply shows that the link and the CPU have room for more replies. A late reply
 * shows the opposite, unless its own client is the cause. Lane thread only.
 */
final class ReplyPace {
    /**
     * A reply that takes less than this is fast. A higher value would let more replies begin at
     * once, and more packets would be lost.
     */
    private static final int FAST_MILLIS_MAX = 250;

    /**
     * A fast reply makes room for at most this many others, because their clients may have slower
     * links.
     */
    private static final int FOLLOWERS_MAX = 4;

    /** A reply is late if it takes more than this part of the session timeout. */
    private static final int LATE_DIVISOR = 6;

    /** The rate is an average over about this time. */
    private static final double MEMORY_MILLIS = 500;

    /** The measuring ends for a client that has refused bytes for so long in all. */
    private static final int REFUSED_MILLIS_MAX = 500;

    private static final int SECOND_MILLIS = 1_000;

    private final int timeoutMillis;
    private final int fastMillis;

    /** The longest reply that is under way. */
    private long replyBytes;

    /** The bytes that the client must still get until it has that reply. */
    private long longestOwedBytes;

    private long owedBytes;
    private long confirmedBytes;
    private double recentBytes;
    private double recentMillis;
    private long beganMillis;
    private long measuredMillis;
    private long refusedMillis;
    private boolean refused;
    private boolean waitsForServer;

    ReplyPace(int timeoutMillis, long confirmedBytes) {
        this.timeoutMillis = timeoutMillis;
        this.fastMillis =
                Math.clamp(timeoutMillis / LATE_DIVISOR / 4, FOLLOWERS_MAX + 1, FAST_MILLIS_MAX);
        this.confirmedBytes = confirmedBytes;
    }

    /** A reply of this length begins. */
    void begin(long bytes, long nowMillis) {
        if (isDone()) {
            replyBytes = 0;
            measuredMillis = nowMillis;
        }
        owedBytes += bytes;
        // A busy client is never done, so a reply that has arrived must stop counting here.
        if (bytes >= replyBytes || longestOwedBytes <= 0) {
            replyBytes = bytes;
            longestOwedBytes = owedBytes;
        }
        beganMillis = nowMillis;
    }

    /**
     * @param moreToCome whether the server has more output, or may get more from the replica
     * @param hasUnoffered whether the socket would take output that the server has not offered yet
     * @return the bytes that have reached the client since the last measurement
     */
    long measure(Delivery delivery, boolean moreToCome, boolean hasUnoffered, long nowMillis) {
        long millis = nowMillis - measuredMillis;
        long bytes = Math.max(0, delivery.confirmedBytes() - confirmedBytes);
        double kept = MEMORY_MILLIS / (MEMORY_MILLIS + (double) millis);
        recentBytes = recentBytes * kept + (double) bytes;
        recentMillis = recentMillis * kept + (double) millis;
        confirmedBytes = delivery.confirmedBytes();
        measuredMillis = nowMillis;
        boolean idle = delivery.state() == Delivery.State.DONE && !moreToCome;
        owedBytes = idle ? 0 : Math.max(0, owedBytes - bytes);
        longestOwedBytes -= bytes;
        refused = delivery.state() == Delivery.State.REFUSED;
        refusedMillis += refused ? millis : 0;
        waitsForServer = hasUnoffered;
        return bytes;
    }

    boolean isDone() {
        return owedBytes == 0;
    }

    /** The time since the last reply began. */
    long ageMillis(long nowMillis) {
        return nowMillis - beganMillis;
    }

    /** Whether a reply needs the link or the CPU now. */
    boolean isUnderWay() {
        return !isDone() && !refused;
    }

    /**
     * Whether the measuring can end, because these replies no longer show the load of the link and
     * the CPU.
     */
    boolean isOver(long nowMillis) {
        return isDone()
                ? nowMillis - measuredMillis >= fastMillis
                : refusedMillis >= REFUSED_MILLIS_MAX || nowMillis - beganMillis > timeoutMillis;
    }

    /** Whether the connection gets so many bytes fast, at its present rate. */
    boolean isFastFor(long bytes) {
        return bytesIn(fastMillis) >= bytes;
    }

    private long bytesIn(int millis) {
        return (long)
                (recentBytes * millis / Math.max(recentMillis, fastMillis / (FOLLOWERS_MAX + 1.0)));
    }

    /**
     * The bytes of other replies for which this connection makes room. Negative if it takes room.
     */
    long room(long nowMillis) {
        long spareBytes = bytesIn(fastMillis) - replyBytes;
        if (refused) {
            return 0;
        }
        if (spareBytes >= 0) {
            return Math.min(spareBytes, FOLLOWERS_MAX * replyBytes);
        }
        if (isDone()) {
            return 0;
        }
        if (nowMillis - beganMillis < 2L * fastMillis) {
            return spareBytes;
        }
        long lateBytes = Math.max(0, replyBytes - bytesIn(timeoutMillis / LATE_DIVISOR));
        if (waitsForServer) {
            return -lateBytes;
        }
        // The client may have a slow link of its own, so the reply takes only as much room as
        // the client gets in a second.
        return -Math.min(lateBytes, bytesIn(SECOND_MILLIS));
    }
}
