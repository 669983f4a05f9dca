package zabra.network.sasl;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/**
 * How a client, or a server that connects to another one, logs in: with the password or the
 * Kerberos key of a section of a JAAS file. Thread-safe.
 */
public final class SaslLogin {
    private final JaasSection section;
    private final Acceptor.Digest digest;

    /** Its ticket; null where it has a password. */
    private final KerberosLogin kerberos;

    private SaslLogin(JaasSection section, Acceptor.Digest digest, KerberosLogin kerberos) {
        this.section = section;
        this.digest = digest;
        this.kerberos = kerberos;
    }

    /**
     * Logs in to Kerberos where the section says so.
     *
     * @param digest what those with a password are asked by
     * @throws IOException where Kerberos refuses it
     */
    static SaslLogin ofServer(JaasSection section, Acceptor.Digest digest) throws IOException {
        return new SaslLogin(
                section, digest, section.isKerberos() ? KerberosLogin.of(section) : null);
    }

    /**
     * That of a client.
     *
     * @return empty where the file has no such section
     * @throws IOException where the file cannot be read, or Kerberos refuses the client
     */
    public static Optional<SaslLogin> ofClient(Path jaasFile, String section) throws IOException {
        JaasSection found = JaasSection.read(jaasFile, section);
        if (found == null) {
            return Optional.empty();
        }
        KerberosLogin kerberos = found.isKerberos() ? KerberosLogin.ofClient(found) : null;
        return Optional.of(new SaslLogin(found, SaslServers.DIGEST, kerberos));
    }

    /**
     * Begins to log in to the principal with the server's real name. If the KDC does not know that
     * principal, the given host name is used. May wait for the network.
     *
     * @param service gives the principal for a host name
     */
    public SaslClient beginByCanonicalName(UnaryOperator<String> service, InetSocketAddress server)
            throws SaslException {
        String given = service.apply(server.getHostString());
        String real = kerberos == null ? given : service.apply(CanonicalName.of(server));
        return begin(real.equals(given) || isKnown(real) ? real : given);
    }

    /** Asks for the ticket. The JDK keeps it for the login that follows. */
    private boolean isKnown(String service) throws SaslException {
        SaslClient trial = begin(service);
        try {
            trial.evaluateChallenge(new byte[0]);
            return true;
        } catch (SaslException e) {
            if (LoginProblem.isUnknownService(e)) {
                return false;
            }
            throw e;
        } finally {
            trial.dispose();
        }
    }

    /**
     * Begins to log in. May wait for the network.
     *
     * @param service the server's principal, {@code NAME/HOST}; only Kerberos asks for it
     */
    public SaslClient begin(String service) throws SaslException {
        if (kerberos == null) {
            return byPassword(digest, section.option("username"), section.option("password"));
        }
        kerberos.renew();
        PrincipalName asked = PrincipalName.service(service);
        String own = kerberos.principal().toString();
        return new TicketClient(
                service,
                kerberos,
                kerberos.as(() ->
                        Sasl.createSaslClient(
                                new String[] {"GSSAPI"},
                                own,
                                asked.name(),
                                asked.host(),
                                null,
                                null)));
    }

    /** Begins the login of a client that has a password, and no JAAS file. */
    public static SaslClient byPassword(String user, String password) throws SaslException {
        return byPassword(SaslServers.DIGEST, user, password);
    }

    private static SaslClient byPassword(Acceptor.Digest digest, String user, String password)
            throws SaslException {
        return Sasl.createSaslClient(
                new String[] {"DIGEST-MD5"},
                user,
                digest.protocol(),
                digest.server(),
                null,
                callbacks -> answer(callbacks, user, password));
    }

    boolean isVerified() {
        return kerberos == null || kerberos.isVerified();
    }

    private static void answer(Callback[] callbacks, String user, String password)
            throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            switch (callback) {
                case NameCallback name -> name.setName(user);
                case PasswordCallback secret -> secret.setPassword(password.toCharArray());
                case RealmCallback realm -> realm.setText(realm.getDefaultText());
                default -> throw new UnsupportedCallbackException(callback);
            }
        }
    }

    /** Answers with the ticket of a login. */
    private record TicketClient(String service, KerberosLogin login, SaslClient client)
            implements SaslClient {
        @Override
        public byte[] evaluateChallenge(byte[] challenge) throws SaslException {
            try {
                return login.as(() -> client.evaluateChallenge(challenge));
            } catch (SaslException e) {
                // The JDK's own message is only "GSS initiate failed".
                throw new SaslException(
                        "cannot log in to " + service + ": " + LoginProblem.ofOwnLogin(e), e);
            }
        }

        @Override
        public String getMechanismName() {
            return client.getMechanismName();
        }

        @Override
        public boolean hasInitialResponse() {
            return client.hasInitialResponse();
        }

        @Override
        public boolean isComplete() {
            return client.isComplete();
        }

        @Override
        public byte[] unwrap(byte[] incoming, int offset, int length) throws SaslException {
            return client.unwrap(incoming, offset, length);
        }

        @Override
        public byte[] wrap(byte[] outgoing, int offset, int length) throws SaslException {
            return client.wrap(outgoing, offset, length);
        }

        @Override
        public Object getNegotiatedProperty(String name) {
            return client.getNegotiatedProperty(name);
        }

        @Override
        public void dispose() throws SaslException {
            client.dispose();
        }
    }
}
