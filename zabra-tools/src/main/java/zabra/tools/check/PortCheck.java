package zabra.tools.check;

import java.io.IOException;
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
import zabra.server.data.OwnerProcess;
import zabra.tools.connect.ServerAddress;

/**
 * Checks that a server can open its ports. It binds them without listening, so it disturbs no
 * server.
 */
final class PortCheck {
    private static final String HEALTH = "health.port";
    private static final String CONSOLE = "console.port";

    private PortCheck() {}

    private record Port(String name, InetSocketAddress address) {
        boolean overlaps(Port other) {
            return address.getPort() == other.address.getPort()
                    && (isWildcard() || other.isWildcard() || address.equals(other.address));
        }

        private boolean isWildcard() {
            return !address.isUnresolved() && address.getAddress().isAnyLocalAddress();
        }

        @Override
        public String toString() {
            return name + " " + ServerAddress.text(address);
        }
    }

    /**
     * @param starting whether the server may be opening its ports now
     */
    static void check(
            ServerConfig config,
            Optional<OwnerProcess> occupant,
            boolean starting,
            CheckReport report) {
        List<Port> earlier = new ArrayList<>();
        for (Port port : ports(config)) {
            earlier.stream()
                    .filter(port::overlaps)
                    .forEach(other ->
                            report.blocker(
                                    "port-twice",
                                    port + " is also " + other + ".",
                                    "Choose another port."));
            earlier.add(port);
            boolean inUseByServer =
                    starting
                            || occupant.filter(server ->
                                            !server.isZooKeeper()
                                                    || !List.of(HEALTH, CONSOLE)
                                                            .contains(port.name))
                                    .isPresent();
            if (port.address.isUnresolved()
                    || bindError(new InetSocketAddress(port.address.getAddress(), 0)).isPresent()) {
                report.blocker(
                        "port-address",
                        port + " is not an address of this machine.",
                        "Correct the address or myid, or run the check on the server's machine.");
            } else if (!inUseByServer) {
                bindError(port.address)
                        .ifPresent(why ->
                                report.unknown(
                                        "port-taken",
                                        port + " cannot be opened: " + why + ".",
                                        "If the old server has it, run the check as that server's"
                                            + " user, and compare dataDir. Otherwise choose another"
                                            + " port."));
            }
        }
    }

    /** Without the admin port: a server starts without it. */
    private static List<Port> ports(ServerConfig config) {
        List<Port> ports = new ArrayList<>();
        HttpConfig http = config.http();
        if (config.clientPort().isListening()) {
            ports.add(new Port("clientPort", config.clientPort().address()));
        }
        if (config.tls().securePort().isListening()) {
            ports.add(new Port("secureClientPort", config.tls().securePort().address()));
        }
        if (http.health().isListening()) {
            ports.add(new Port(HEALTH, http.health().address()));
        }
        if (http.console().port().isListening()) {
            ports.add(new Port(CONSOLE, http.console().port().address()));
        }
        Stream.concat(
                        Stream.of(http.metrics()),
                        http.secureMetrics().map(HttpConfig.SecurePort::port).stream())
                .filter(HttpPortOptions::isListening)
                .distinct()
                .forEach(port -> ports.add(new Port("the metrics port", port.address())));
        config.ensemble()
                .ifPresent(member -> {
                    for (Member.Endpoint own : member.self().endpoints()) {
                        ports.add(serverPort("the quorum port", own.quorumAddress(), member));
                        ports.add(serverPort("the election port", own.electionAddress(), member));
                    }
                });
        return ports.stream().distinct().toList();
    }

    private static Port serverPort(String name, PeerAddress address, EnsembleConfig member) {
        return new Port(
                name,
                member.ports().listenOnAll()
                        ? new InetSocketAddress(address.port())
                        : new InetSocketAddress(address.host(), address.port()));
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
