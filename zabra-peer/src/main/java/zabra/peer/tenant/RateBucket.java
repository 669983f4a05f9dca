package zabra.peer.tenant;

/** A token bucket that holds the amount of one second, and can go into debt. Thread-safe. */
final class RateBucket {
    private static final int BURST_MILLIS = 1_000;

    /** One huge request must not stop its tenant for minutes. */
    private static final int COST_MILLIS_MAX = 5_000;

    private final double perMilli;
    private double tokens;
    private long filledMillis;

    /** When the bucket last went into debt. */
    private long debtSinceMillis;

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
        if (tokens >= 0 && left < 0) {
            debtSinceMillis = filledMillis;
        }
        if (keepsDebt || tokens >= 0) {
            tokens = left;
        }
        return left >= 0 ? nowMillis : filledMillis + millisToPay(-left);
    }

    /**
     * When a client that came at that time may send its first request. Only a client that came
     * during the present debt waits, and the time since it came counts as waiting.
     */
    synchronized long firstTurn(long cameMillis) {
        return tokens >= 0 || cameMillis < debtSinceMillis
                ? cameMillis
                : Math.min(cameMillis, filledMillis) + millisToPay(-tokens);
    }

    private long millisToPay(double debt) {
        return (long) Math.ceil(debt / perMilli);
    }
}
