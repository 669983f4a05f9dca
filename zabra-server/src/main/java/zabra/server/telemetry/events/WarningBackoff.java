package zabra.server.telemetry.events;

import zabra.peer.port.Clock;
import zabra.protocol.text.DurationText;

/**
 * Decides when to repeat a warning. The interval doubles each time, up to ten minutes. One thread,
 * except for {@link #duration}.
 */
final class WarningBackoff {
    private static final long PAUSE_MILLIS_MAX = 600_000;

    private final Clock clock;
    private final long firstMillis;
    private volatile long since;
    private long nextMillis;
    private long pauseMillis;

    WarningBackoff(Clock clock, long firstMillis) {
        this.clock = clock;
        this.firstMillis = firstMillis;
        begin();
    }

    /** Restarts the duration and the interval. */
    void begin() {
        since = clock.monotonicMillis();
        pauseMillis = firstMillis;
        nextMillis = since + pauseMillis;
    }

    /** Whether a warning is due. If so, schedules the next. */
    boolean isDue() {
        long now = clock.monotonicMillis();
        if (now < nextMillis) {
            return false;
        }
        pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
        nextMillis = now + pauseMillis;
        return true;
    }

    /** How long it has lasted, in words. Any thread. */
    String duration() {
        return DurationText.words(clock.monotonicMillis() - since);
    }
}
