package zabra.client.recipes;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import zabra.client.ClientException;
import zabra.client.ClientSession;
import zabra.client.CreateMode;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.client.session.SessionMachine;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;

/**
 * A shared 64-bit number, which starts at 0 and wraps like a {@code long}.
 *
 * <pre>{@code
 * Counter orders = new Counter(client, "/counters/orders");
 * long number = orders.add(1).await();
 * System.out.println("This is order " + number);
 * }</pre>
 *
 * <p>A counter can share its znode with Curator's {@code DistributedAtomicLong}.
 */
public final class Counter {
    private static final int PENDING_MAX = 100_000;
    private static final int FIRST_PAUSE_MILLIS = 8;
    private static final int PAUSE_MILLIS_MAX = 256;

    private final Location location;
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicReference<CompletableFuture<?>> last =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    /** A counter whose znode has the client's default ACL. */
    public Counter(ZabraClient client, String path) {
        this(client, path, client.defaultAcl());
    }

    /** A counter whose znode has this ACL. */
    public Counter(ZabraClient client, String path, List<Acl> acl) {
        location = Location.of(client, path, acl);
    }

    /** Reads the value, including all additions that have completed. */
    public Reply<Long> get() {
        return new Addition(location, "get", 0).run();
    }

    /**
     * Adds to the value at most once, and returns the sum. If the reply is lost, the result fails
     * and is {@linkplain ClientException#isUncertain uncertain}. With 100,000 additions pending, it
     * fails with {@code THROTTLEDOP}.
     */
    public Reply<Long> add(long delta) {
        Addition addition = new Addition(location, "add", delta);
        if (pending.incrementAndGet() > PENDING_MAX) {
            pending.decrementAndGet();
            addition.result.completeExceptionally(
                    addition.failure(
                            ErrorCode.THROTTLEDOP,
                            "too many additions wait: add larger amounts at once"));
            return addition.result;
        }
        addition.result.whenComplete((value, failure) -> pending.decrementAndGet());
        // Concurrent additions would make each other repeat.
        last.getAndSet(addition.result).whenComplete((value, failure) -> addition.start());
        return addition.result;
    }

    private static final class Addition extends Query<Long> {
        private final long delta;
        private final BooleanSupplier expired = session.replacement();
        private boolean writing;
        private int pauseMillis = FIRST_PAUSE_MILLIS;

        Addition(Location location, String operation, long delta) {
            super(location, operation);
            this.delta = delta;
        }

        @Override
        void step() {
            if (result.isDone()) {
                finish();
            } else if (expired.getAsBoolean()) {
                onFailure(failure(ErrorCode.SESSIONEXPIRED, SessionMachine.EXPIRED));
            } else if (delta == 0) {
                afterEarlierWrites(this::read);
            } else {
                read();
            }
        }

        private void read() {
            ask(
                    client.get(path),
                    this::onRead,
                    () ->
                            write(
                                    0,
                                    bytes ->
                                            client.create(
                                                    path, bytes, CreateMode.PERSISTENT, acl)));
        }

        private void onRead(Znode znode) {
            byte[] data =
                    znode.data() == null || znode.data().length == 0
                            ? new byte[Long.BYTES]
                            : znode.data();
            if (data.length == Long.BYTES) {
                write(
                        ByteBuffer.wrap(data).getLong(),
                        bytes -> client.set(path, bytes, znode.stat().version()));
            } else {
                onFailure(
                        failure(
                                ErrorCode.BADARGUMENTS,
                                "a counter has 8 bytes, but this znode has " + data.length));
            }
        }

        private void write(long value, Function<byte[], Reply<?>> request) {
            long sum = value + delta;
            if (delta == 0) {
                succeed(sum);
                return;
            }
            if (!claimed.compareAndSet(false, true)) {
                finish();
                return;
            }
            writing = true;
            handle(
                    request.apply(ByteBuffer.allocate(Long.BYTES).putLong(sum).array()),
                    written -> succeed(sum),
                    this::onWriteFailed);
        }

        private void onWriteFailed(ClientException error) {
            writing = false;
            if (error.isUncertain()) {
                onFailure(error);
                return;
            }
            claimed.set(false);
            if (error.code() == ErrorCode.NONODE && error.operation().equals("create")) {
                createParent(path);
            } else {
                switch (error.code()) {
                    case BADVERSION -> pause();
                    case NODEEXISTS, NONODE -> wake();
                    default -> retryOrFail(error);
                }
            }
        }

        /** Waits for a random time, because clients that all repeat at once collide again. */
        private void pause() {
            wakeAfter(driver.random().nextInt(pauseMillis));
            pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
        }

        @Override
        void onSessionEnded(ClientException failure) {
            onFailure(
                    ClientSession.failure(
                            failure.operation(),
                            failure.code(),
                            path,
                            failure.getMessage(),
                            writing));
        }
    }
}
