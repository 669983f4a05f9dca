package zabra.cli.client;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import zabra.client.ZabraClient;
import zabra.json.JsonObject;
import zabra.protocol.ErrorCode;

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
        connection.announce();
        client.create(path, data.getBytes(StandardCharsets.UTF_8)).await();
        report.result(() -> new JsonObject().put("created", path), () -> "Created " + path);
    }

    @Override
    Map<ErrorCode, String> cures() {
        return Map.of(
                ErrorCode.NONODE,
                "Its parent is missing: create the parent first",
                ErrorCode.NODEEXISTS,
                "To replace its data, use zabra set");
    }
}
