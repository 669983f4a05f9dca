package zabra.cli.client;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import zabra.client.ZabraClient;
import zabra.json.JsonObject;
import zabra.protocol.ErrorCode;

/** Deletes a znode. */
@Command(name = "delete", description = "Deletes a znode that has no children.")
public final class DeleteCommand extends ZnodeCommand {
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
        connection.announce();
        client.delete(path, ZabraClient.ANY_VERSION).await();
        report.jsonResult(new JsonObject().put("deleted", path));
    }

    @Override
    Map<ErrorCode, String> cures() {
        return Map.of(
                ErrorCode.NOTEMPTY,
                "Delete the children first. In zabra shell, deleteall deletes a whole subtree");
    }
}
