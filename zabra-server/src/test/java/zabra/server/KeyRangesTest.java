package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.fixtures.OwnPorts;
import zabra.protocol.ErrorCode;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.NumericKeys;
import zabra.server.config.ServerConfig;
import zabra.server.run.StartException;
import zabra.server.serving.start.StartTrial;
import zabra.server.serving.start.StartTrial.Step;

/** At each end of the range of a numeric key an ensemble works, or the key is refused. */
@Tag("slow")
final class KeyRangesTest {
    private static final int SERVERS = 3;
    private static final long PATIENCE_SECONDS = Long.getLong("ranges.seconds", 60);
    private static final long HEAP_BYTES = 256L << 20;

    @TempDir Path directory;

    private final List<ZabraServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.parallelStream().forEach(ZabraServer::close);
    }

    /** Three servers of one machine cannot share a port. */
    static List<String> ends() {
        return NumericKeys.ends().stream()
                .filter(setting -> !setting.matches("(?i).*port=[1-9].*"))
                .filter(setting -> setting.matches(System.getProperty("ranges.only", ".*")))
                .toList();
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("ends")
    void eachKeyAlone(String setting) throws Exception {
        List<ServerConfig> configs;
        try {
            configs = configs(List.of(setting));
            new StartTrial(configs.getFirst(), _ -> {}).without(Step.ADDRESSES).require();
        } catch (ConfigException | StartException refused) {
            assertThat(refused).hasMessageContaining(setting.substring(0, setting.indexOf('=')));
            System.out.println(setting + " is refused: " + refused.getMessage());
            return;
        }
        assertWorks(configs);
    }

    /** Large values overflow. One ensemble has the largest of each key that the others allow. */
    @Test
    void allKeysAtTheirLargest() throws Exception {
        List<String> settings = new ArrayList<>();
        for (String setting : NumericKeys.ends().reversed()) {
            String key = setting.substring(0, setting.indexOf('=') + 1);
            if (!key.matches("(?i).*port=|nio.numSelectorThreads=|tickTime=")
                    && settings.stream().noneMatch(other -> other.startsWith(key))) {
                settings.add(setting);
                try {
                    configs(settings);
                } catch (ConfigException refused) {
                    settings.removeLast();
                }
            }
        }
        assertThat(settings).hasSizeGreaterThan(40).contains("jute.maxbuffer=" + Integer.MAX_VALUE);
        assertWorks(configs(settings));
    }

    private List<ServerConfig> configs(List<String> settings) throws IOException, ConfigException {
        List<Integer> ports = OwnPorts.next(3 * SERVERS);
        List<ServerConfig> configs = new ArrayList<>();
        for (int sid = 1; sid <= SERVERS; sid++) {
            Path data = Files.createDirectories(directory.resolve("data" + sid));
            Files.writeString(data.resolve("myid"), sid + "\n");
            List<String> all =
                    new ArrayList<>(
                            List.of(
                                    "dataDir=" + data,
                                    "tickTime=500",
                                    "initLimit=20",
                                    "syncLimit=10",
                                    "preAllocSize=64",
                                    "admin.enableServer=false"));
            for (int other = 0; other < SERVERS; other++) {
                all.add(
                        "server.%d=127.0.0.1:%d:%d;127.0.0.1:%d"
                                .formatted(
                                        other + 1,
                                        ports.get(3 * other),
                                        ports.get(3 * other + 1),
                                        ports.get(3 * other + 2)));
            }
            Path file = Files.write(directory.resolve("zoo" + sid + ".cfg"), all);
            configs.add(ConfigReader.of(Map.of(), new Properties()).read(file, settings).config());
        }
        return configs;
    }

    /** Each server takes a write and shows it, also after a rolling restart. */
    private void assertWorks(List<ServerConfig> configs) throws IOException {
        ServerEnvironment environment =
                ServerEnvironment.system().withJmx(false).withMemory(HEAP_BYTES, HEAP_BYTES);
        for (ServerConfig config : configs) {
            servers.add(ZabraServer.start(config, environment));
        }
        for (int i = 0; i < SERVERS; i++) {
            awaitServing(servers.get(i), "/" + i);
        }
        for (int i = 0; i < SERVERS; i++) {
            assertThat(servers).noneMatch(server -> server.exitCode().isDone());
            servers.get(i).close();
            servers.set(i, ZabraServer.start(configs.get(i), environment));
            awaitServing(servers.get(i), "/r" + i);
        }
    }

    private static void awaitServing(ZabraServer server, String path) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!serves(server, path)) {
            assertThat(System.nanoTime() - deadline).as("%s is created in time", path).isNegative();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    private static boolean serves(ZabraServer server, String path) {
        try (WireClient client = WireClient.open(server.clientPort())) {
            int error = client.create(path, "data");
            return (error == 0 || error == ErrorCode.NODEEXISTS.code()) && client.exists(path) == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
