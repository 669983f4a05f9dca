package zabra.peer;

import java.util.List;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;
import zabra.protocol.txn.RequestRecord;
import zabra.tree.session.SessionTracker;
import zabra.tree.watch.EventType;
import zabra.tree.watch.Watcher;

/**
 * The connection of one client. It splits the input into frames, answers reads, passes writes on to
 * the replica, and keeps the replies in the order of the requests.
 *
 * <p>Order: a read is answered here only if the replica has no earlier request of this connection.
 * Otherwise the read follows these requests through the replica, and sees their result. Replies of
 * the replica arrive in order in the lane's mailbox. Pings and authentication may be answered
 * earlier.
 *
 * <p>Lane thread only, except for {@link #event}, {@link #sessionId}, {@link #identities} and the
 * counters, which other threads read.
 */
public final class ClientConnection implements Watcher, FrameInput.Owner {
    private enum State {
        /** Waits for the ConnectRequest. */
        NEW,
        /** The replica is opening the session; nothing is read until then. */
        OPENING,
        OPEN,
        /** Nothing is read any more. Queued output may still be sent. */
        CLOSED
    }

    private final Serving serving;
    private final Lane lane;
    private final Transport transport;
    private final ConnectionStats stats;
    private final Login login;

    private State state = State.NEW;
    private boolean dirty;
    private boolean resumable;
    private final Flow flow;
    private final FrameInput input;
    private boolean gone;
    private volatile long sessionId;
    private volatile SessionTracker.Session session;

    /** The request of a returning client until it has logged in; otherwise null. */
    private ConnectRequest returning;

    public ClientConnection(Serving serving, Lane lane, Transport transport) {
        this.serving = serving;
        this.lane = lane;
        this.transport = transport;
        this.login = new Login(serving, lane, transport);
        this.input = new FrameInput(this, lane, serving.options().maxFrameBytes());
        this.flow = new Flow(lane, transport, serving.options());
        this.stats = new ConnectionStats(serving.clock().wallMillis(), transport.isSecure());
    }

    @Override
    public List<Id> identities() {
        return login.identities();
    }

    /** 0 before the session is open. */
    @Override
    public long sessionId() {
        return sessionId;
    }

    /** Null before the session is open. */
    public SessionTracker.Session session() {
        return session;
    }

    public ConnectionStats stats() {
        return stats;
    }

    /** The client's address and port. */
    public String remoteAddress() {
        return transport.remoteAddress();
    }

    /** The requests in flight, and whether the socket is read. */
    public Flow flow() {
        return flow;
    }

    Lane lane() {
        return lane;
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
        contain(() -> heard(input.take(bytes, offset, length, now())));
    }

    private long now() {
        return serving.clock().monotonicMillis();
    }

    private void heard(boolean anyFrame) {
        if (anyFrame && session != null) {
            session.touch(lane.nowMillis());
        }
        flushOut();
    }

    /**
     * Runs {@code action}. An error closes this connection, and does not disturb the others of the
     * lane.
     */
    private void contain(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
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
        contain(() -> heard(input.takeKept(now())));
        if (!flow.isPaused() && state != State.CLOSED) {
            transport.setReading(true);
        }
    }

    /** The socket has accepted the pending output. */
    public void onWritable() {
        if (flow.isPaused()) {
            resumeSoon();
        }
    }

    /** The socket is closed. */
    public void onClosed() {
        state = State.CLOSED;
        input.clear();
        serving.disconnected(this);
    }

    @Override
    public boolean wantsFrame() {
        return !flow.isPaused() && state != State.CLOSED;
    }

    @Override
    public boolean isOpen() {
        return state != State.CLOSED;
    }

    @Override
    public void badLength(int length) {
        serving.frameTooLong(this, length);
        abort();
    }

