package zabra.bench.canary;

import zabra.client.SessionListener;
import zabra.client.ZabraClient;

/** The clock, the thread and the clients of a canary. Any thread may call it. */
public interface Host {
    /** A monotonic time. */
    long nowMicros();

    /** Milliseconds since 1970. This clock may jump. */
    long wallMillis();

    /** Runs the task on the canary's only thread. Tasks without a delay keep their order. */
    void schedule(long delayMicros, Runnable task);

    /**
     * Starts a client that neither replaces its session nor accepts a read-only server. It must
     * call watchers and the listener in strict order with its replies.
     */
    ZabraClient connect(String servers, SessionListener listener);
}
