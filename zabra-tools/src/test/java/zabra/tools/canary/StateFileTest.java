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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.bench.canary.Event;
import zabra.bench.canary.Guarantee;
import zabra.bench.canary.History;
import zabra.bench.canary.Summary;
import zabra.bench.canary.Write;

final class StateFileTest {
    private static final List<String> SERVERS = List.of("a:1", "b:1");
    private static final List<Write> WRITES =
            List.of(new Write(1, "a:1", "0xff00000000000001", "run 1", 7, "0x2", "0x9"));

    @TempDir Path directory;

    private StateFile open(List<String> servers, boolean haveZnode) throws Exception {
        return new StateDirectory(directory, "/c", servers).open(_ -> haveZnode);
    }

    private static History lasting(long millis) {
        History empty = History.empty(false);
        Event.Broken proof = new Event.Broken(1, Guarantee.WRITE_KEPT, "lost", List.of());
        return new History(
                new History.Span(1, millis, 0, 400),
                empty.traffic(),
                new History.Found(
                        List.of(new Summary.Checked(Guarantee.WRITE_KEPT, 5, 1)),
                        List.of(proof),
                        List.of(),
                        0,
                        false),
                empty.places(),
                3,
                empty.products(),
                empty.timeline());
    }

    private StateFile used() throws Exception {
        try (StateFile file = open(SERVERS, false)) {
            file.save(WRITES, lasting(10));
            file.remember(WRITES.getLast());
            return file;
        }
    }

    private static List<String> gaps(StateFile file) {
        return file.state().past().found().gaps().stream().map(Event.Notice::message).toList();
    }

    @ParameterizedTest
    @CsvSource({"b:1, false", "other:1, true"})
    void aNameOrTheZnodeLeadsToTheEarlierRun(String server, boolean haveZnode) throws Exception {
        StateFile first = used();
        try (StateFile next = open(List.of(server), haveZnode)) {
            assertThat(next.state().znode()).isEqualTo(first.state().znode());
            assertThat(next.state().lastWrites()).isEqualTo(WRITES);
            assertThat(next.state().past()).isEqualTo(lasting(10));
        }
        assertThatThrownBy(() -> StateFile.open(first.path(), "/d", SERVERS))
                .hasMessageContaining("belongs to a canary below /c");
    }

    @Test
    void otherServersWithoutTheZnodeMayHaveLostIt() throws Exception {
        Path first = used().path();
        String before = Files.readString(first);
        try (StateFile other = open(List.of("z:1"), false)) {
            assertThat(other.path()).hasFileName("zabra-canary-2.json");
            assertThat(gaps(other)).singleElement().asString().contains("--state " + first);
        }
        assertThat(first).hasContent(before);
    }

    @Test
    void twoCanariesShareNeitherAFileNorAZnode() throws Exception {
        used();
        try (StateFile first = open(SERVERS, true);
                StateFile second = open(List.of("z:1"), true)) {
            assertThat(second.path()).hasFileName("zabra-canary-2.json");
            assertThat(second.state().znode()).isNotEqualTo(first.state().znode());
            assertThat(gaps(second)).isEmpty();
            assertThatThrownBy(() -> StateFile.open(first.path(), "/c", SERVERS))
                    .hasMessageStartingWith("another canary uses");
        }
    }

    @Test
    void aWriteAfterTheLastSaveIsKept() throws Exception {
        used();
        Write newer = new Write(2, "a:1", "0x1", "run 2", 8, "0x2", "0xa");
        try (StateFile file = open(SERVERS, false)) {
            file.remember(newer);
        }
        try (StateFile file = open(SERVERS, false)) {
            assertThat(file.state().lastWrites()).endsWith(newer);
            assertThat(gaps(file)).isEmpty();
        }
    }

    @Test
    void aLostFileLeavesAGap() throws Exception {
        Files.delete(used().path());
        open(SERVERS, false).close();
        try (StateFile file = open(SERVERS, false)) {
            assertThat(gaps(file)).singleElement().asString().contains("is gone");
        }
    }

    @Test
    void anOlderCopyLeavesAGap() throws Exception {
        Path path = used().path();
        String older = Files.readString(path);
        try (StateFile file = open(SERVERS, false)) {
            file.save(WRITES, lasting(20));
            file.remember(WRITES.getLast());
        }
        Files.writeString(path, older);
        try (StateFile file = open(SERVERS, false)) {
            assertThat(gaps(file)).singleElement().asString().contains("an older copy");
        }
    }

    @Test
    void aNewCheckKeepsTheOldOneInAnotherFile() throws Exception {
        StateFile first = used();
        try (StateFile file = open(SERVERS, false)) {
            assertThat(StateFile.read(file.reset().orElseThrow())).contains(first.state());
        }
        try (StateFile file = open(SERVERS, false)) {
            assertThat(file.state().past()).isEqualTo(History.empty(false));
            assertThat(file.state().lastWrites()).isEmpty();
            assertThat(file.state().znode()).isNotEqualTo(first.state().znode());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "write-kept, write-lost",
        "\"columnMicros\":50000, \"columnMicros\":0",
        "\"reads\":\"\", \"reads\":\"AAAA\""
    })
    void aDamagedHistoryIsRefused(String good, String bad) throws Exception {
        Path file = used().path();
        anotherFileIsNotReplaced(Files.readString(file).replace(good, bad));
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

    @Test
    void aFailedSaveLeavesAGapUntilASaveSucceeds() throws Exception {
        Path path = used().path();
        for (boolean recovers : List.of(true, false)) {
            try (StateFile file = open(SERVERS, false)) {
                String saved = Files.readString(path);
                Files.delete(path);
                Path obstacle = Files.createDirectories(path.resolve("obstacle"));
                assertThatThrownBy(() -> file.save(WRITES, lasting(20)))
                        .isInstanceOf(IOException.class);
                Files.delete(obstacle);
                Files.delete(path);
                Files.writeString(path, saved);
                if (recovers) {
                    file.save(WRITES, lasting(20));
                }
            }
            try (StateFile file = open(SERVERS, false)) {
                assertThat(gaps(file))
                        .hasSize(recovers ? 0 : 1)
                        .allMatch(gap -> gap.contains("could not save"));
            }
        }
    }

    @Test
    void ofTwoFilesForTheSameServersTheBrokenOneGoesOn() throws Exception {
        try (StateFile first = open(SERVERS, false);
                StateFile second = open(SERVERS, false)) {
            first.save(WRITES, History.empty(false));
            second.save(WRITES, lasting(10));
        }
        try (StateFile next = open(SERVERS, false)) {
            assertThat(next.state().past().found().proofs()).isNotEmpty();
        }
    }
}
