package zabra.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.config.ConfigReader;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.LoadedConfig;

/** The configurations that the packages and the playbook give to a new server. */
final class SampleConfigTest {
    @TempDir Path directory;

    private LoadedConfig read(String text) throws Exception {
        Files.writeString(directory.resolve("myid"), "1");
        Path file =
                Files.writeString(
                        directory.resolve("zoo.cfg"),
                        text.replaceAll("(?m)^dataDir=.*", "dataDir=" + directory));
        LoadedConfig loaded = ConfigReader.of(Map.of(), new Properties()).read(file, List.of());
        assertThat(loaded.warnings()).isEmpty();
        return loaded;
    }

    private static void assertFollowsChecklist(LoadedConfig loaded) {
        EnsembleConfig ensemble = loaded.config().ensemble().orElseThrow();
        assertThat(ensemble.reconfiguration()).isTrue();
        assertThat(ensemble.self().hasClientAddress()).isTrue();
        assertThat(loaded.config().identity().cluster()).isNotEmpty();
        // The service stops a server by force after two minutes.
        assertThat(ensemble.stopWaitSeconds()).isBetween(1, 60);
    }

    @Test
    void theSampleIsASingleServerAndHasTheLinesOfAnEnsemble() throws Exception {
        String sample = Files.readString(Deploy.path("package/zoo_sample.cfg"));
        assertThat(read(sample).config().ensemble()).isEmpty();
        assertFollowsChecklist(
                read(sample.replaceAll("(?m)^#(server|cluster|member|health)\\.", "$1.")));
    }

    @Test
    void thePlaybookFollowsTheChecklist() throws Exception {
        String template = Files.readString(Deploy.path("ansible/zoo.cfg.j2"));
        String keys =
                template.substring(0, template.indexOf("{%"))
                        .replace("{{ zabra_cluster }}", "test");
        assertFollowsChecklist(
                read(keys + "server.1=a:1:2;3\nserver.2=b:1:2;3\nserver.3=c:1:2;3\n"));
    }
}
