package zabra.peer.connection;

import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.exchange.RefusalReply;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.load.RequestClass;
import zabra.peer.output.ReplyPieces;
import zabra.peer.read.ReplySizes;
import zabra.protocol.Effect;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;
import zabra.protocol.Route;
import zabra.protocol.txn.RequestRecord;

/**
 * Takes each request of a connection through these steps: its turn, the limits of tenants, the
 * paths of administrators, the read round, the access rules, the queue of long replies, and memory.
 * Then the lane answers it, or passes it to the replica. A request that must wait stays in the
 * input, and later takes all steps again.
 *
 * <p>Order: the lane answers or refuses a request only if the replica has no earlier one of this
 * connection. Otherwise a read follows these requests through the replica, and sees their result; a
 * read with much work waits for their replies instead. Authentication, and {@link Pings} after a
 * wait, may be answered earlier. Lane thread only.
 */
final class RequestDispatcher implements FrameInput.Owner {
    /** What a step decides about a request. */
    enum Verdict {
        PASS,
        /** The connection is paused or closed. */
        WAIT,
        /** The reply is in the lane's buffer. */
        ANSWERED
    }

    /** Instead of the size of a reply: the request has to wait. */
    private static final long WAIT = -1;

    private final ClientConnection connection;
    private final ConnectionContext context;
    private final LaneState lane;
    private final ClientHandle handle;
    private final ClientLogin login;
    private final FlowControl flow;
    private final ReplySender sender;
    private final Admission admission;
    final AdminGate admin;
    private final AccessGate access;
    private final ReadRounds.Ticket round;
    private final Pings pings;

    /** Stays while requests are in flight, so that each request releases what it has reserved. */
    private long largeThresholdBytes;

    RequestDispatcher(ClientConnection connection, Lane scheduler) {
        this.connection = connection;
        this.context = scheduler.context;
        this.lane = scheduler.state;
        this.handle = connection.handle;
        this.login = connection.login;
        this.flow = connection.flow();
        this.sender = connection.sender;
        this.pings = connection.pings;
        this.admission = connection.admission;
        this.admin = new AdminGate(connection, scheduler);
        this.access = new AccessGate(connection, scheduler);
        this.round = scheduler.rounds.new Ticket(connection);
    }

    @Override
    public boolean wantsFrame() {
        return !flow.isPaused() && isOpen();
    }

    @Override
    public boolean isOpen() {
        return connection.isOpen();
    }

    @Override
    public long frameBytesMax() {
        return KeeperFrames.frameBytesMax(context, handle);
    }

    @Override
    public void badLength(int length) {
        context.events.frameTooLong(
                connection.remoteAddress(), length, context.limits.maxFrameBytes());
        connection.close(CloseReason.ABORTED);
    }

    @Override
    public boolean admit(int length) {
        if (length <= MemoryLimits.SMALL_BYTES) {
            return true;
        }
        if (connection.state() == ConnectionState.NEW) {
            // No ConnectRequest is this long, and a stranger must not reserve memory.
            connection.close(CloseReason.ABORTED);
            return false;
        }
        // A frame beyond the usual maximum is a read, which is not copied.
        if (length > lane.memory.budget.requestBytesMax()
                && length <= context.limits.maxFrameBytes()) {
            connection.disconnect(Limit.REQUEST_SIZE);
            return false;
        }
        // A large request must not reserve memory while it waits for a rate. An administrator's
        // request may change the limits, so its path decides later.
        long millis = login.isEnough() ? admission.delayMillis(null, length) : 0;
        if (millis > 0 && !admin.isAdministrator()) {
            admission.delay(millis);
            return false;
        }
        return isOpen() && flow.admitRequest(cost(length));
    }

