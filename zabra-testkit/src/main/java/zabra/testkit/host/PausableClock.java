package zabra.testkit.host;

import zabra.peer.port.Clock;
import zabra.server.run.SystemClock;

/**
 * Stands still during a pause, and then jumps. A server sees the same after a pause of its process.
 */
final class PausableClock implements Clock {
    private final Clock system = new SystemClock();
    private boolean paused;
    private long micros;

    synchronized void setPaused(boolean value) {
        paused = value;
    }

    @Override
    public long wallMillis() {
        return system.wallMillis();
    }

    @Override
    public long monotonicMillis() {
        return monotonicMicros() / 1000;
    }

    @Override
    public synchronized long monotonicMicros() {
        if (!paused) {
            micros = system.monotonicMicros();
        }
        return micros;
    }
}
