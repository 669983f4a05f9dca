package zabra.peer.connection;

import java.util.List;
import java.util.Locale;
import zabra.peer.access.ClientAccess;
import zabra.peer.access.Need;
import zabra.peer.access.UseRecord;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.OutputBatch;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.exchange.SharedState;
import zabra.peer.limits.Limit;
import zabra.peer.load.ClientInfo;
import zabra.peer.load.EndedSessions;
import zabra.peer.output.Backlog;
import zabra.peer.port.Transport;
import zabra.peer.stats.ConnectionStats;
import zabra.peer.tenant.ClientLimits;
import zabra.protocol.Id;
import zabra.tree.acl.Acls;
import zabra.tree.session.SessionTracker;

/**
 * The connection of one client: its {@link ConnectionState}, and how it ends. It passes what the
 * socket, the replica and operators tell it to its parts: {@link SessionHandshake} opens the
 * session, {@link RequestDispatcher} processes the requests, and {@link ReplySender} sends the
 * replies. An error in a part closes this connection, and does not disturb the others of the lane.
 *
 * <p>Lane thread only, except for {@link #sessionId}, {@link #identities} and the counters, which
 * other threads read.
 */
public final class ClientConnection implements ClientHandle.Connection {
    private final Lane scheduler;
    private final LaneState lane;
    private final Transport transport;
    private final ConnectionStats stats;
    private final FlowControl flow;

    // The parts reach each other through these fields.
    final Waits waits = new Waits();
    final ClientHandle handle;
    final Lane.Place place;
    final LongReplies.Ticket longReplies;
    final FrameInput input;
    final ConnectionOutput output;
    final ClientLogin login;
    final Turn turn;
    final LoadRecorder load;
    final Admission admission;
    final SessionHandshake handshake;
    final ReplySender sender;
    final Pings pings;
    final RequestDispatcher dispatcher;

    private ConnectionState state = ConnectionState.NEW;

    /** The server stops, so the connection ends when all its requests are answered. */
    private boolean finishing;

    /** The client sends no more, so the connection ends when no request is in flight. */
    private boolean inputEnded;

    /** Whether the output is dropped. A CLOSED connection may still have its last replies. */
    private boolean released;

    public ClientConnection(Lane scheduler, Transport transport) {
        ConnectionContext context = scheduler.context;
        this.scheduler = scheduler;
        this.lane = scheduler.state;
        this.transport = transport;
        stats = new ConnectionStats(context.clock.wallMillis(), transport.isSecure());
        handle = new ClientHandle(this, scheduler.mailbox());
        place = scheduler.new Place(this);
        longReplies = scheduler.longReplies.new Ticket(this);
        input = new FrameInput(lane);
        output = new ConnectionOutput(lane, transport);
        flow =
                new FlowControl(
                        lane,
                        transport,
                        input,
                        output,
                        context.limits,
                        waits,
                        () -> scheduler.mailbox().execute(this::resumeSoon));
        login = new ClientLogin(context, lane, transport);
        turn = new Turn(lane, context.clock, waits);
        load = new LoadRecorder(this, scheduler);
        admission = new Admission(this, scheduler);
        handshake = new SessionHandshake(this, scheduler, transport);
        sender = new ReplySender(this, scheduler);
        pings = new Pings(this, scheduler);
        dispatcher = new RequestDispatcher(this, scheduler);
    }

