package zabra.peer.durable;

/**
 * Runs a {@link LogWriter}, and receives its reports: the server's log thread, or the simulator.
 * The calls come from the log thread, unless a method says otherwise.
 */
public interface LogHost {
    /** A monotonic time, for measurements. Any thread. */
    long nanoTime();

    /** The writer has new work. Any thread; must not block. */
    void wakeUp();

    /** The writer has taken a batch that had waited for this long. */
    void waited(long nanos);

    /** A sync has ended. It took this long, for this many transactions up to this zxid. */
    void synced(long nanos, int txns, long lastZxid);

    /** All transactions up to this zxid are on disk, and may be acknowledged. */
    void durable(long zxid);

    /** A step is durable. */
    void performed(DurableStep step, StepResult result);
}
