package zabra.peer.replica;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Consumer;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.OpenStep;
import zabra.peer.exchange.OutputBatch;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.exchange.SharedState;
import zabra.peer.load.EndedSessions;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.tenant.Resource;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.SessionTouch;
import zabra.tree.DataTree;
import zabra.tree.prepare.SessionCheck;
import zabra.tree.session.LongMap;
import zabra.tree.session.SessionIds;
import zabra.tree.session.SessionPassword;
import zabra.tree.session.SessionReporter;
import zabra.tree.session.SessionTracker;

/**
 * Opens, moves, expires and closes sessions. It has the tracker, and the connections of the
 * sessions. Replica thread only.
 */
public final class Sessions implements SessionCheck {
    /** What the replica must do to open a session. */
    enum Opening {
        /** Propose createSession for the id of the connection. */
        CREATE,
        /** Ask the leader whether the session is alive. */
        VALIDATE,
        /** The client has its answer. Find out where the writes of its older connections end. */
        MOVED,
        /** Nothing: the client has its answer. */
        ANSWERED
    }

    private static final String UNKNOWN = "it is unknown, expired or closed";

    private static final int LAST_CLOSED_MAX = 10_000;

    private final DataTree tree;
    private final SessionTracker tracker;
    private final SessionIds ids;
    private final Clock clock;
    private final PeerEvents events;
    private final EndedSessions ended;

    private final PendingSessions pending = new PendingSessions();

    /** Sessions that are marked as closing, but not closed by a transaction yet. */
    private final ExpiredSessions expired = new ExpiredSessions();

    /** Sessions whose clients are connected to this server. */
    private final LongMap<ClientHandle> attachedHere = new LongMap<>();

    /** Attached clients that are answered when their moves are applied. */
    private final LongMap<ReplicaMessage.OpenSession> unanswered = new LongMap<>();

    /**
     * On the leader: sessions whose timeout has grown, and the move that commits this. Until then,
     * the next leader could expire a client that counts with the longer timeout.
     */
    private final LongMap<Long> timeoutRaised = new LongMap<>();

    /** Whether reports to the leader may have been lost with a link. */
    private boolean reportAgain;

    /** Sessions for the next report whose clients have returned, but are not attached yet. */
    private final LongMap<SessionTouch> loggingIn = new LongMap<>();

    /**
     * The learners of this leader by their numbers. A learner keeps its sessions when it
     * reconnects.
     */
    private final LongMap<SessionReporter> learners = new LongMap<>();

    /** Sessions that only this server knows. */
    private final SessionTracker local;

    /** With local sessions: the global sessions that have ended last, oldest first. */
    private final SequencedSet<Long> lastClosed = new LinkedHashSet<>();

    private final MemberOptions options;

    /** A single server does not: its clients reconnect after a restart. */
    private boolean recordsMoves;

    Sessions(
            SharedState shared,
            PeerPorts ports,
            MemberOptions options,
            int tickMillis,
            int serverId) {
        this.tree = shared.tree();
        this.ended = shared.accounting().ended();
        tree.reportEphemeralsTo(this::countEphemeral);
        this.options = options;
        this.clock = ports.clock();
        this.events = ports.events();
        this.tracker = new SessionTracker(tickMillis);
        this.local = new SessionTracker(tickMillis);
        this.ids = new SessionIds(serverId, clock.wallMillis());
        long now = clock.monotonicMillis();
        // After a start every session has its full timeout.
        tree.sessions().forEach((id, timeoutMillis) -> tracker.add(id, timeoutMillis, now));
    }

    public SessionTracker tracker() {
        return tracker;
    }

    /**
     * {@inheritDoc}
     *
     * <p>With local sessions, a session that this server does not know belongs to another server,
     * which has checked it. That does not hold for a global session that has just ended: a server
     * that its client had left may still forward writes.
     */
    @Override
    public ErrorCode check(long sessionId, Object attachment) {
        ErrorCode refusal = tracker.check(sessionId, attachment);
        return refusal != ErrorCode.OK
                        && options.localSessions()
                        && tracker.get(sessionId) == null
                        && !lastClosed.contains(sessionId)
                ? ErrorCode.OK
                : refusal;
    }

