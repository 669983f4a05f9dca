package zabra.peer.connection;

import java.util.List;
import java.util.Locale;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.exchange.OpenStep;
import zabra.peer.exchange.OutputBatch;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.exchange.Route;
import zabra.peer.limits.Account;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.load.ClientInfo;
import zabra.peer.load.EndedSessions;
import zabra.peer.output.Backlog;
import zabra.peer.output.EventBlock;
import zabra.peer.output.ReplyFrames;
import zabra.peer.output.ReplyPieces;
import zabra.peer.port.Transport;
import zabra.peer.read.ReplySizes;
import zabra.peer.stats.ConnectionStats;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;
import zabra.protocol.txn.RequestRecord;
import zabra.tree.session.SessionTracker;

/**
 * The connection of one client. It splits the input into frames, answers reads, passes writes on to
 * the replica, and keeps the replies in the order of the requests.
 *
 * <p>Order: a read is answered here only if the replica has no earlier request of this connection.
 * Otherwise the read follows these requests through the replica, and sees their result; a read with
 * much work waits here for their replies instead. Replies of the replica arrive in order in the
 * lane's mailbox. Pings and authentication may be answered earlier.
 *
 * <p>Lane thread only, except for {@link #sessionId}, {@link #identities} and the counters, which
 * other threads read.
 */
public final class ClientConnection implements ClientHandle.Connection, FrameInput.Owner {
    private enum State {
        /** Waits for the ConnectRequest. */
        NEW,
        /** The replica is opening the session; nothing is read until then. */
        OPENING,
        OPEN,
        /** Nothing is read any more. Queued output may still be sent. */
        CLOSED
    }

    /** The heap that an idle connection takes, without and with TLS. */
    private static final int PLAIN_BYTES = 2 << 10;

    private static final int SECURE_BYTES = 8 << 10;

    /** Instead of the size of a reply: the request has to wait for memory. */
    private static final long WAIT = -1;

    private final ConnectionContext context;
    private final Lane scheduler;
    private final LaneState lane;
    private final ClientHandle handle;
    private final Transport transport;
    private final ConnectionStats stats;
    private final ClientLogin login;

    private State state = State.NEW;
    private boolean dirty;
    private boolean resumable;
    private boolean deferred;
    private final FlowControl flow;
    private final FrameInput input;
    private final ConnectionOutput output;
    private final LeaseGate gate;
    private final Admission admission;
    private final Turn turn;

    /** Whether the accounting knows why the connection ends. */
    private boolean endNoted;

    /** The socket is closed when the backlog is written. */
    private boolean closing;

    private int charged;

    /** The request of a returning client until it has logged in; otherwise null. */
    private ConnectRequest returning;

    public ClientConnection(Lane scheduler, Transport transport) {
        this.scheduler = scheduler;
        this.context = scheduler.context;
        this.lane = scheduler.state;
        this.handle = new ClientHandle(this, scheduler.mailbox());
        this.transport = transport;
        this.login = new ClientLogin(context, lane, transport);
        this.input = new FrameInput(this, lane);
        this.output = new ConnectionOutput(lane, transport);
        this.gate =
                new LeaseGate(
                        context.shared.lease(),
                        context.clock,
                        scheduler.mailbox(),
                        this::markDirty);
        this.flow =
                new FlowControl(
                        lane,
                        transport,
                        input,
                        output,
                        context.limits,
                        () -> scheduler.mailbox().execute(this::resumeSoon));
        this.stats = new ConnectionStats(context.clock.wallMillis(), transport.isSecure());
        this.admission = new Admission(this, handle, scheduler, input);
        this.turn = new Turn(lane, context.clock);
    }

    @Override
    public ClientInfo info() {
        return ClientInfo.of(sessionId(), remoteAddress(), identities(), context.shared.acls());
    }

    Admission admission() {
        return admission;
    }

    @Override
    public List<Id> identities() {
        return login.identities();
    }

    /** 0 before the session is open. */
    public long sessionId() {
        return handle.sessionId();
    }

