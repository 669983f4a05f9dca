package zabra.cli.client;

import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import zabra.client.ZabraClient;

/** Reads a znode. */
@Command(
        name = "get",
        description = "Prints a znode's data, with all that was written anywhere before.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  zabra get /hello"})
public final class GetCommand extends ZnodeCommand {
    @Parameters(paramLabel = "PATH", description = "The znode.")
    private String path;

    @Override
    void run(ZabraClient client) throws InterruptedException {
        client.sync(path);
        byte[] data = client.get(path).await().data();
        print(data == null ? "" : new String(data, StandardCharsets.UTF_8));
    }
}
