package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.config.DataDirs;
import zabra.storage.DirectoryLock;

final class DirectoryCheckTest {
    @TempDir private Path directory;

    @Test
    void afterAFailureItLooksAgainForAServer() throws IOException {
        DataDirs dirs = new DataDirs(directory, directory, false);
        Files.writeString(
                Files.createDirectory(dirs.logFiles()).resolve("log.1"), "this is not a log");
        assertThat(checkWithoutKnownServer(dirs))
                .contains("data-damaged")
                .doesNotContain("data-in-use");
        try (DirectoryLock _ = DirectoryLock.take(dirs.logFiles())) {
            assertThat(checkWithoutKnownServer(dirs))
                    .containsOnlyOnce("data-damaged")
                    .containsOnlyOnce("data-in-use");
        }
    }

    private static String checkWithoutKnownServer(DataDirs dirs) {
        CheckReport report = new CheckReport();
        new DirectoryCheck(dirs, Optional.empty(), Optional.empty(), report).check();
        return report.json();
    }
}
