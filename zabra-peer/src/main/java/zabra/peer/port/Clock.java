package zabra.peer.port;

/** The time, as a port. Any thread. */
public interface Clock {
    /** Milliseconds since the Unix epoch: for ctime and mtime. May jump. */
    long wallMillis();

    /** Milliseconds from an arbitrary start: for timeouts. Never goes back. */
    long monotonicMillis();

    /** The same time, as fine as it can be had: to measure. */
    default long monotonicMicros() {
        return monotonicMillis() * 1000;
    }
}
