package zabra.peer.port;

/** A peer's source of time. Any thread. */
public interface Clock {
    /** Milliseconds since the Unix epoch: for ctime and mtime. May jump. */
    long wallMillis();

    /** Milliseconds from an arbitrary start: for timeouts. Never goes back. */
    long monotonicMillis();

    /** The monotonic time in microseconds, for measurements. */
    default long monotonicMicros() {
        return monotonicMillis() * 1000;
    }
}