    @Override
    public ClientInfo info() {
        return ClientInfo.of(
                sessionId(), remoteAddress(), identities(), scheduler.context.shared.acls());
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

    public ClientLimits limits() {
        return handle.limits();
    }

    /**
     * Records the client's watches and ephemerals as uses of their paths. It may have made them
     * long ago, and will make them again in its next session. Any thread that does not hold the
     * tree lock.
     *
     * @param connected gets the same, and also a client that has neither
     */
    public void recordWatchesAndEphemerals(UseRecord connected) {
        SharedState shared = scheduler.context.shared;
        ClientAccess access = shared.access().of(identities());
        if (session() != null) {
            access.addTo(connected);
        }
        for (String path : shared.watches().pathsOf(handle)) {
            access.holds(
                    path,
                    shared.watches().hasRecursive(path, handle) ? Need.READ_SUBTREE : Need.WATCH,
                    connected);
        }
        List<String> ephemerals =
                shared.treeLock().read(shared.tree()::isUnloaded)
                        ? List.of()
                        : shared.listEphemerals(sessionId());
        ephemerals.forEach(path -> access.holds(path, Need.CREATE_EPHEMERAL, connected));
    }

    public Transport transport() {
        return transport;
    }

    public ConnectionStats stats() {
        return stats;
    }

    /**
     * Whether the client is the console or the server's own user, and so uses no client port. Any
     * thread.
     */
    public boolean isLocal() {
        return transport.isInProcess()
                || identities().stream().anyMatch(id -> id.scheme().equals(Acls.LOCAL_SCHEME));
    }

    @Override
    public String remoteAddress() {
        return transport.remoteAddress();
    }

    /** The requests in flight, and whether the socket is read. */
    public FlowControl flow() {
        return flow;
    }

    /** Why the connection waits now; empty if it does not. */
    public List<WaitReason> waitReasons() {
        return flow.reasons();
    }

    /** See {@link zabra.peer.tenant.ClientLimits#limitedBy}. Any thread. */
    public String limitedBy(long nowMillis) {
        return handle.limits().limitedBy(nowMillis);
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
        return state == ConnectionState.NEW || handshake.awaitsLogin();
    }

    /** Whether it still takes input and new output. */
    public boolean isOpen() {
        return state.isOpen();
    }

    ConnectionState state() {
        return state;
    }

    void moveTo(ConnectionState next) {
        if (!state.leadsTo(next)) {
            throw new IllegalStateException("a connection cannot go from " + state + " to " + next);
        }
        state = next;
        if (hasSession()) {
            scheduler.opened(this);
        }
    }

    /** A learner that had to ask the leader for the session attaches it before the login. */
    private boolean hasSession() {
        return (state == ConnectionState.OPEN || state == ConnectionState.LOGIN)
                && session() != null;
    }

    /** Bytes from the client. The caller may reuse the array when this returns. */
    public void onBytes(byte[] bytes, int offset, int length) {
        if (!isOpen()) {
            return;
        }
        try {
            lane.readClock();
            pings.bytesCame();
            afterInput(input.take(bytes, offset, length, dispatcher));
        } catch (RuntimeException | Error e) {
            failInInput(e);
        }
    }

    /** Call it when a reason to wait has ended. */
    void resumeSoon() {
        if (isOpen()) {
            place.resumeSoon();
        }
    }

    /** Continues with the input after a pause, unless there is still a reason for it. */
    void resume() {
        turn.endWait();
        if (!isOpen() || !flow.tryResume()) {
            return;
        }
        try {
            lane.readClock();
            afterInput(input.takeKept(dispatcher));
        } catch (RuntimeException | Error e) {
            failInInput(e);
        }
        if (flow.isReading() && isOpen()) {
            transport.setReading(true);
        }
    }

    private void afterInput(boolean anyFrame) {
        boolean anyPing =
                state == ConnectionState.OPEN && flow.answersPings() && pings.answerWaiting();
        if ((anyFrame || anyPing) && session() != null) {
            session().touch(lane.nowMillis());
        } else if (waits.delaysRequest()) {
            renewIfPaused(false);
        }
        sender.takeLaneBuffer();
        if (isOpen()) {
            flow.pauseIfOverLimit();
            if (flow.awaitsMemory() || flow.isReceiving() || flow.isDelayed()) {
                scheduler.slow.add(this);
            }
        }
    }

    /**
     * Renews the session while a frame of the client waits, or may wait in the socket.
     *
     * @param answered whether the client gets output. Output touches the session, unless the server
     *     answers the client's pings. All other cases only extend the session
     */
    void renewIfPaused(boolean answered) {
        if (!flow.isPaused() || !hasSession() || (flow.isReading() && input.isEmpty())) {
            return;
        }
        if (answered && !waits.letsPingsPass()) {
            session().touch(lane.nowMillis());
        } else {
            session().extend(lane.nowMillis());
        }
    }

    /** The socket has accepted the pending output. */
    public void onWritable() {
        scheduler.mailbox().execute(place::flushSoon);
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

    /**
     * Closes the connection when the requests in flight are answered. Call it after {@link
     * #onInputEnded}. A request that waits for a limit is dropped, because its client may be dead.
     */
    public void closeAfterReplies() {
        if (state == ConnectionState.OPENING && !handshake.asksForNewSession()) {
            // The client has given up on this server, so the replica must not move its session.
            close(CloseReason.ABORTED);
            return;
        }
        inputEnded = true;
        place.flushSoon();
        scheduler.flush();
    }

    /** The socket is closed. */
    public void onClosed() {
        load.ended(EndedSessions.Reason.EXPIRED, "its connection ended");
        close(CloseReason.SOCKET_CLOSED);
    }

    @Override
    public void completed(int requestBytes) {
        // A client that sends no pings while it waits takes each reply as a sign of its session.
        if (state == ConnectionState.OPEN && session() != null) {
            session().touch(lane.nowMillis());
        }
        dispatcher.completed(requestBytes);
    }

    @Override
    public void countReply(int bytes, int latencyMillis) {
        if (isOpen() && bytes > 0) {
            sender.countFrame(bytes, latencyMillis);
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
        if (!isOpen()) {
            rest.forEach(Backlog.Entry::release);
            return;
        }
        try {
            sender.deliver(kind, bytes, offset, length, latencyMillis, rest);
            switch (kind) {
                case REPLY, EVENT -> {}
                case OPENED -> handshake.opened();
                case CLOSE -> close(CloseReason.LAST_REPLY);
                case ABORT -> close(CloseReason.ABORTED);
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    /** The server stops: the connection ends when all requests are answered. */
    public void finish() {
        finishing = true;
        place.flushSoon();
        scheduler.flush();
    }

    /** An operator ends the session. */
    public void closeSession() {
        lane.readClock();
        lane.beginBatch();
        expire(EndedSessions.Reason.OPERATOR, "an operator expired it");
        lane.endBatch();
        scheduler.flush();
    }

    /** An operator ends the connection. The client may return with its session. */
    public void closeConnection() {
        load.ended(EndedSessions.Reason.EXPIRED, "an operator disconnected it");
        close(CloseReason.ABORTED);
    }

    /** The same, but an operation that is running gets its reply. It may be the cause. */
    public void closeAfterReport() {
        if (!dispatcher.admin.endAfterAnswer()) {
            closeConnection();
        }
    }

    /** Ends the session. The client gets no reply to that, because it has not asked. */
    void expire(EndedSessions.Reason reason, String detail) {
        if (state == ConnectionState.OPEN) {
            load.ended(reason, detail);
            dispatcher.orderCloseSession();
            close(CloseReason.LAST_REPLY);
        }
    }

    @Override
    public void disconnect(Limit limit) {
        // The replica asks again and again until the connection's watches are removed.
        if (released) {
            return;
        }
        scheduler.context.events.limitReached(limit, remoteAddress());
        load.ended(
                EndedSessions.Reason.EXPIRED,
                "the server disconnected it at the limit " + limit.name().toLowerCase(Locale.ROOT));
        close(CloseReason.FORCED);
    }

    /** An internal error, or there is no memory. */
    void fail(Throwable cause) {
        scheduler.context.events.connectionFailed(remoteAddress(), cause);
        close(CloseReason.FORCED);
    }

    /** The same while the lane's buffers may have a part of a reply. */
    private void failInInput(Throwable cause) {
        lane.scratch.pieces.discard();
        lane.out.clear();
        fail(cause);
    }

    /** Every end of a connection begins here. It may be called again, in any state. */
    void close(CloseReason reason) {
        switch (reason) {
            case LAST_REPLY -> {
                if (isOpen()) {
                    sender.takeEarlierReplies();
                    endInput(ConnectionState.CLOSING);
                    closeIfDone();
                }
            }
            case ABORTED -> {
                if (isOpen()) {
                    close(CloseReason.FORCED);
                }
            }
            case FORCED -> {
                release();
                transport.abort();
            }
            case SOCKET_CLOSED -> {
                release();
                login.release();
                handshake.release();
                lane.memory.publish();
                scheduler.context.replica.submit(new ReplicaMessage.Disconnected(handle));
            }
        }
    }

    /** Takes the next step to the end, if it only waited for replies or for its output. */
    void closeIfDone() {
        if (state == ConnectionState.CLOSING) {
            if (!output.hasBacklog()) {
                moveTo(ConnectionState.CLOSED);
                transport.closeAfterFlush();
            }
        } else if (wantsToEnd() && state != ConnectionState.OPENING && flow.inFlight() == 0) {
            close(CloseReason.LAST_REPLY);
        }
    }

    private boolean wantsToEnd() {
        return (finishing && input.isEmpty()) || (inputEnded && !turn.isWaiting());
    }

    private void endInput(ConnectionState next) {
        moveTo(next);
        input.clear();
        flow.releaseClaims();
        longReplies.release();
    }

    private void release() {
        released = true;
        // The replica may remove the watches of a closed connection before this batch ends.
        lane.scratch.watches.register();
        output.clear();
        endInput(ConnectionState.CLOSED);
        scheduler.slow.remove(this);
        scheduler.closed(this);
        admission.release();
    }
}
