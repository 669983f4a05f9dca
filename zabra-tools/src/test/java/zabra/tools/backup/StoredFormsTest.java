package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.tools.history.Source;
import zabra.tools.history.Verification;
import zabra.tools.keys.BackupKeys;

/**
 * Backups that Zabra 0.3.0 wrote. In {@code compressed} it has continued and merged a series of
 * 0.2.0. The program {@code age} opens the two others with {@code sample.key}.
 */
final class StoredFormsTest {
    @TempDir Path scratch;

    private Path sample(String name) throws Exception {
        return Path.of(getClass().getResource(name).toURI());
    }

    @ParameterizedTest
    @CsvSource({"compressed, false, 49", "encrypted, true, 94", "backup.zip.age, true, 99"})
    void staysReadable(String name, boolean encrypted, int znodes) throws Exception {
        BackupKeys keys = encrypted ? BackupKeys.read(sample("sample.key")) : BackupKeys.NONE;
        try (Source source = Source.open(sample(name).toString(), null, scratch, keys, _ -> {})) {
            Verification result = Verification.of(source, _ -> {}).getFirst();
            assertThat(result.problems()).isEmpty();
            assertThat(result.znodes()).isEqualTo(znodes);
        }
    }
}