    /** Null before the session is open. */
    public SessionTracker.Session session() {
        return handle.session();
    }

    public ConnectionStats stats() {
        return stats;
    }

    @Override
    public String remoteAddress() {
        return transport.remoteAddress();
    }

    /** The requests in flight, and whether the socket is read. */
    public FlowControl flow() {
        return flow;
    }

    ConnectionOutput output() {
        return output;
    }

    /** See {@link FrameInput#readBytesMax}. */
    public int readBytesMax() {
        return input.readBytesMax();
    }

    /**
     * True until the ConnectRequest has come, and a returning client has logged in. Such
     * connections are closed after a while.
     */
    public boolean isSessionless() {
        return state == State.NEW || returning != null;
    }

    /** Bytes from the client. The caller may reuse the array when this returns. */
    public void onBytes(byte[] bytes, int offset, int length) {
        if (state == State.CLOSED) {
            return;
        }
        contain(() -> heard(input.take(bytes, offset, length)));
    }

    private void heard(boolean anyFrame) {
        if ((anyFrame || flow.isDelayed()) && session() != null) {
            session().touch(lane.nowMillis());
        }
        flushOut();
        if (state != State.CLOSED) {
            flow.pauseIfOverLimit();
            if (flow.isWaiting() || flow.isReceiving() || flow.isDelayedUnread()) {
                scheduler.slow.add(this);
            }
        }
    }

    /** The session must not expire because the server does not read its pings. */
    void touchIfPaused() {
        if (state == State.OPEN && session() != null && flow.isPaused()) {
            session().touch(lane.nowMillis());
        }
    }

