package zabra.client.recipes;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.client.Children;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.Created;
import zabra.client.Operation;
import zabra.client.Reply;
import zabra.client.WatchEvent;
import zabra.client.Watcher;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;

/**
 * One attempt to get a lock. It creates a ticket, waits for the tickets before it, holds the lock,
 * and deletes the ticket.
 */
final class Contender extends Recipe {
    static final long NEVER = Long.MAX_VALUE;
    static final String NOT_CONFIRMED = "the servers have not confirmed the session in time";

    private enum Phase {
        WAITING,
        HOLDING,
        LOST,
        LEAVING
    }

    /** The kind and data of a ticket, and how many holders the lock allows. */
    record Claim(Ticket.Kind kind, byte[] data, int permits) {}

    private final Claim claim;

    /** Sends what keeps the lock. A release must stay behind the holder's writes. */
    private final ZabraClient urgent = session.urgentClient();

    private final Reply<Grant> acquired = new Reply<>();

    /** Completes in a task of the driver, so the application never gets it. */
    private final CompletableFuture<Void> left = new CompletableFuture<>();

    /**
     * Whether a thread waits for the grant. It attaches no stages, so it is woken without the reply
     * thread.
     */
    private final boolean blocking;

    private final Watcher watcher = this::onEvent;
    private final String prefix;
    private Phase phase = Phase.WAITING;
    private @Nullable Ticket ticket;
    private long ticketZxid;
    private @Nullable Grant grant;
    private @Nullable String watched;

    /** A create got no reply, so more tickets with this prefix may exist. */
    private boolean uncertain;

    /** Whether another ticket was in the way. Until then a short timeout does not apply. */
    private boolean blocked;

    /** Whether the requests in flight are those that delete the tickets. */
    private boolean deleting;

    /** When to stop waiting, or when to delete the ticket of a lost lock. */
    private long leaveMillis;

    private Contender(Location location, Claim claim, long deadlineMillis, boolean blocking) {
        super(location, claim.kind() == Ticket.Kind.LEADER ? "campaign" : "acquire");
        this.claim = claim;
        this.blocking = blocking;
        prefix = claim.kind().newPrefix(driver.random());
        leaveMillis = Math.max(deadlineMillis, driver.nowMillis());
    }

    static LockQueue queue(Location location, Claim claim) {
        return (deadlineMillis, blocking) ->
                acquire(new Contender(location, claim, deadlineMillis, blocking));
    }

    private static Reply<Grant> acquire(Contender contender) {
        contender.acquired.whenComplete((grant, failure) -> {
            if (grant == null) {
                contender.withdraw();
            }
        });
        contender.start();
        return contender.acquired;
    }

    /** Any thread. */
    void withdraw() {
        driver.execute(this::leave);
    }

    /** Completes when the tickets are gone. Any thread. */
    Reply<Void> whenLeft() {
        Reply<Void> reply = new Reply<>();
        driver.execute(() ->
                left.whenComplete((done, failure) -> {
                    if (failure instanceof ClientException refusal) {
                        fail(reply, refusal);
                    } else {
                        complete(reply, null);
                    }
                }));
        return reply;
    }

    private void leave() {
        if (phase != Phase.LEAVING) {
            phase = Phase.LEAVING;
            wake();
        }
    }

    @Override
    void step() {
        switch (phase) {
            case WAITING -> {
                if (ticket == null) {
                    create();
                }
                ask(listQueue(), children -> onQueue(children.names()), () -> onQueue(List.of()));
            }
            case HOLDING -> maintain();
            case LOST -> {}
            case LEAVING -> deleteTickets();
        }
    }

    /** Any holder of a semaphore may leave first, so its waiter watches all of them. */
    private Reply<Children> listQueue() {
        return claim.permits() > 1 ? client.children(path, watcher) : client.children(path);
    }

    private String znode() {
        return Paths.child(path, Objects.requireNonNull(ticket).name());
    }

    private void create() {
        String child = Paths.child(path, prefix);
        handle(
                client.create(child, claim.data(), CreateMode.EPHEMERAL_SEQUENTIAL, acl),
                this::onCreated,
                error -> {
                    uncertain |= error.isUncertain();
                    if (error.code() == ErrorCode.NONODE) {
                        createParent(child);
                    } else {
                        retryOrFail(error);
                    }
                });
    }

