package zabra.client;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.client.session.Demand;
import zabra.client.session.Driver;
import zabra.client.session.Request;
import zabra.client.session.SessionEvents;
import zabra.client.session.SessionEvents.End;
import zabra.client.session.SessionMachine;
import zabra.client.session.SessionOptions;
import zabra.client.socket.ClientThread;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.SetWatches;
import zabra.protocol.WatcherEvent;

/**
 * Connects the session machine with watchers, the listener and recipes. It is public only for the
 * recipes, the tools and the simulator, and may change in any release.
 *
 * <p>Unless a method says otherwise, only tasks of the driver call it.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the standard tag "hidden".
public final class ClientSession implements SessionEvents {
    static final long CLOSE_MILLIS = 5_000;
    private static final int PENDING_EVENTS_MAX = 1_000_000;
    private static final long MILLIS_PER_COMPARISON = 100;

    /** A recipe. It runs in tasks of the driver, so a slow application cannot delay it. */
    public interface Participant {
        void onTick();

        /**
         * The session has a new connection, or the application has removed watches. The recipe must
         * look again.
         */
        void onRefresh();

        /** The session has expired, and the client opens a new one. */
        void onExpired(String reason);

        /** Whether this recipe renews a lock. The answer never changes. */
        boolean isLock();

        /** The session is over, or is about to be closed. This is the last call. */
        void onEnded(ErrorCode code, String reason);
    }

    private final Driver driver;
    private final SessionMachine machine;
    private final Chroot chroot;
    private final SessionListener listener;
    private final WatchRegistry watches = new WatchRegistry();
    private final Set<Participant> participants = new LinkedHashSet<>();
    private final AtomicInteger pendingEvents = new AtomicInteger();
    private final Delivery direct;
    private final Delivery urgent;
    private final boolean autoRecover;
    private final List<Acl> defaultAcl;
    private final Set<Participant> locks = new LinkedHashSet<>();
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private final Reply<@Nullable Void> drained = new Reply<>();
    private volatile SessionState state = SessionState.CONNECTING;
    private @Nullable String endReason;
    private @Nullable CompletableFuture<Boolean> keeperWrites;
    private final AtomicLong connections = new AtomicLong();
    private final AtomicLong expiries = new AtomicLong();
    private int runningAlarms;
    private long nextRenewalMillis;
    private long nextComparisonMillis;

    ClientSession(
            SessionOptions options,
            Driver driver,
            Chroot chroot,
            SessionListener listener,
            boolean autoRecover,
            List<Acl> defaultAcl) {
        this.defaultAcl = defaultAcl;
        this.autoRecover = autoRecover;
        this.driver = driver;
        this.chroot = chroot;
        this.listener = listener;
        machine = new SessionMachine(options, driver, this);
        // Watchers are equal only if they have the same executor.
        Executor tasks = driver::execute;
        direct = new Delivery(tasks, tasks, Long.MAX_VALUE, Delivery.Mode.IN_ORDER);
        urgent = new Delivery(tasks, tasks, Long.MAX_VALUE, Delivery.Mode.URGENT);
    }

    /** Starts a client on this driver. Any thread. */
    public static ZabraClient connect(ClientBuilder builder, Driver driver) {
        return builder.connect(driver);
    }

    /** The session of a client. Any thread. */
    public static ClientSession of(ZabraClient client) {
        return client.session();
    }

    ZabraClient start(long pendingBytesMax) {
        driver.start(bug -> machine.end(End.CLOSED, "a fault in the client: " + bug));
        driver.execute(machine::start);
        return new ZabraClient(
                this,
                new Delivery(
                        driver::deliverReply,
                        this::deliverEvent,
                        pendingBytesMax,
                        autoRecover ? Delivery.Mode.RETRY_READS : Delivery.Mode.IN_ORDER),
                chroot);
    }

    /**
     * A client of this session whose stages and watchers run as tasks of the driver. Any thread.
     */
    public ZabraClient directClient() {
        return new ZabraClient(this, direct, chroot);
    }

    /**
     * Like {@link #directClient}, but its requests pass those that are not sent yet. Any thread.
     */
    public ZabraClient urgentClient() {
        return new ZabraClient(this, urgent, chroot);
    }

    /**
     * Whether to send Keeper's writes on this connection. The first call asks the server. If it
     * refuses the question, it must judge the write itself.
     */
    CompletableFuture<Boolean> keeperWrites() {
        if (keeperWrites == null) {
            keeperWrites = urgentClient().offersKeeperWrites().exceptionally(failure -> true);
            keeperWrites.thenRun(() -> driver.execute(machine::sendWaiting));
        }
        return keeperWrites;
    }

    /** How many working connections this client has had. Any thread. */
    public long connections() {
        return connections.get();
    }

    /** Returns a test for whether the present session has been replaced. Any thread. */
    public BooleanSupplier replacement() {
        long before = expiries.get();
        return () -> expiries.get() != before;
    }

    public Driver driver() {
        return driver;
    }

    public SessionMachine machine() {
        return machine;
    }

    List<Acl> defaultAcl() {
        return defaultAcl;
    }

    SessionState state() {
        return state;
    }

    WatchRegistry watchRegistry() {
        return watches;
    }

    /** Any thread. */
    void submit(Request request) {
        driver.execute(() -> machine.submit(request));
    }

    public void add(Participant participant) {
        if (endReason == null) {
            participants.add(participant);
            if (participant.isLock()) {
                locks.add(participant);
            }
        } else {
            participant.onEnded(endCode(), endReason);
        }
    }

    private ErrorCode endCode() {
        return state == SessionState.AUTH_FAILED ? ErrorCode.AUTHFAILED : ErrorCode.SESSIONEXPIRED;
    }

    public void remove(Participant participant) {
        participants.remove(participant);
        locks.remove(participant);
    }

    @Override
    public boolean hasLocks() {
        return !locks.isEmpty();
    }

    /** Whether the caller must renew the lease now. One renewal serves all locks of the session. */
    public boolean claimRenewal() {
        long now = driver.nowMillis();
        if (now < nextRenewalMillis
                || machine.leaseEndMillis() - machine.leaseNowMillis()
                        > machine.timeoutMillis() / 2) {
            return false;
        }
        nextRenewalMillis = now + machine.timeoutMillis() / 16;
        return true;
    }

    /**
     * Whether a cache may compare a znode with the servers now. All caches of the session share one
     * rate, and take turns.
     */
    public boolean claimComparison(Participant cache) {
        long now = driver.nowMillis();
        if (now < nextComparisonMillis || !participants.remove(cache)) {
            return false;
        }
        // The other caches now get each tick before this one.
        participants.add(cache);
        nextComparisonMillis = now + MILLIS_PER_COMPARISON;
        return true;
    }

    /** The result of a recipe. It can be cancelled while {@code claimed} is false. */
    public static <T> Reply<T> reply(AtomicBoolean claimed) {
        return new Reply<>(claimed);
    }

    /** Tracks who waits for the reply from now on. */
    public static Demand track(Reply<?> reply, Runnable onChange) {
        return reply.track(onChange);
    }

    /** The exception of a recipe that has failed. */
    public static ClientException failure(
            String operation, ErrorCode code, String path, String reason, boolean uncertain) {
        return new ClientException(operation, code, path, reason, uncertain);
    }

    /**
     * Queues a callback of the application. A full queue ends the session, because no event may be
     * dropped.
     */
    public void deliverEvent(Runnable callback) {
        if (pendingEvents.incrementAndGet() == PENDING_EVENTS_MAX) {
            driver.execute(() ->
                    machine.end(
                            End.CLOSED,
                            "the watchers are " + PENDING_EVENTS_MAX + " events behind"));
        }
        driver.deliverEvent(() -> {
            pendingEvents.decrementAndGet();
            callback.run();
        });
    }

    /**
     * Runs callbacks of the application at once, on a thread of their own, and then the task {@code
     * after}. Closing the session waits for them.
     */
    public void alarm(List<Runnable> callbacks, Runnable after) {
        runningAlarms++;
        driver.background(() -> {
            callbacks.forEach(ClientThread::runGuarded);
            driver.execute(() -> {
                runningAlarms--;
                after.run();
                sendCloseIfDue();
            });
        });
    }

    /**
     * Removes the server's watches only with the last watcher of the znode, because ZooKeeper
     * before 3.9 cannot remove them by mode.
     */
    void removeWatcher(String path, Watcher watcher, boolean isUrgent) {
        List<Call<?>> calls =
                machine.pending()
                        .<Call<?>>map(request -> (Call<?>) request)
                        .filter(call -> call.watches(path))
                        .toList();
        boolean wasWatched = watches.isWatched(path) || !calls.isEmpty();
        calls.forEach(call -> call.removeWatcher(path, watcher));
        watches.removeWatcher(path, watcher);
        if (wasWatched
                && !watches.isWatched(path)
                && calls.stream().noneMatch(call -> call.watches(path))) {
            submitNow(
                    isUrgent && calls.isEmpty() ? urgent : direct,
                    OpCode.REMOVE_WATCHES,
                    out -> out.writeString(chroot.toServer(path)).writeInt(WatchKind.ANY.code()));
        }
    }

    /** The server has removed these watches. A recipe may have needed one of them. */
    Set<WatchKind> onWatchesRemoved(String path, WatchKind kind) {
        tellParticipants(Participant::onRefresh);
        return watches.remove(path, kind);
    }

    /** Submits a request before those of queued tasks, and ignores its reply. */
    private void submitNow(Delivery delivery, OpCode op, Consumer<JuteWriter> body) {
        machine.submit(new Call<@Nullable Void>(this, delivery, op, null, body, in -> null));
    }

    /** Starts to close the session. The result completes after all other replies. Any thread. */
    Reply<@Nullable Void> close() {
        driver.execute(() -> {
            if (endReason == null) {
                endParticipants(SessionMachine.CLOSED);
                driver.schedule(CLOSE_MILLIS, () -> machine.end(End.CLOSED, SessionMachine.CLOSED));
                sendCloseIfDue();
            }
        });
        return drained;
    }

    /** Completes when the state is final, without the help of the reply thread. Any thread. */
    Future<@Nullable Void> ended() {
        return ended;
    }

    private void sendCloseIfDue() {
        if (endReason != null && runningAlarms == 0) {
            submitNow(direct, OpCode.CLOSE_SESSION, out -> {});
        }
    }

    private void endParticipants(String reason) {
        endReason = reason;
        List<Participant> all = List.copyOf(participants);
        participants.clear();
        all.forEach(participant -> participant.onEnded(endCode(), reason));
    }

    private void tellParticipants(Consumer<Participant> call) {
        if (!participants.isEmpty()) {
            driver.execute(() -> List.copyOf(participants).forEach(call));
        }
    }

    @Override
    public void onTick() {
        tellParticipants(Participant::onTick);
    }

    @Override
    public void onConnected(boolean readOnly) {
        nextRenewalMillis = 0;
        keeperWrites = null;
        connections.incrementAndGet();
        enter(readOnly ? SessionState.READ_ONLY : SessionState.CONNECTED, "");
        tellParticipants(Participant::onRefresh);
    }

    @Override
    public void onDisconnected(String reason) {
        enter(SessionState.CONNECTING, reason);
    }

    @Override
    public boolean onExpired(String reason) {
        if (!autoRecover || endReason != null) {
            return false;
        }
        expiries.incrementAndGet();
        // Watches move to the new session, so their watchers get no final state.
        deliverEvent(() -> listener.onState(SessionState.EXPIRED, reason));
        enter(SessionState.CONNECTING, reason);
        List.copyOf(participants).forEach(participant -> participant.onExpired(reason));
        return true;
    }

    @Override
    public void onEnded(End end, String reason) {
        enter(
                switch (end) {
                    case EXPIRED -> SessionState.EXPIRED;
                    case AUTH_FAILED -> SessionState.AUTH_FAILED;
                    case CLOSED -> SessionState.CLOSED;
                },
                reason);
        endParticipants(reason);
        ended.complete(null);
        driver.execute(() -> {
            driver.deliverReply(() -> drained.complete(null));
            driver.stop();
        });
    }

    private void enter(SessionState next, String reason) {
        state = next;
        deliverEvent(() -> listener.onState(next, reason));
        watches.all().forEach(watcher -> watcher.onSessionState(next));
    }

    @Override
    public void onWatchEvent(WatcherEvent received, long zxid) {
        WatchEvent.Type type = WatchEvent.Type.of(received.type());
        if (type != null && Paths.isValid(received.path())) {
            WatchEvent event = new WatchEvent(type, chroot.toClient(received.path()), zxid);
            watches.fire(event).forEach(watcher -> watcher.onEvent(event));
        }
    }

    @Override
    public List<SetWatches> watches(long zxid) {
        return watches.requests(zxid, chroot::toServer);
    }
}