    @Override
    public ErrorCode checkOwner(long sessionId, Object attachment) {
        return local.get(sessionId) != null
                ? ErrorCode.EPHEMERALONLOCALSESSION
                : tracker.check(sessionId, attachment);
    }

    @Override
    public void setClosing(long sessionId) {
        tracker.setClosing(sessionId);
    }

    Opening open(ReplicaMessage.OpenSession open, ServingMode mode) {
        ClientHandle connection = open.connection();
        if (open.lastZxidSeen() > tree.lastZxid()) {
            events.clientAhead(connection.remoteAddress(), open.lastZxidSeen(), tree.lastZxid());
            connection.abort();
            return Opening.ANSWERED;
        }
        if (mode == ServingMode.READ_ONLY) {
            openForReading(open);
            return Opening.ANSWERED;
        }
        if (open.sessionId() == 0) {
            long sessionId = ids.next();
            if (options.localSessions()) {
                openLocal(sessionId, open, false);
                return Opening.ANSWERED;
            }
            attach(tracker, track(tracker, sessionId, open), open);
            pending.open(sessionId, open);
            return Opening.CREATE;
        }
        return reopen(open, mode);
    }

    private SessionTracker.Session track(
            SessionTracker by, long sessionId, ReplicaMessage.OpenSession open) {
        return by.add(sessionId, open.timeoutMillis(), clock.monotonicMillis());
    }

    private void openLocal(long sessionId, ReplicaMessage.OpenSession open, boolean readOnly) {
        attach(local, track(local, sessionId, open), open);
        answer(open, sessionId, readOnly);
    }

    /** Meanwhile a session of the ensemble could expire without this server knowing. */
    private void openForReading(ReplicaMessage.OpenSession open) {
        if (!open.readOnly()) {
            reject(open);
        } else if (open.sessionId() == 0) {
            openLocal(ids.next(), open, true);
        } else if (local.get(open.sessionId()) != null && isPasswordRight(open)) {
            openLocal(open.sessionId(), open, true);
        } else {
            reject(open);
        }
    }

    private static boolean isPasswordRight(ReplicaMessage.OpenSession open) {
        return SessionPassword.matches(open.sessionId(), open.password());
    }

    private Opening reopen(ReplicaMessage.OpenSession open, ServingMode mode) {
        SessionTracker.Session session = tracker.get(open.sessionId());
        boolean known =
                session != null && !session.isClosing() && !pending.isOpening(open.sessionId());
        if (!isPasswordRight(open)) {
            // The present connection stays, because a wrong password must not disconnect it.
            refuse(open, known ? "the password is wrong" : UNKNOWN);
        } else if (open.step() == OpenStep.BEFORE_LOGIN && (known || isLocal(open.sessionId()))) {
            renewDuringLogin(known ? session : local.get(open.sessionId()), mode);
            answer(open, open.sessionId(), false);
        } else if (local.get(open.sessionId()) != null) {
            move(local, local.get(open.sessionId()), open, false);
            return Opening.MOVED;
        } else if (mode == ServingMode.LEARNER) {
            // Only the leader knows, because this server's state may be behind.
            disconnect(open.sessionId());
            pending.revalidate(open);
            return Opening.VALIDATE;
        } else if (known) {
            move(
                    tracker,
                    session,
                    open,
                    recordsMoves && raisesTimeout(session.id(), open.timeoutMillis()));
            return Opening.MOVED;
        } else {
            refuse(open, UNKNOWN);
        }
        return Opening.ANSWERED;
    }

    /** The client takes the answer for a renewal, and its login may take a while. */
    private void renewDuringLogin(SessionTracker.Session session, ServingMode mode) {
        session.touch(clock.monotonicMillis());
        if (mode == ServingMode.LEARNER && !isLocal(session.id())) {
            loggingIn.put(session.id(), new SessionTouch(session.id(), session.timeoutMillis()));
        }
    }

