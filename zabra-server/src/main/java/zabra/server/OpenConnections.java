package zabra.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import zabra.network.client.ClientListener;
import zabra.peer.connection.ClientConnection;
import zabra.peer.port.Clock;
import zabra.peer.stats.ConnectionStats;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.server.config.ServerConfig;
import zabra.server.words.ClientHandle;
import zabra.server.words.ConnectionFacts;
import zabra.server.words.ServerFacts.Uncertified;
import zabra.tree.acl.X509AuthProvider;

/** What operators ask of the connections of clients. Any thread. */
final class OpenConnections {
    /** How the addresses of clients on this machine begin. */
    private static final List<String> LOCAL =
            List.of("/127.", "/0:0:0:0:0:0:0:1", "/[0:0:0:0:0:0:0:1", "/::1", "/[::1");

    private final ClientListener listener;
    private final Clock clock;
    private final ServerConfig config;

    OpenConnections(ClientListener listener, Clock clock, ServerConfig config) {
        this.listener = listener;
        this.clock = clock;
        this.config = config;
    }

    /** Those that are open, plaintext ones first. */
    List<ConnectionFacts> all() {
        List<ConnectionFacts> all = new ArrayList<>();
        for (ClientConnection connection : listener.connections()) {
            all.add(facts(connection));
        }
        return all;
    }

    /** Of those with a session, at most so many. */
    List<ClientHandle> handles(int max) {
        return listener.connections().stream()
                .filter(connection -> connection.session() != null)
                .limit(max)
                .<ClientHandle>map(connection -> new Handle(listener, connection))
                .toList();
    }

    /** Equal where it is of the same connection. */
    private record Handle(ClientListener listener, ClientConnection connection)
            implements ClientHandle {
        @Override
        public ConnectionFacts facts() {
            return OpenConnections.facts(connection);
        }

        @Override
        public void closeSession() {
            listener.onLane(connection, ClientConnection::closeSession);
        }

        @Override
        public void closeConnection() {
            listener.finish(connection);
        }

        @Override
        public void resetCounters() {
            connection.stats().requestReset();
        }
    }

    private static ConnectionFacts facts(ClientConnection connection) {
        ConnectionStats stats = connection.stats();
        var session = connection.session();
        OpCode last = stats.lastOperation();
        return new ConnectionFacts(
                connection.remoteAddress(),
                connection.flow().isPaused() ? 0 : 1,
                session != null,
                connection.flow().inFlight(),
                stats.received(),
                stats.sent(),
                connection.sessionId(),
                last == null ? "NA" : OperationName.of(last),
                stats.establishedMillis(),
                session == null ? 0 : session.timeoutMillis(),
                stats.lastCxid(),
                stats.lastZxid(),
                stats.lastResponseMillis(),
                stats.lastLatency(),
                stats.minLatency(),
                stats.averageLatency(),
                stats.maxLatency(),
                stats.isSecure(),
                certificate(connection));
    }

    private static Optional<String> certificate(ClientConnection connection) {
        // No stream: there may be a hundred thousand connections.
        for (Id identity : connection.identities()) {
            if (identity.scheme().equals(X509AuthProvider.SCHEME)) {
                return Optional.of(identity.id());
            }
        }
        return Optional.empty();
    }

    /** Those whose client showed no certificate. */
    Uncertified uncertified() {
        long remote = 0;
        long local = 0;
        for (ClientConnection connection : listener.connections()) {
            if (certificate(connection).isPresent()) {
                continue;
            }
            if (isLocal(connection.remoteAddress())) {
                local++;
            } else {
                remote++;
            }
        }
        return new Uncertified(remote, local);
    }

    private static boolean isLocal(String address) {
        for (String begin : LOCAL) {
            if (address.startsWith(begin)) {
                return true;
            }
        }
        return false;
    }

    /** By the wall-clock time when they count as idle, per bucket. */
    SortedMap<Long, List<ConnectionFacts>> expiryBuckets() {
        int tick = config.sessions().tickMillis();
        long wallMinusMonotonic = clock.wallMillis() - clock.monotonicMillis();
        SortedMap<Long, List<ConnectionFacts>> buckets = new TreeMap<>();
        for (ConnectionFacts connection : all()) {
            long heard = Math.max(connection.lastResponseMillis() + wallMinusMonotonic, 0);
            long since = Math.max(heard, connection.establishedMillis());
            long timeout =
                    connection.hasSession()
                            ? connection.timeoutMillis()
                            : config.connections().sessionlessTimeoutMillis();
            long deadline = ((since + timeout) / tick + 1) * tick;
            buckets.computeIfAbsent(deadline, _ -> new ArrayList<>()).add(connection);
        }
        return buckets;
    }
}
