package zabra.network.sasl;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.peer.port.SaslExchange;
import zabra.protocol.Id;

/** One client's exchange, by a mechanism of the JDK. One thread, except for {@link #proofs}. */
public final class MechanismExchange implements SaslExchange {
    private static final Logger LOG = LoggerFactory.getLogger(MechanismExchange.class);

    private final Supplier<SaslServers> present;
    private final String remoteAddress;
    private final Runnable onOldPassword;
    private Acceptor.Accepting exchange;

    private volatile List<SaslProof> proofs = List.of();

    /**
     * @param present asked for each login, because a reload may come after the client has connected
     * @param onOldPassword runs when {@link #proofs} has got a login with a user's old password
     */
    public MechanismExchange(
            Supplier<SaslServers> present, String remoteAddress, Runnable onOldPassword) {
        this.onOldPassword = onOldPassword;
        this.present = present;
        this.remoteAddress = remoteAddress;
    }

    @Override
    public Answer take(byte[] token) {
        try {
            if (exchange == null) {
                exchange = presentServers().acceptor().begin();
            }
            byte[] answer = exchange.answer(token);
            if (!exchange.isComplete()) {
                return new Challenge(answer);
            }
            List<Id> identities = admit(exchange.proved(), exchange.password());
            end();
            return new Accepted(answer, identities);
        } catch (SaslException | RuntimeException e) {
            end();
            return new Refused(LoginProblem.ofExchange(e), toleratesFailures());
        }
    }

    private SaslServers presentServers() throws SaslException {
        SaslServers now = present.get();
        if (now == null) {
            throw new SaslException("a reload has switched logins off");
        }
        return now;
    }

    private boolean toleratesFailures() {
        SaslServers now = present.get();
        return now != null && now.toleratesFailures();
    }

    /** A client decides how long an exchange takes, so a reload may have come in between. */
    private List<Id> admit(String user, Optional<String> password) throws SaslException {
        SaslServers now = presentServers();
        if (!now.accepts(user, password)) {
            throw new SaslException("a reload has removed or changed the user");
        }
        List<Id> identities = now.identities(user);
        SaslProof proof = new SaslProof(user, identities.getFirst(), password);
        proofs =
                Stream.concat(
                                proofs.stream().filter(earlier -> !earlier.user().equals(user)),
                                Stream.of(proof))
                        .toList();
        boolean isOld = now.hasOldPassword(proof);
        LOG.info(
                "{} logged in by SASL as {}{}",
                remoteAddress,
                proof.identity().id(),
                isOld ? ", with the old password" : "");
        if (isOld) {
            onOldPassword.run();
        }
        return identities;
    }

    /** The last login of each user on this connection. */
    public List<SaslProof> proofs() {
        return proofs;
    }

    private void end() {
        if (exchange != null) {
            exchange.end();
            exchange = null;
        }
    }
}
