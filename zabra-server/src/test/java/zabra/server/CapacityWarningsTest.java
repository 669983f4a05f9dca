package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.network.client.ClientPortOptions;
import zabra.protocol.OpCode;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

/** A client grows towards each limit of a running server, and then removes the cause. */
@Timeout(120)
final class CapacityWarningsTest {
    private static final int EPHEMERAL = 1;
    private static final int ANY_WATCH = 3;

    @TempDir private Path directory;
    private ZabraServer server;
    private WireClient client;

    @BeforeEach
    void start() throws Exception {
        ServerConfig config =
                ConfigReader.of(Map.of(), new Properties())
                        .read(
                                null,
                                List.of(
                                        "dataDir=" + directory,
                                        "clientPort=2181",
                                        "admin.enableServer=false",
                                        "forceSync=no",
                                        "preAllocSize=64",
                                        "memory.budgetBytes=" + (32 << 20),
                                        "load.administrators=ip:127.0.0.1",
                                        "4lw.commands.whitelist=mntr"))
                        .config();
        server =
                ZabraServer.start(
                        config.withClientPort(
                                ServerConfig.standalone(directory, ClientPortOptions.ANY_FREE)
                                        .clientPort()),
                        ServerEnvironment.system().withJmx(false));
        client = WireClient.open(server.clientPort());
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        server.close();
    }

    @Test
    void aZnodeWarnsFromExactlyEightyPercent() throws IOException {
        client.create("/large", "x".repeat(838_859));
        assertThat(subjects("znodeSize", false)).containsExactly("/large");

        set("/large", 838_860);
        assertThat(subjects("znodeSize", true)).containsExactly("/large");
        try (WireClient operator = new WireClient(server.clientPort())) {
            operator.send("mntr");
            assertThat(operator.readAll()).contains("zk_znode_size_capacity_used_ratio\t0.8\n");
        }

        set("/large", 10);
        assertThat(subjects("znodeSize", true)).isEmpty();
    }

    @Test
    void aListOfChildrenWarnsAgainstTheClientsBuffer() throws IOException {
        client.create("/queue", 0);
        warnsAtStep(
                9,
                "childList",
                "/queue",
                i -> client.create("/queue" + longName(i), 0),
                i -> delete("/queue" + longName(i)));
    }

    @Test
    void ephemeralsWarnAgainstTheClosingTransaction() throws IOException {
        warnsAtStep(
                17,
                "sessionEphemerals",
                session(),
                i -> client.create(longName(i), EPHEMERAL),
                i -> delete(longName(i)));
    }

    @Test
    void watchesWarnAgainstOneSetWatchesRequest() throws IOException {
        warnsAtStep(
                9, "sessionWatches", session(), i -> watch(longName(i)), i -> unwatch(longName(i)));
    }

    @Test
    void ephemeralsWarnAgainstALimitForEachSession() throws IOException {
        client.create("/zookeeper/limits", "app path=/ per=session ephemerals=10");
        warnsAtStep(
                8,
                "tenantEphemerals",
                "session " + session() + " under the limit app",
                i -> client.create("/" + i, EPHEMERAL),
                i -> delete("/" + i));
    }

    @Test
    void watchesWarnAgainstASharedLimit() throws IOException {
        client.create("/zookeeper/limits", "app path=/ watches=10");
        warnsAtStep(
                8,
                "tenantWatches",
                "all sessions under the limit app",
                i -> watch("/" + i),
                i -> unwatch("/" + i));
    }

    @Test
    void theTreeWarnsBeforeCreatesAreRefused() throws IOException {
        warnsBeforeARefusal(
                "treeMemory",
                i -> client.create("/" + i, "x".repeat(300_000)),
                i -> delete("/" + i));
    }

    @Test
    void theMemoryOfWatchesWarnsBeforeWatchesAreRefused() throws IOException {
        warnsBeforeARefusal("watchMemory", i -> watch(longName(i)), i -> unwatch(longName(i)));
    }

    @Test
    void aLeakOfWatchesIsNotBlamedOnTheTree() throws IOException {
        for (int i = 0; i < 30; i++) {
            client.create("/" + i, "x".repeat(300_000));
        }
        int watches = 0;
        while (watch(longName(watches)) == 0) {
            watches++;
        }
        assertThat(client.create("/lock", EPHEMERAL)).isZero();
        assertThat(subjects("treeMemory", true)).isEmpty();
        assertThat(subjects("watchMemory", true)).containsExactly(session());
    }

    private interface Step {
        /** Returns the error of the reply. */
        int run(int number) throws IOException;
    }

    private void warnsAtStep(int last, String kind, String subject, Step grow, Step undo)
            throws IOException {
        assertThat(growUntilWarning(kind, grow)).isEqualTo(last);
        assertThat(subjects(kind, true)).containsExactly(subject);

        assertThat(undo.run(last)).isZero();
        assertThat(subjects(kind, false)).containsExactly(subject);
    }

    private void warnsBeforeARefusal(String kind, Step grow, Step undo) throws IOException {
        for (int i = growUntilWarning(kind, grow); i > 0; i--) {
            assertThat(undo.run(i)).isZero();
        }
        assertThat(subjects(kind, true)).isEmpty();
    }

    private int growUntilWarning(String kind, Step grow) throws IOException {
        int steps = 0;
        while (subjects(kind, true).isEmpty()) {
            assertThat(grow.run(++steps)).isZero();
        }
        return steps;
    }

    private List<String> subjects(String kind, boolean warning) throws IOException {
        return Pattern.compile(
                        "\"" + kind + "\",\"subject\":\"([^\"]*)\"[^}]*\"warning\":" + warning)
                .matcher(client.get("/zookeeper/zabra/capacity"))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static String longName(int number) {
        return "/" + "n".repeat(100_000) + number;
    }

    private String session() {
        return "0x" + Long.toHexString(client.session().sessionId());
    }

    private void set(String path, int bytes) throws IOException {
        client.call(
                OpCode.SET_DATA,
                out -> out.writeString(path).writeBuffer(new byte[bytes]).writeInt(-1));
    }

    private int delete(String path) throws IOException {
        return client.call(OpCode.DELETE, out -> out.writeString(path).writeInt(-1));
    }

    /** A recursive watch needs no znode. */
    private int watch(String path) throws IOException {
        return client.call(OpCode.ADD_WATCH, out -> out.writeString(path).writeInt(1));
    }

    private int unwatch(String path) throws IOException {
        return client.call(OpCode.REMOVE_WATCHES, out -> out.writeString(path).writeInt(ANY_WATCH));
    }
}
