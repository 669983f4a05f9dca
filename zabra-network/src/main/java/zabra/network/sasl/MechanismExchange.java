package zabra.network.sasl;

import java.util.List;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.peer.port.SaslExchange;
import zabra.protocol.Id;

/** One client's exchange, by a mechanism of the JDK. One thread. */
final class MechanismExchange implements SaslExchange {
    private static final Logger LOG = LoggerFactory.getLogger(MechanismExchange.class);

    private final SaslServers servers;
    private final String remoteAddress;
    private Acceptor.Accepting exchange;

    MechanismExchange(SaslServers servers, String remoteAddress) {
        this.servers = servers;
        this.remoteAddress = remoteAddress;
    }

    @Override
    public Answer take(byte[] token) {
        try {
            if (exchange == null) {
                exchange = servers.acceptor().begin();
            }
            byte[] answer = exchange.answer(token);
            if (!exchange.isComplete()) {
                return new Challenge(answer);
            }
            List<Id> identities = servers.identities(exchange.proved());
            end();
            LOG.info("{} logged in by SASL as {}", remoteAddress, identities.getFirst().id());
            return new Accepted(answer, identities);
        } catch (SaslException | RuntimeException e) {
            end();
            return new Refused(LoginProblem.ofExchange(e), servers.toleratesFailures());
        }
    }

    private void end() {
        if (exchange != null) {
            exchange.end();
            exchange = null;
        }
    }
}
