package zabra.server.serving.ports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import zabra.network.sasl.JaasTypos;
import zabra.network.sasl.KerberosRefusedException;
import zabra.network.sasl.QuorumLogins;
import zabra.network.sasl.QuorumSaslOptions;
import zabra.network.sasl.SaslOptions;
import zabra.network.sasl.SaslServers;
import zabra.server.config.AuthConfig;
import zabra.server.config.ServerConfig;
import zabra.server.config.StartFiles;
import zabra.server.run.ServerExit;
import zabra.server.run.StartException;
import zabra.tree.acl.SaslAuthProvider;

/**
 * The sections of the JAAS file that a server uses.
 *
 * @param clients empty if clients cannot log in by SASL
 * @param servers empty if servers do not log in to each other
 * @param files the checksums of the files that have the logins
 */
public record ServerLogins(
        Optional<SaslServers> clients, Optional<QuorumLogins> servers, Map<Path, String> files) {
    /**
     * Reads the file, and logs in to Kerberos if the file says so.
     *
     * @throws StartException if the file cannot be used, or Kerberos refuses this server
     */
    public static ServerLogins read(ServerConfig config) throws StartException {
        Optional<SaslOptions> clients = config.auth().sasl();
        Optional<QuorumSaslOptions> servers = ofServers(config);
        Map<Path, String> files = StartFiles.logins(config, false);
        try {
            return new ServerLogins(
                    clients.isEmpty()
                            ? Optional.empty()
                            : Optional.ofNullable(SaslServers.start(clients.get())),
                    servers.isEmpty()
                            ? Optional.empty()
                            : Optional.of(QuorumLogins.start(servers.get(), Set::of)),
                    files);
        } catch (IOException e) {
            // A restart may help if the KDC has refused, for example because of the clock.
            ServerExit exit =
                    e instanceof KerberosRefusedException ? ServerExit.FAILED : ServerExit.INVALID;
            throw new StartException(exit, e.getMessage(), e);
        }
    }

    private static Optional<QuorumSaslOptions> ofServers(ServerConfig config) {
        return config.ensemble().flatMap(member -> member.ports().sasl());
    }

    /**
     * Reads the files again if they or their keys have changed. Unchanged logins between servers
     * keep their Kerberos tickets.
     *
     * @param before the configuration of these logins
     */
    public ServerLogins readAgain(ServerConfig before, ServerConfig next) throws IOException {
        if (files.equals(StartFiles.logins(next, false))
                && before.auth().sasl().equals(next.auth().sasl())
                && ofServers(before).equals(ofServers(next))) {
            return this;
        }
        ServerLogins fresh = read(next);
        if (clients.filter(SaslServers::hasUsers).isPresent()
                && fresh.clients.filter(SaslServers::hasUsers).isEmpty()) {
            throw new IOException(
                    next.auth().sasl().orElseThrow().jaasFile()
                            + " has no users any more. Complete the file, or restart the server to"
                            + " switch logins off"
                            + JaasTypos.asCause(next.auth().sasl().orElseThrow().jaasFile()));
        }
        return new ServerLogins(
                fresh.clients,
                servers.filter(own -> own.isSameAs(fresh.servers.orElseThrow()))
                        .or(() -> fresh.servers),
                fresh.files);
    }

    /**
     * Tells what an operator should know about the logins of clients, when a server begins to use
     * them.
     */
    public void describe(ServerConfig config, Consumer<String> notes, Consumer<String> warnings) {
        clients.ifPresent(own -> own.warnings().forEach(warnings));
        config.auth()
                .sasl()
                .map(SaslOptions::jaasFile)
                .ifPresent(file -> JaasTypos.in(file).forEach(warnings));
        config.auth()
                .sasl()
                .filter(_ -> clients.isEmpty())
                .ifPresent(options ->
                        notes.accept(
                                options.jaasFile()
                                        + " has no section "
                                        + options.section()
                                        + ": clients cannot log in by SASL"));
    }

    /** Whether the server requires a SASL login that no client can give. */
    public boolean admitsNobody(AuthConfig auth) {
        return auth.enforceEnabled()
                && auth.enforceSchemes().stream().allMatch(SaslAuthProvider.SCHEME::equals)
                && clients.filter(SaslServers::hasUsers).isEmpty();
    }

    /** False if this server uses Kerberos, and no KDC answered. */
    public boolean isVerified() {
        return clients.map(SaslServers::isVerified).orElse(true)
                && servers.map(QuorumLogins::isVerified).orElse(true);
    }
}
