package zabra.server.administration.reload;

import java.util.Optional;
import zabra.network.quorum.QuorumTlsOptions;
import zabra.network.sasl.QuorumSaslOptions;
import zabra.server.config.ServerConfig;

/**
 * Which protections a server uses when it connects to other servers, and which it requires of them.
 */
record LinkModes(
        boolean usesTls,
        boolean takesTls,
        boolean requiresTls,
        boolean logsIn,
        boolean requiresLogin,
        boolean listedOnly) {

    static LinkModes of(ServerConfig config) {
        Optional<QuorumTlsOptions> tls = config.ensemble().flatMap(own -> own.ports().tls());
        Optional<QuorumSaslOptions> sasl = config.ensemble().flatMap(own -> own.ports().sasl());
        return new LinkModes(
                tls.filter(QuorumTlsOptions::calls).isPresent(),
                tls.filter(modes -> modes.accepts().takesTls()).isPresent(),
                tls.filter(modes -> !modes.accepts().takesPlain()).isPresent(),
                sasl.filter(QuorumSaslOptions::proves).isPresent(),
                sasl.filter(QuorumSaslOptions::demands).isPresent(),
                config.ensemble().filter(own -> own.ports().listedOnly()).isPresent());
    }

    /** Whether the server must replace the connections that it has opened before. */
    boolean connectsOtherwiseThan(LinkModes before) {
        return usesTls != before.usesTls || logsIn != before.logsIn;
    }
}
