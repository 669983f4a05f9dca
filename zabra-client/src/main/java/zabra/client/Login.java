package zabra.client;

import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.Callable;
import javax.security.auth.Subject;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/** Logs a client in by SASL, on each new connection. */
@FunctionalInterface
public interface Login {
    /**
     * Starts a login. It runs on a thread of its own, and may wait for the network.
     *
     * @param server has the host name of the connect string
     */
    SaslClient begin(InetSocketAddress server) throws SaslException;

    /** Logs in with a password, by DIGEST-MD5. */
    static Login digest(String user, String password) {
        Objects.requireNonNull(user, "user");
        Objects.requireNonNull(password, "password");
        return server -> SaslClients.digest(user, password);
    }

    /**
     * Logs in by Kerberos.
     *
     * @param subject supplies a subject with a valid ticket for each connection, for example from a
     *     {@link javax.security.auth.login.LoginContext}
     * @param service the first part of the servers' principals, usually {@code zookeeper}
     */
    static Login kerberos(Callable<Subject> subject, String service) {
        return server -> SaslClients.kerberos(subject, service, server.getHostString());
    }
}
