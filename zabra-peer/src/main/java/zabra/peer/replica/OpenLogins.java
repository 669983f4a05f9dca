package zabra.peer.replica;

import java.util.LinkedHashSet;
import java.util.Set;
import zabra.peer.exchange.ClientHandle;
import zabra.tree.session.LongMap;
import zabra.tree.session.SessionTracker;

/**
 * The connections whose clients have their ConnectResponse, and get their sessions after a login.
 * Such a client believes that it is connected, so its connection must end with its session. Replica
 * thread only.
 */
final class OpenLogins {
    private final LongMap<Set<ClientHandle>> bySession = new LongMap<>();

    /** The client gets its ConnectResponse now. */
    void add(
            ClientHandle connection,
            SessionTracker.Session session,
            int timeoutMillis,
            boolean readOnly) {
        connection.answeredBeforeLogin(session, timeoutMillis, readOnly);
        if (connection.isGone()) {
            return;
        }
        if (bySession.get(session.id()) == null) {
            bySession.put(session.id(), new LinkedHashSet<>());
        }
        bySession.get(session.id()).add(connection);
    }

    /** The connection has its session, or is closed. */
    void remove(ClientHandle connection) {
        long sessionId = connection.sessionIdBeforeLogin();
        Set<ClientHandle> connections = bySession.get(sessionId);
        if (connections != null && connections.remove(connection) && connections.isEmpty()) {
            bySession.remove(sessionId);
        }
    }

    /** The session has ended. */
    void disconnect(long sessionId) {
        Set<ClientHandle> connections = bySession.remove(sessionId);
        if (connections != null) {
            connections.forEach(ClientHandle::abort);
        }
    }
}