    /**
     * The leader's answer for the oldest request.
     *
     * @return the connection, if it has got the session; otherwise null
     */
    ClientHandle revalidated(QuorumMessage.Revalidated answer) {
        long sessionId = answer.sessionId();
        ReplicaMessage.OpenSession open = pending.revalidated(sessionId);
        if (open.connection().isAborted()) {
            return null;
        }
        if (!answer.valid()) {
            refuse(open, UNKNOWN);
            return null;
        }
        move(tracker, track(tracker, sessionId, open), open, answer.awaitsCommit());
        return open.connection();
    }

    private void move(
            SessionTracker by,
            SessionTracker.Session session,
            ReplicaMessage.OpenSession open,
            boolean awaitsCommit) {
        disconnect(session.id());
        open.connection().setOwnerSince(ClientHandle.NOT_YET, false);
        attach(by, session, open);
        if (awaitsCommit) {
            unanswered.put(session.id(), open);
        } else {
            answer(open, open.sessionId(), false);
        }
    }

    /** Whether a client that returns with this timeout gets more than is committed. */
    private boolean raisesTimeout(long sessionId, int timeoutMillis) {
        if (timeoutMillis > tracker.get(sessionId).timeoutMillis()) {
            timeoutRaised.put(sessionId, ClientHandle.NOT_YET);
        }
        return timeoutRaised.containsKey(sessionId);
    }

    /** This leader has proposed a move. */
    void moveProposed(long sessionId, long zxid) {
        if (timeoutRaised.containsKey(sessionId)) {
            timeoutRaised.put(sessionId, zxid);
        }
    }

    /** A move was applied. */
    void moveApplied(long sessionId, long zxid) {
        if (Long.valueOf(zxid).equals(timeoutRaised.get(sessionId))) {
            timeoutRaised.remove(sessionId);
        }
        ReplicaMessage.OpenSession open = unanswered.get(sessionId);
        if (open != null && open.connection().ownerSince() <= zxid) {
            unanswered.remove(sessionId);
            if (!open.connection().isAborted()) {
                answer(open, sessionId, false);
            }
        }
    }

    /** Closes the session's connection to this server, if it has one. */
    private void disconnect(long sessionId) {
        ClientHandle connection = attachedHere.get(sessionId);
        if (connection != null) {
            connection.abort();
            attachedHere.remove(sessionId);
        }
    }

    private void attach(
            SessionTracker by, SessionTracker.Session session, ReplicaMessage.OpenSession open) {
        ClientHandle connection = open.connection();
        by.attach(session.id(), connection, open.timeoutMillis(), clock.monotonicMillis());
        connection.attached(session, isLocal(session.id()));
        if (!connection.isGone()) {
            attachedHere.put(session.id(), connection);
        }
    }

    private void refuse(ReplicaMessage.OpenSession open, String why) {
        events.sessionRefused(open.sessionId(), why);
        if (open.step() == OpenStep.AFTER_LOGIN) {
            // The client has its ConnectResponse. It gets the refusal when it connects again.
            reject(open);
            return;
        }
        OutputBatch batch = open.connection().batch();
        JuteWriter out = batch.frames;
        int frame = out.beginFrame();
        ConnectResponse.refused(open.hasReadOnly()).write(out);
        out.endFrame(frame);
        batch.mark(open.connection(), OutputBatch.Kind.CLOSE);
    }

    private void answer(ReplicaMessage.OpenSession open, long sessionId, boolean readOnly) {
        OutputBatch batch = open.connection().batch();
        if (open.step() == OpenStep.AFTER_LOGIN) {
            batch.mark(open.connection(), OutputBatch.Kind.OPENED);
            return;
        }
        events.sessionOpened(sessionId, open.timeoutMillis());
        JuteWriter out = batch.frames;
        int frame = out.beginFrame();
        new ConnectResponse(
                        0,
                        open.timeoutMillis(),
                        sessionId,
                        SessionPassword.of(sessionId),
                        open.hasReadOnly(),
                        readOnly)
                .write(out);
        out.endFrame(frame);
        batch.mark(open.connection(), OutputBatch.Kind.OPENED);
    }

