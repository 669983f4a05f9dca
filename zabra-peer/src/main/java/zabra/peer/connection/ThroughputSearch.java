package zabra.peer.connection;

/**
 * Finds out whether more long replies at once carry more bytes. They do if the clients are far
 * away, or have slow links of their own. They do not if the server's link or CPU is the limit. The
 * pace of one reply cannot tell these cases apart. Not thread-safe.
 */
final class ThroughputSearch {
    /** What has reached clients. Young replies count apart, because fast ones come in bursts. */
    static final class Traffic {
        private static final int YOUNG_MILLIS = 100;

        /** A measurement may be this late, so a shorter time proves no higher rate. */
        private static final int MEASURING_MILLIS = 5;

        /** Even a slow link may pass fewer bytes at once. */
        private static final int BURST_BYTES = 256 << 10;

        private long oldBytes;

        /** The highest rate of a young reply, in bytes for each millisecond. */
        private double youngRate;

        void add(long bytes, long ageMillis) {
            if (ageMillis >= YOUNG_MILLIS) {
                oldBytes += bytes;
            } else if (bytes >= BURST_BYTES) {
                youngRate =
                        Math.max(
                                youngRate,
                                (double) bytes / (double) Math.max(MEASURING_MILLIS, ageMillis));
            }
        }

        boolean isEmpty() {
            return oldBytes == 0 && youngRate == 0;
        }

        void clear() {
            oldBytes = 0;
            youngRate = 0;
        }
    }

    private static final int PERIOD_MILLIS = 300;

    /** The pause after a failed trial doubles up to this, because a trial delays all replies. */
    private static final int PAUSE_MILLIS_MAX = 5_000;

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

    /** The same after a sign of room. The rates of very slow clients vary that much. */
    private static final double PACE_MIN_WITH_ROOM = 0.4;

    /** A reply that is so many times as fast as all older ones together is a sign of room. */
    private static final int ROOM_FACTOR = 3;

    /** How long such a sign counts. */
    private static final int ROOM_MILLIS = 3_000;

    /** The result is forgotten if no read has waited for so long. */
    private static final int REMEMBERED_MILLIS = 30_000;

    private long waitedMillis = Long.MIN_VALUE / 2;
    private long periodStartMillis;
    private final Traffic period = new Traffic();

    /** The times that all replies were under way in this period, added up. */
    private long replyMillis;

    private long notedMillis;
    private long nextTrialMillis = Long.MIN_VALUE / 2;
    private long pauseMillis;
    private long roomUntilMillis = Long.MIN_VALUE;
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
     * @param traffic has reached clients since the last call
     * @param underWay the number of replies since the last call
     */
    void note(Traffic traffic, int underWay, boolean readsWait, long nowMillis) {
        if (nowMillis - waitedMillis > REMEMBERED_MILLIS) {
            replies = 0;
            pauseMillis = 0;
            // The first period has too low a rate, so the first trial comes after the second.
            nextTrialMillis = nowMillis + 2 * PERIOD_MILLIS;
            repliesBefore = Integer.MAX_VALUE;
            rateBefore = -1;
            beginPeriod(nowMillis);
        } else {
            period.oldBytes += traffic.oldBytes;
            period.youngRate = Math.max(period.youngRate, traffic.youngRate);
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
        period.clear();
        replyMillis = 0;
    }

    /**
     * @param limits whether more replies would be under way if the search allowed that
     */
    private void endPeriod(int underWay, boolean limits, long nowMillis) {
        double rate = (double) period.oldBytes / (double) (nowMillis - periodStartMillis);
        double pace = (double) period.oldBytes / (double) Math.max(PERIOD_MILLIS, replyMillis);
        double before = rateBefore;
        rateBefore = -1;
        bestPace = replies == 0 ? pace : Math.max(bestPace, pace);
        if (rate > 0 && period.youngRate > ROOM_FACTOR * rate) {
            roomUntilMillis = nowMillis + ROOM_MILLIS;
        }
        boolean hasRoom = nowMillis < roomUntilMillis;
        if (pace < bestPace * (hasRoom ? PACE_MIN_WITH_ROOM : PACE_MIN)) {
            replies = Math.min(replies, underWay) * 2 / 3;
            pauseIf(before >= 0 && !hasRoom, nowMillis);
        } else if (limits && before >= 0 && rate <= before * GAIN_MIN && !hasRoom) {
            replies = repliesBefore * 2 / 3;
            pauseIf(true, nowMillis);
        } else if (limits && (before >= 0 || hasRoom || hasDrained(underWay, nowMillis))) {
            pauseMillis = before >= 0 ? 0 : pauseMillis;
            rateBefore = rate;
            repliesBefore = underWay;
            replies = underWay + (hasRoom ? underWay : underWay / 2) + 1;
        }
    }

    private void pauseIf(boolean failed, long nowMillis) {
        if (failed) {
            pauseMillis = Math.clamp(2 * pauseMillis, 2 * PERIOD_MILLIS, PAUSE_MILLIS_MAX);
            nextTrialMillis = nowMillis + pauseMillis;
        }
    }

    /**
     * Whether the replies of a failed trial have ended. The next trial waits for that, so that the
     * trials do not add up.
     */
    private boolean hasDrained(int underWay, long nowMillis) {
        long millis = nowMillis - nextTrialMillis;
        return millis > PAUSE_MILLIS_MAX || (millis >= 0 && underWay <= repliesBefore);
    }
}
