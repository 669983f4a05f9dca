package zabra.server;

import zabra.peer.port.Clock;

/** A clock that a test moves. */
final class HandClock implements Clock {
    long millis = 5000;

    @Override
    public long wallMillis() {
        return millis;
    }

    @Override
    public long monotonicMillis() {
        return millis;
    }
}
