package zabra.server.serving.ensemble;

import java.util.List;
import java.util.Optional;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.sasl.QuorumSaslOptions;
import zabra.network.tls.ClientAuth;
import zabra.peer.network.JoinRule;
import zabra.server.config.ConfigException;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.QuorumPortsConfig;
import zabra.server.config.ServerConfig;

/** Says which servers a configuration lets join. */
public final class JoinSettings {
    private JoinSettings() {}

    /**
     * A server that joins gets the whole tree. So without {@code member.admit}, a required login of
     * the clients also closes the quorum port, unless the servers log in to each other. TLS is not
     * enough, because one authority often signs the applications' certificates, too.
     */
    public static JoinRule rule(ServerConfig config) {
        if (config.ensemble().isEmpty()) {
            return JoinRule.ANY;
        }
        QuorumPortsConfig ports = config.ensemble().get().ports();
        if (ports.listedOnly()) {
            return JoinRule.LISTED_ADDRESSES;
        }
        boolean chosen = config.origin().hasMemberAdmit();
        return config.auth().enforceEnabled() && !chosen && !requiresLogin(ports)
                ? JoinRule.LISTED_NUMBERS
                : JoinRule.ANY;
    }

    /** Whether another server needs a password or a Kerberos ticket. */
    public static boolean requiresLogin(QuorumPortsConfig ports) {
        return ports.sasl().filter(QuorumSaslOptions::demands).isPresent();
    }

    /** Whether another server needs a certificate or a login. */
    public static boolean requiresProof(QuorumPortsConfig ports) {
        return requiresLogin(ports)
                || ports.tls()
                        .filter(tls ->
                                !tls.accepts().takesPlain()
                                        && tls.options().clientAuth() == ClientAuth.NEED)
                        .isPresent();
    }

    /** The servers that the file names, and that become members with the next start. */
    public static List<Member> futureMembers(ServerConfig file, ServerConfig running) {
        if (file.ensemble().isEmpty() || running.ensemble().isEmpty()) {
            return List.of();
        }
        EnsembleConfig own = running.ensemble().get();
        Membership lines = file.ensemble().get().membership();
        // Stored members have another version, and override the lines.
        if (own.reconfiguration() || lines.version() != own.membership().version()) {
            return List.of();
        }
        return lines.members().values().stream()
                .filter(server -> !own.membership().members().containsKey(server.sid()))
                .toList();
    }

    /** Reads the file again. Empty if that fails, because somebody may still be writing. */
    static Optional<List<Member>> readFutureMembers(ServerConfig running) {

        try {
            return running.origin().isRepeatable()
                    ? Optional.of(futureMembers(running.origin().readAgain().config(), running))
                    : Optional.empty();
        } catch (ConfigException e) {
            return Optional.empty();
        }
    }
}
