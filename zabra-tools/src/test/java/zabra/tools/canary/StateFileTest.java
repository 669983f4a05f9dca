package zabra.tools.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.bench.canary.Write;

final class StateFileTest {
    private static final List<String> SERVERS = List.of("a:1", "b:1");
    private static final List<Write> WRITES =
            List.of(new Write(1, "a:1", "0xff00000000000001", "run 1", 7, "0x2", "0x9"));

    @TempDir Path directory;

    @Test
    void theNextRunGetsTheZnodeAndTheWritesOnlyForTheSameEnsemble() throws IOException {
        StateFile first = StateFile.openIn(directory, "/c", SERVERS);
        first.save(WRITES);
        first.close();
        try (StateFile other = StateFile.openIn(directory, "/c", List.of("z:1"));
                StateFile next = StateFile.openIn(directory, "/c", List.of("b:1", "c:1"))) {
            assertThat(other.state().lastWrites()).isEmpty();
            assertThat(next.state().lastWrites()).isEqualTo(WRITES);
            assertThat(next.state().znode()).isEqualTo(first.state().znode());
        }
        assertThatThrownBy(() -> StateFile.open(first.path(), "/d", SERVERS))
                .hasMessageContaining("belongs to a canary below /c");
    }

    @Test
    void twoCanariesShareNeitherAFileNorAZnode() throws IOException {
        try (StateFile first = StateFile.openIn(directory, "/c", SERVERS);
                StateFile second = StateFile.openIn(directory, "/c", SERVERS)) {
            assertThat(second.path()).hasFileName("zabra-canary-2.json");
            assertThat(second.state().znode()).isNotEqualTo(first.state().znode());
            assertThatThrownBy(() -> StateFile.open(first.path(), "/c", SERVERS))
                    .hasMessageStartingWith("another canary uses");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tickTime=2000",
                "{}",
                "{\"format\":2,\"znode\":\"/c/a\"}",
                "{\"format\":1,\"znode\":\"/c/a\",\"lastWrites\":[{\"time\":1,\"version\":1}]}"
            })
    void anotherFileIsNotReplaced(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), text);
        assertThatThrownBy(() -> StateFile.open(file, "/c", SERVERS))
                .hasMessageContaining("is not the state file of a canary");
        assertThat(file).hasContent(text);
    }
}
