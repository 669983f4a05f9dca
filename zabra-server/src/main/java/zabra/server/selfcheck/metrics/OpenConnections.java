package zabra.server.selfcheck.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import zabra.network.client.ClientListener;
import zabra.peer.connection.ClientConnection;
import zabra.peer.port.Clock;
import zabra.peer.stats.ConnectionStats;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.server.config.ServerConfig;
import zabra.server.telemetry.status.ClientControl;
import zabra.server.telemetry.status.ConnectionStatus;
import zabra.server.telemetry.status.ServerStatus.Uncertified;
import zabra.tree.acl.X509AuthProvider;

/** Reads the status of the open client connections. Any thread. */
final class OpenConnections {
    /** How the addresses of clients on this machine begin. */
    private static final List<String> LOCAL =
            List.of("/127.", "/0:0:0:0:0:0:0:1", "/[0:0:0:0:0:0:0:1", "/::1", "/[::1");

    private final ClientListener listener;
    private final Clock clock;
    private final Supplier<ServerConfig> config;

    OpenConnections(ClientListener listener, Clock clock, Supplier<ServerConfig> config) {
        this.listener = listener;
        this.clock = clock;
        this.config = config;
    }

    /** All open connections, plaintext ones first. */
    List<ConnectionStatus> all() {
        List<ConnectionStatus> all = new ArrayList<>();
        for (ClientConnection connection : listener.connections()) {
            all.add(status(connection));
        }
        return all;
    }

    /** At most {@code max} connections with sessions, in no set order. */
    List<ClientControl> handles(int max) {
        return listener.connections().stream()
                .filter(connection -> connection.session() != null)
                .limit(max)
                .<ClientControl>map(connection -> new Handle(listener, connection))
                .toList();
    }

    /** Controls one connection. Handles of the same connection are equal. */
    private record Handle(ClientListener listener, ClientConnection connection)
            implements ClientControl {
        @Override
        public ConnectionStatus status() {
            return OpenConnections.status(connection);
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

    private static ConnectionStatus status(ClientConnection connection) {
        ConnectionStats stats = connection.stats();
        var session = connection.session();
        OpCode last = stats.lastOperation();
        return new ConnectionStatus(
                connection.remoteAddress(),
                new ConnectionStatus.Traffic(
                        connection.flow().isPaused() ? 0 : 1,
                        connection.flow().inFlight(),
                        stats.received(),
                        stats.sent()),
                new ConnectionStatus.Session(
                        connection.sessionId(),
                        stats.establishedMillis(),
                        session == null ? 0 : session.timeoutMillis()),
                new ConnectionStatus.LastRequest(
                        last == null ? "NA" : last.shortName(),
                        stats.lastCxid(),
                        stats.lastZxid(),
                        stats.lastResponseMillis()),
                new ConnectionStatus.LatencyMillis(
                        stats.lastLatency(),
                        stats.minLatency(),
                        stats.averageLatency(),
                        stats.maxLatency()),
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

    /** Counts connections without a client certificate. */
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

    /** Groups connections by the wall-clock time at which they expire. */
    SortedMap<Long, List<ConnectionStatus>> expiryBuckets() {
        int tick = config.get().sessions().tickMillis();
        long wallMinusMonotonic = clock.wallMillis() - clock.monotonicMillis();
        SortedMap<Long, List<ConnectionStatus>> buckets = new TreeMap<>();
        for (ConnectionStatus connection : all()) {
            long heard = Math.max(connection.last().responseMillis() + wallMinusMonotonic, 0);
            long since = Math.max(heard, connection.session().establishedMillis());
            long timeout =
                    connection.hasSession()
                            ? connection.session().timeoutMillis()
                            : config.get().connections().sessionlessTimeoutMillis();
            long deadline = ((since + timeout) / tick + 1) * tick;
            buckets.computeIfAbsent(deadline, _ -> new ArrayList<>()).add(connection);
        }
        return buckets;
    }
}
