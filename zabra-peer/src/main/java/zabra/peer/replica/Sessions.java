package zabra.peer.replica;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Consumer;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.exchange.SharedState;
import zabra.peer.load.EndedSessions;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.tenant.Resource;
import zabra.protocol.ErrorCode;
import zabra.protocol.txn.LoggedTxn;
import zabra.tree.DataTree;
import zabra.tree.prepare.SessionCheck;
import zabra.tree.session.LongMap;
import zabra.tree.session.SessionIds;
import zabra.tree.session.SessionTracker;

/**
 * The sessions that this server knows, and their connections to it. {@link Handshakes} opens and
 * moves them. Replica thread only.
 */
public final class Sessions implements SessionCheck {
    private static final int LAST_CLOSED_MAX = 10_000;

    private final DataTree tree;
    private final MemberOptions options;
    private final SessionIds ids;
    private final Clock clock;
    private final int tickMillis;
    private final PeerEvents events;
    private final EndedSessions ended;
    private final SessionTracker global;

    /** Sessions that only this server knows. */
    private final SessionTracker local;

    private final ExpiredSessions expiredLocal = new ExpiredSessions(_ -> 0);

    /** The connections to this server, by their sessions. */
    private final LongMap<ClientHandle> connections = new LongMap<>();

    /** With local sessions: the global sessions that have ended last, oldest first. */
    private final SequencedSet<Long> lastClosed = new LinkedHashSet<>();

