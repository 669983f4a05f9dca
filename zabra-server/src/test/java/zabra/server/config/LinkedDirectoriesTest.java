package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LinkedDirectoriesTest {
    @TempDir Path home;

    private Path logDirectory(String log) throws ConfigException {
        List<String> lines =
                List.of(
                        "clientPort=1",
                        "dataDir=" + home.resolve("data"),
                        "dataLogDir=" + home.resolve(log));
        return ConfigReader.of(Map.of(), new Properties()).read(null, lines).config().dirs().log();
    }

    @Test
    void twoNamesOfOneDirectoryAreOneDirectory() throws Exception {
        Path data = Files.createDirectory(home.resolve("data"));
        Files.createSymbolicLink(home.resolve("link"), data);
        Path other = Files.createDirectory(home.resolve("other"));
        assertThat(logDirectory("link")).isEqualTo(data);
        assertThat(logDirectory("other/../data")).isEqualTo(data);
        assertThat(logDirectory("other")).isEqualTo(other);
        assertThat(logDirectory("new/data")).isEqualTo(home.resolve("new/data"));

        Path files = Files.createDirectory(data.resolve("version-2"));
        assertThat(logDirectory("link")).isEqualTo(data);
        Files.createSymbolicLink(other.resolve("version-2"), files);
        assertThat(logDirectory("other")).isEqualTo(data);
    }
}