    @Override
    public boolean frame(JuteReader in, int length) {
        if (connection.state() == ConnectionState.NEW) {
            connection.stats().onReceived();
            lane.stats.countOperation(OpCode.CREATE_SESSION);
            connection.handshake.connect(in);
            return true;
        }
        if (length < RequestHeader.LENGTH) {
            connection.close(CloseReason.ABORTED);
            return true;
        }
        int xid = in.readInt();
        int code = in.readInt();
        OpCode op = context.shared.extensions().operation(code);
        if (length > context.limits.maxFrameBytes() && !KeeperFrames.mayBeLong(op)) {
            badLength(length);
            return true;
        }
        Route route = Route.of(op);
        if (lacksSession(route)
                && !connection.handshake.answersWithoutSession(restoresWatches(op))) {
            return false;
        }
        if (!connection.turn.take(op, route, length)) {
            flow.pause();
            connection.place.flushSoon();
            return false;
        }
        if (route == Route.UNKNOWN) {
            context.events.unknownOperation(connection.remoteAddress(), code);
        }
        if (route.isLimited() && login.isEnough()) {
            Verdict verdict = check(xid, op, route);
            if (verdict == Verdict.ANSWERED) {
                countReceived(op, xid);
                sender.countSent(0);
                flow.releaseClaims();
                return true;
            }
            if (verdict == Verdict.WAIT || !isOpen()) {
                return false;
            }
        }
        if (needsNoReservation(op, route, length)) {
            dispatch(xid, op, route, in, 0);
            return true;
        }
        long replyBytes = reserve(op, route, in);
        if (replyBytes == WAIT || !isOpen()) {
            return false;
        }
        dispatch(xid, op, route, in, replyBytes);
        flow.releaseClaims();
        return true;
    }

    /**
     * Whether a returning client does something else than log in, while the access rules or its
     * watches keep it from its session.
     */
    private boolean lacksSession(Route route) {
        return connection.state() == ConnectionState.LOGIN
                && login.isEnough()
                && route != Route.AUTH
                && route != Route.SASL;
    }

    /** Classifies the request at which the lane's reader stands, and decides whether it may run. */
    private Verdict check(int xid, OpCode op, Route route) {
        RequestClass request = lane.request;
        request.read(op);
        admin.inspect(request);
        // A client may restore its watches before it logs in. The rules check each event.
        if (lacksSession(route) && route != Route.PING && !restoresWatches(op)) {
            return access.refuse(xid, request);
        }
        Verdict verdict =
                admission.hasLimits()
                        ? admission.check(xid, request, admin.isPrivileged(request))
                        : Verdict.PASS;
        if (verdict == Verdict.PASS) {
            verdict = admin.check(xid, request);
        }
        if (verdict == Verdict.PASS
                && op == OpCode.CLOSE_SESSION
                && !connection.handshake.asksForNewSession()) {
            verdict = access.checkClose(xid);
        }
        if (verdict == Verdict.PASS
                && route == Route.READ
                && context.shared.extensions().isLinearizable(request)) {
            verdict = awaitRound(xid);
        }
        return verdict == Verdict.PASS ? access.check(xid, request, route) : verdict;
    }

    private Verdict awaitRound(int xid) {
        ErrorCode result = round.await();
        if (result == null) {
            return Verdict.WAIT;
        }
        return result == ErrorCode.OK ? Verdict.PASS : refuse(xid, result, 0);
    }

    /** Whether the lane may answer now. Otherwise the connection pauses until it may. */
    boolean mayAnswerNow() {
        lane.lockForRead();
        if (flow.inFlight() > 0) {
            flow.awaitReplies();
            return false;
        }
        if (isOpen() && isMovePending()) {
            admission.retrySoon();
            return false;
        }
        return isOpen();
    }

    /**
     * Answers the request that is being checked with an error, when it is the oldest one.
     *
     * @param part in a multi, the index of the part that gets the error
     */
    Verdict refuse(int xid, ErrorCode error, int part) {
        if (!mayAnswerNow()) {
            return Verdict.WAIT;
        }
        RefusalReply.write(lane.out, xid, context.replica.lastZxid(), error, lane.request, part);
        account(0);
        admin.replied();
        return Verdict.ANSWERED;
    }

    private long cost(int length) {
        return ClientRequest.cost(length, login.heapBytes());
    }

    /** Most requests are small, and come while there is room. */
    private boolean needsNoReservation(OpCode op, Route route, int length) {
        if (cost(length) > MemoryLimits.SMALL_BYTES || flow.hasClaims()) {
            return false;
        }
        return flow.inFlight() > 0
                ? route == Route.ORDERED
                : ReplySizes.isAtMostOneZnode(op)
                        && !awaitsMove(op)
                        && connection.longReplies.mayRunUnsized()
                        && lane.memory.allReplies.hasPlenty();
    }

