package zabra.server.views.admin;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Limits how often an expensive command may run. Thread-safe. */
final class Pause {
    private final long nanos;
    private final LongSupplier clock;
    private boolean taken;
    private long since;

    /**
     * @param clock as {@link System#nanoTime}
     */
    Pause(int millis, LongSupplier clock) {
        this.nanos = TimeUnit.MILLISECONDS.toNanos(millis);
        this.clock = clock;
    }

    /** Returns whether the command may run now, and if so starts the interval. */
    synchronized boolean begin() {
        long now = clock.getAsLong();
        if (taken && now - since < nanos) {
            return false;
        }
        taken = true;
        since = now;
        return true;
    }

    /** Cancels the interval, because the command failed. */
    synchronized void undo() {
        taken = false;
    }
}