    private final OpenLogins logins = new OpenLogins();
    private final PendingSessions pending;
    private final LeaderSessions leader;
    private final SessionReports reports;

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
        this.tickMillis = tickMillis;
        this.events = ports.events();
        this.global = new SessionTracker(tickMillis);
        this.local = new SessionTracker(tickMillis);
        this.ids = new SessionIds(serverId, clock.wallMillis());
        this.pending = new PendingSessions(events);
        this.leader = new LeaderSessions(global, tree, shared.lease(), ports, tickMillis);
        this.reports = new SessionReports(global, connections, pending, clock);
        // After a start every session has its full timeout.
        matchTree();
    }

    /** The global sessions. */
    public SessionTracker tracker() {
        return global;
    }

    /** The number of local sessions. */
    public int localCount() {
        return local.count();
    }

    MemberOptions options() {
        return options;
    }

    PendingSessions pending() {
        return pending;
    }

    LeaderSessions leader() {
        return leader;
    }

    SessionReports reports() {
        return reports;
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
        ErrorCode refusal = global.check(sessionId, attachment);
        return refusal != ErrorCode.OK
                        && options.localSessions()
                        && global.get(sessionId) == null
                        && !lastClosed.contains(sessionId)
                ? ErrorCode.OK
                : refusal;
    }

    @Override
    public ErrorCode checkOwner(long sessionId, Object attachment) {
        return isLocal(sessionId)
                ? ErrorCode.EPHEMERALONLOCALSESSION
                : global.check(sessionId, attachment);
    }

    @Override
    public void setClosing(long sessionId) {
        global.setClosing(sessionId);
    }

    /** Whether only this server knows the session. */
    boolean isLocal(long sessionId) {
        return local.get(sessionId) != null;
    }

    /** Whether it is a global session that is not closing. */
    boolean isAlive(long sessionId) {
        SessionTracker.Session session = global.get(sessionId);
        return session != null && !session.isClosing();
    }

    /** Extends a session whose client waits for an answer. A learner tells its leader. */
    void extend(long sessionId) {
        SessionTracker.Session session = find(sessionId);
        if (session != null) {
            session.extend(clock.monotonicMillis());
        }
    }

    /** The local or global session; null if this server does not know it. */
    SessionTracker.Session find(long sessionId) {
        return (isLocal(sessionId) ? local : global).get(sessionId);
    }

    /** A move of the session was logged, or has happened without a transaction. */
    void countMove(long sessionId) {
        SessionTracker.Session session = find(sessionId);
        if (session != null) {
            session.countMove();
        }
    }

    /** A snapshot has replaced the tree. The snapshot does not show which sessions have moved. */
    void treeReplaced() {
        matchTree();
        global.forEach(SessionTracker.Session::countMove);
    }

    long nextId() {
        return ids.next();
    }

    /** The tree was replaced, or this server begins to lead: the tree says which sessions exist. */
    void matchTree() {
        forgetUncreated();
        long now = clock.monotonicMillis();
        tree.sessions().forEach((id, timeoutMillis) -> global.add(id, timeoutMillis, now));
    }

    /**
     * Forgets the sessions that are not in the tree, unless a client of this server waits for them.
     */
    void forgetUncreated() {
        List<Long> gone = new ArrayList<>();
        global.forEach(session -> {
            if (!tree.sessions().containsKey(session.id()) && !pending.isCreating(session.id())) {
                gone.add(session.id());
            }
        });
        for (long sessionId : gone) {
            // The next leader may still create the session. The connection would not renew that
            // one.
            disconnect(sessionId);
            logins.disconnect(sessionId);
            global.remove(sessionId);
        }
    }

    // ---- connections

    /**
     * A client that returns to a known session must log in first. The login may never succeed, so
     * the ConnectResponse only extends the session.
     */
    void awaitLogin(ReplicaMessage.OpenSession open, boolean readOnly) {
        extend(open.sessionId());
        logins.add(open.connection(), find(open.sessionId()), open.timeoutMillis(), readOnly);
    }

    /** Makes this client the owner of the session, which is added if it is not known. */
    void attach(long sessionId, boolean isLocal, ReplicaMessage.OpenSession open) {
        ClientHandle connection = open.connection();
        logins.remove(connection);
        attach(isLocal ? local : global, sessionId, connection, open.timeoutMillis());
        if (!connection.isGone()) {
            connections.put(sessionId, connection);
        }
    }

    private void attach(
            SessionTracker tracker, long sessionId, ClientHandle connection, int timeoutMillis) {
        long now = clock.monotonicMillis();
        SessionTracker.Session session = tracker.add(sessionId, timeoutMillis, now);
        tracker.attach(sessionId, connection, timeoutMillis, now);
        connection.attached(session, isLocal(sessionId));
    }

    /** The session's connection to this server; null for none. */
    ClientHandle connection(long sessionId) {
        return connections.get(sessionId);
    }

    void forEachConnection(Consumer<ClientHandle> action) {
        connections.forEach(action);
    }

    /** A connection is closed. Its session lives until it expires. */
    void detach(ClientHandle connection) {
        logins.remove(connection);
        if (connections.get(connection.sessionId()) == connection) {
            connections.remove(connection.sessionId());
        }
    }

    /** Closes the session's connection to this server, if it has one. */
    void disconnect(long sessionId) {
        ClientHandle connection = connections.get(sessionId);
        if (connection != null) {
            connection.abort();
            connections.remove(sessionId);
        }
    }

    /** Only for {@link ServingState}. */
    void disconnectAll() {
        connections.forEach(ClientHandle::abort);
        connections.clear();
        pending.disconnectAll();
    }

    private void countEphemeral(long sessionId, String path, int change) {
        ClientHandle connection = connections.get(sessionId);
        if (connection != null) {
            connection.limits().count(Resource.EPHEMERALS, path, change);
        }
    }

    // ---- transactions

    /** A createSession was applied: it made a session, or moved one. */
    void created(LoggedTxn txn, int timeoutMillis) {
        global.add(txn.sessionId(), timeoutMillis, clock.monotonicMillis());
        leader.moveApplied(txn.sessionId(), txn.zxid());
        pending.applied(txn.sessionId(), txn.zxid());
    }

    /**
     * A closeSession was applied.
     *
     * @param answered whether the client has asked for it here, and gets a reply
     */
    void closed(LoggedTxn txn, boolean answered) {
        long sessionId = txn.sessionId();
        recordEnd(txn.timeMillis(), sessionId, txn.cxid() != 0);
        logins.disconnect(sessionId);
        if (!answered) {
            disconnect(sessionId);
        }
        global.remove(sessionId);
        connections.remove(sessionId);
        pending.closed(sessionId);
        leader.closed(sessionId);
        if (options.localSessions()
                && lastClosed.add(sessionId)
                && lastClosed.size() > LAST_CLOSED_MAX) {
            lastClosed.removeFirst();
        }
    }

    private void recordEnd(long wallMillis, long sessionId, boolean byClient) {
        ClientHandle connection = connections.get(sessionId);
        ended.add(wallMillis, sessionId, connection == null ? null : connection.info(), byClient);
        events.sessionClosed(sessionId);
    }

    // ---- local sessions

    /**
     * The local session becomes a global one. The caller asks for its createSession.
     *
     * @return its timeout
     */
    int upgrade(long sessionId, ClientHandle connection) {
        int timeoutMillis = local.get(sessionId).timeoutMillis();
        local.remove(sessionId);
        attach(global, sessionId, connection, timeoutMillis);
        return timeoutMillis;
    }

    void closedLocal(long sessionId, boolean byClient) {
        recordEnd(clock.wallMillis(), sessionId, byClient);
        logins.disconnect(sessionId);
        local.remove(sessionId);
        connections.remove(sessionId);
    }

    /**
     * Marks the local sessions whose timeout has passed.
     *
     * @param admitsClients whether a client can return to this server. No other server knows a
     *     local session, so each one is extended until its client can return
     */
    void expireLocal(long nowMillis, boolean admitsClients) {
        local.countWork(nowMillis, admitsClients ? tickMillis : 0);
        if (!admitsClients) {
            local.forEach(session -> session.extend(nowMillis));
        }
        local.expire(nowMillis, expiredLocal::add);
    }

    /** Ends a few of the expired local sessions. */
    void closeExpiredLocal(long nowMillis) {
        expiredLocal.close(nowMillis, this::endIfExpiredLocal);
    }

    /** The time at which {@link #closeExpiredLocal} has something to do. */
    long nextLocalCloseMillis() {
        return expiredLocal.nextMillis();
    }

    /** Ends the session if it is a local one that has expired, and that has not ended yet. */
    void endIfExpiredLocal(long sessionId) {
        if (!isLocal(sessionId) || !local.get(sessionId).isClosing()) {
            return;
        }
        events.sessionExpired(sessionId, local.get(sessionId).timeoutMillis());
        ClientHandle connection = connections.get(sessionId);
        if (connection != null) {
            connection.abort();
        }
        closedLocal(sessionId, false);
    }
}
