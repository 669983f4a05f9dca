package zabra.peer.connection;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.Route;
import zabra.peer.exchange.SharedState;
import zabra.peer.limits.MemoryKind;
import zabra.peer.load.Accounting;
import zabra.peer.load.ClientInfo;
import zabra.peer.load.EndedSessions;
import zabra.peer.load.RequestClass;
import zabra.peer.load.SlowRequest;
import zabra.peer.output.ReplyFrames;
import zabra.peer.port.Clock;
import zabra.peer.tenant.ClientLimits;
import zabra.peer.tenant.LimitRule;
import zabra.peer.tenant.Resource;
import zabra.peer.tenant.TenantLimits;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.tree.acl.Acls;

/**
 * Decides when each request of a connection may run, and accounts for it. It applies the limits of
 * tenants, and makes linearizable reads wait for their round.
 *
 * <p>A request that must wait stays in the input, so the order is kept. A request is only refused
 * when none is in flight before it. Lane thread only.
 */
final class Admission {
    enum Verdict {
        PASS,
        /** The connection is paused, and must pass the request again. */
        WAIT,
        /** The reply is in the lane's buffer. */
        ANSWERED
    }

    /** Shorter waits would wake the lane for each request. */
    private static final int DELAY_MILLIS_MIN = 2;

    /**
     * The server reads no pings of a waiting client. It sends ping replies, so that the client
     * stays.
     */
    private static final int PING_MILLIS = 250;

    private final ClientConnection connection;
    private final ClientHandle handle;
    private final ClientLimits limits;
    private final Lane scheduler;
    private final LaneState lane;
    private final SharedState shared;
    private final AdminGate admin;
    private final ReadRounds.Ticket round;

    /** The version for which the limits were selected; -1 if they must be selected again. */
    private long version = -1;

    /** Null until it is needed. */
    private ClientInfo info;

    /** The start of the current wait, or its last ping reply. */
    private long silentSinceMillis = Long.MAX_VALUE;

    private boolean exempt;

    /** Whether the request that was checked last passes every ACL. */
    private boolean overridesAcls;

    Admission(ClientConnection connection, ClientHandle handle, Lane scheduler, FrameInput input) {
        this.round = scheduler.rounds.new Ticket(connection, input);
        this.connection = connection;
        this.handle = handle;
        this.limits = handle.limits();
        this.scheduler = scheduler;
        this.lane = scheduler.state;
        this.shared = scheduler.context.shared;
        this.admin = new AdminGate(connection, scheduler);
    }

    /** Selects the limits again, if they or the identities have changed. May take the tree lock. */
    void refresh() {
        TenantLimits.Version now = shared.limits().current();
        if (now.number() != version) {
            select(now, connection.identities());
        }
    }

    void identitiesChanged() {
        version = -1;
    }

    private void select(TenantLimits.Version now, List<Id> identities) {
        version = now.number();

        info = null;
        if (now.limits().isEmpty() && limits.isEmpty()) {
            return;
        }
        lane.lockForRead();
        if (connection.isOpen()) {
            int before = limits.heapBytes();
            limits.select(now, identities, shared.acls(), lane.nowMillis(), this::countExisting);
            shared.budget().of(MemoryKind.CONNECTIONS).add(limits.heapBytes() - before);
        }
    }

    private long countExisting(Resource resource, Predicate<String> paths) {
        return resource == Resource.WATCHES
                ? shared.watches().countOf(handle, paths)
                : shared.tree().ephemerals(handle.sessionId()).stream().filter(paths).count();
    }

    /** Classifies the request at which the lane's reader stands, and decides on it. */
    Verdict check(int xid, OpCode op, Route route) {
        RequestClass request = lane.request;
        request.read(op);
        overridesAcls = false;
        refresh();
        int systemParts = AdminGate.systemParts(request);
        Verdict verdict =
                systemParts == 0 && limits.isEmpty()
                        ? Verdict.PASS
                        : decide(xid, request, systemParts);
        if (verdict != Verdict.PASS
                || route != Route.READ
                || !shared.extensions().isLinearizable(request)) {
            return verdict;
        }
        ErrorCode result = round.await();
        return result == null
                ? Verdict.WAIT
                : result == ErrorCode.OK ? Verdict.PASS : refuse(xid, result);
    }

    private Verdict decide(int xid, RequestClass request, int systemParts) {
        OpCode op = request.op();
        boolean administrator = (systemParts > 0 || op == OpCode.PING) && admin.isAdministrator();
        // An administrator must be able to remove any limit.
        exempt = (administrator && systemParts == request.parts()) || op == OpCode.CLOSE_SESSION;
        overridesAcls = administrator && AdminGate.isOnlyForLimits(request);
        Verdict verdict = exempt ? Verdict.PASS : applyLimits(xid, request);
        if (verdict != Verdict.PASS || systemParts == 0 || !AdminGate.needsAdministrator(request)) {
            return verdict;
        }
        if (!administrator) {
            return refuse(xid, ErrorCode.NOAUTH);
        }
        if (!AdminGate.isReport(request)) {
            return Verdict.PASS;
        }
        if (op != OpCode.GET_DATA && op != OpCode.DELETE) {
            return refuse(xid, ErrorCode.BADARGUMENTS);
        }
        return isAlone() && admin.answer(xid, request) ? Verdict.ANSWERED : Verdict.WAIT;
    }

