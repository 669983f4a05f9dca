package zabra.tools.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataLocationTest {
    /** Permissions would not stop root, so an archive stands for a read-only mount. */
    @Test
    void readsAHistoryOnAReadOnlyFileSystem(@TempDir Path home) throws IOException {
        Path archive = home.resolve("mount.zip");
        try (FileSystem mount = FileSystems.newFileSystem(archive, Map.of("create", true))) {
            Files.createFile(Files.createDirectory(mount.getPath("/version-2")).resolve("log.1"));
        }
        try (FileSystem mount =
                FileSystems.newFileSystem(archive, Map.of("accessMode", "readOnly"))) {
            assertThat(Files.isWritable(mount.getPath("/version-2"))).isFalse();
            assertThat(new DataLocation(mount.getPath("/"), null).history().logs()).hasSize(1);
        }
    }
}
