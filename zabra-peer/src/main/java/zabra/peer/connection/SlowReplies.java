package zabra.peer.connection;

/**
 * Says how many slow replies may be under way. Case: 200 clients with a slow link each, which need
 * all replies at once. The number grows fast until the replies show that they share a link or a
 * CPU: they start late, or their rate falls. Not thread-safe.
 *
 * <p>A higher throughput would prove nothing, because it may come from other servers on the link.
 */
final class SlowReplies {
    private static final int PERIOD_MILLIS = 250;

    /** The rate has fallen if it is below this part of the best rate. */
    private static final double RATE_MIN = 0.7;

    /** The number does not grow for so many periods after the rate has fallen. */
    private static final int PAUSE_PERIODS = 8;

    /** Late starts add only so many periods, because a busy client also confirms bytes late. */
    private static final int LATE_PERIODS = 2;

    /** What replies have shown. */
    static final class Signs {
        int starts;
        int lateStarts;

        // The sums over all slow replies.
        long bytes;
        long millis;
    }

    private Signs period = new Signs();
    private long periodEndMillis = Long.MIN_VALUE;
    private int pausePeriods;

    /** The best mean rate of a period since the growth began, in bytes for each millisecond. */
    private double bestRate;

    /** How many replies the last period has added. */
    private int step;

    private int allowed;

    /** So many replies may be under way, also without room. */
    int allowed() {
        return allowed;
    }

    /** Whether replies have lately shown that they share a link or a CPU. */
    boolean isShared() {
        return pausePeriods > 0 || period.lateStarts > period.starts / 4;
    }

    void add(Signs more, int underWay, long nowMillis) {
        period.starts += more.starts;
        period.lateStarts += more.lateStarts;
        period.bytes += more.bytes;
        period.millis += more.millis;
        if (nowMillis < periodEndMillis) {
            return;
        }
        double rate = (double) period.bytes / (double) Math.max(1, period.millis);
        bestRate = step == 0 ? rate : Math.max(bestRate, rate);
        boolean hasFallen = period.millis > 0 && rate < bestRate * RATE_MIN;
        int late = period.lateStarts > period.starts / 4 ? LATE_PERIODS : -1;
        pausePeriods =
                hasFallen ? PAUSE_PERIODS : Math.clamp(pausePeriods + late, 0, PAUSE_PERIODS);
        boolean grows = pausePeriods == 0 && period.millis > 0;
        step = grows ? Math.max(1, Math.min(3 * step, 2 * underWay)) : 0;
        allowed = grows ? underWay + step : 0;
        period = new Signs();
        periodEndMillis = nowMillis + PERIOD_MILLIS;
    }
}