    private void onCreated(Created created) {
        ticket = Ticket.parse(Paths.name(created.path()));
        ticketZxid = created.stat().czxid();
        if (ticket == null || !ticket.isOrdered()) {
            uncertain = true;
            onFailure(
                    failure(
                            ErrorCode.BADARGUMENTS,
                            "the sequence numbers are used up: delete this znode"));
        }
    }

    private void onQueue(List<String> names) {
        if (phase != Phase.WAITING || ticket == null) {
            return;
        }
        if (!names.contains(ticket.name())) {
            ticket = null;
            wake();
            return;
        }
        if (uncertain && deleteStrays(names)) {
            return;
        }
        Ticket blocker = ticket.blocker(names);
        if (blocker != null && ticket.countBlockers(names) >= claim.permits()) {
            blocked = true;
            if (driver.nowMillis() >= leaveMillis) {
                timeOut();
            } else if (claim.permits() == 1) {
                String before = Paths.child(path, blocker.name());
                ask(client.get(before, watcher), found -> watched = before, this::wake);
            }
        } else if (!tryGrant()) {
            renew(
                    () -> {
                        if (!tryGrant()) {
                            retry();
                        }
                    },
                    this::wake);
        }
    }

    /** Deletes the tickets of lost creates. Returns whether there were any. */
    private boolean deleteStrays(List<String> names) {
        List<String> strays =
                names.stream()
                        .filter(name ->
                                name.startsWith(prefix)
                                        && (ticket == null || !name.equals(ticket.name())))
                        .toList();
        strays.forEach(name -> delete(Paths.child(path, name), this::wake));
        return !strays.isEmpty();
    }

    private void delete(String znode, Runnable next) {
        ask(client.delete(znode, ZabraClient.ANY_VERSION), done -> next.run(), next);
    }

    private void onEvent(WatchEvent event) {
        if (event.path().equals(watched)) {
            watched = null;
        }
        if (phase == Phase.HOLDING
                && event.type() == WatchEvent.Type.DELETED
                && event.path().equals(znode())) {
            onTicketDeleted();
        }
        wake();
    }

    /** Extends the session's lease. The write must be sent after the answer to the sync. */
    private void renew(Runnable onRenewed, Runnable onMissing) {
        List<Operation> check = List.of(new Operation.Check(znode(), ZabraClient.ANY_VERSION));
        ask(
                urgent.sync(path),
                synced -> ask(urgent.multi(check), results -> onRenewed.run(), onMissing),
                onMissing);
    }

    private boolean tryGrant() {
        long endMillis = session.machine().leaseEndMillis();
        if (phase != Phase.WAITING
                || endMillis - session.machine().leaseNowMillis() < client.timeoutMillis() / 4) {
            return false;
        }
        Grant granted = new Grant(this, znode(), ticketZxid, endMillis);
        grant = granted;
        phase = Phase.HOLDING;
        watched = null;
        leaveMillis = NEVER;
        if (blocking) {
            acquired.complete(granted);
        } else {
            complete(acquired, granted);
        }
        return true;
    }

    /** First runs at a tick, so a lock that is held only briefly needs no watch. */
    private void maintain() {
        if (watched == null) {
            String own = znode();
            handle(urgent.get(own, watcher), found -> watched = own, this::onOwnWatchFailed);
        }
        if (session.claimRenewal()) {
            renew(this::checkLease, this::onTicketDeleted);
        }
    }

    /** A limit on watches is no reason to give the lock up. The next tick asks again. */
    private void onOwnWatchFailed(ClientException error) {
        if (error.code() == ErrorCode.NONODE) {
            onTicketDeleted();
        } else if (error.code() != ErrorCode.SYSTEMERROR) {
            retryOrFail(error);
        }
    }

    private void checkLease() {
        if (grant != null && !grant.extend(session.machine().leaseEndMillis())) {
            lose(NOT_CONFIRMED);
        }
    }

    private void onTicketDeleted() {
        lose("the znode of the lock was deleted");
    }

