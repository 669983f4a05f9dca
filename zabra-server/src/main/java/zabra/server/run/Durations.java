package zabra.server.run;

import zabra.peer.stats.Distribution;

/** Records the durations of an operation since the start or the last reset. Thread-safe. */
public final class Durations {
    private final Distribution millis = new Distribution();

    /** Records a duration. */
    public synchronized void add(long nanos) {
        millis.add(nanos / 1_000_000);
    }

    /** Clears all values. */
    public void reset() {
        millis.requestReset();
    }

    /** In milliseconds. */
    public Distribution millis() {
        return millis;
    }
}
