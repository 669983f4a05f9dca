package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.network.client.ClientPortOptions;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;

/**
 * The test kit's servers must start on Windows. The imitated file system has the names of Windows,
 * has no Unix owners or modes, and opens no directory.
 */
@Timeout(120)
final class WindowsFilesTest {
    private static final String DATA = "C:\\Users\\new user\\AppData\\Local\\Temp\\zabra";

    @AutoClose private final FileSystem windows = Jimfs.newFileSystem(Configuration.windows());

    @Test
    void aServerKeepsItsDataAcrossARestart() throws Exception {
        ServerConfig config =
                ServerConfig.standalone(windows.getPath(DATA), ClientPortOptions.ANY_FREE);
        try (ZabraServer server = ZabraServer.start(config);
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.create("/kept", "value")).isZero();
        }
        try (ZabraServer server = ZabraServer.start(config);
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.get("/kept")).isEqualTo("value");
        }
    }

    @Test
    void aStrictReaderAcceptsThePathAsTheTestKitWritesIt(@TempDir Path directory) throws Exception {
        Properties lines = new Properties();
        lines.putAll(Map.of("dataDir", DATA, "clientPort", "2181"));
        Path file = directory.resolve("zoo.cfg");
        try (OutputStream out = Files.newOutputStream(file)) {
            lines.store(out, null);
        }
        ServerConfig config =
                ConfigReader.of(Map.of(), new Properties()).strict().read(file, List.of()).config();
        assertThat(config.dirs().data().toString()).endsWith(DATA);
    }
}
