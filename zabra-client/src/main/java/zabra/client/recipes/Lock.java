package zabra.client.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import zabra.client.ClientException;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;

/**
 * A lock between processes, which clients get in the order of their requests. It is not reentrant
 * and belongs to no thread: each call waits for a {@link Grant} of its own.
 *
 * <p>It can share its path with Curator's {@code InterProcessMutex} and {@code LeaderSelector}.
 */
public final class Lock {
    /** How much longer than its timeout an attempt waits to learn whether the lock is free. */
    static final long FIRST_ANSWER_MILLIS = 1_000;

    private final Location location;
    private final Ticket.Kind kind;
    private final byte[] data;

    /** A lock whose znodes are open to everybody. Missing parents are created as containers. */
    public Lock(ZabraClient client, String path) {
        this(client, path, Acl.OPEN);
    }

    /** A lock whose znodes have this ACL. All contenders need READ, CREATE and DELETE. */
    public Lock(ZabraClient client, String path, List<Acl> acl) {
        this(Location.of(client, path, acl), Ticket.Kind.LOCK, "");
    }

    Lock(Location location, Ticket.Kind kind, String owner) {
        this.location = location;
        this.kind = kind;
        data = location.checkSize(owner.getBytes(UTF_8));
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
     * Waits for the lock, and returns empty after the timeout, also if no server answers. It waits
     * up to a second longer for the server's first answer, so a timeout of zero gets a free lock.
     */
    public Optional<Grant> tryAcquire(Duration timeout) throws InterruptedException {
        try {
            return Optional.of(await(millis(timeout)));
        } catch (ClientException e) {
            if (e.code() == ErrorCode.OPERATIONTIMEOUT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Requests the lock. Cancelling the result withdraws the request. */
    public Reply<Grant> acquireAsync() {
        return Contender.acquire(location, kind, data, Contender.NEVER, false);
    }

    /**
     * Like {@link #tryAcquire}. After the timeout the result fails with {@code OPERATIONTIMEOUT}.
     */
    public Reply<Grant> acquireAsync(Duration timeout) {
        return Contender.acquire(location, kind, data, millis(timeout), false);
    }

    private static long millis(Duration timeout) {
        return Math.max(0, TimeUnit.MILLISECONDS.convert(timeout));
    }

    private Grant await(long waitMillis) throws InterruptedException {
        Reply<Grant> reply = Contender.acquire(location, kind, data, waitMillis, true);
        try {
            return reply.await();
        } catch (InterruptedException | IllegalStateException e) {
            if (!reply.cancel(false)) {
                reply.thenAccept(Grant::close);
            }
            throw e;
        }
    }
}
