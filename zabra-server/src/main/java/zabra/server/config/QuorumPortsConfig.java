package zabra.server.config;

import java.util.Optional;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.network.sasl.QuorumSaslOptions;

/**
 * The two ports for other servers: quorum port and election port.
 *
 * @param listenOnAll listen on every address of the machine, not on the own line's ({@code
 *     quorumListenOnAllIPs})
 * @param bindRetries how often a port that is taken is tried again; 0 for ever ({@code
 *     electionPortBindRetry})
 * @param connectTimeoutMillis how long a connection may take to be made ({@code cnxTimeout})
 * @param handshakeTimeoutMillis how long an election connection may take to identify itself; -1 for
 *     {@code syncLimit} ticks ({@code quorumCnxnTimeoutMs})
 * @param multiAddress a server may have several addresses ({@code multiAddress.enabled})
 * @param tls TLS between servers; empty for plain text ({@code sslQuorum})
 * @param sasl SASL between servers; empty for none ({@code quorum.auth.…})
 * @param failoverTimeoutMillis silence after which a leader is replaced; 0 for {@code syncLimit}
 *     ticks ({@code failover.timeoutMs})
 * @param listedOnly whether only members and announced servers may join ({@code member.admit})
 */
public record QuorumPortsConfig(
        boolean listenOnAll,
        int bindRetries,
        int connectTimeoutMillis,
        int handshakeTimeoutMillis,
        boolean multiAddress,
        Optional<QuorumTlsOptions> tls,
        Optional<QuorumSaslOptions> sasl,
        int failoverTimeoutMillis,
        boolean listedOnly) {

    static final int FAILOVER_TIMEOUT_MILLIS_MIN = 100;

    /** The defaults of all keys. */
    public static final QuorumPortsConfig DEFAULT =
            new QuorumPortsConfig(
                    false,
                    EnsembleKeys.BIND_RETRIES.fallback(),
                    EnsembleKeys.CONNECT_TIMEOUT.fallback(),
                    EnsembleKeys.HANDSHAKE_TIMEOUT.fallback(),
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    EnsembleKeys.FAILOVER_TIMEOUT.fallback(),
                    false);

    QuorumPortsConfig with(
            Optional<QuorumTlsOptions> otherTls,
            Optional<QuorumSaslOptions> otherSasl,
            boolean otherListedOnly) {
        return new QuorumPortsConfig(
                listenOnAll,
                bindRetries,
                connectTimeoutMillis,
                handshakeTimeoutMillis,
                multiAddress,
                otherTls,
                otherSasl,
                failoverTimeoutMillis,
                otherListedOnly);
    }
}
