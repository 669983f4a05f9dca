package zabra.server.serving.start;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import zabra.consensus.quorum.Member;
import zabra.network.http.HttpPortOptions;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.HttpConfig;
import zabra.server.config.ServerConfig;

/**
 * A port that a server must open. The checks bind it without listening, so they disturb no server.
 */
public record NeededPort(String name, InetSocketAddress address) {

    public static final String HEALTH = "health.port";
    public static final String CONSOLE = "console.port";
    static final String CLIENT = "clientPort";
    static final String SECURE = "secureClientPort";
    static final String QUORUM = "the quorum port";
    static final String ELECTION = "the election port";

    /** The advice for a port that {@link #isForbidden}. */
    public static final String IF_FORBIDDEN =
            "Let the server's user open this port, or choose another port. A port below 1024 needs"
                    + " the capability CAP_NET_BIND_SERVICE, and SELinux can forbid any port";

    private static final int CONNECT_MILLIS = 200;

    public boolean overlaps(NeededPort other) {
        return address.getPort() == other.address.getPort()
                && (isWildcard() || other.isWildcard() || address.equals(other.address));
    }

    public boolean isWildcard() {
        return !address.isUnresolved() && address.getAddress().isAnyLocalAddress();
    }

    public boolean isOnThisMachine() {
        return !address.isUnresolved()
                && bindError(new InetSocketAddress(address.getAddress(), 0)).isEmpty();
    }

    @Override
    public String toString() {
        String host = address.getHostString();
        return name
                + " "
                + (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host)
                + ":"
                + address.getPort();
    }

    /** Without the admin port: a server starts without it. */
    public static List<NeededPort> of(ServerConfig config) {
        List<NeededPort> ports = new ArrayList<>();
        HttpConfig http = config.http();
        if (config.clientPort().isListening()) {
            ports.add(new NeededPort(CLIENT, config.clientPort().address()));
        }
        if (config.tls().securePort().isListening()) {
            ports.add(new NeededPort(SECURE, config.tls().securePort().address()));
        }
        if (http.health().isListening()) {
            ports.add(new NeededPort(HEALTH, http.health().address()));
        }
        if (http.console().port().isListening()) {
            ports.add(new NeededPort(CONSOLE, http.console().port().address()));
        }
        Stream.concat(
                        Stream.of(http.metrics()),
                        http.secureMetrics().map(HttpConfig.SecurePort::port).stream())
                .filter(HttpPortOptions::isListening)
                .distinct()
                .forEach(port -> ports.add(new NeededPort("the metrics port", port.address())));
        config.ensemble()
                .ifPresent(member -> {
                    for (Member.Endpoint own : member.self().endpoints()) {
                        ports.add(serverPort(QUORUM, own.quorumAddress(), member));
                        ports.add(serverPort(ELECTION, own.electionAddress(), member));
                    }
                });
        return ports.stream().distinct().toList();
    }

    private static NeededPort serverPort(String name, PeerAddress address, EnsembleConfig member) {
        return new NeededPort(
                name,
                member.ports().listenOnAll()
                        ? new InetSocketAddress(address.port())
                        : new InetSocketAddress(address.host(), address.port()));
    }

    /** Whether another server has the port. The address must be one of this machine. */
    boolean isTaken() {
        return bindError().filter(why -> !isForbidden(why)).isPresent()
                && (isWildcard() || !refusesConnections());
    }

    /**
     * Whether this error of a bind says that this process may not open the port. Linux says so also
     * while another process has the port.
     */
    public static boolean isForbidden(String bindError) {
        return bindError.contains("Permission denied") || bindError.contains("not permitted");
    }

    /** A socket that does not listen, such as that of a client, is no server. */
    private boolean refusesConnections() {
        try (Socket socket = new Socket()) {
            socket.connect(address, CONNECT_MILLIS);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    public Optional<String> bindError() {
        return bindError(address);
    }

    private static Optional<String> bindError(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
