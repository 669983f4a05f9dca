package zabra.cli.client;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import zabra.client.ZabraClient;
import zabra.json.JsonObject;
import zabra.protocol.ErrorCode;

/** Writes a znode. */
@Command(
        name = "set",
        description = "Replaces a znode's data.",
        footer = {"", "Example:", "  zabra set /hello everybody"})
public final class SetCommand extends ZnodeCommand {
    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String path;

    @Parameters(index = "1", paramLabel = "DATA", description = "What it is to hold.")
    private String data;

    @Override
    void run(ZabraClient client) throws InterruptedException {
        connection.announce();
        client.set(path, data.getBytes(StandardCharsets.UTF_8), ZabraClient.ANY_VERSION).await();
        report.jsonResult(new JsonObject().put("path", path));
    }

    @Override
    Map<ErrorCode, String> cures() {
        return Map.of(ErrorCode.NONODE, "To create it, use zabra create");
    }
}
