package zabra.cli.client;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import zabra.client.ZabraClient;
import zabra.json.JsonObject;
import zabra.tools.subtree.LongChildList;

/** Lists a znode's children. */
@Command(name = "ls", description = "Lists a znode's children, sorted, one on each line.")
public final class ListCommand extends ZnodeCommand {
    private String path = "/";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PATH",
            description = "The znode; the root unless set.")
    void path(String word) {
        // Only a word without a leading slash cannot be a znode.
        if (!word.startsWith("/") && ConnectionOptions.isPlace(word)) {
            connection.takeLocal(word);
        } else {
            path = word;
        }
    }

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
        List<String> names = LongChildList.read(client, path).names().stream().sorted().toList();
        if (report.isJson()) {
            report.jsonResult(new JsonObject().put("path", path).put("children", names));
        } else {
            report.printInBlocks();
            names.forEach(report::say);
        }
    }
}
