package zabra.client.socket;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Runs tasks in order on one thread. The thread starts when needed, and ends when it is idle. */
final class SerialThread {
    private static final long IDLE_SECONDS = 60;

    private final ThreadPoolExecutor executor;
    private volatile @Nullable Thread thread;

    SerialThread(ClientThread.Role role) {
        // Without a core thread every task passes the queue, so none overtakes another.
        executor =
                new ThreadPoolExecutor(
                        0,
                        1,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        task -> {
                            Thread started = new ClientThread(role, task);
                            thread = started;
                            return started;
                        });
    }

    void execute(Runnable task) {
        executor.execute(task);
    }

    /** Whether the thread waits without a timeout, as it would in a deadlock. */
    boolean isBlocked() {
        Thread current = thread;
        return current != null
                && (current.getState() == Thread.State.BLOCKED
                        || current.getState() == Thread.State.WAITING);
    }

    boolean waitsForFuture() {
        Thread current = thread;
        Object blocker = current == null ? null : LockSupport.getBlocker(current);
        return blocker != null && blocker.getClass().getNestHost() == CompletableFuture.class;
    }

    /** Ends the thread as soon as it is idle. Later tasks still run, so no future stays open. */
    void stop() {
        executor.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
    }
}
