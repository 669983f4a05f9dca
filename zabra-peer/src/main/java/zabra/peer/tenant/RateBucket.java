package zabra.peer.tenant;

/** A token bucket that holds the amount of one second, and can go into debt. Thread-safe. */
final class RateBucket {
    private static final int BURST_MILLIS = 1_000;

    /** One huge request must not stop its tenant for minutes. */
    private static final int COST_MILLIS_MAX = 5_000;

    private final double perMilli;
    private double tokens;
    private long filledMillis;

    RateBucket(long perSecond, long nowMillis) {
        perMilli = perSecond / 1000.0;
        tokens = perMilli * BURST_MILLIS;
        filledMillis = nowMillis;
    }

    /**
     * Takes that amount. Returns the time at which the bucket is out of debt.
     *
     * @param keepsDebt false if nobody waits for that time
     */
    synchronized long take(long amount, long nowMillis, boolean keepsDebt) {
        if (nowMillis > filledMillis) {
            tokens =
                    Math.min(
                            perMilli * BURST_MILLIS,
                            tokens + (nowMillis - filledMillis) * perMilli);
            filledMillis = nowMillis;
        }
        double left = tokens - Math.min((double) amount, perMilli * COST_MILLIS_MAX);
        if (keepsDebt || tokens >= 0) {
            tokens = left;
        }
        return left >= 0 ? nowMillis : filledMillis + (long) Math.ceil(-left / perMilli);
    }
}
