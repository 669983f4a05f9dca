package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReadDirsTest {
    @TempDir Path directory;

    private DataDirs read(String line) throws Exception {
        Path file =
                Files.write(
                        directory.resolve("zoo.cfg"),
                        List.of("dataDir=/data", "server.1=a:1:2", "server.2=b:1:2", line));
        return ConfigReader.of(Map.of(), new Properties()).readDirs(file);
    }

    @Test
    void needsNeitherMyidNorAJaasFile() throws Exception {
        assertThat(read("quorum.auth.enableSasl=true").data()).isEqualTo(Path.of("/data"));
    }

    @Test
    void treatsAMisspeltKeyAsTheServerDoes() throws Exception {
        assertThat(read("datalogDir=/log").log()).isEqualTo(Path.of("/data"));
        assertThatThrownBy(() -> read("datalogDir=/log\nconfig.strict=true"))
                .hasMessageContaining("dataLogDir");
    }
}
