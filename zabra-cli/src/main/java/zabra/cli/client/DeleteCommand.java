package zabra.cli.client;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import zabra.client.ZabraClient;

/** Deletes a znode. */
@Command(
        name = "delete",
        description = "Deletes a znode that has no children.",
        mixinStandardHelpOptions = true)
public final class DeleteCommand implements Callable<Integer> {
    @Mixin private ServerOption server;

    @Parameters(paramLabel = "PATH", description = "The znode.")
    private String path;

    @Override
    public Integer call() throws IOException, InterruptedException {
        server.ask(client -> client.delete(path, ZabraClient.ANY_VERSION).await());
        return 0;
    }
}
