package zabra.cli.client;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Mixin;
import zabra.cli.terminal.Subcommand;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;

/** A command that opens a session, reads or changes one znode, and closes the session. */
abstract class ZnodeCommand extends Subcommand {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

    /** A last word that may be data without its quotes must not choose a server. */
    @Mixin
    final ConnectionOptions connection =
            ConnectionOptions.without(ConnectionOptions.LOCAL_ARGUMENT);

    abstract void run(ZabraClient client) throws InterruptedException;

    /** What to do after a refusal that means something special for this command. */
    Map<ErrorCode, String> cures() {
        return Map.of();
    }

    @Override
    protected final int run() throws IOException, InterruptedException {
        return new Connections(connection)
                .run(
                        SESSION_TIMEOUT,
                        client -> {
                            try {
                                run(client);
                            } catch (ClientException e) {
                                String cure = cures().get(e.code());
                                if (cure == null) {
                                    throw e;
                                }
                                throw new IOException(e.getMessage() + ". " + cure, e);
                            }
                            return 0;
                        });
    }
}
