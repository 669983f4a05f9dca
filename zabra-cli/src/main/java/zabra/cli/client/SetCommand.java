package zabra.cli.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import zabra.client.ZabraClient;

/** Writes a znode. */
@Command(
        name = "set",
        description = "Replaces a znode's data.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  zabra set /hello everybody"})
public final class SetCommand implements Callable<Integer> {
    @Mixin private ServerOption server;

    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String path;

    @Parameters(index = "1", paramLabel = "DATA", description = "What it is to hold.")
    private String data;

    @Override
    public Integer call() throws IOException, InterruptedException {
        byte[] bytes = data.getBytes(StandardCharsets.UTF_8);
        server.ask(client -> client.set(path, bytes, ZabraClient.ANY_VERSION).await());
        return 0;
    }
}
