package zabra.peer.connection;

import java.util.function.Predicate;
import zabra.peer.connection.RequestDispatcher.Verdict;
import zabra.peer.exchange.SharedState;
import zabra.peer.limits.MemoryKind;
import zabra.peer.load.EndedSessions;
import zabra.peer.load.RequestClass;
import zabra.peer.port.Delivery;
import zabra.peer.tenant.ClientLimits;
import zabra.peer.tenant.LimitRule;
import zabra.peer.tenant.Resource;
import zabra.peer.tenant.TenantLimits;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;

/** Applies the limits of tenants to the requests of one connection. Lane thread only. */
final class Admission {
    /** Shorter waits would wake the lane for each request. */
    private static final int DELAY_MILLIS_MIN = 2;

    /** A waiting request notices a change of the limits after this time. */
    private static final int DELAY_MILLIS_MAX = 250;

    // Zabra's client leaves after a second without an answer, and a millisecond more for each 64
    // bytes of its request.
    private static final int UNSEEN_MILLIS = 500;
    private static final int UNSEEN_BYTES_PER_MILLI = 64;

    private final ClientConnection connection;
    private final ClientLimits limits;
    private final Lane scheduler;
    private final LaneState lane;
    private final SharedState shared;

    /** The version for which the limits were selected; -1 if they must be selected again. */
    private long version = -1;

    /** Whether the request that was checked last runs before its rates allow it. */
    private boolean early;

    /** Whether no limit applies to the request that was checked last. */
    private boolean exempt;

    /** The output that the client's machine had taken at {@link #readMillis}. */
    private long readBytes = -1;

    private long readMillis;

    Admission(ClientConnection connection, Lane scheduler) {
        this.connection = connection;
        this.limits = connection.handle.limits();
        this.scheduler = scheduler;
        this.lane = scheduler.state;
        this.shared = scheduler.context.shared;
    }

    /** Selects the limits again, if they or the identities have changed. May take the tree lock. */
    void refresh() {
        TenantLimits.Version now = shared.limits().current();
        if (now.number() != version) {
            select(now);
        }
    }

    void identitiesChanged() {
        version = -1;
    }

    /** Limits that were selected without the session have not counted its ephemerals. */
    void sessionAttached() {
        limits.release();
        version = -1;
    }

    private void select(TenantLimits.Version now) {
        version = now.number();
        if (now.limits().isEmpty() && limits.isEmpty()) {
            return;
        }
        lane.lockForRead();
        if (connection.isOpen()) {
            limits.select(
                    now,
                    connection.identities(),
                    shared.acls(),
                    shared.budget().of(MemoryKind.LIMITS),
                    lane.nowMillis(),
                    this::countExisting);
        }
    }

    private long countExisting(Resource resource, Predicate<String> paths) {
        return resource == Resource.WATCHES
                ? shared.watches().countOf(connection.handle, paths)
                : shared.tree().ephemerals(connection.sessionId()).stream().filter(paths).count();
    }

    /**
     * Runs {@code open} when the rates allow another session. Closes the connection if too many
     * wait before it.
     */
    void admitNewSession(boolean mayQueue, Runnable open) {
        long millis =
                limits.newSessionDelay(
                        mayQueue,
                        shared.limits().current(),
                        connection.identities(),
                        shared.acls(),
                        lane.nowMillis());
        if (millis == 0) {
            open.run();
        } else if (millis == ClientLimits.REFUSED) {
            connection.close(CloseReason.ABORTED);
        } else {
            scheduler.schedule(
                    () -> {
                        if (connection.isOpen()) {
                            open.run();
                        }
                    },
                    millis);
        }
    }

    /** Whether any limit matches the client. May take the tree lock. */
    boolean hasLimits() {
        refresh();
        return !limits.isEmpty();
    }

    /**
     * Decides on a request of a client that {@link #hasLimits}.
     *
     * @param privileged whether the request passes all limits
     */
    Verdict check(int xid, RequestClass request, boolean privileged) {
        OpCode op = request.op();
        exempt = privileged || op == OpCode.CLOSE_SESSION;
        if (exempt) {
            return Verdict.PASS;
        }
        long millis = delayMillis(request, request.bytes());
        if (millis > 0) {
            delay(millis);
            return Verdict.WAIT;
        }
        LimitRule full = limits.admitSession(request);
        return full == null ? checkEphemerals(xid, request) : refuseSession(xid, request, full);
    }