    @Override
    public void frame(JuteReader in, int length) {
        stats.onReceived();
        if (state == State.NEW) {
            lane.stats.countOperation(OpCode.CREATE_SESSION);
            try {
                connect(in);
            } catch (MarshallingException e) {
                abort();
            }
            return;
        }
        if (length < RequestHeader.LENGTH) {
            abort();
            return;
        }
        int xid = in.readInt();
        int type = in.readInt();
        OpCode op = OpCode.of(type);
        Route route = Route.of(op);
        stats.onRequest(op, xid);
        lane.stats.countOperation(op);
        if (route != Route.AUTH && route != Route.SASL && !login.isEnough()) {
            serving.loginMissing(transport.remoteAddress());
            reply(xid, 0, ErrorCode.SESSIONCLOSEDREQUIRESASLAUTH);
            closeAfterFlush();
            return;
        }
        switch (route) {
            case PING -> ping();
            case AUTH -> answered(login.auth(xid, in));
            case SASL -> answered(login.sasl(xid, in));
            case ORDERED -> order(xid, op, in);
            case READ -> {
                if (flow.inFlight() > 0) {
                    order(xid, op, in);
                } else {
                    read(xid, op, in);
                }
            }
            case UNKNOWN -> {
                if (flow.inFlight() > 0) {
                    order(xid, op, in);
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
    private void ping() {
        lane.lockForRead();
        if (state != State.CLOSED) {
            reply(RequestHeader.PING_XID, serving.lastZxid(), ErrorCode.OK);
        }
    }

    private void connect(JuteReader in) {
        ConnectRequest request = ConnectRequest.read(in);
        if (!serving.admit(this, request)) {
            abort();
            return;
        }
        returning = request.sessionId() != 0 && !login.isEnough() ? request : null;
        open(request, returning == null ? OpenStep.WHOLE : OpenStep.BEFORE_LOGIN);
    }

    private void open(ConnectRequest request, OpenStep step) {
        state = State.OPENING;
        flow.setOpening(true);
        serving.open(this, request, step);
    }

    private void read(int xid, OpCode op, JuteReader in) {
        lane.lockForRead();
        if (state == State.CLOSED) {
            return;
        }
        int before = lane.out.position();
        serving.reads().execute(this, xid, op, in, identities(), lane.scratch, lane.out);
        lane.stats.countLocalRead(lane.out.position() - before);
        countSent(0);
        if (lane.out.position() > serving.options().pendingOutputHighBytes()) {
            flushOut();
            flow.pauseIfOverLimit();
        }
    }

    /** Passes a request to the replica, which answers in the order of these calls. */
    private void order(int xid, OpCode op, JuteReader in) {
        int length = in.remaining();
        if (!serving.admitLarge(length)) {
            abort();
            return;
        }
        RequestRecord body = RequestRecord.copyOf(in.array(), in.position(), length);
        serving.bring(
                new ClientRequest(this, sessionId, xid, op, body, identities(), lane.nowMicros()));
        flow.submitted(length);
    }

    /** An authentication packet or a SASL token was answered. */
    private void answered(Login.Next next) {
        if (next == Login.Next.ABORT) {
            abort();
            return;
        }
        countSent(0);
        if (next == Login.Next.CLOSE_AFTER_FLUSH) {
            closeAfterFlush();
        } else if (returning != null && login.isEnough()) {
            open(returning, OpenStep.AFTER_LOGIN);
            returning = null;
        }
    }

    private void resumeSoon() {
        if (!resumable && state != State.CLOSED) {
            resumable = true;
            lane.markResumable(this);
        }
    }

    private void reply(int xid, long zxid, ErrorCode error) {
        Frames.writeReply(lane.out, xid, zxid, error);
        countSent(0);
    }

    private void countSent(long latencyMillis) {
        lane.stats.countSent(-1);
        stats.onSent(serving.lastZxid(), latencyMillis, lane.nowMillis());
    }

    /** Moves what this connection wrote into the lane's buffer to its socket's queue. */
    private void flushOut() {
        int length = lane.out.position();
        if (length > 0) {
            // Cleared first: if sending fails, the next connection must not send these bytes.
            lane.out.clear();
            send(lane.out.array(), 0, length);
        }
    }

    private void send(byte[] bytes, int offset, int length) {
        transport.send(bytes, offset, length);
        lane.queued(length);
        lane.stats.countBytesSent(length);
        if (!dirty) {
            dirty = true;
            lane.markDirty(this);
        }
    }

    /** The server stops: the connection ends when all requests are answered. */
    public void finish() {
        flow.finish();
        flush();
    }

    /** An operator ends the session, as if the client had asked for that. */
    public void closeSession() {
        if (state == State.OPEN && returning == null) {
            order(0, OpCode.CLOSE_SESSION, new JuteReader(new byte[0]));
            lane.flush();
        }
    }

    void flush() {
        dirty = false;
        try {
            transport.flush();
            if (flow.isFinished() && input.isEmpty()) {
                closeAfterFlush();
            }
            if (state != State.CLOSED
                    && transport.pendingBytes() > serving.options().pendingOutputMaxBytes()) {
                serving.outputTooLong(this);
                abort();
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
            transport.closeAfterFlush();
        }
    }

    private void abort() {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            transport.abort();
        }
    }

    /**
     * Closes this connection after an internal error, or if there is no memory. The lane continues
     * with the other clients.
     */
    private void fail(Throwable cause) {
        serving.connectionFailed(this, cause);
        state = State.CLOSED;
        transport.abort();
    }

    /** The replica has finished one request of this connection. */
    void completed(int requestBytes) {
        serving.releaseLarge(requestBytes);
        if (flow.completed(requestBytes)) {
            resumeSoon();
        }
    }

    /** Output of the replica for this connection. */
    void deliver(OutBatch.Kind kind, byte[] bytes, int offset, int length, int latencyMillis) {
        if (state == State.CLOSED) {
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
                lane.stats.countSent(kind == OutBatch.Kind.REPLY ? length : -1);
                stats.onSent(serving.lastZxid(), latencyMillis, lane.nowMillis());
            }
            switch (kind) {
                case REPLY -> {}
                case EVENT -> lane.stats.countEventBytes(length);
                case OPENED -> {
                    state = State.OPEN;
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

    /** The replica knows that the socket is closed. Replica thread. */
    void setGone() {
        gone = true;
    }

    boolean isGone() {
        return gone;
    }

    /** The replica has opened the session. The client is told by the batch that follows. */
    void attached(SessionTracker.Session opened) {
        sessionId = opened.id();
        session = opened;
    }

    /** Called while the replica holds the write side of the tree lock. */
    @Override
    public void event(EventType type, String path, long zxid) {
        OutBatch batch = lane.batch();
        Frames.writeEvent(batch.frames, type, path, zxid);
        batch.mark(this, OutBatch.Kind.EVENT);
    }
}
