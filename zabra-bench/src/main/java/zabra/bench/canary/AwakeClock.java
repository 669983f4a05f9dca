package zabra.bench.canary;

/**
 * The time in which the canary has run. It stands still during a pause of the process, so such a
 * pause is no outage. The canary calls {@link #advance} before each task, and has one every tick.
 */
final class AwakeClock {
    static final long TICK_MICROS = 20_000;

    /** A longer time between two tasks is a pause. */
    private static final long PAUSE_MICROS_MIN = 100_000;

    private final Host host;
    private final long startMicros;
    private final long firstStartMillis;
    private long elapsedMicros;
    private long pausedMicros;
    private long wallMillis;

    /** The time since the last run is a pause. */
    AwakeClock(Host host, History.Span past) {
        this.host = host;
        wallMillis = host.wallMillis();
        firstStartMillis = past.durationMillis() == 0 ? wallMillis : past.time();
        elapsedMicros = 1_000 * Math.max(past.durationMillis(), wallMillis - firstStartMillis);
        pausedMicros = elapsedMicros - 1_000 * (past.durationMillis() - past.pausedMillis());
        startMicros = host.nowMicros() - elapsedMicros;
    }

    /**
     * Returns how long the canary may have been away, or 0. A suspended machine also stops the
     * monotonic clock, and then only the wall clock shows the gap.
     */
    long advance() {
        long step = host.nowMicros() - startMicros - elapsedMicros;
        long wallStep = host.wallMillis() - wallMillis;
        elapsedMicros += step;
        wallMillis += wallStep;
        if (step >= PAUSE_MICROS_MIN) {
            pausedMicros += step;
        }
        long away = Math.max(step, 1_000 * wallStep);
        return away >= PAUSE_MICROS_MIN ? away : 0;
    }

    long awakeMicros() {
        return elapsedMicros - pausedMicros;
    }

    /** Since the first start, with pauses. */
    long elapsedMicros() {
        return elapsedMicros;
    }

    History.Span span(long resolutionMillis) {
        return new History.Span(
                firstStartMillis,
                Math.max(1, elapsedMicros / 1_000),
                pausedMicros / 1_000,
                resolutionMillis);
    }

    long wallMillis() {
        return wallMillis;
    }
}