    private Verdict refuseSession(int xid, RequestClass request, LimitRule full) {
        int part = full.path() == null ? 0 : request.firstPartIn(RequestClass.subtree(full.path()));
        ErrorCode error = request.op() == OpCode.PING ? ErrorCode.OK : ErrorCode.SYSTEMERROR;
        Verdict verdict = connection.dispatcher.refuse(xid, error, part);
        if (verdict == Verdict.ANSWERED && full.path() == null) {
            connection.expire(
                    EndedSessions.Reason.LIMIT,
                    "the limit " + full.name() + " allows no more sessions");
        }
        return verdict;
    }

    private Verdict checkEphemerals(int xid, RequestClass request) {
        if (limits.hasRoomForEphemerals(request, true)) {
            return Verdict.PASS;
        }
        // A delete that was sent before it must not be applied between the check and the refusal.
        lane.lockForRead();
        if (!limits.hasRoomForEphemerals(request, false)) {
            return connection.dispatcher.refuse(
                    xid, ErrorCode.SYSTEMERROR, request.firstEphemeral());
        }
        // The requests in flight decide.
        retrySoon();
        return Verdict.WAIT;
    }

    /**
     * How long a request must wait for its rates. May take the tree lock.
     *
     * @param request null for one that is not read yet
     * @param bytes its length
     */
    long delayMillis(RequestClass request, int bytes) {
        refresh();
        limits.use(request);
        boolean ping = request != null && request.op() == OpCode.PING;
        long millis = ping ? 0 : limits.delayMillis(request, lane.nowMillis());
        if (millis == 0) {
            return 0;
        }
        long patience = patienceMillis(bytes);
        early = patience <= 0;
        return Math.clamp(patience, 0, millis);
    }

    /** How much longer a request may wait unless the server finds a ping. */
    private long patienceMillis(int bytes) {
        int timeout =
                connection.session() == null
                        ? connection.handle.timeoutBeforeLoginMillis()
                        : connection.session().timeoutMillis();
        long silent = connection.pings.silentMillis();
        if (!connection.input.hasRoom(true)) {
            // The server cannot see the client's pings.
            return Math.min(timeout / 4, UNSEEN_MILLIS + bytes / UNSEEN_BYTES_PER_MILLI) - silent;
        }
        // A client without pings leaves after two thirds of its timeout.
        long patience = timeout / 2 - silent;
        long frozenMillis = timeout * 3L / 4;
        long untilFrozen = connection.pings.cameMillis() + frozenMillis - lane.nowMillis();
        if (untilFrozen > 0) {
            return Math.min(patience, untilFrozen);
        }
        // Each request that runs renews the session, so all requests of a frozen client must run
        // soon. The machine of a frozen process still takes thousands of short replies. So a silent
        // client with ephemerals counts as frozen, even if it takes its replies.
        return hasEphemerals() || unreadMillis() >= frozenMillis ? 0 : patience;
    }

    private boolean hasEphemerals() {
        lane.lockForRead();
        return connection.isOpen() && shared.tree().ephemeralCount(connection.sessionId()) > 0;
    }

    /** For how long the client's machine has taken none of the output that waits for it. */
    private long unreadMillis() {
        Delivery delivery = connection.output.delivery();
        if (delivery.state() == Delivery.State.DONE || delivery.confirmedBytes() != readBytes) {
            readBytes = delivery.confirmedBytes();
            readMillis = lane.nowMillis();
        }
        return lane.nowMillis() - readMillis;
    }

    /** Whether the request that was checked last has waited as long as its client can. */
    boolean isEarly() {
        return early;
    }

    /** Pauses the connection for at most this long. */
    void delay(long millis) {
        connection.waits.begin(WaitReason.TENANT_LIMIT);
        connection.flow().pauseForLong();
        scheduler.schedule(this::endDelay, Math.clamp(millis, DELAY_MILLIS_MIN, DELAY_MILLIS_MAX));
    }

    /** Pauses the connection briefly, because other requests decide on the answer. */
    void retrySoon() {
        delay(DELAY_MILLIS_MIN);
    }

    private void endDelay() {
        connection.waits.end(WaitReason.TENANT_LIMIT);
        connection.resumeSoon();
    }

    /** The request that was checked last is answered or passed on. */
    void charge(RequestClass request, long replyBytes) {
        if (!limits.isEmpty() && !exempt) {
            limits.charge(
                    request, replyBytes, connection.flow().inFlight(), early, lane.nowMillis());
        }
        early = false;
    }

    /** The connection is closed. */
    void release() {
        limits.release();
    }
}
