package zabra.tools.aot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrainingDirectoryTest {

    /** Holds a directory in another process, until the input of that process ends. */
    static final class OtherTraining {
        private OtherTraining() {}

        static void main(String[] arguments) throws IOException {
            try (TrainingDirectory files = TrainingDirectory.createIn(Path.of(arguments[0]))) {
                System.out.println(Files.createDirectory(files.path().resolve("data")));
                System.in.readAllBytes();
            }
        }
    }

    @Test
    void theFilesOfAnotherTrainingStayUntilItsProcessIsKilled(@TempDir Path parent)
            throws IOException, InterruptedException {
        Process other =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:-UsePerfData",
                                "-cp",
                                System.getProperty("java.class.path"),
                                OtherTraining.class.getName(),
                                parent.toString())
                        .start();
        try {
            Path data = Path.of(other.inputReader(UTF_8).readLine());
            TrainingDirectory.createIn(parent).close();
            assertThat(data).exists();

            other.toHandle().destroyForcibly();
            other.waitFor();
            assertThat(data).exists();
            TrainingDirectory.createIn(parent).close();
            assertThat(parent).isEmptyDirectory();
        } finally {
            other.destroyForcibly();
        }
    }

    @Test
    void aDirectoryStaysIfNoTrainingHasLockedItYet(@TempDir Path parent) throws IOException {
        Path withoutFile = Files.createDirectory(parent.resolve("zabra-aot-1"));
        Path withFile = Files.createDirectory(parent.resolve("zabra-aot-2"));
        Files.createFile(withFile.resolve("training.lock"));

        TrainingDirectory.createIn(parent).close();

        assertThat(withoutFile).exists();
        assertThat(withFile).exists();
    }

    @Test
    void linksAndDirectoriesWithOtherNamesStay(@TempDir Path parent) throws IOException {
        Path other = Files.createDirectory(parent.resolve("other"));
        Path file = Files.writeString(other.resolve("training.lock"), "x");
        Path link = Files.createSymbolicLink(parent.resolve("zabra-aot-1"), other);

        TrainingDirectory.createIn(parent).close();

        assertThat(file).exists();
        assertThat(link).exists();
    }
}
