package zabra.cli.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.server.config.ServerConfig;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.Credential;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.LocalTarget;
import zabra.tools.connect.ServerAddress;
import zabra.tools.data.DataLocation;
import zabra.tools.load.Servers;

/** The options of a command that works in one long session. */
public final class EnsembleOptions {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Option(
            names = {"-s", "--server"},
            paramLabel = "HOST:PORT",
            defaultValue = "localhost:2181",
            converter = ServerOption.Servers.class,
            description = "One server of the ensemble, or more with commas (localhost:2181).")
    private ConnectString servers;

    @Mixin private LocalOption local;

    @Mixin private TlsOption tls;

    @Mixin private AuthOptions auth;

    /** What a command does in its session. */
    public interface Work<T> {
        T run(ZabraClient client) throws IOException, InterruptedException;
    }

    /** See {@link LocalOption#take}. */
    public void takeLocal(String argument) {
        local.take(argument);
    }

    /** Names the servers for the user. */
    public String servers() {
        return local.location().map(at -> "the server of " + at.place()).orElse(servers.toString());
    }

    /** Opens a session, does the work, and closes the session. */
    public <T> T run(Work<T> work) throws IOException, InterruptedException {
        refuseChroot();
        try (ZabraClient client =
                local.connect(servers, tls.settings(auth.properties()), TIMEOUT)) {
            for (Credential credential : auth.credentials()) {
                credential.addTo(client).await();
            }
            return work.run(client);
        } catch (ClientException e) {
            throw new IOException(e.getMessage() + advice(e.code()), e);
        }
    }

    private static String advice(ErrorCode code) {
        return switch (code) {
            case NOAUTH -> ". Use --auth-file with the owner or the super user, or --local";
            case SESSIONCLOSEDREQUIRESASLAUTH ->
                    ". The server requires a login. For SASL, set"
                            + " CLIENT_JVMFLAGS=-Djava.security.auth.login.config=FILE";
            default -> "";
        };
    }

    /** Prepares a session with each member of the ensemble. */
    public Servers allServers() throws IOException, InterruptedException {
        refuseChroot();
        return new Servers(endpoints());
    }

    /** How to reach the members. A local server's zoo.cfg supplies what the options do not say. */
    public Endpoints endpoints() throws IOException, InterruptedException {
        Optional<LocalTarget> target = local.target();
        ClientSettings settings = tls.settings(auth.properties());
        if (target.isEmpty() || local.hasServers()) {
            return new Endpoints(
                    servers.servers(), settings.connector(), auth.credentials(), target);
        }
        DataLocation location = local.location().orElseThrow();
        List<Credential> credentials = auth.credentials();
        try {
            if (location.isConfigured()) {
                ServerConfig config = location.config();
                List<InetSocketAddress> own =
                        ServerAddress.of(config).stream()
                                .filter(ServerAddress::isOwn)
                                .map(ServerAddress::address)
                                .toList();
                return new Endpoints(own, settings.connector(config), credentials, target);
            }
        } catch (IOException e) {
            // The server may have got more settings elsewhere. Only other members need them.
        }
        return new Endpoints(List.of(), settings.connector(), credentials, target);
    }

    private void refuseChroot() throws IOException {
        if (servers.toString().contains("/")) {
            throw new IOException("remove the path from --server, and use full paths of znodes");
        }
    }
}
