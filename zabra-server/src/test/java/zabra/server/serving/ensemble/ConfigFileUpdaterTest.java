package zabra.server.serving.ensemble;

import static org.assertj.core.api.Assertions.assertThatNoException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.config.ConfigReader;
import zabra.server.config.EnsembleConfig;

final class ConfigFileUpdaterTest {
    @Test
    void theMembersMayChangeWhileTheServerStops(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("myid"), "1");
        Path file = directory.resolve("zoo.cfg");
        Files.write(
                file,
                List.of(
                        "dataDir=" + directory,
                        "clientPort=2181",
                        "initLimit=5",
                        "syncLimit=2",
                        "server.1=127.0.0.1:1:2",
                        "server.2=127.0.0.1:3:4"));
        EnsembleConfig ensemble =
                ConfigReader.ofThisProcess()
                        .read(file, List.of())
                        .config()
                        .ensemble()
                        .orElseThrow();
        ConfigFileUpdater updater = new ConfigFileUpdater(ensemble, file);
        updater.close();

        assertThatNoException().isThrownBy(() -> updater.changed(ensemble.membership()));
    }
}
