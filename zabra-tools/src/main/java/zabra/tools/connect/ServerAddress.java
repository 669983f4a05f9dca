package zabra.tools.connect;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.client.ClientPortOptions;
import zabra.protocol.quorum.PeerAddress;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;

/**
 * The client address of a server.
 *
 * @param sid its id; empty if only the address is known
 * @param isOwn whether the checked zoo.cfg belongs to this server
 */
public record ServerAddress(OptionalLong sid, InetSocketAddress address, boolean isOwn) {
    public static ServerAddress of(InetSocketAddress address) {
        return new ServerAddress(OptionalLong.empty(), address, false);
    }

    /** The servers of a configuration whose client address is known. */
    public static List<ServerAddress> of(ServerConfig config) {
        boolean known = port(config) != ClientPortOptions.NONE;
        if (config.ensemble().isEmpty()) {
            if (!known) {
                return List.of();
            }
            return List.of(
                    new ServerAddress(
                            OptionalLong.empty(),
                            listening(config)
                                    .orElse(
                                            InetSocketAddress.createUnresolved(
                                                    "localhost", port(config))),
                            true));
        }
        EnsembleConfig ensemble = config.ensemble().get();
        List<ServerAddress> targets = new ArrayList<>();
        for (Member member : ensemble.membership().members().values()) {
            boolean own = member.sid() == ensemble.sid();
            boolean tls = !config.clientPort().isListening();
            boolean located = own || !isUnknown(member, ensemble.membership(), tls);
            if (located && (known || member.hasClientAddress())) {
                InetSocketAddress named = address(member, port(config), tls);
                targets.add(
                        new ServerAddress(
                                OptionalLong.of(member.sid()),
                                own ? listening(config).orElse(named) : named,
                                own));
            }
        }
        return targets;
    }

    /**
     * Whether a member's line has a wildcard instead of its host. A wildcard means this machine
     * only if no line names another one.
     */
    public static boolean lacksHost(Member member, Membership all) {
        return member.endpoints().getFirst().quorumAddress().isWildcard()
                && all.members().values().stream()
                        .map(each -> each.endpoints().getFirst().quorumAddress())
                        .anyMatch(at -> !at.isWildcard() && !at.isLoopback());
    }

    /**
     * Whether the client address of a member is unknown. Its wildcard would lead to this machine.
     */
    public static boolean isUnknown(Member member, Membership all, boolean tls) {
        return lacksHost(member, all)
                && new PeerAddress(address(member, 0, tls).getHostString(), 0).isWildcard();
    }

    /** The address on which the server listens; empty if it listens on all or on none. */
    private static Optional<InetSocketAddress> listening(ServerConfig config) {
        ClientPortOptions port =
                config.clientPort().isListening() ? config.clientPort() : config.tls().securePort();
        return !port.isListening()
                        || port.host().isEmpty()
                        || new PeerAddress(port.host(), 0).isWildcard()
                ? Optional.empty()
                : Optional.of(InetSocketAddress.createUnresolved(port.host(), port.port()));
    }

    /** {@code HOST:PORT}, with brackets around an IPv6 address. */
    public static String text(InetSocketAddress address) {
        String host = address.getHostString();
        return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host)
                + ":"
                + address.getPort();
    }

    private static int port(ServerConfig config) {
        return config.clientPort().isListening()
                ? config.clientPort().port()
                : config.tls().securePort().port();
    }

    /**
     * Where clients reach a member.
     *
     * @param otherwise the port to use if its server line has none
     * @param tls whether to prefer its TLS port
     */
    public static InetSocketAddress address(Member member, int otherwise, boolean tls) {
        Optional<PeerAddress> named =
                tls
                        ? member.secureClient().or(member::client)
                        : member.client().or(member::secureClient);
        String host =
                named.filter(at -> !at.isWildcard())
                        .map(PeerAddress::host)
                        .orElse(member.endpoints().getFirst().host());
        return InetSocketAddress.createUnresolved(
                host, named.map(PeerAddress::port).orElse(otherwise));
    }

    @Override
    public String toString() {
        String place = text(address);
        return sid.isPresent() ? "server " + sid.getAsLong() + " (" + place + ")" : place;
    }
}
