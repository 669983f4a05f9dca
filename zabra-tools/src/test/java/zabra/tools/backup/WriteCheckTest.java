package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.tools.keys.BackupKeys;

final class WriteCheckTest {
    private final MemoryStore store = new MemoryStore(new TreeMap<>());
    private final List<String> warnings = new ArrayList<>();

    private void check(ObjectStore objects) throws IOException {
        WriteCheck.run(objects, "server1", Instant.EPOCH, warnings::add);
    }

    private void refuse(String refused) {
        store.hook =
                (step, _) -> {
                    if (step.equals(refused)) {
                        throw new IOException("no right to " + step);
                    }
                };
    }

    @Test
    void leavesAnEmptyDirectoryAsItWas(@TempDir Path directory) throws IOException {
        check(new DirectoryStore(directory));
        assertThat(directory).isEmptyDirectory();
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "get"})
    void failsWithoutARightThatTheBackupNeeds(String step) {
        refuse(step);
        assertThatThrownBy(() -> check(store)).hasMessage("no right to " + step);
        assertThat(store.objects).isEmpty();
    }

    @Test
    void warnsIfTheObjectStaysAndNoListingTakesItForASeries() throws IOException {
        refuse("delete");
        check(store);
        assertThat(warnings).singleElement().asString().endsWith("no right to delete");
        assertThat(store.objects).hasSize(1);
        assertThat(Series.list(new PieceStore(store, BackupKeys.NONE), "")).isEmpty();
    }
}