    /**
     * A createSession was applied. If the client of a new session is connected here, it gets its
     * answer.
     */
    void created(long sessionId, int timeoutMillis) {
        tracker.add(sessionId, timeoutMillis, clock.monotonicMillis());
        ReplicaMessage.OpenSession open = pending.created(sessionId);
        if (open != null) {
            answer(open, sessionId, false);
        }
    }

    /** A connection is closed. Its session lives until it expires. */
    void detach(ClientHandle connection) {
        if (attachedHere.get(connection.sessionId()) == connection) {
            attachedHere.remove(connection.sessionId());
        }
    }

    /** Whether only this server knows the session. */
    boolean isLocal(long sessionId) {
        return local.get(sessionId) != null;
    }

    /**
     * The local session becomes a global one: its createSession must be proposed.
     *
     * @return its timeout
     */
    int upgrade(long sessionId, ClientHandle connection) {
        int timeoutMillis = local.get(sessionId).timeoutMillis();
        local.remove(sessionId);
        long now = clock.monotonicMillis();
        SessionTracker.Session global = tracker.add(sessionId, timeoutMillis, now);
        tracker.attach(sessionId, connection, timeoutMillis, now);
        connection.attached(global, false);
        return timeoutMillis;
    }

    /** A local session has ended. */
    void closedLocal(long sessionId, boolean byClient) {
        recordEnd(clock.wallMillis(), sessionId, byClient);
        events.sessionClosed(sessionId);
        local.remove(sessionId);
        attachedHere.remove(sessionId);
    }

    /** The number of local sessions. */
    public int localCount() {
        return local.count();
    }

    /** Ends the local sessions that have expired. */
    void expireLocal(long nowMillis) {
        local.expire(
                nowMillis,
                sessionId -> {
                    SessionTracker.Session session = local.get(sessionId);
                    events.sessionExpired(sessionId, session.timeoutMillis());
                    ClientHandle connection = attachedHere.get(sessionId);
                    if (connection != null) {
                        connection.abort();
                    }
                    closedLocal(sessionId, false);
                });
    }

    /** The session's connection to this server; null for none. */
    ClientHandle connection(long sessionId) {
        return attachedHere.get(sessionId);
    }

    /** Disconnects the client without an answer, because nobody is served here at the moment. */
    void reject(ReplicaMessage.OpenSession open) {
        open.connection().abort();
    }

    void forEachConnection(Consumer<ClientHandle> action) {
        attachedHere.forEach(action);
    }

    /** Nobody is served here from now on. */
    void disconnectAll() {
        attachedHere.forEach(ClientHandle::abort);
        attachedHere.clear();
        unanswered.clear();
        pending.takeAll().forEach(this::reject);
    }

    /** Clients whose sessions are not open yet. */
    PendingSessions pending() {
        return pending;
    }

    // ---- the leader

    /**
     * This server leads from now on. Every session gets its full timeout, as its last move has
     * recorded it. Only the connection of that move can still write, so it is the first that does.
     */
    void becomeLeader(boolean ofEnsemble) {
        recordsMoves = ofEnsemble;
        matchState();
        long now = clock.monotonicMillis();
        tree.sessions().forEach((id, timeoutMillis) -> tracker.disown(id, timeoutMillis, now));
        timeoutRaised.clear();
        expired.clear();
        learners.clear();
        tracker.restart(clock.monotonicMillis());
    }

    /** The state was replaced: the tracker gets exactly its sessions. */
    void matchState() {
        long now = clock.monotonicMillis();
        List<Long> gone = new ArrayList<>();
        tracker.forEach(session -> {
            if (!tree.sessions().containsKey(session.id()) && !pending.isCreating(session.id())) {
                gone.add(session.id());
            }
        });
        gone.forEach(tracker::remove);
        tree.sessions().forEach((id, timeoutMillis) -> tracker.add(id, timeoutMillis, now));
    }

    /** The learner with that number, as the owner of its sessions. */
    SessionReporter learner(long sid) {
        SessionReporter learner = learners.get(sid);
        if (learner == null) {
            learner = new SessionReporter();
            learner.reported(clock.monotonicMillis());
            learners.put(sid, learner);
        }
        return learner;
    }

    /** A learner without a number gets another one each time that it connects. */
    void learnerLost(long sid) {
        if (sid < 0) {
            learners.remove(sid);
        }
    }

