package zabra.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import zabra.client.session.Demand;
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

    /** Null unless this is the request for a lock, or a stage of one. */
    private volatile @Nullable Demand demand;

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
        Reply<U> stage = new Reply<>();
        Demand own = demand;
        if (own != null) {
            // After the result nothing can be withdrawn, but later stages still need protection.
            stage.demand =
                    hasResult()
                            ? new Demand(stage::hasResult, stage::getNumberOfDependents, () -> {})
                            : own.addStage(stage::hasResult, stage::getNumberOfDependents);
        }
        return stage;
    }

    Demand track(Runnable onChange) {
        Demand own = new Demand(this::hasResult, this::getNumberOfDependents, onChange);
        demand = own;
        return own;
    }

    private boolean hasResult() {
        return super.isDone();
    }

    @Override
    public boolean isDone() {
        Demand own = demand;
        if (own != null && !hasResult()) {
            own.poll();
        }
        return hasResult();
    }

    @Override
    public T getNow(T valueIfAbsent) {
        return isDone() ? super.join() : valueIfAbsent;
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        try {
            return waitFor(super::get);
        } catch (InterruptedException e) {
            return lateGrantOr(e);
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return waitFor(() -> super.get(timeout, unit));
        } catch (InterruptedException e) {
            return lateGrantOr(e);
        } catch (TimeoutException e) {
            return lateGrantOr(e);
        }
    }

    private interface Wait<V extends @Nullable Object, E extends Exception> {
        V run() throws InterruptedException, ExecutionException, E;
    }

    private <E extends Exception> T waitFor(Wait<T, E> wait)
            throws InterruptedException, ExecutionException, E {
        beginWait();
        try {
            return wait.run();
        } finally {
            endWait();
        }
    }

    /** A grant that arrives just as the wait ends must still reach the caller. */
    private <E extends Exception> T lateGrantOr(E failure) throws E {
        if (demand == null || !hasResult() || isCompletedExceptionally()) {
            throw failure;
        }
        if (failure instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        return super.join();
    }

    @Override
    public T join() {
        beginWait();
        try {
            return super.join();
        } finally {
            endWait();
        }
    }

    private void beginWait() {
        if (!hasResult()) {
            if (ClientThread.isCurrent(ClientThread.Role.REPLIES)) {
                throw new IllegalStateException(
                        "this thread completes the replies and must not wait for one: use"
                                + " thenCompose or thenApplyAsync");
            }
            EventThread.waitsForReply(true);
        }
        Demand own = demand;
        if (own != null) {
            own.beginWait();
        }
    }

    private void endWait() {
        EventThread.waitsForReply(false);
        Demand own = demand;
        if (own != null) {
            own.endWait();
        }
    }

    /**
     * A stage that has timed out skips its action, also if a grant is on its way to it. So the
     * application gets a copy, whose timeout ends the stage only before the grant.
     */
    private <U extends @Nullable Object> CompletableFuture<U> protect(CompletableFuture<U> stage) {
        if (demand == null) {
            return stage;
        }
        Reply<U> source = (Reply<U>) stage;
        Reply<U> copy = (Reply<U>) source.copy();
        Demand copied = copy.demand;
        if (copied != null) {
            copied.whenDropped(() -> source.cancel(false));
        }
        return copy;
    }

    @Override
    public CompletableFuture<Void> thenAccept(Consumer<? super T> action) {
        return protect(super.thenAccept(action));
    }

    @Override
    public CompletableFuture<Void> thenAcceptAsync(Consumer<? super T> action) {
        return protect(super.thenAcceptAsync(action));
    }

    @Override
    public CompletableFuture<Void> thenAcceptAsync(Consumer<? super T> action, Executor executor) {
        return protect(super.thenAcceptAsync(action, executor));
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> thenApply(
            Function<? super T, ? extends U> action) {
        return protect(super.thenApply(action));
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> thenApplyAsync(
            Function<? super T, ? extends U> action) {
        return protect(super.thenApplyAsync(action));
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> thenApplyAsync(
            Function<? super T, ? extends U> action, Executor executor) {
        return protect(super.thenApplyAsync(action, executor));
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> thenCompose(
            Function<? super T, ? extends CompletionStage<U>> action) {
        return protect(super.thenCompose(action));
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> thenComposeAsync(
            Function<? super T, ? extends CompletionStage<U>> action) {
        return protect(super.thenComposeAsync(action));
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> thenComposeAsync(
            Function<? super T, ? extends CompletionStage<U>> action, Executor executor) {
        return protect(super.thenComposeAsync(action, executor));
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> handle(
            BiFunction<? super T, Throwable, ? extends U> action) {
        return protect(super.handle(action));
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> handleAsync(
            BiFunction<? super T, Throwable, ? extends U> action) {
        return protect(super.handleAsync(action));
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> handleAsync(
            BiFunction<? super T, Throwable, ? extends U> action, Executor executor) {
        return protect(super.handleAsync(action, executor));
    }

    @Override
    public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
        return protect(super.whenComplete(action));
    }

    @Override
    public CompletableFuture<T> whenCompleteAsync(BiConsumer<? super T, ? super Throwable> action) {
        return protect(super.whenCompleteAsync(action));
    }

    @Override
    public CompletableFuture<T> whenCompleteAsync(
            BiConsumer<? super T, ? super Throwable> action, Executor executor) {
        return protect(super.whenCompleteAsync(action, executor));
    }

    @Override
    public CompletableFuture<Void> thenRun(Runnable action) {
        return protect(super.thenRun(action));
    }

    @Override
    public CompletableFuture<Void> thenRunAsync(Runnable action) {
        return protect(super.thenRunAsync(action));
    }

    @Override
    public CompletableFuture<Void> thenRunAsync(Runnable action, Executor executor) {
        return protect(super.thenRunAsync(action, executor));
    }
}
