package zabra.tools.aot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.tools.dev.EnsembleLayout;

/** The environment and the ensemble of the training process. */
class TrainingServerTest {
    @TempDir Path directory;

    @Test
    void theMembersBesideItAreOfOneEnsemble() throws Exception {
        List<Integer> ports = List.of(20_001, 20_002, 20_003);
        EnsembleLayout ensemble = EnsembleLayout.of(directory, "127.0.0.1", ports);
        ensemble.write();
        String[] files =
                TrainedMembers.flag(ensemble).replace("-Dzabra.aot.members=", "").split(",", -1);
        assertThat(files).hasSize(3);
        for (int i = 0; i < 3; i++) {
            Path file = directory.resolve(files[i]).resolve("zoo.cfg");
            ServerConfig config = ConfigReader.ofThisProcess().read(file, List.of()).config();
            assertThat(config.ensemble().orElseThrow().sid()).isEqualTo(i + 1);
            assertThat(config.ensemble().orElseThrow().membership().voters()).hasSize(3);
            assertThat(config.clientPort().port()).isEqualTo(ports.get(i));
        }
    }

    @Test
    void theTrainedServerHasNothingOfTheRealOne() {
        Map<String, String> environment =
                new TreeMap<>(
                        Map.of(
                                "ZABRA_SET_DATADIR", "/real",
                                "SERVER_JVMFLAGS", "-XX:+UseZGC",
                                "JVMFLAGS", "-javaagent:a.jar",
                                "JAVA_TOOL_OPTIONS", "-javaagent:b.jar",
                                "PATH", "/bin"));
        TrainingServer.prepare(environment, List.of("-XX:A", "-XX:B"));
        assertThat(environment)
                .containsOnly(
                        entry("SERVER_JVMFLAGS", "-XX:A -XX:B"),
                        entry("JVMFLAGS", "-Dzabra.aot.trainer=" + ProcessHandle.current().pid()),
                        entry("ZK_SERVER_HEAP", "512"),
                        entry("PATH", "/bin"),
                        entry("ZABRA_NO_BUILD", "yes"));
    }
}
