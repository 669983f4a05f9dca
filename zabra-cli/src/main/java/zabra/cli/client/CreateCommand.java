package zabra.cli.client;

import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import zabra.client.ZabraClient;
import zabra.json.JsonObject;

/** Makes a znode. */
@Command(
        name = "create",
        description = "Creates a persistent znode, open to everybody.",
        footer = {"", "Example:", "  zabra create /hello world"})
public final class CreateCommand extends ZnodeCommand {
    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String path;

    @Parameters(index = "1", arity = "0..1", paramLabel = "DATA", description = "What it holds.")
    private String data = "";

    @Override
    void run(ZabraClient client) throws InterruptedException {
        client.create(path, data.getBytes(StandardCharsets.UTF_8)).await();
        report.result(() -> new JsonObject().put("created", path), () -> "Created " + path);
    }
}
