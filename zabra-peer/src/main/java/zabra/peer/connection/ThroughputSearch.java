package zabra.peer.connection;

/**
 * Finds out whether more long replies at once carry more bytes. They do if the clients are far
 * away, or have slow links of their own. They do not if the server's link or CPU is the limit. The
 * pace of one reply cannot tell these cases apart. Not thread-safe.
 */
final class ThroughputSearch {
    private static final int PERIOD_MILLIS = 300;

    /**
     * A trial allows half as many replies again, and succeeds if the throughput grows by this
     * factor.
     */
    private static final double GAIN_MIN = 1.2;

    /**
     * The search pauses while a reply gets less than this part of its best rate. More replies would
     * then only take bandwidth from other senders on the same link, such as the other servers, and
     * those senders would answer with more replies, too.
     */
    private static final double PACE_MIN = 0.7;

    /** The result is forgotten if no read has waited for so long. */
    private static final int REMEMBERED_MILLIS = 5_000;

    private long waitedMillis = Long.MIN_VALUE / 2;
    private long periodStartMillis;
    private long periodBytes;

    /** The times that all replies were under way in this period, added up. */
    private long replyMillis;

    private long notedMillis;
    private long nextTrialMillis = Long.MIN_VALUE / 2;
    private int replies;

    /** The bytes in a millisecond before the running trial; negative without a trial. */
    private double rateBefore = -1;

    private int repliesBefore;
    private double bestPace;

    /** So many replies may be under way, whatever their pace. */
    int replies() {
        return replies;
    }

    /**
     * Call it before each change of the queue.
     *
     * @param bytes have reached clients since the last call
     * @param underWay the number of replies since the last call
     */
    void note(long bytes, int underWay, boolean readsWait, long nowMillis) {
        if (nowMillis - waitedMillis > REMEMBERED_MILLIS) {
            replies = 0;
            bestPace = 0;
            rateBefore = -1;
            beginPeriod(nowMillis);
        } else {
            periodBytes += bytes;
            replyMillis += underWay * (nowMillis - notedMillis);
        }
        notedMillis = nowMillis;
        waitedMillis = readsWait ? nowMillis : waitedMillis;
        if (nowMillis - periodStartMillis >= PERIOD_MILLIS) {
            endPeriod(underWay, readsWait && underWay >= replies, nowMillis);
            beginPeriod(nowMillis);
        }
    }

    private void beginPeriod(long nowMillis) {
        periodStartMillis = nowMillis;
        periodBytes = 0;
        replyMillis = 0;
    }

    /**
     * @param limits whether more replies would be under way if the search allowed that
     */
    private void endPeriod(int underWay, boolean limits, long nowMillis) {
        double rate = (double) periodBytes / (double) (nowMillis - periodStartMillis);
        double pace = (double) periodBytes / (double) Math.max(PERIOD_MILLIS, replyMillis);
        double before = rateBefore;
        rateBefore = -1;
        bestPace = Math.max(bestPace, pace);
        if (pace < bestPace * PACE_MIN) {
            replies = Math.min(replies, underWay) * 2 / 3;
        } else if (limits && before >= 0 && rate <= before * GAIN_MIN) {
            replies = repliesBefore * 2 / 3;
            nextTrialMillis = nowMillis + 3 * PERIOD_MILLIS;
        } else if (limits && (before >= 0 || hasDrained(underWay, nowMillis))) {
            rateBefore = rate;
            repliesBefore = underWay;
            replies = underWay + underWay / 2 + 1;
        }
    }

    /**
     * Whether the replies of a failed trial have ended. The next trial waits for that, so that the
     * trials do not add up.
     */
    private boolean hasDrained(int underWay, long nowMillis) {
        long millis = nowMillis - nextTrialMillis;
        return millis > REMEMBERED_MILLIS || (millis >= 0 && underWay <= repliesBefore);
    }
}
