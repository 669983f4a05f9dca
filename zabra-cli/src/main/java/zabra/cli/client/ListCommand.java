package zabra.cli.client;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import zabra.client.ZabraClient;

/** Lists a znode's children. */
@Command(
        name = "ls",
        description = "Lists a znode's children, sorted, one on each line.",
        mixinStandardHelpOptions = true)
public final class ListCommand extends ZnodeCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "PATH",
            description = "The znode; the root unless set.")
    private String path = "/";

    @Override
    void run(ZabraClient client) throws InterruptedException {
        client.sync(path);
        client.children(path).await().names().stream().sorted().forEach(this::print);
    }
}
