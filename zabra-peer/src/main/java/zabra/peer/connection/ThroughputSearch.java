package zabra.peer.connection;

/**
 * Finds out whether more long replies at once carry more bytes. They do if the clients are far
 * away, or have slow links of their own. They do not if the server's link or CPU is the limit. The
 * pace of one reply cannot tell these cases apart. Not thread-safe.
 */
final class ThroughputSearch {
    private static final int PERIOD_MILLIS = 300;

    /** A trial adds half of the replies, and succeeds if the throughput grows by this factor. */
    private static final double GAIN_MIN = 1.2;

    /** The result is forgotten if no read has waited for so long. */
    private static final int REMEMBERED_MILLIS = 5_000;

    private long periodStartMillis = Long.MIN_VALUE / 2;
    private long periodBytes;
    private long nextTrialMillis = Long.MIN_VALUE / 2;
    private int replies;

    /** The bytes in a millisecond before the running trial; negative without a trial. */
    private double rateBefore = -1;

    private int repliesBefore;

    /** So many replies may be under way, whatever their pace. */
    int replies() {
        return replies;
    }

    /**
     * Call it after each measurement while reads wait.
     *
     * @param bytes have reached clients since the last call
     */
    void note(long bytes, int underWay, long nowMillis) {
        long millis = nowMillis - periodStartMillis;
        periodBytes += bytes;
        if (millis < PERIOD_MILLIS) {
            return;
        }
        if (millis < 2 * PERIOD_MILLIS) {
            endPeriod((double) periodBytes / (double) millis, underWay, nowMillis);
        } else {
            // No read has waited for a while, or the server has stood still.
            replies = millis > REMEMBERED_MILLIS ? 0 : replies;
            rateBefore = -1;
        }
        periodStartMillis = nowMillis;
        periodBytes = 0;
    }

    private void endPeriod(double rate, int underWay, long nowMillis) {
        if (rateBefore >= 0 && rate <= rateBefore * GAIN_MIN) {
            rateBefore = -1;
            replies = repliesBefore * 2 / 3;
            nextTrialMillis = nowMillis + 3 * PERIOD_MILLIS;
        } else if (rateBefore >= 0
                || (nowMillis >= nextTrialMillis && hasDrained(underWay, nowMillis))) {
            rateBefore = rate;
            repliesBefore = underWay;
            replies = underWay + underWay / 2 + 1;
        }
    }

    /** The replies of a failed trial must have ended. Otherwise the trials would add up. */
    private boolean hasDrained(int underWay, long nowMillis) {
        return underWay <= repliesBefore || nowMillis - nextTrialMillis > REMEMBERED_MILLIS;
    }
}
