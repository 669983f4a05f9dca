package zabra.server.telemetry.events;

import zabra.peer.port.Clock;

/** A clock that a test moves. */
public final class ManualClock implements Clock {
    public long millis = 5000;
    long wallOffsetMillis;

    @Override
    public long wallMillis() {
        return millis + wallOffsetMillis;
    }

    @Override
    public long monotonicMillis() {
        return millis;
    }
}
