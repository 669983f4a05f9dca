package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real directory seen through it changes, and does not. */
final class TrialDiskTest extends DiskContract {
    @TempDir private Path directory;
    private TrialDisk trial;

    @BeforeEach
    void begin() throws IOException {
        trial = new TrialDisk(new FileSystemDisk(directory, false));
    }

    @AfterEach
    void end() throws IOException {
        trial.close();
        assertThat(directory.toFile().list()).isSubsetOf("real", "other", "later");
    }

    @Override
    Disk disk() {
        return trial;
    }

    @Test
    void theRealFilesStayAsTheyAre() throws IOException {
        Path real = Files.write(directory.resolve("real"), new byte[] {1, 2, 3, 4});
        Files.write(directory.resolve("other"), new byte[] {5});
        try (DiskFile file = trial.open("real")) {
            file.write(1, new byte[] {9}, 0, 1);
            file.truncate(3);
        }
        trial.rename("other", "renamed");
        assertThat(Histories.bytes(trial, "real")).containsExactly(1, 9, 3);
        assertThat(Histories.bytes(trial, "renamed")).containsExactly(5);
        assertThat(trial.list()).containsExactly("real", "renamed");
        trial.delete("real");
        assertThat(trial.exists("real")).isFalse();
        assertThat(trial.open("real").size()).isZero();
        assertThat(Files.readAllBytes(real)).containsExactly(1, 2, 3, 4);
        assertThat(directory.resolve("other")).exists();
    }

    @Test
    void aFrozenDirectoryKeepsItsNames() throws IOException {
        Path real = Files.write(directory.resolve("real"), new byte[] {1});
        trial.freeze();
        Files.write(directory.resolve("later"), new byte[] {2});
        Files.delete(real);
        assertThat(trial.list()).containsExactly("real");
        assertThat(trial.exists("later")).isFalse();
        assertThatThrownBy(() -> trial.openForRead("real")).isInstanceOf(NoSuchFileException.class);
    }
}