    private void lose(String reason) {
        if (phase != Phase.HOLDING) {
            return;
        }
        phase = Phase.LOST;
        List<Consumer<String>> callbacks = Objects.requireNonNull(grant).lose(reason);
        // If the session survives, the ticket stays a little, so that the application can stop.
        // A callback that hangs, or waits for this lock again, must not keep it for ever.
        leaveMillis = driver.nowMillis() + client.timeoutMillis();
        Runnable leaveLater =
                () ->
                        leaveMillis =
                                Math.min(
                                        leaveMillis,
                                        driver.nowMillis() + client.timeoutMillis() / 4);
        if (callbacks.isEmpty()) {
            leaveLater.run();
        } else {
            session.alarm(
                    callbacks.stream()
                            .<Runnable>map(callback -> () -> callback.accept(reason))
                            .toList(),
                    leaveLater);
        }
    }

    @Override
    public void onTick() {
        long overdueMillis = driver.nowMillis() - leaveMillis;
        if (phase == Phase.HOLDING) {
            checkLease();
            wake();
        } else if (phase == Phase.LOST && overdueMillis >= 0) {
            leave();
        } else if (phase == Phase.WAITING
                && overdueMillis >= (blocked ? 0 : Lock.FIRST_ANSWER_MILLIS)) {
            timeOut();
        }
        super.onTick();
    }

    private void timeOut() {
        if (blocked) {
            onFailure(failure(ErrorCode.OPERATIONTIMEOUT, "the lock was not free in time"));
        } else if (session.connections() > 0 && client.sessionId() != 0) {
            onFailure(
                    failure(
                            ErrorCode.OPERATIONTIMEOUT,
                            "no server has answered in time, or earlier requests of this client"
                                    + " still wait"));
        } else {
            String problems = session.machine().connectProblems();
            onFailure(
                    failure(
                            ErrorCode.CONNECTIONLOSS,
                            "the client has not reached a server"
                                    + (problems.isEmpty() ? "" : ": " + problems)));
        }
    }

    @Override
    public boolean isLock() {
        return true;
    }

    @Override
    boolean outlivesSession() {
        return claim.kind() == Ticket.Kind.LEADER && phase == Phase.WAITING;
    }

    @Override
    public void onExpired(String reason) {
        if (outlivesSession()) {
            // The old ticket may still exist, but the new session's lease does not protect it.
            ticket = null;
            uncertain = true;
        }
        super.onExpired(reason);
    }

    @Override
    public void onRefresh() {
        if (phase == Phase.HOLDING) {
            watched = null;
        }
        super.onRefresh();
    }

    private void deleteTickets() {
        deleting = true;
        if (ticket != null) {
            delete(
                    znode(),
                    () -> {
                        ticket = null;
                        wake();
                    });
        } else if (uncertain) {
            afterEarlierWrites(() ->
                    ask(
                            client.children(path),
                            children -> {
                                if (!deleteStrays(children.names())) {
                                    onLeft();
                                }
                            },
                            this::onLeft));
        } else {
            onLeft();
        }
    }

    private void removeWatches() {
        if (watched != null) {
            // A holder in this session may watch the znode next, and must not pass the removal.
            urgent.removeWatcher(watched, watcher);
        }
        if (claim.permits() > 1) {
            client.removeWatcher(path, watcher);
        }
    }

    private void onLeft() {
        removeWatches();
        finish();
        left.complete(null);
    }

    @Override
    void onFailure(ClientException failure) {
        if (phase == Phase.WAITING) {
            failAcquire(failure);
            leave();
        } else if (deleting && failure.code() == ErrorCode.SYSTEMERROR) {
            // A limit has refused the delete. The ticket would block all others.
            retry();
        } else if (deleting) {
            finish();
            left.completeExceptionally(failure);
        } else {
            lose(failure.getMessage());
        }
    }

    @Override
    void onSessionEnded(ClientException failure) {
        lose(failure.getMessage());
        removeWatches();
        failAcquire(failure);
        left.complete(null);
    }

    private void failAcquire(ClientException failure) {
        if (blocking) {
            acquired.completeExceptionally(failure);
        } else {
            fail(acquired, failure);
        }
    }
}