    /**
     * Reserves memory for a request and its reply. Returns the expected size of the reply, or
     * {@link #WAIT}.
     */
    private long reserve(OpCode op, Route route, JuteReader in) {
        if ((route != Route.READ && route != Route.ORDERED) || !login.isEnough()) {
            return 0;
        }
        if (needsReplica(op, route) && !flow.admitRequest(cost(in.remaining()))) {
            return WAIT;
        }
        if (route == Route.ORDERED) {
            long bytes = ReplySizes.ofWrite(op, in, lane.scratch);
            return flow.admitReply(bytes) ? bytes : WAIT;
        }
        lane.lockForRead();
        long bytes =
                KeeperFrames.replyBytes(
                        context.reads.sizes(), handle, op, in, admin.identities(), lane.scratch);
        if (flow.inFlight() > 0 && ReplySizes.isMuchWork(lane.scratch)) {
            // In the replica it would delay the writes of all clients.
            flow.awaitReplies();
            return WAIT;
        }
        if (!isOpen() || bytes > context.reads.replyBytesMax()) {
            return Math.max(bytes, ReplySizes.TOO_LARGE);
        }
        // Restored watches are answered with many short frames.
        if (!restoresWatches(op) && !admission.isEarly() && !connection.longReplies.admit(bytes)) {
            return WAIT;
        }
        bytes += margin(op);
        return flow.admitReply(bytes) ? bytes : WAIT;
    }

    private boolean needsReplica(OpCode op, Route route) {
        return route == Route.ORDERED || flow.inFlight() > 0 || awaitsMove(op);
    }

    /**
     * Whether a read must wait for writes of the session's older connections. Restored watches need
     * not, because they report these writes later.
     */
    private boolean awaitsMove(OpCode op) {
        return isMovePending() && !restoresWatches(op);
    }

    private static boolean restoresWatches(OpCode op) {
        return op != null && op.effect() == Effect.Read.RESTORES_WATCHES;
    }

    boolean isMovePending() {
        return handle.ownerSince() > context.replica.lastZxid();
    }

    /** The writes before a read may make a list longer. */
    private long margin(OpCode op) {
        return ReplySizes.isAtMostOneZnode(op) ? 0 : flow.bytesInFlight();
    }

    private void dispatch(int xid, OpCode op, Route route, JuteReader in, long replyBytes) {
        countReceived(op, xid);
        if (route != Route.AUTH && route != Route.SASL && !login.isEnough()) {
            context.events.loginMissing(
                    connection.remoteAddress(), context.limits.requiredSchemes());
            sender.reply(xid, 0, ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH);
            connection.close(CloseReason.LAST_REPLY);
            return;
        }
        switch (route) {
            case PING -> {
                lane.lockForRead();
                if (flow.inFlight() == 0 || pings.mayPass()) {
                    pings.answer();
                } else if (isOpen()) {
                    order(accept(RequestHeader.PING_XID, op, in, 0));
                }
            }
            case AUTH -> loginAnswered(login.auth(xid, in));
            case SASL -> loginAnswered(login.sasl(xid, in));
            case ORDERED, READ -> {
                access.accepted(lane.request);
                if (needsReplica(op, route)) {
                    long expected = route == Route.READ ? replyBytes - margin(op) : 0;
                    ClientRequest request = accept(xid, op, in, replyBytes);
                    try {
                        // Accounting reads the frame, so the replica must not change it yet.
                        account(replyBytes >= ReplySizes.TOO_LARGE ? 0 : expected);
                    } finally {
                        order(request);
                    }
                } else {
                    read(xid, op, in, replyBytes);
                }
            }
            case UNKNOWN -> {
                if (flow.inFlight() > 0) {
                    order(accept(xid, op, in, replyBytes));
                } else {
                    sender.reply(xid, -1, ErrorCode.UNIMPLEMENTED);
                    connection.close(CloseReason.LAST_REPLY);
                }
            }
        }
    }