    /**
     * Runs {@code action}. An error closes this connection, and does not disturb the others of the
     * lane.
     */
    private void contain(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            lane.scratch.pieces.discard();
            lane.out.clear();
            fail(e);
        }
    }

    /** Reading continues after a pause. */
    void resume() {
        resumable = false;

        if (state == State.CLOSED || !flow.tryResume()) {
            return;
        }
        contain(() -> heard(input.takeKept()));
        if (flow.isReading() && state != State.CLOSED) {
            transport.setReading(true);
        }
    }

    /** See {@link Lane#defer}. */
    void continueDeferred() {
        deferred = false;
        markDirty();
        resume();
    }

    /** The socket has accepted the pending output. */
    public void onWritable() {
        scheduler.mailbox().execute(this::markDirty);
    }

    /**
     * The client will send no more. Processes what it has sent.
     *
     * @return false if that needs another turn: call again after the lane has read its sockets
     */
    public boolean onInputEnded() {
        turn.removeFrameLimit();
        resumeSoon();
        scheduler.flush();
        return !turn.wasInterrupted();
    }

    /** The socket is closed. */
    public void onClosed() {
        noteEnd(EndedSessions.Reason.EXPIRED, "its connection ended");
        release();
        login.release();
        lane.memory.budget.of(MemoryKind.CONNECTIONS).add(-charged);
        charged = 0;
        lane.memory.publish();
        context.replica.submit(new ReplicaMessage.Disconnected(handle));
    }

    private void release() {
        state = State.CLOSED;
        closing = false;
        input.clear();
        output.clear();
        flow.releaseClaims();
        scheduler.slow.remove(this);
        scheduler.closed(this);
        admission.release();
    }

    @Override
    public boolean wantsFrame() {
        return !flow.isPaused() && state != State.CLOSED;
    }

    @Override
    public boolean isOpen() {
        return state != State.CLOSED;
    }

    /** ClickHouse puts any number of paths into one multiRead, which is never logged. */
    @Override
    public long frameBytesMax() {
        int usual = context.limits.maxFrameBytes();
        return handle.hasKeeperForm() ? Math.max(usual, context.reads.replyBytesMax() / 4) : usual;
    }

    @Override
    public void badLength(int length) {
        context.events.frameTooLong(remoteAddress(), length, context.limits.maxFrameBytes());
        abort();
    }

    @Override
    public boolean admit(int length) {
        if (length <= MemoryLimits.SMALL_BYTES) {
            return true;
        }
        if (state == State.NEW) {
            // No ConnectRequest is this long, and a stranger must not reserve memory.
            abort();
            return false;
        }
        // Only a multiRead of Keeper is longer than a frame, and it is not copied.
        if (length > lane.memory.budget.requestBytesMax()
                && length <= context.limits.maxFrameBytes()) {
            disconnect(Limit.REQUEST_SIZE);
            return false;
        }
        return !(login.isEnough() && admission.mustWait(null))
                && state != State.CLOSED
                && flow.admitRequest(ClientRequest.cost(length, login.heapBytes()));
    }

    @Override
    public boolean frame(JuteReader in, int length) {
        if (state == State.NEW) {
            stats.onReceived();
            lane.stats.countOperation(OpCode.CREATE_SESSION);
            try {
                connect(in);
            } catch (MarshallingException e) {
                abort();
            }
            return true;
        }
        if (length < RequestHeader.LENGTH) {
            abort();
            return true;
        }
        int xid = in.readInt();
        OpCode op = context.shared.extensions().operation(in.readInt());
        if (length > context.limits.maxFrameBytes() && op != OpCode.MULTI_READ) {
            badLength(length);
            return true;
        }
        Route route = Route.of(op);
        if (!turn.take(op, route, length)) {
            flow.pause();
            markDirty();
            return false;
        }
        if (route.isLimited() && login.isEnough()) {
            Admission.Verdict verdict = admission.check(xid, op, route);
            if (verdict == Admission.Verdict.ANSWERED) {
                countReceived(op, xid);
                countSent(0);
                flow.releaseClaims();
                return true;
            }
            if (verdict == Admission.Verdict.WAIT || state == State.CLOSED) {
                return false;
            }
        }
        if (needsNoReservation(op, route, length)) {
            request(xid, op, route, in, 0);
            return true;
        }
        long replyBytes = reserve(op, route, in);
        if (replyBytes == WAIT || state == State.CLOSED) {
            return false;
        }
        request(xid, op, route, in, replyBytes);
        flow.releaseClaims();
        return true;
    }

    /** Most requests are small, and come while there is room. */
    private boolean needsNoReservation(OpCode op, Route route, int length) {
        if (ClientRequest.cost(length, login.heapBytes()) > MemoryLimits.SMALL_BYTES
                || flow.hasClaims()) {
            return false;
        }
        return flow.inFlight() > 0
                ? route == Route.ORDERED
                : ReplySizes.isAtMostOneZnode(op)
                        && !awaitsMove(op)
                        && lane.memory.allReplies.hasPlenty();
    }

    /**
     * Reserves memory for a request and its reply. Returns the expected size of the reply, or
     * {@link #WAIT}.
     */
    private long reserve(OpCode op, Route route, JuteReader in) {
        boolean local = route == Route.READ && flow.inFlight() == 0 && !awaitsMove(op);

        if ((route != Route.READ && route != Route.ORDERED) || !login.isEnough()) {
            return 0;
        }
        if (!local && !flow.admitRequest(ClientRequest.cost(in.remaining(), login.heapBytes()))) {
            return WAIT;
        }
        if (route == Route.ORDERED) {
            long bytes = ReplySizes.ofWrite(op, in, lane.scratch);
            return flow.admitReply(bytes) ? bytes : WAIT;
        }
        lane.lockForRead();
        ReplySizes sizes = context.reads.sizes();
        long bytes =
                op == OpCode.MULTI_READ && handle.hasKeeperForm()
                        ? sizes.ofKeeperMultiRead(in, admission.identities(), lane.scratch)
                        : sizes.ofRead(sessionId(), op, in, admission.identities(), lane.scratch);
        if (flow.inFlight() > 0 && ReplySizes.isMuchWork(lane.scratch)) {
            // In the replica it would delay the writes of all clients.
            flow.awaitReplies();
            return WAIT;
        }
        if (state == State.CLOSED || bytes > context.reads.replyBytesMax()) {
            return Math.max(bytes, ReplySizes.TOO_LARGE);
        }
        bytes += margin(op);
        return flow.admitReply(bytes) ? bytes : WAIT;
    }

    /**
     * Whether a read must wait for writes of the session's older connections. Restored watches need
     * not, because they report these writes later.
     */
    private boolean awaitsMove(OpCode op) {
        return handle.ownerSince() > context.replica.lastZxid()
                && op != OpCode.SET_WATCHES
                && op != OpCode.SET_WATCHES2;
    }

    /** The writes before a read may make a list longer. */
    private long margin(OpCode op) {
        return ReplySizes.isAtMostOneZnode(op) ? 0 : flow.bytesInFlight();
    }

    private void request(int xid, OpCode op, Route route, JuteReader in, long replyBytes) {
        countReceived(op, xid);
        if (route != Route.AUTH && route != Route.SASL && !login.isEnough()) {
            context.events.loginMissing(remoteAddress(), context.limits.requiredSchemes());
            reply(xid, 0, ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH);
            closeAfterFlush();
            return;
        }
        switch (route) {
            case PING -> ping();
            case AUTH -> answered(login.auth(xid, in));
            case SASL -> answered(login.sasl(xid, in));
            case ORDERED, READ -> {
                if (route == Route.ORDERED || flow.inFlight() > 0 || awaitsMove(op)) {
                    long expected = route == Route.READ ? replyBytes - margin(op) : 0;
                    order(xid, op, in, replyBytes);
                    admission.account(replyBytes >= ReplySizes.TOO_LARGE ? 0 : expected);
                } else {
                    read(xid, op, in, replyBytes);
                }
            }
            case UNKNOWN -> {
                if (flow.inFlight() > 0) {
                    order(xid, op, in, replyBytes);
                } else {
                    reply(xid, -1, ErrorCode.UNIMPLEMENTED);
                    closeAfterFlush();
                }
            }
        }
    }

    /**
     * The answer may overtake requests in the replica, but not the events of applied transactions:
     * clients use the zxid of any reply as the last one that they have seen, and restore their
     * watches from there.
     */
    void ping() {
        lane.lockForRead();
        if (state != State.CLOSED) {
            reply(RequestHeader.PING_XID, context.replica.lastZxid(), ErrorCode.OK);
        }
    }

    private void connect(JuteReader in) {
        ConnectRequest request = ConnectRequest.read(in);
        if (!context.admit(handle, request)) {
            abort();
            return;
        }

        Account connections = lane.memory.budget.of(MemoryKind.CONNECTIONS);
        if (connections.isFull()) {
            disconnect(Limit.CONNECTIONS);
            return;
        }
        charged = transport.isSecure() ? SECURE_BYTES : PLAIN_BYTES;
        connections.add(charged);
        if (request.sessionId() == 0) {
            handle.limits().setNewSession(context.shared.limits().current());
        }
        returning = request.sessionId() != 0 && !login.isEnough() ? request : null;
        open(request, returning == null ? OpenStep.WHOLE : OpenStep.BEFORE_LOGIN);
    }

    private void open(ConnectRequest request, OpenStep step) {
        state = State.OPENING;
        flow.setOpening(true);
        gate.setSessionTimeout(context.clampTimeout(request.timeoutMillis()));
        context.open(handle, request, step);
    }

    private void read(int xid, OpCode op, JuteReader in, long replyBytes) {
        lane.lockForRead();
        if (state == State.CLOSED) {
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
                                handle,
                                xid,
                                op,
                                in,
                                admission.identities(),
                                lane.scratch,
                                lane.out);
        if (!answered) {
            closeAfterFlush();
            return;
        }
        int length = lane.out.position() - before + pieces.length();
        lane.stats.countLocalRead(length);
        admission.account(length);
        countSent(0);
        if (pieces.length() > 0 || lane.out.position() > outputMax) {
            admission.timeRead();
            flushOut();
            output.add(pieces.take());
            markDirty();
            flow.pauseIfOverLimit();
        }
    }

    /** Passes a request to the replica, which answers in the order of these calls. */
    private void order(int xid, OpCode op, JuteReader in, long replyBytes) {
        int length = in.remaining();
        if (!context.admitLarge(length)) {
            abort();
            return;
        }
        login.ordered(sessionId(), op);
        RequestRecord body = RequestRecord.copyOf(in.array(), in.position(), length);
        // The replica decides again whether a reply is too large.
        int reserved = replyBytes >= ReplySizes.TOO_LARGE ? 0 : (int) replyBytes;
        ClientRequest request =
                new ClientRequest(
                        handle,
                        sessionId(),
                        xid,
                        op,
                        body,
                        admission.identities(),
                        lane.nowMicros(),
                        reserved);
        request.setKeeperWrite(
                lane.request.isOfKeeper()
                        && op == lane.request.op()
                        && Route.of(op) == Route.ORDERED
                        && context.shared.extensions().hasKeeper());
        context.replica.enqueue(request);
        flow.submitted(length, ClientRequest.cost(length, login.heapBytes()), reserved);
    }

    /** An authentication packet or a SASL token was answered. */
    private void answered(ClientLogin.Next next) {
        admission.identitiesChanged();
        if (next == ClientLogin.Next.ABORT) {
            abort();
            return;
        }
        countSent(0);
        if (next == ClientLogin.Next.CLOSE_AFTER_FLUSH) {
            closeAfterFlush();
        } else if (returning != null && login.isEnough()) {
            open(returning, OpenStep.AFTER_LOGIN);
            returning = null;
        }
    }

    void endSuspension() {
        flow.endSuspension();
        resumeSoon();
    }

    private void resumeSoon() {
        if (!resumable && state != State.CLOSED) {
            resumable = true;
            scheduler.markResumable(this);
        }
    }

    private void reply(int xid, long zxid, ErrorCode error) {
        ReplyFrames.writeReply(lane.out, xid, zxid, error);
        countSent(0);
    }

    private void countReceived(OpCode op, int xid) {
        stats.onReceived();
        stats.onRequest(op, xid);
        lane.stats.countOperation(op);
    }

    private void countSent(long latencyMillis) {
        lane.stats.countSent(-1);
        stats.onSent(context.replica.lastZxid(), latencyMillis, lane.nowMillis());
    }

    /** Moves what this connection wrote into the lane's buffer to its socket's queue. */
    private void flushOut() {
        int length = lane.out.position();
        if (length > 0) {
            // Cleared first: if sending fails, the next connection must not send these bytes.
            byte[] bytes = lane.out.array();
            lane.out.clearAndShrink(LaneState.OUT_BYTES_MAX);
            send(bytes, 0, length);
        }
    }

    private void send(byte[] bytes, int offset, int length) {
        if (state != State.CLOSED) {
            output.add(bytes, offset, length);
            markDirty();
        }
    }

    private void markDirty() {
        if (!dirty) {
            dirty = true;
            scheduler.markDirty(this);
        }
    }

    /** The server stops: the connection ends when all requests are answered. */
    public void finish() {
        flow.finish();
        markDirty();
        scheduler.flush();
    }

    /** An operator ends the session. */
    public void closeSession() {
        lane.beginBatch();
        expire(EndedSessions.Reason.OPERATOR, "an operator expired it");
        lane.endBatch();
        scheduler.flush();
    }

    /** An operator ends the connection. The client may return with its session. */
    public void closeConnection() {
        noteEnd(EndedSessions.Reason.EXPIRED, "an operator disconnected it");
        abort();
    }

    /** Ends the session. The client gets no reply to that, because it has not asked. */
    void expire(EndedSessions.Reason reason, String detail) {
        if (state == State.OPEN && returning == null) {
            noteEnd(reason, detail);
            order(0, OpCode.CLOSE_SESSION, new JuteReader(new byte[0]), 0);
            closeAfterFlush();
        }
    }

    private void noteEnd(EndedSessions.Reason reason, String detail) {
        if (!endNoted && sessionId() != 0 && stats.lastOperation() != OpCode.CLOSE_SESSION) {
            endNoted = true;
            context.shared
                    .accounting()
                    .ended()
                    .note(context.clock.wallMillis(), info(), reason, detail);
        }
    }

    void flush() {
        dirty = false;
        if (state == State.CLOSED && !closing) {
            return;
        }
        if (!gate.isOpen(handle)) {
            scheduler.slow.add(this);
            return;
        }
        try {

            output.flush();
            if (output.isBlocked() || output.hasBacklog()) {
                scheduler.slow.add(this);
            }
            if (closing) {
                closeIfWritten();
            } else if (flow.isFinished() && input.isEmpty()) {
                closeAfterFlush();
            }
            if (!deferred
                    && !output.isBlocked()
                    && (output.hasBacklog() || (isOpen() && flow.mayResume()))) {
                deferred = true;
                scheduler.defer(this);
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void closeAfterFlush() {
        if (state != State.CLOSED) {
            if (input.isBusy()) {
                flushOut();
            }
            state = State.CLOSED;
            closing = true;
            input.clear();
            flow.releaseClaims();
            closeIfWritten();
        }
    }

    private void closeIfWritten() {
        if (!output.hasBacklog()) {
            closing = false;
            transport.closeAfterFlush();
        }
    }

    @Override
    public void disconnect(Limit limit) {
        context.events.limitReached(limit, remoteAddress());
        noteEnd(
                EndedSessions.Reason.EXPIRED,
                "the server disconnected it at the limit " + limit.name().toLowerCase(Locale.ROOT));
        release();
        transport.abort();
    }

    void abort() {
        if (state != State.CLOSED) {
            release();
            transport.abort();
        }
    }

    /**
     * Closes this connection after an internal error, or if there is no memory. The lane continues
     * with the other clients.
     */
    private void fail(Throwable cause) {
        context.events.connectionFailed(remoteAddress(), cause);
        release();
        transport.abort();
    }

    @Override
    public void completed(int requestBytes) {
        context.releaseLarge(requestBytes);
        handle.limits().completed();
        if (flow.completed(requestBytes)) {
            resumeSoon();
        }
    }

    @Override
    public void deliver(
            OutputBatch.Kind kind,
            byte[] bytes,
            int offset,
            int length,
            int latencyMillis,
            List<Backlog.Entry> rest) {
        if (state == State.CLOSED) {
            rest.forEach(Backlog.Entry::release);
            return;
        }
        try {
            if (input.isBusy()) {
                // The lane's buffer has earlier answers of this connection, which must be sent
                // first.
                flushOut();
            }
            if (length > 0) {
                send(bytes, offset, length);
            }
            if (!rest.isEmpty()) {
                output.add(rest);
                markDirty();
            }
            if (kind != OutputBatch.Kind.REPLY) {
                countOther(kind, length + Backlog.length(rest), rest, latencyMillis);
            }
            switch (kind) {
                case REPLY, EVENT -> {}
                case OPENED -> {
                    state = State.OPEN;
                    if (sessionId() != 0) {
                        scheduler.opened(this);
                    }
                    flow.setOpening(false);
                    resumeSoon();
                }
                case CLOSE -> closeAfterFlush();
                case ABORT -> abort();
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    @Override
    public void countReply(int bytes, int latencyMillis) {
        if (state != State.CLOSED && bytes > 0) {
            lane.stats.countSent(bytes);
            stats.onSent(context.replica.lastZxid(), latencyMillis, lane.nowMillis());
        }
    }

    private void countOther(
            OutputBatch.Kind kind, long bytes, List<Backlog.Entry> rest, int latencyMillis) {
        int frames = bytes > 0 ? 1 : 0;
        if (kind == OutputBatch.Kind.EVENT) {
            frames = ((EventBlock.Selection) rest.getFirst()).events();
            lane.stats.countEventBytes((int) bytes);
            admission.accountEvents((int) bytes);
        }
        for (int i = 0; i < frames; i++) {
            countSent(latencyMillis);
        }
    }
}
