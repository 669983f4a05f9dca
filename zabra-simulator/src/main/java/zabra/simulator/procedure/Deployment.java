package zabra.simulator.procedure;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The machines on which one rule plays a procedure. They are simulated, or they run real processes.
 * {@link Step} says what the actions mean. One thread.
 */
public interface Deployment {
    enum State {
        DOWN,
        STARTING,
        /** The server answers {@code ruok}, and serves no client. */
        IMOK,
        SERVING
    }

    /**
     * What a running server knows of the members, and says while it does not serve.
     *
     * @param memberships the voters of each membership that the server knows
     * @param abstains whether the server has no data with which it may vote
     * @param awaited the voters for which the server waits
     * @param foreign the members that have the data of another ensemble
     */
    record Excuse(
            List<Set<Long>> memberships, boolean abstains, Set<Long> awaited, Set<Long> foreign) {}

    /** A session at one server. */
    interface Client {
        /** Returns whether the write was acknowledged. Ends the session. */
        boolean create(String path);

        /** Does not wait for the reply. */
        void reconfigure(List<Long> voters);

        void leave();
    }

    /** Both deployments of a comparison count from the same moment. */
    long nowMicros();

    /** Lets time pass until the condition holds, but not beyond that moment. */
    void runUntil(BooleanSupplier condition, long micros);

    /** Lets that server do nothing while the other deployment takes its time. */
    void whileFrozen(long sid, Runnable wait);

    void start(long sid, List<Long> voters);

    /** Does not wait for the end. */
    void stop(long sid);

    void kill(long sid);

    void wipe(long sid);

    void copy(long sid, String volume) throws IOException;

    void stage(long sid, String volume) throws IOException;

    /** Does nothing if there is no such volume. */
    void mount(long sid, String volume) throws IOException;

    /** Empty if the server gives no session. */
    Optional<Client> connect(long sid);

    State state(long sid);

    /** The znodes of clients that the server serves, or else those on its volume. */
    Set<String> writes(long sid) throws IOException;

    /** Only for a server that has started, and only under Zabra's rule. */
    Excuse excuse(long sid) throws IOException;
}
