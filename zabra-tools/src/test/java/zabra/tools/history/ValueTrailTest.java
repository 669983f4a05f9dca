package zabra.tools.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.Txn;
import zabra.server.data.history.Change;
import zabra.tools.files.ZnodeValue;

/** Old values come from a snapshot if the log lacks them, and are never guessed. */
final class ValueTrailTest {
    @TempDir Path home;
    private ScriptedServer server;

    @BeforeEach
    void fiveValues() throws IOException {
        server = new ScriptedServer(home, 0);
        server.commit(1, "v1".getBytes(UTF_8));
        server.apply(2, set(2));
        server.snapshot();
        server.apply(3, new Txn.Multi(List.of(set(3), set(4))));
        server.apply(4, set(5));
    }

    private static Txn set(int number) {
        return new Txn.SetData(
                OpCode.SET_DATA, "/1", Slice.of(("v" + number).getBytes(UTF_8)), number - 1);
    }

    private List<String> oldValuesWithout(String... files) throws IOException {
        for (String name : files) {
            Files.delete(server.file(name));
        }
        try (Source source = Source.open(home.toString(), null, home)) {
            return oldValues(source, LogFilter.BEGINNING);
        }
    }

    private List<String> oldValues(Source source, Moment since) throws IOException {
        List<ZnodeValue> found = new ArrayList<>();
        LogFilter filter =
                new LogFilter("/1"::equals, since, Moment.END, Set.of(), Set.of(Change.Kind.SET));
        new ValueTrail(source, "/1", new Replay(false, _ -> {}, _ -> {}), Scratch.in(home))
                .search(filter, change -> found.add(change.before()))
                .search();
        return found.stream()
                .map(value ->
                        value == null ? "unknown" : new String(value.data().toByteArray(), UTF_8))
                .toList();
    }

    @Test
    void theLogAloneIsEnoughIfItHasTheCreate() throws IOException {
        assertThat(oldValuesWithout("snapshot.0", "snapshot.2"))
                .containsExactly("v1", "v2", "v3", "v4");
    }

    @Test
    void aSnapshotHasTheValueAfterAGap() throws IOException {
        assertThat(oldValuesWithout("log.2")).containsExactly("v2", "v3", "v4");
    }

    @Test
    void aValueFromBeforeAllFilesIsUnknown() throws IOException {
        assertThat(oldValuesWithout("snapshot.0", "log.1"))
                .containsExactly("unknown", "v2", "v3", "v4");
    }

    @Test
    void theEndOfAnOlderSeriesIsNotTheOldValue() throws IOException {
        server.commit(5, 5);
        server.apply(6, set(6));
        try (Source source = Source.open(home.toString(), null, home);
                Source older = Source.ofLogs(List.of(server.file("log.1")))) {
            source.histories().addAll(older.histories());
            assertThat(oldValues(source, new Moment(Moment.Kind.ZXID, 6))).containsExactly("v5");
        }
    }
}