    /** A client of a learner asks for a new session. */
    void openedElsewhere(QuorumMessage.Request request, SessionReporter learner) {
        int timeoutMillis =
                request.body().length() >= Integer.BYTES
                        ? new JuteReader(request.body().bytes()).readInt()
                        : 0;
        long now = clock.monotonicMillis();
        tracker.add(request.sessionId(), timeoutMillis, now);
        tracker.attach(request.sessionId(), learner, timeoutMillis, now);
    }

    /** A client that returns has to wait. Its session must not expire meanwhile. */
    void renew(ReplicaMessage.OpenSession open) {
        if (isPasswordRight(open)) {
            renew(open.sessionId());
        }
    }

    /** Whether the session can get another connection. It then has its full timeout again. */
    boolean renew(long sessionId) {
        SessionTracker.Session session = tracker.get(sessionId);
        if (session == null || session.isClosing()) {
            return false;
        }
        session.touch(clock.monotonicMillis());
        return true;
    }

    /**
     * A client has connected to a learner with its session, which is alive.
     *
     * @return whether it must wait for the commit of the move
     */
    boolean movedTo(SessionReporter learner, QuorumMessage.Revalidate ask) {
        boolean raised = raisesTimeout(ask.sessionId(), ask.timeoutMillis());
        tracker.attach(ask.sessionId(), learner, ask.timeoutMillis(), clock.monotonicMillis());
        return raised;
    }

    /** A learner has heard from these sessions. */
    void touched(SessionReporter learner, List<SessionTouch> touches) {
        learner.reported(clock.monotonicMillis());
        for (SessionTouch touch : touches) {
            SessionTracker.Session session = tracker.get(touch.sessionId());
            if (session != null) {
                session.reportedBy(learner);
            }
        }
    }

    // ---- the learner

    /** The sessions of this server's clients that were heard since the last call. */
    List<SessionTouch> touches() {
        long now = clock.monotonicMillis();
        List<SessionTouch> touches = new ArrayList<>();
        for (long sessionId : attachedHere.keys()) {
            SessionTracker.Session session = tracker.get(sessionId);
            if (session != null
                    && (session.takeTouch()
                            || (reportAgain
                                    && session.isHeardSince(now - session.timeoutMillis())))) {
                touches.add(new SessionTouch(sessionId, session.timeoutMillis()));
            }
        }
        loggingIn.forEach(touches::add);
        loggingIn.clear();
        reportAgain = false;
        return touches;
    }

    /** The next report has all active sessions, because earlier ones may have been lost. */
    void reportAgain() {
        reportAgain = true;
    }

    void expire(long nowMillis) {
        tracker.expire(
                nowMillis,
                sessionId -> {
                    SessionTracker.Session session = tracker.get(sessionId);
                    events.sessionExpired(sessionId, session == null ? 0 : session.timeoutMillis());
                    expired.add(sessionId);
                });
    }

    /** Sessions that have expired and must be closed. */
    ExpiredSessions expired() {
        return expired;
    }

    /**
     * A closeSession was applied.
     *
     * @param tellByClosing whether the client gets no reply, because its connection is closed
     */
    void closed(long sessionId, boolean tellByClosing) {
        events.sessionClosed(sessionId);
        if (tellByClosing) {
            disconnect(sessionId);
        }
        tracker.remove(sessionId);
        attachedHere.remove(sessionId);
        unanswered.remove(sessionId);
        timeoutRaised.remove(sessionId);
        if (options.localSessions()
                && lastClosed.add(sessionId)
                && lastClosed.size() > LAST_CLOSED_MAX) {
            lastClosed.removeFirst();
        }
    }

    void recordEnd(long wallMillis, long sessionId, boolean byClient) {
        ClientHandle connection = attachedHere.get(sessionId);
        ended.add(wallMillis, sessionId, connection == null ? null : connection.info(), byClient);
    }

    private void countEphemeral(long sessionId, String path, int change) {
        ClientHandle connection = attachedHere.get(sessionId);
        if (connection != null) {
            connection.limits().count(Resource.EPHEMERALS, path, change);
        }
    }
}
