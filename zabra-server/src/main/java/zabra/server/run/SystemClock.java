package zabra.server.run;

import zabra.peer.port.Clock;

/** The machine's time. */
public final class SystemClock implements Clock {
    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long monotonicMillis() {
        return System.nanoTime() / 1_000_000;
    }

    @Override
    public long monotonicMicros() {
        return System.nanoTime() / 1000;
    }
}
