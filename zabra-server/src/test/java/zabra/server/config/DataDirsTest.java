package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.storage.FileSystemDisk;

class DataDirsTest {
    @TempDir Path directory;

    @Test
    void makesBothDirectoriesAndTakesThemAsTheyAre() throws IOException {
        DataDirs dirs = new DataDirs(directory.resolve("d"), directory.resolve("l"), true);
        dirs.create();
        dirs.create();
        assertThat(directory.resolve("d/version-2")).isDirectory();
        assertThat(directory.resolve("l/version-2")).isDirectory();
    }

    @Test
    void withoutAutocreateAMissingDirectoryIsFatal() {
        Path data = directory.resolve("d");
        assertThatExceptionOfType(DataDirException.class)
                .isThrownBy(() -> new DataDirs(data, data, false).create())
                .withMessage(
                        "Missing data directory "
                                + data
                                + "/version-2, automatic data directory creation is disabled"
                                + " (zookeeper.datadir.autocreate is false). Please create this"
                                + " directory manually.");
        assertThat(data).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"disk, true", "disk/data, false", "disk/data/version-2, true"})
    void aLinkToADiskThatIsNotMountedIsNamed(String name, boolean autocreate) throws IOException {
        Path link = directory.resolve(name);
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, directory.resolve("absent"));
        Path data = directory.resolve("disk/data");
        DataDirs dirs = new DataDirs(data, data, autocreate);
        String cause = link + " is a link to " + directory.resolve("absent");
        assertThatExceptionOfType(DataDirException.class)
                .isThrownBy(dirs::create)
                .withMessageContaining(cause);
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> FileSystemDisk.forReading(dirs.logFiles()))
                .withMessageContaining(cause);
    }

    @Test
    void whatCannotBeMadeIsNamed() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        assertThatExceptionOfType(DataDirException.class)
                .isThrownBy(() -> new DataDirs(file, file, true).create())
                .withMessageStartingWith("Unable to create data directory " + file + "/version-2: ")
                .withMessageContaining("needs a writable directory above it");
    }
}
