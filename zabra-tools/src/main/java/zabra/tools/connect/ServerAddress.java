package zabra.tools.connect;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import zabra.admin.survey.ClientAddresses;
import zabra.consensus.quorum.Member;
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
            boolean located = own || !ClientAddresses.isUnknown(member, ensemble.membership(), tls);
            if (located && (known || member.hasClientAddress())) {
                InetSocketAddress named = ClientAddresses.of(member, port(config), tls);
                targets.add(
                        new ServerAddress(
                                OptionalLong.of(member.sid()),
                                own ? listening(config).orElse(named) : named,
                                own));
            }
        }
        return targets;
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

    private static int port(ServerConfig config) {
        return config.clientPort().isListening()
                ? config.clientPort().port()
                : config.tls().securePort().port();
    }

    @Override
    public String toString() {
        String place = ClientAddresses.text(address);
        return sid.isPresent() ? "server " + sid.getAsLong() + " (" + place + ")" : place;
    }
}
