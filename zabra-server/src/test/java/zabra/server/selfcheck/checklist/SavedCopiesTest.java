package zabra.server.selfcheck.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.server.config.DataDirs;

final class SavedCopiesTest {
    @Test
    void aCopyThatIsNotWrittenYetIsReported(@TempDir Path data) throws IOException {
        DataDirs dirs = new DataDirs(data, data, true);
        Files.createDirectories(dirs.snapshotFiles());
        Files.createFile(dirs.snapshotFiles().resolve("replacing-1.unused"));
        assertThat(SavedCopies.check(dirs).toString()).contains("No saved copy");

        Files.createFile(dirs.snapshotFiles().resolve("replacing-2.list"));
        assertThat(SavedCopies.check(dirs).toString())
                .contains("replacing-")
                .doesNotContain("No saved copy");
    }
}
