package zabra.client.recipes;

import java.util.List;
import java.util.function.BooleanSupplier;
import zabra.client.ClientSession;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.session.SessionMachine;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;

/**
 * A lock for several holders.
 *
 * <pre>{@code
 * Semaphore exports = new Semaphore(client, "/semaphores/exports", 3);
 * exports.permit().withLock(Duration.ofMinutes(1), grant -> {
 *     System.out.println("At most three exports hold a permit now");
 *     return null;
 * });
 * }</pre>
 *
 * <p>All clients of a path must use the same number of permits.
 *
 * <p>A semaphore can share its path with Curator's {@code InterProcessSemaphoreV2}, and with one
 * permit also with {@code InterProcessSemaphoreMutex}.
 */
public final class Semaphore {
    private final Location location;

    /**
     * Only the holder of this lock waits for a permit. Curator counts every znode of a permit as
     * taken, so it could wait for ever for a later waiter.
     */
    private final LockQueue turns;

    private final LockQueue holders;

    /** A semaphore whose znodes have the client's default ACL. */
    public Semaphore(ZabraClient client, String path, int permits) {
        this(client, path, permits, client.defaultAcl());
    }

    /** A semaphore whose znodes have this ACL. */
    public Semaphore(ZabraClient client, String path, int permits, List<Acl> acl) {
        if (permits < 1) {
            throw new IllegalArgumentException("permits must be at least 1: " + permits);
        }
        location = Location.of(client, path, acl);
        turns =
                Contender.queue(
                        location.child("locks"),
                        new Contender.Claim(Ticket.Kind.LOCK, new byte[0], 1));
        holders =
                Contender.queue(
                        location.child("leases"),
                        new Contender.Claim(Ticket.Kind.PERMIT, new byte[0], permits));
    }

    /**
     * A lock whose grants take one permit each. Clients take permits in turn, so a very short
     * timeout can miss a free one.
     */
    public Lock permit() {
        return new Lock(
                location,
                (deadlineMillis, blocking) -> {
                    Reply<Grant> result = new Reply<>();
                    awaitTurn(result, deadlineMillis, blocking, location.session().replacement());
                    return result;
                });
    }

    private void awaitTurn(
            Reply<Grant> result, long deadlineMillis, boolean blocking, BooleanSupplier expired) {
        Reply<Grant> request = turns.enter(deadlineMillis, blocking);
        result.whenComplete((grant, failure) -> LockQueue.discard(request));
        request.whenComplete((turn, failure) -> {
            if (failure == null) {
                awaitPermit(turn, result, deadlineMillis, blocking, expired);
            } else {
                result.completeExceptionally(failure);
            }
        });
    }

    private void awaitPermit(
            Grant turn,
            Reply<Grant> result,
            long deadlineMillis,
            boolean blocking,
            BooleanSupplier expired) {
        Reply<Grant> request = holders.enter(deadlineMillis, blocking);
        result.whenComplete((grant, failure) -> request.cancel(false));
        turn.onLost(reason -> request.cancel(false));
        request.whenComplete((permit, failure) -> {
            turn.close();
            if (!request.isCancelled()) {
                LockQueue.forward(request, result);
            } else if (expired.getAsBoolean()) {
                result.completeExceptionally(
                        ClientSession.failure(
                                "acquire",
                                ErrorCode.SESSIONEXPIRED,
                                location.path(),
                                SessionMachine.EXPIRED,
                                false));
            } else if (!result.isDone()) {
                awaitTurn(result, deadlineMillis, blocking, expired);
            }
        });
    }
}
