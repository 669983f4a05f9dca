package zabra.cli.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import zabra.bench.load.CannedServer;
import zabra.cli.terminal.Failure;
import zabra.cli.terminal.Subcommand;
import zabra.json.JsonObject;

/** {@code zabra bench limit}: serves canned replies until it is killed. */
@Command(
        name = "limit",
        description = {
            "Serves canned replies, to find the limit of this machine.",
            "",
            "It uses one thread. Load it with 'zabra bench' and compare."
        })
final class LimitCommand extends Subcommand {
    @Option(names = "--port", description = "The port, or 0 for any free one (${DEFAULT-VALUE}).")
    private int port = 2181;

    @Option(names = "--size", description = "Bytes of data in every znode (${DEFAULT-VALUE}).")
    private int size = 100;

    @Option(names = "--children", description = "Children of every znode (${DEFAULT-VALUE}).")
    private int children = 10;

    @Option(
            names = "--log",
            paramLabel = "FILE",
            description = "Make each write durable in this file, a batch per sync; overwritten.")
    private Path log;

    @Override
    protected int run() {

        try (CannedServer server =
                CannedServer.open(new InetSocketAddress("localhost", port), size, children, log)) {
            String address = "localhost:" + server.port();
            report.result(
                    () -> new JsonObject().put("server", address),
                    () -> "serving canned replies on " + address);
            server.run();
            return 0;
        } catch (IOException e) {
            return fail("zabra bench limit: ", Failure.failed(e.getMessage()), 1);
        }
    }
}
