package zabra.server.load;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import zabra.peer.Peer;
import zabra.peer.connection.ClientConnection;
import zabra.peer.connection.Lane;
import zabra.peer.load.ClientInfo;
import zabra.peer.load.EndedSessions;
import zabra.peer.port.Clock;

/**
 * Finds, disconnects and expires sessions. It waits for the lanes and the replica, so those threads
 * must not call it.
 */
record SessionControl(Peer peer, Clock clock) {
    private static final int TIMEOUT_SECONDS = 5;

    /** Empty if the session is not connected to this server. */
    Optional<ClientInfo> find(long sessionId) {
        return onConnection(sessionId, _ -> {});
    }

    boolean disconnect(long sessionId) {
        return onConnection(sessionId, ClientConnection::closeConnection).isPresent();
    }

    /** Begins to end the session. Only its server and the leader can do that. */
    boolean expire(long sessionId) {
        return onConnection(sessionId, ClientConnection::closeSession).isPresent()
                || ask(peer.replica()::execute, () -> expireAsLeader(sessionId));
    }

    private boolean expireAsLeader(long sessionId) {
        boolean known = peer.replica().expireSession(sessionId);
        if (known) {
            peer.accounting()
                    .ended()
                    .note(
                            clock.wallMillis(),
                            ClientInfo.unknown(sessionId),
                            EndedSessions.Reason.OPERATOR,
                            "an operator expired it");
        }
        return known;
    }

    private Optional<ClientInfo> onConnection(long sessionId, Consumer<ClientConnection> action) {
        for (Lane lane : peer.lanes()) {
            Optional<ClientInfo> found =
                    ask(
                            lane.mailbox()::execute,
                            () -> {
                                Optional<ClientConnection> connection =
                                        Optional.ofNullable(lane.connectionOf(sessionId));
                                connection.ifPresent(action);
                                return connection.map(ClientConnection::info);
                            });
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static <T> T ask(Executor thread, Supplier<T> question) {
        return CompletableFuture.supplyAsync(question, thread)
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
