package zabra.client.session;

import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The clock, network and threads of one client. Any thread may call {@link #execute}, {@link
 * #random}, {@link #nowMillis} and {@link #suspendedMillis}. Only tasks call the other methods.
 */
public interface Driver {
    /** One connection. Its methods do not wait. */
    interface Channel {
        /**
         * Copies and sends the bytes, also before the connection is established.
         *
         * @param idle whether so little is unanswered that the socket's buffer must have room
         */
        void send(byte[] bytes, int length, boolean idle);

        /** Closes the connection. Its receiver gets no further call. */
        void close();
    }

    /** Gets the input of a connection, inside {@link Driver#execute}. */
    interface Receiver {
        /** The array is valid only during the call. */
        void onBytes(byte[] bytes, int length);

        void onConnectFailed(String reason);

        /** The reason is null if the server closed the connection in an orderly way. */
        void onClosed(@Nullable String reason);
    }

    /** The first call. {@code onBug} gets what a task of {@link #execute} throws. */
    void start(Consumer<Throwable> onBug);

    /** A monotonic time that is not negative. */
    long nowMillis();

    /**
     * How much time {@link #nowMillis} may have missed while the machine was suspended. It only
     * grows.
     */
    long suspendedMillis();

    RandomGenerator random();

    /**
     * Runs the task now, and never two at once. If a task calls this, the new task runs after it.
     * Tasks do not wait, and call no code of the application.
     */
    void execute(Runnable task);

    /** Executes the task after a delay. */
    void schedule(long delayMillis, Runnable task);

    /** Runs a task that may wait, on a thread of its own. */
    void background(Runnable task);

    /** Looks a name up, and executes {@code result}. An unknown name has no addresses. */
    void resolve(Address server, Consumer<List<Address>> result);

    Channel connect(Address server, Receiver receiver);

    /** Completes a future of the application, after all earlier replies and events. */
    void deliverReply(Runnable completion);

    /** Calls a watcher or listener of the application, after all earlier replies and events. */
    void deliverEvent(Runnable callback);

    /** Ends the threads when they have delivered everything. */
    void stop();
}
