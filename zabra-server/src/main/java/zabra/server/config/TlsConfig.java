package zabra.server.config;

import java.util.Optional;
import zabra.network.client.ClientPortOptions;
import zabra.network.tls.PortMode;
import zabra.network.tls.TlsOptions;

/**
 * The TLS settings of the client and HTTP ports.
 *
 * @param clientPort the mode of {@code clientPort}
 * @param securePort for TLS alone ({@code secureClientPort})
 * @param handshakesMax how many may be under way at a time; 0 or less for any number
 * @param clients empty if no port for clients does TLS
 * @param pages the mode of the health and metrics ports
 * @param readers their TLS options; empty without TLS
 */
public record TlsConfig(
        PortMode clientPort,
        ClientPortOptions securePort,
        int handshakesMax,
        Optional<TlsOptions> clients,
        PortMode pages,
        Optional<TlsOptions> readers) {
    public static final TlsConfig OFF =
            new TlsConfig(
                    PortMode.PLAIN,
                    new ClientPortOptions(ClientPortOptions.NONE, "", -1),
                    0,
                    Optional.empty(),
                    PortMode.PLAIN,
                    Optional.empty());
}