    /**
     * The identities with which the request that was checked last runs. For the limits, an
     * administrator is the super user: any client may have set the ACLs in {@code /zookeeper}.
     */
    List<Id> identities() {
        List<Id> own = connection.identities();
        return overridesAcls ? Stream.concat(own.stream(), Stream.of(Acls.SUPER)).toList() : own;
    }

    private Verdict applyLimits(int xid, RequestClass request) {
        if (request.op() != OpCode.PING && mustWait(request)) {
            return Verdict.WAIT;
        }
        LimitRule full = limits.admitSession(request);
        if (full != null) {
            Verdict verdict =
                    refuse(xid, request.op() == OpCode.PING ? ErrorCode.OK : ErrorCode.SYSTEMERROR);
            if (verdict == Verdict.ANSWERED && full.path() == null) {
                connection.expire(
                        EndedSessions.Reason.LIMIT,
                        "the limit " + full.name() + " allows no more sessions");
            }
            return verdict;
        }
        if (limits.hasRoomForEphemerals(request, true)) {
            return Verdict.PASS;
        }
        // A delete that was sent before it must not be applied between the check and the refusal.
        lane.lockForRead();
        if (!limits.hasRoomForEphemerals(request, false)) {
            return refuse(xid, ErrorCode.SYSTEMERROR);
        }
        // The requests in flight decide.
        suspend(DELAY_MILLIS_MIN);
        return Verdict.WAIT;
    }

    /**
     * Pauses the connection if it is over a rate.
     *
     * @param request null for a large one that is not read yet. It must not hold memory while it
     *     waits
     */
    boolean mustWait(RequestClass request) {
        refresh();
        long millis = limits.delayMillis(request, lane.nowMillis());
        if (millis > 0 && request == null && admin.isAdministrator()) {
            // It may be the change of the limits. Its path decides later.
            return false;
        }
        if (millis > 0) {
            suspend(millis);
        }
        return millis > 0;
    }

    /** Keeps the session and the client alive meanwhile. */
    private void suspend(long millis) {
        int interval =
                Math.clamp(connection.session().timeoutMillis() / 4, DELAY_MILLIS_MIN, PING_MILLIS);
        silentSinceMillis = Math.min(silentSinceMillis, lane.nowMillis());
        if (lane.nowMillis() - silentSinceMillis >= interval / 2) {
            silentSinceMillis = lane.nowMillis();
            connection.ping();
        }
        connection.session().touch(lane.nowMillis());
        connection.flow().suspend();
        scheduler.resumeAfter(connection, Math.clamp(millis, DELAY_MILLIS_MIN, interval));
    }

    /** Whether the lane may answer now. Otherwise the connection pauses until it may. */
    private boolean isAlone() {
        lane.lockForRead();
        if (connection.flow().inFlight() > 0) {
            connection.flow().awaitReplies();
            return false;
        }
        return connection.isOpen();
    }

    private Verdict refuse(int xid, ErrorCode error) {
        if (!isAlone()) {
            return Verdict.WAIT;
        }
        admin.forgetAnswer();
        ReplyFrames.writeReply(lane.out, xid, scheduler.context.replica.lastZxid(), error);
        account(0);
        return Verdict.ANSWERED;
    }

    /** The request that was checked last is answered or passed on. */
    void account(long replyBytes) {
        handle.setUsed();
        silentSinceMillis = Long.MAX_VALUE;
        RequestClass request = lane.request;
        int bytes = (int) Math.min(request.bytes() + replyBytes, Integer.MAX_VALUE);
        if (!limits.isEmpty() && !exempt) {
            limits.charge(request, replyBytes, connection.flow().inFlight(), lane.nowMillis());
        }
        if (lane.sampler.chooses(request.requests(), bytes)) {
            lane.sampler.add(lane.nowMillis(), info(), request, bytes);
        }
    }

    void accountEvents(int bytes) {
        if (lane.sampler.chooses(0, bytes)) {
            lane.sampler.addEvents(lane.nowMillis(), info(), bytes);
        }
    }

    /** The lane has made a large reply. Small ones are not timed. */
    void timeRead() {
        Clock clock = scheduler.context.clock;
        long millis = clock.monotonicMillis() - lane.nowMillis();
        RequestClass request = lane.request;
        if (millis >= SlowRequest.THRESHOLD_MILLIS && request.parts() > 0) {
            shared.accounting()
                    .slow()
                    .add(
                            new SlowRequest(
                                    clock.wallMillis(),
                                    info(),
                                    request.op(),
                                    request.path(0, Accounting.TEXT_MAX),
                                    millis,
                                    SlowRequest.Stage.REPLY,
                                    millis));
        }
    }

    private ClientInfo info() {
        if (info == null) {
            info = connection.info();
        }
        return info;
    }

    /** The connection is closed. */
    void release() {
        shared.budget().of(MemoryKind.CONNECTIONS).add(-limits.heapBytes());
        limits.release();
    }
}
