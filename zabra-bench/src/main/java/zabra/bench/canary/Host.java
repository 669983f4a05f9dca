package zabra.bench.canary;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import zabra.client.SessionListener;
import zabra.client.ZabraClient;

/**
 * The clock, the thread, the clients and the state file of a canary. Any thread may read the clocks
 * and schedule tasks.
 */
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

    /**
     * Asks the servers for their products and versions. Any thread may give the answers, in the
     * order of the servers. The answer of a server that tells nothing is empty.
     */
    void askProducts(List<String> servers, Consumer<List<String>> answers);

    /** The ids of the voters in the data of {@code /zookeeper/config}; empty if it is invalid. */
    Optional<Set<Long>> voters(String config);

    /** Stores the newest write, so that it outlives a kill of the process. Must be quick. */
    void remember(Write write);

    /** Stores the canary's history and its last writes durably, before it returns. */
    void save();
}
