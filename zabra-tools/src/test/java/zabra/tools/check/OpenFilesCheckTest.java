package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OpenFilesCheckTest {
    @ParameterizedTest
    @CsvSource({
        "1024, 0, 0, true",
        "1024, 700, 0, false",
        "4096, 0, 0, true",
        "4097, 0, 9, false",
        "4097, 0, 3842, true",
        "unlimited, 0, 0, false"
    })
    void warnsIfClientsOfZooKeeperMayFindNoRoom(
            String limit, int clientsMax, int open, boolean warns, @TempDir Path process)
            throws IOException {
        Files.writeString(
                process.resolve("limits"),
                "Max open files            100                  " + limit + "        files\n");
        Path files = Files.createDirectory(process.resolve("fd"));
        for (int i = 0; i < open; i++) {
            Files.createFile(files.resolve(Integer.toString(i)));
        }

        assertThat(OpenFilesCheck.check(process, "ZooKeeper", clientsMax).isPresent())
                .isEqualTo(warns);
    }
}
