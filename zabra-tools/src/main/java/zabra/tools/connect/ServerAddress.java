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
    /** The servers of a configuration whose client address is known. */
    public static List<ServerAddress> of(ServerConfig config) {
        boolean known = port(config) != ClientPortOptions.NONE;
        if (config.ensemble().isEmpty()) {
            if (!known) {
                return List.of();
            }
            String host =
                    (config.clientPort().isListening()
                                    ? config.clientPort()
                                    : config.tls().securePort())
                            .host();
            boolean any = host.isEmpty() || new PeerAddress(host, 0).isWildcard();
            return List.of(
                    new ServerAddress(
                            OptionalLong.empty(),
                            InetSocketAddress.createUnresolved(
                                    any ? "localhost" : host, port(config)),
                            true));
        }
        EnsembleConfig ensemble = config.ensemble().get();
        List<ServerAddress> targets = new ArrayList<>();
        for (Member member : ensemble.membership().members().values()) {
            boolean located =
                    member.sid() == ensemble.sid()
                            || !isUnknown(
                                    member,
                                    ensemble.membership(),
                                    !config.clientPort().isListening());
            if (located && (known || member.hasClientAddress())) {
                targets.add(
                        new ServerAddress(
                                OptionalLong.of(member.sid()),
                                address(member, port(config), !config.clientPort().isListening()),
                                member.sid() == ensemble.sid()));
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
        String place = address.getHostString() + ":" + address.getPort();
        return sid.isPresent() ? "server " + sid.getAsLong() + " (" + place + ")" : place;
    }
}
