package zabra.server.telemetry.events;

import java.util.function.LongSupplier;

/** A growing count that {@code srst} can reset without changing its source. Any thread. */
public final class CountSinceReset {
    private final LongSupplier sinceStart;
    private volatile long atReset;

    public CountSinceReset(LongSupplier sinceStart) {
        this.sinceStart = sinceStart;
    }

    public long get() {
        return sinceStart.getAsLong() - atReset;
    }

    public void reset() {
        atReset = sinceStart.getAsLong();
    }
}
