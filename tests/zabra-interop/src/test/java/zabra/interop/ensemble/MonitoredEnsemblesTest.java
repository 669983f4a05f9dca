package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.fixtures.OwnPorts;
import zabra.interop.monitoring.Comparison;
import zabra.interop.monitoring.MonitoredServer;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/**
 * The same as {@code MonitoredServersTest} of the roles in an ensemble: server 1 follows, 2 leads
 * and 3 observes, in one ensemble of each product.
 */
final class MonitoredEnsemblesTest {
    private static final List<String> ROLES = List.of("follower", "leader", "observer");

    @TempDir static Path directory;

    private static final List<ZooKeeper> CLIENTS = new ArrayList<>();
    private static Ensemble reference;
    private static Ensemble ours;
    private static int[] adminPorts;

    @BeforeAll
    static void startBoth() throws Exception {
        adminPorts = new int[6];
        for (int i = 0; i < adminPorts.length; i++) {
            adminPorts[i] = OwnPorts.next();
        }
        try (ExecutorService starts = Executors.newFixedThreadPool(2)) {
            CompletableFuture<Ensemble> first =
                    CompletableFuture.supplyAsync(() -> start(ServerKind.REFERENCE, 0), starts);
            CompletableFuture<Ensemble> second =
                    CompletableFuture.supplyAsync(() -> start(ServerKind.ZABRA, 3), starts);
            reference = first.join();
            ours = second.join();
        }
        for (Ensemble ensemble : List.of(reference, ours)) {
            for (Member member : ensemble.members()) {
                CLIENTS.add(MonitoredServer.use(member.port(), "/" + member.id()));
            }
            assertThat(ensemble.members()).extracting(Member::mode).isEqualTo(ROLES);
        }
    }

    private static Ensemble start(ServerKind kind, int firstPort) {
        return Ensemble.startDirect(
                directory.resolve(kind.name()),
                Ensemble.all(kind, 3),
                id -> options(id, adminPorts[firstPort + id - 1]));
    }

    private static ServerOptions options(int id, int adminPort) {
        return Ensemble.quick()
                .unsynced()
                .with("peerType", id == 3 ? "observer" : "participant")
                .with("admin.enableServer", "true")
                .with("admin.serverAddress", "127.0.0.1")
                .with("admin.serverPort", Integer.toString(adminPort));
    }

    @AfterAll
    static void stopBoth() throws Exception {
        for (ZooKeeper client : CLIENTS) {
            client.close();
        }
        reference.close();
        ours.close();
    }

    private static Comparison comparison(String role) {
        int index = ROLES.indexOf(role);
        return new Comparison(monitored(reference, index, 0), monitored(ours, index, 3));
    }

    private static MonitoredServer monitored(Ensemble ensemble, int index, int firstPort) {
        Member member = ensemble.members().get(index);
        return new MonitoredServer(member.port(), adminPorts[firstPort + index], member.pid());
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower", "observer"})
    void wordsHaveTheSameLines(String role) throws Exception {
        comparison(role).words();
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower", "observer"})
    void adminCommandsHaveTheSameFields(String role) throws Exception {
        comparison(role).adminCommands();
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower", "observer"})
    void everyMetricIsHereOrExplained(String role) throws Exception {
        comparison(role).metrics();
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower", "observer"})
    void beansHaveTheSameNamesAndAttributes(String role) throws Exception {
        comparison(role).beans();
    }
}
