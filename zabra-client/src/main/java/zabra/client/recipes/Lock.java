package zabra.client.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import zabra.client.ClientException;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;

/**
 * A lock between processes, which clients get in the order of their requests.
 *
 * <pre>{@code
 * client.createOrSet("/stock", new byte[0]).await();
 * Lock lock = new Lock(client, "/locks/stock");
 * lock.withLock(Duration.ofSeconds(10), grant -> {
 *     Operation write = new Operation.SetData("/stock", new byte[] {7}, -1);
 *     // The guard makes the write fail if another client has got the lock.
 *     return client.multi(List.of(grant.guard(), write)).await();
 * });
 * }</pre>
 *
 * <p>The lock is not reentrant and belongs to no thread: each call waits for a {@link Grant} of its
 * own.
 *
 * <p>A lock can share its path with Curator's {@code InterProcessMutex} and {@code LeaderSelector}.
 */
public final class Lock {
    /** How much longer than its timeout an attempt waits to learn whether the lock is free. */
    static final long FIRST_ANSWER_MILLIS = 1_000;

    private final Location location;
    private final LockQueue queue;

    /**
     * A lock whose znodes have the client's default ACL. Missing parents are created as containers.
     */
    public Lock(ZabraClient client, String path) {
        this(client, path, client.defaultAcl());
    }

    /** A lock whose znodes have this ACL. All contenders need READ, CREATE and DELETE. */
    public Lock(ZabraClient client, String path, List<Acl> acl) {
        this(Location.of(client, path, acl), Ticket.Kind.LOCK, "");
    }

    Lock(Location location, Ticket.Kind kind, String owner) {
        this(
                location,
                Contender.queue(
                        location,
                        new Contender.Claim(kind, location.checkSize(owner.getBytes(UTF_8)), 1)));
    }

    Lock(Location location, LockQueue queue) {
        this.location = location;
        this.queue = queue;
    }

    /**
     * Waits for the lock, runs the work on this thread, and releases the lock. If the lock is lost
     * meanwhile, the thread is interrupted.
     *
     * @param timeout limits the wait for the lock, as in {@link #tryAcquire}
     * @throws ClientException if it does not get the lock; after the timeout with {@code
     *     OPERATIONTIMEOUT}
     * @throws LockLostException if the lock was lost before the work ended
     */
    public <T extends @Nullable Object, E extends Exception> T withLock(
            Duration timeout, Work<T, E> work) throws E, InterruptedException {
        return LockedRun.run(location.path(), await(deadline(timeout)), work);
    }

    /**
     * Waits for the lock. An interrupt withdraws the request.
     *
     * @throws ClientException if the session ends, a server refuses a request, or the client has
     *     never reached a server
     */
    public Grant acquire() throws InterruptedException {
        return await(Contender.NEVER);
    }

    /**
     * Waits for the lock, and returns empty after the timeout, also if the servers have stopped
     * answering. It waits up to a second longer for the server's first answer, so a timeout of zero
     * gets a free lock.
     *
     * @throws ClientException as {@link #acquire} does
     */
    public Optional<Grant> tryAcquire(Duration timeout) throws InterruptedException {
        try {
            return Optional.of(await(deadline(timeout)));
        } catch (ClientException e) {
            if (e.code() == ErrorCode.OPERATIONTIMEOUT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Requests the lock. Cancelling the result withdraws the request. The request also leaves the
     * queue when all waits and stages of the result have timed out or were cancelled. A later wait
     * or stage enters the queue again.
     */
    public Reply<Grant> acquireAsync() {
        return request(Contender.NEVER);
    }

    /**
     * Like {@link #tryAcquire}. After the timeout the result fails with {@code OPERATIONTIMEOUT}.
     */
    public Reply<Grant> acquireAsync(Duration timeout) {
        return request(deadline(timeout));
    }

    private Reply<Grant> request(long deadlineMillis) {
        return AsyncRequest.start(location.session(), () -> queue.enter(deadlineMillis, false));
    }

    private long deadline(Duration timeout) {
        long now = location.session().driver().nowMillis();
        return now
                + Math.min(
                        Math.max(0, TimeUnit.MILLISECONDS.convert(timeout)), Contender.NEVER - now);
    }

    private Grant await(long deadlineMillis) throws InterruptedException {
        Reply<Grant> reply = queue.enter(deadlineMillis, true);
        try {
            return reply.await();
        } catch (InterruptedException | IllegalStateException e) {
            LockQueue.discard(reply);
            throw e;
        }
    }
}
