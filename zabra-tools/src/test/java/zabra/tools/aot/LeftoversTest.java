package zabra.tools.aot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LeftoversTest {

    @Test
    void aTrainingDeletesOnlyTheFilesOfEndedOnes(@TempDir Path scratch) throws IOException {
        Path own =
                Files.createDirectory(
                        scratch.resolve("zabra-aot-" + ProcessHandle.current().pid() + "-1"));
        Path ended = Files.createDirectories(scratch.resolve("zabra-aot-999999999-1/data"));
        Path other = Files.createDirectory(scratch.resolve("other-999999999-1"));
        Path link = Files.createSymbolicLink(scratch.resolve("zabra-aot-999999999-2"), other);

        AotCache.deleteLeftovers(own);

        assertThat(ended.getParent()).doesNotExist();
        assertThat(own).exists();
        assertThat(link).exists();
    }
}
