package zabra.cli.client;

import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import zabra.client.ClientException;
import zabra.client.ConnectString;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.tools.connect.Credential;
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

    @Mixin private TlsOption tls;

    @Mixin private AuthOptions auth;

    /** What a command does in its session. */
    public interface Work<T> {
        T run(ZabraClient client) throws IOException, InterruptedException;
    }

    public String servers() {
        return servers.toString();
    }

    /** Opens a session, does the work, and closes the session. */
    public <T> T run(Work<T> work) throws IOException, InterruptedException {
        refuseChroot();
        try (ZabraClient client =
                tls.settings(auth.properties()).connector().client(servers, TIMEOUT).connect()) {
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
            case NOAUTH -> ". Use --auth-file with the owner or the super user";
            case SESSIONCLOSEDREQUIRESASLAUTH ->
                    ". The server requires a login. For SASL, set"
                            + " CLIENT_JVMFLAGS=-Djava.security.auth.login.config=FILE";
            default -> "";
        };
    }

    /** Prepares a session with each member of the ensemble. */
    public Servers allServers() throws IOException {
        refuseChroot();
        return new Servers(
                servers.servers(), tls.settings(auth.properties()).connector(), auth.credentials());
    }

    private void refuseChroot() throws IOException {
        if (servers.toString().contains("/")) {
            throw new IOException("remove the path from --server, and use full paths of znodes");
        }
    }
}