    private void loginAnswered(ClientLogin.Next next) {
        admission.identitiesChanged();
        connection.load.identitiesChanged();
        if (next == ClientLogin.Next.ABORT) {
            connection.close(CloseReason.ABORTED);
            return;
        }
        sender.countSent(0);
        if (next == ClientLogin.Next.CLOSE_AFTER_FLUSH) {
            connection.close(CloseReason.LAST_REPLY);
        } else {
            connection.handshake.loginAnswered();
        }
    }

    private void read(int xid, OpCode op, JuteReader in, long replyBytes) {
        lane.lockForRead();
        if (!isOpen()) {
            return;
        }
        int before = lane.out.position();
        int outputMax = lane.memory.outputBytesMax();
        ReplyPieces pieces = lane.scratch.pieces;
        pieces.setInlineMax(outputMax / 2);
        boolean answered =
                replyBytes >= ReplySizes.TOO_LARGE
                        ? context.reads.refuse(handle, xid, op, replyBytes, lane.out)
                        : context.reads.execute(
                                handle, xid, op, in, admin.identities(), lane.scratch, lane.out);
        if (!answered) {
            connection.close(CloseReason.LAST_REPLY);
            return;
        }
        int length = lane.out.position() - before + pieces.length();
        lane.stats.countLocalRead(length);
        account(length);
        sender.countSent(0);
        if (pieces.length() > 0 || lane.out.position() > outputMax) {
            connection.load.largeReply(lane.request);
            sender.takeLaneBuffer();
            sender.add(pieces.take());
            flow.pauseIfOverLimit();
        }
    }

    /** Passes a request to the replica, which answers in the order of these calls. */
    private void order(ClientRequest accepted) {
        if (accepted != null) {
            context.replica.enqueue(accepted);
        }
    }

    /** Counts a request as in flight. Returns null if it closes the connection instead. */
    private ClientRequest accept(int xid, OpCode op, JuteReader in, long replyBytes) {
        int length = in.remaining();
        if (flow.inFlight() == 0) {
            largeThresholdBytes = context.limits.largeThresholdBytes();
        }
        if (isLarge(length) && !context.admitLarge(length)) {
            connection.close(CloseReason.ABORTED);
            return null;
        }
        login.ordered(handle.sessionId(), op);
        RequestRecord body = connection.input.record(in);
        // The replica decides again whether a reply is too large.
        int reserved = replyBytes >= ReplySizes.TOO_LARGE ? 0 : (int) replyBytes;
        ClientRequest request =
                new ClientRequest(
                        handle,
                        handle.sessionId(),
                        xid,
                        op,
                        body,
                        admin.identities(),
                        lane.nowMicros(),
                        reserved);
        request.setKeeperWrite(KeeperFrames.isWrite(context, op, lane.request));
        request.setAllowedBy(access.passed());
        flow.submitted(length, cost(length), reserved);
        return request;
    }

    /** See {@link ClientHandle#forgetAccess}. */
    void forgetAccess() {
        access.forget();
    }

    /** Closes the session in the client's name, after the requests in flight. */
    void orderCloseSession() {
        order(accept(0, OpCode.CLOSE_SESSION, new JuteReader(new byte[0]), 0));
    }

    private boolean isLarge(int bytes) {
        return largeThresholdBytes >= 0 && bytes > largeThresholdBytes;
    }

    /** The replica has finished one request. */
    void completed(int requestBytes) {
        if (isLarge(requestBytes)) {
            context.releaseLarge(requestBytes);
        }
        handle.limits().completed();
        pings.answered();
        if (flow.completed(requestBytes)) {
            connection.resumeSoon();
        }
    }

    void countReceived(OpCode op, int xid) {
        pings.taken(op);
        connection.stats().onReceived();
        connection.stats().onRequest(op, xid);
        lane.stats.countOperation(op);
    }

    /** The request that was checked last is answered or passed on. */
    private void account(long replyBytes) {
        handle.setUsed();
        connection.longReplies.replied(replyBytes);
        admission.charge(lane.request, replyBytes);
        connection.load.request(lane.request, replyBytes);
    }
}
