package zabra.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import zabra.client.socket.ClientThread;
import zabra.client.socket.EventThread;

/**
 * The result of a request. It fails with a {@link ClientException}.
 *
 * <p>Dependent stages run on the client's reply thread, in the order of the replies. They must not
 * wait for another reply: that throws an {@link IllegalStateException}. Use {@link #thenCompose},
 * or the methods that end with {@code Async}.
 */
public final class Reply<T extends @Nullable Object> extends CompletableFuture<T> {
    /** Set when the request is sent or cancelled; null if this is not the reply of one request. */
    private final @Nullable AtomicBoolean claimed;

    /** Creates an incomplete future. */
    public Reply() {
        this(null);
    }

    Reply(@Nullable AtomicBoolean claimed) {
        this.claimed = claimed;
    }

    /**
     * Waits for the result.
     *
     * @throws ClientException if the request has failed
     */
    public T await() throws InterruptedException {
        try {
            return get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ClientException refused) {
                // Another thread made it, but the caller's trace is the useful one.
                refused.setStackTrace(new Throwable().getStackTrace());
                throw refused;
            }
            throw new IllegalStateException("the future has failed: " + e.getCause(), e.getCause());
        }
    }

    /**
     * Withdraws a request that has not been sent. If it has, this returns false and changes
     * nothing.
     */
    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return (claimed == null || claimed.compareAndSet(false, true))
                ? super.cancel(mayInterruptIfRunning)
                : isCancelled();
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
        return new Reply<>();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        beginWait();
        try {
            return super.get();
        } finally {
            EventThread.waitsForReply(false);
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        beginWait();
        try {
            return super.get(timeout, unit);
        } finally {
            EventThread.waitsForReply(false);
        }
    }

    @Override
    public T join() {
        beginWait();
        try {
            return super.join();
        } finally {
            EventThread.waitsForReply(false);
        }
    }

    private void beginWait() {
        if (isDone()) {
            return;
        }
        if (ClientThread.isCurrent(ClientThread.Role.REPLIES)) {
            throw new IllegalStateException(
                    "this thread completes the replies and must not wait for one: use thenCompose"
                            + " or thenApplyAsync");
        }
        EventThread.waitsForReply(true);
    }
}
