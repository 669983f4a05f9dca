package zabra.network.sasl;

import java.io.IOException;
import java.util.Optional;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.slf4j.LoggerFactory;

/**
 * What a section of the JAAS file lets others log in with: their passwords, or tickets for this
 * server. Thread-safe.
 */
final class Acceptor {
    private final Passwords passwords;

    /** Null where users have passwords. */
    private final KerberosLogin kerberos;

    private final Digest digest;

    /** The names that both sides of a DIGEST-MD5 exchange must agree on. */
    record Digest(String protocol, String server) {}

    private Acceptor(Passwords passwords, KerberosLogin kerberos, Digest digest) {
        this.passwords = passwords;
        this.kerberos = kerberos;
        this.digest = digest;
    }

    /**
     * @throws IOException where Kerberos refuses this server
     */
    static Acceptor byKerberos(JaasSection section) throws IOException {
        return new Acceptor(Passwords.NONE, KerberosLogin.of(section), null);
    }

    static Acceptor byPasswords(Passwords passwords, Digest digest) {
        return new Acceptor(passwords, null, digest);
    }

    boolean isVerified() {
        return kerberos == null || kerberos.isVerified();
    }

    boolean hasUsers() {
        return kerberos != null || !passwords.present().isEmpty();
    }

    /** Empty with Kerberos. */
    Passwords passwords() {
        return passwords;
    }

    boolean isKerberos() {
        return kerberos != null;
    }

    /** Begins the exchange of somebody who logs in. */
    Accepting begin() throws SaslException {
        ServerCallbacks callbacks = new ServerCallbacks(passwords);
        return new Accepting(this, newServer(callbacks), callbacks);
    }

    private SaslServer newServer(ServerCallbacks callbacks) throws SaslException {
        if (kerberos == null) {
            return Sasl.createSaslServer(
                    "DIGEST-MD5", digest.protocol(), digest.server(), null, callbacks);
        }
        PrincipalName own = kerberos.principal();
        // The keytab says for whom the tickets must be. The JDK would ask DNS for a host that is
        // named here, and all clients of an event loop would wait for the answer.
        return kerberos.as(
                () -> Sasl.createSaslServer("GSSAPI", own.name(), null, null, callbacks));
    }

    /** One exchange. One thread at a time. */
    static final class Accepting {
        private final Acceptor acceptor;
        private final SaslServer server;
        private final ServerCallbacks callbacks;

        private Accepting(Acceptor acceptor, SaslServer server, ServerCallbacks callbacks) {
            this.acceptor = acceptor;
            this.server = server;
            this.callbacks = callbacks;
        }

        /**
         * @return null where the mechanism has nothing more to say
         */
        byte[] answer(byte[] token) throws SaslException {
            callbacks.setToken(token);
            return acceptor.kerberos == null
                    ? server.evaluateResponse(token)
                    : acceptor.kerberos.as(() -> server.evaluateResponse(token));
        }

        boolean isComplete() {
            return server.isComplete();
        }

        /** Who the other side is, once the exchange is complete. */
        String proved() {
            return callbacks.proved();
        }

        /** The password of a complete exchange; empty with Kerberos. */
        Optional<String> password() {
            return callbacks.password();
        }

        void end() {
            try {
                server.dispose();
            } catch (SaslException e) {
                LoggerFactory.getLogger(Acceptor.class).debug("Disposing of an exchange", e);
            }
        }
    }
}
