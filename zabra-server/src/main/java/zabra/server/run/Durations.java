package zabra.server.run;

import zabra.peer.stats.Distribution;

/** How long something took each time, since the start or the last reset. Thread-safe. */
public final class Durations {
    private final Distribution millis = new Distribution();

    /** One more. */
    public synchronized void add(long nanos) {
        millis.add(nanos / 1_000_000);
    }

    /** Starts anew. */
    public void reset() {
        millis.requestReset();
    }

    /** In milliseconds. */
    public Distribution millis() {
        return millis;
    }
}
