package zabra.interop.monitoring;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;

/** What monitors see of a single server of Zabra has the shape that they know from ZooKeeper. */
final class MonitoredServersTest {
    @TempDir static Path directory;

    private static final List<ServerProcess> PROCESSES = new ArrayList<>();
    private static final List<ZooKeeper> CLIENTS = new ArrayList<>();
    private static Comparison comparison;

    @BeforeAll
    static void startBoth() throws Exception {
        comparison = new Comparison(start(ServerKind.REFERENCE), start(ServerKind.ZABRA));
    }

    private static MonitoredServer start(ServerKind kind) throws Exception {
        int adminPort = OwnPorts.next();
        ServerProcess process =
                ServerProcess.start(
                        kind,
                        directory.resolve(kind.name()),
                        ServerOptions.defaults()
                                .unsynced()
                                .with("admin.enableServer", "true")
                                .with("admin.serverAddress", "127.0.0.1")
                                .with("admin.serverPort", Integer.toString(adminPort)));
        PROCESSES.add(process);
        CLIENTS.add(MonitoredServer.use(process.port(), "/a"));
        return new MonitoredServer(process.port(), adminPort, process.pid());
    }

    @AfterAll
    static void stopBoth() throws Exception {
        for (ZooKeeper client : CLIENTS) {
            client.close();
        }
        PROCESSES.forEach(ServerProcess::close);
    }

    @Test
    void wordsHaveTheSameLines() throws IOException {
        comparison.words();
    }

    @Test
    void adminCommandsHaveTheSameFields() throws IOException {
        comparison.adminCommands();
    }

    @Test
    void everyMetricIsHereOrExplained() throws IOException {
        comparison.metrics();
    }

    @Test
    void beansHaveTheSameNamesAndAttributes() throws Exception {
        comparison.beans();
    }
}
