package zabra.cli.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import zabra.admin.export.NodeJson;
import zabra.client.ZabraClient;
import zabra.json.JsonObject;

/** Reads a znode. */
@Command(
        name = "get",
        description = {
            "Prints a znode's data.",
            "",
            "It sees all that was written on any server before."
        },
        footer = {"", "Example:", "  zabra get /hello"})
public final class GetCommand extends ZnodeCommand {
    @Parameters(index = "0", paramLabel = "PATH", description = "The znode.")
    private String path;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "zoo.cfg|DATADIR",
            description = "The same as --local.")
    void server(String place) {
        connection.takeLocalOrRefuse(place);
    }

    @Override
    void run(ZabraClient client) throws InterruptedException {
        client.sync(path).await();
        byte[] data = client.get(path).await().data();
        report.result(() -> json(data), () -> data == null ? "" : text(data));
    }

    private String text(byte[] data) {
        String text = new String(data, StandardCharsets.UTF_8);
        if (!Arrays.equals(text.getBytes(StandardCharsets.UTF_8), data)) {
            report.warn(
                    "the data is not UTF-8 text, so this output is not exact. Use --json, or zabra"
                            + " shell get -o FILE");
        }
        return text;
    }

    /** The same fields as the shell's {@code get} has. */
    private JsonObject json(byte[] data) {
        JsonObject json = new JsonObject().put("path", path);
        if (data == null) {
            return json.put("data", null);
        }
        NodeJson.putData(json, data);
        return json;
    }
}
