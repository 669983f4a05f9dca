package zabra.server.administration.load;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import zabra.network.client.ClientListener;
import zabra.network.client.LocalConnection;
import zabra.network.client.LocalSocket;
import zabra.peer.Peer;
import zabra.peer.connection.ClientConnection;
import zabra.peer.connection.Lane;
import zabra.peer.connection.WaitReason;
import zabra.peer.load.ClientInfo;
import zabra.peer.load.EndedSessions;
import zabra.peer.port.Clock;
import zabra.protocol.ConnectRequest;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;
import zabra.tree.session.SessionPassword;

/**
 * Finds, disconnects and expires sessions. It waits for the lanes and the replica, so those threads
 * must not call it.
 */
public record SessionControl(Peer peer, ClientListener listener, Clock clock) {
    private static final int TIMEOUT_SECONDS = 5;

    /** Empty if the session is not connected to this server. */
    Optional<ClientInfo> find(long sessionId) {
        return askConnection(sessionId, this::info);
    }

    /** With the limit that slows it. */
    ClientInfo info(ClientConnection connection) {
        return connection.info().withLimit(connection.limitedBy(clock.monotonicMillis()));
    }

    ClientInfo info(long id, Map<Long, ClientConnection> connections) {
        return connections.containsKey(id) ? info(connections.get(id)) : ClientInfo.unknown(id);
    }

    /** The connections of this server, by the ids of their sessions. */
    Map<Long, ClientConnection> connections() {
        Map<Long, ClientConnection> all = new HashMap<>();
        for (Lane lane : peer.lanes()) {
            ask(lane.mailbox()::execute, lane::connections)
                    .forEach(each -> all.put(each.sessionId(), each));
        }
        return all;
    }

    /** Why the session's connection waits. Empty if it is not connected to this server. */
    Optional<List<WaitReason>> waitReasons(long sessionId) {
        return askConnection(sessionId, ClientConnection::waitReasons);
    }

    public boolean disconnect(long sessionId) {
        return onConnection(sessionId, ClientConnection::closeConnection);
    }

    /**
     * Begins to end the session. Only its server and the leader can do that. The local user may
     * reach neither, so this server becomes the session's server for that user.
     */
    public boolean expire(long sessionId, boolean localUser) {
        return onConnection(sessionId, ClientConnection::closeSession)
                || ask(peer.replica()::execute, () -> expireAsLeader(sessionId))
                || (localUser && takeOverAndClose(sessionId));
    }

    private boolean takeOverAndClose(long sessionId) {
        if (sessionId == 0) {
            return false;
        }
        ConnectRequest request =
                new ConnectRequest(
                        0,
                        0,
                        TIMEOUT_SECONDS * 1000,
                        sessionId,
                        SessionPassword.of(sessionId),
                        true,
                        false);
        try (LocalConnection connection =
                listener.connect(
                        new LocalConnection.Client("127.0.0.1", false, LocalSocket.identities()))) {
            if (ConnectResponse.read(connection.exchange(request::write)).isRefused()) {
                return false;
            }
            JuteReader reply =
                    connection.exchange(new RequestHeader(1, OpCode.CLOSE_SESSION.code())::write);
            return ReplyHeader.read(reply).error() == ErrorCode.OK.code();
        } catch (IOException e) {
            return false;
        }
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

    /** Returns whether the session is connected to this server. */
    private boolean onConnection(long sessionId, Consumer<ClientConnection> action) {
        return askConnection(
                        sessionId,
                        connection -> {
                            action.accept(connection);
                            return connection;
                        })
                .isPresent();
    }

    private <T> Optional<T> askConnection(long sessionId, Function<ClientConnection, T> question) {
        for (Lane lane : peer.lanes()) {
            Optional<T> found =
                    ask(
                            lane.mailbox()::execute,
                            () -> Optional.ofNullable(lane.connectionOf(sessionId)).map(question));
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
