package zabra.server.ports;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import zabra.network.sasl.KerberosRefusedException;
import zabra.network.sasl.QuorumLogins;
import zabra.network.sasl.QuorumSaslOptions;
import zabra.network.sasl.SaslOptions;
import zabra.network.sasl.SaslServers;
import zabra.server.config.ServerConfig;
import zabra.server.run.ServerExit;
import zabra.server.run.StartException;

/**
 * The sections of the JAAS file that a server uses.
 *
 * @param clients empty if clients cannot log in by SASL
 * @param servers empty if servers do not log in to each other
 */
public record ServerLogins(Optional<SaslServers> clients, Optional<QuorumLogins> servers) {
    /**
     * Reads the file, and logs in to Kerberos if the file says so.
     *
     * @throws StartException if the file cannot be used, or Kerberos refuses this server
     */
    public static ServerLogins read(ServerConfig config) throws StartException {
        Optional<SaslOptions> clients = config.auth().sasl();
        Optional<QuorumSaslOptions> servers =
                config.ensemble().flatMap(member -> member.ports().sasl());
        try {
            return new ServerLogins(
                    clients.isEmpty()
                            ? Optional.empty()
                            : Optional.ofNullable(SaslServers.start(clients.get())),
                    servers.isEmpty()
                            ? Optional.empty()
                            : Optional.of(QuorumLogins.start(servers.get(), Set::of)));
        } catch (IOException e) {
            // A restart may help if the KDC has refused, for example because of the clock.
            ServerExit exit =
                    e instanceof KerberosRefusedException ? ServerExit.FAILED : ServerExit.INVALID;
            throw new StartException(exit, e.getMessage(), e);
        }
    }

    /** False if this server uses Kerberos, and no KDC answered. */
    public boolean isVerified() {
        return clients.map(SaslServers::isVerified).orElse(true)
                && servers.map(QuorumLogins::isVerified).orElse(true);
    }
}
