package zabra.tools.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static zabra.tools.history.ScriptedServer.treeAt;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.admin.export.Node;
import zabra.admin.export.NodeJson;
import zabra.tree.DataTree;

final class SourceTest {
    @TempDir Path data;
    private ScriptedServer server;

    @BeforeEach
    void nineTransactions() throws IOException {
        server = new ScriptedServer(data, 0);
        server.commit(1, 3);
        server.commit(4, 6);
        server.snapshot();
        server.commit(7, 9);
    }

    @ParameterizedTest
    @CsvSource({
        "end, 9",
        "0x4, 4",
        "0x6, 6",
        "before:0x7, 6",
        "before:0x1, 0",
        "00:00:03.5, 3",
        "00:00:04, 4",
        "00:00:09, 9"
    })
    void findsTheTransactionOfAMoment(String moment, int zxid) throws IOException {
        PastTree<DataTree> past = treeAt(data, moment);
        assertThat(past.point().zxid()).isEqualTo(zxid);
        assertThat(past.tree().znodeCount()).isEqualTo(4 + zxid);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0x5", "0xa", "before:0xa", "00:00:02", "00:00:10"})
    void refusesAMomentOutsideTheFilesWithTheirRange(String moment) throws IOException {
        Files.delete(server.file("snapshot.0"));
        assertThatThrownBy(() -> treeAt(data, moment))
                .hasMessageContainingAll("covers 0x7 (", "to 0x9 (");
    }

    @Test
    void theEndIsNoAdviceForAMomentBeforeTheFiles() {
        assertThatThrownBy(() -> treeAt(data, "00:00:00"))
                .hasMessageContaining("older backup")
                .hasMessageNotContaining("'end'");
        assertThatThrownBy(() -> treeAt(data, "0x999")).hasMessageContaining("use 'end'");
    }

    @Test
    void aGapHidesOnlyItsOwnMoments() throws IOException {
        Files.delete(server.file("log.4"));
        assertThatThrownBy(() -> treeAt(data, "00:00:05"))
                .hasMessageContainingAll("do not have the moment", "up to 0x3, and after 0x6");
        assertThat(treeAt(data, "0x3").verified()).isTrue();
        assertThat(treeAt(data, "00:00:08").verified()).isTrue();
        assertThat(ScriptedServer.verifies(data)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSnapshotAtTheStartOfAnEpochShowsAGapOnlyIfItHasChanges(boolean empty, @TempDir Path fresh)
            throws IOException {
        ScriptedServer member = new ScriptedServer(fresh, 0);
        if (!empty) {
            member.commit(1, 1);
            member.snapshot();
            Files.delete(member.file("log.1"));
        }
        Files.copy(
                member.file(empty ? "snapshot.0" : "snapshot.1"),
                member.file("snapshot.100000000"));
        Files.deleteIfExists(member.file("snapshot.1"));
        member.commit(0x100000001L, 0x100000002L);
        assertThat(ScriptedServer.verifies(fresh)).isEqualTo(empty);
    }

    @Test
    void twoEpochsMayBeginBeforeTheFirstWrite(@TempDir Path fresh) throws IOException {
        ScriptedServer member = new ScriptedServer(fresh, 0);
        Files.copy(member.file("snapshot.0"), member.file("snapshot.100000000"));
        Files.copy(member.file("snapshot.0"), member.file("snapshot.200000000"));
        member.commit(0x200000001L, 0x200000002L);
        assertThat(ScriptedServer.verifies(fresh)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot.0", "log.1"})
    void aPurgeDuringTheVerificationIsNoDamage(String firstPurged) throws IOException {
        try (Source source = Source.open(data.toString(), null, null)) {
            List<Verification> results =
                    Verification.of(
                            source,
                            progress -> {
                                if (progress.equals("Reading snapshot.0")) {
                                    server.file(firstPurged).toFile().delete();
                                } else if (progress.contains("Starting again")) {
                                    for (String old : List.of("snapshot.0", "log.1")) {
                                        server.file(old).toFile().delete();
                                    }
                                }
                            });
            assertThat(results).singleElement().matches(Verification::isGood);
        }
    }

    @Test
    void aFileThatIsLostDuringTheVerificationIsReported() throws IOException {
        try (Source source = Source.open(data.toString(), null, null)) {
            assertThat(Verification.of(source, _ -> server.file("log.4").toFile().delete()))
                    .singleElement()
                    .matches(result -> !result.isGood());
        }
    }

    @Test
    void anEmptyFileIsNotTakenForAConfiguration() throws IOException {
        Path empty = Files.createFile(data.resolve("backup.zip"));
        assertThatThrownBy(() -> treeAt(empty, "end")).hasMessageContaining("backup.zip is empty");
    }

    @Test
    void aDamagedLogDoesNotPassForAShortOne() throws IOException {
        ScriptedServer.damage(server.file("log.7"), 150);
        assertThatThrownBy(() -> treeAt(data, "end")).hasMessageContaining("can be read up to 0x7");
        assertThat(treeAt(data, "0x7").verified()).isTrue();
        try (Source source = Source.open(data.toString(), null, null)) {
            assertThat(ScriptedServer.search(source, new ArrayList<>(), new ArrayList<>()).search())
                    .isFalse();
        }
    }

    @Test
    void aSnapshotWithLaterChangesIsNotUsed() throws IOException {
        Files.move(server.file("snapshot.6"), server.file("snapshot.4"));
        assertThat(treeAt(data, "0x5").tree().countDescendants("/6")).isNegative();
        Files.delete(server.file("snapshot.0"));
        assertThatThrownBy(() -> treeAt(data, "0x5"))
                .hasMessageContaining("later changes, up to 0x6");
        assertThat(treeAt(data, "0x6").verified()).isTrue();
    }

    @Test
    void aWrongDigestIsRefusedUnlessTheUserAcceptsIt() throws IOException {
        server.propose(10, 10);
        assertThatThrownBy(() -> treeAt(data, "end")).hasMessageContaining("wrong digest");
        try (Source source = Source.open(data.toString(), null, null)) {
            assertThat(source.treeAt(Moment.END, new Replay(true, _ -> {}, _ -> {})).verified())
                    .isFalse();
        }
    }

    @Test
    void followsNewFilesAndTruncations() throws IOException {
        List<String> paths = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        try (Source source = Source.open(data.toString(), null, null)) {
            LogSearch search = ScriptedServer.search(source, paths, warnings);
            search.search();
            server.propose(10, 10);
            search.poll();
            Files.delete(server.file("log.a"));
            server.commit(0x1_0000_0001L, 0x1_0000_0001L);
            for (int i = 0; i < 3; i++) {
                search.poll();
            }
        }
        assertThat(paths).hasSize(11).endsWith("/9", "/a", "/100000001");
        assertThat(warnings).singleElement().asString().contains("removed transaction 0xa");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/8", "/8/absent", "/absent/too", "/zookeeper"})
    void aTreeInTheHeapReadsLikeOneInAFile(String root) throws IOException {
        assertThat(read(root, 1L << 30, HeapTree.class))
                .isNotEmpty()
                .isEqualTo(read(root, 1, SpilledTree.class));
    }

    private List<String> read(String root, long heapBytes, Class<?> kind) throws IOException {
        List<String> znodes = new ArrayList<>();
        Replay replay = new Replay(false, _ -> {}, _ -> {});
        try (Source source = Source.open(data.toString(), null, null);
                SortedTree tree =
                        source.sortedTreeAt(Moment.END, replay, new Scratch(data, heapBytes))
                                .tree()) {
            assertThat(tree).isInstanceOf(kind);
            SortedTree.Cursor cursor = tree.read(root);
            for (SortedTree.Entry each = cursor.next(); each != null; each = cursor.next()) {
                Node node = Node.of(each.path(), each.data(), each.acl(), each.stat());
                znodes.add(NodeJson.write(node) + " " + each.stat().czxid);
            }
        }
        return znodes;
    }

    @Test
    void aTreeThatExceedsTheHeapGoesThroughAFile(@TempDir Path scratch) throws IOException {
        Replay replay = new Replay(false, _ -> {}, _ -> {});
        try (Source source = Source.open(data.toString(), null, null)) {
            PastTree<SortedTree> past =
                    source.sortedTreeAt(Moment.END, replay, new Scratch(scratch, 1));
            try (SortedTree tree = past.tree()) {
                assertThat(past.verified()).isTrue();
                SortedTree.Cursor cursor = tree.read("/8");
                assertThat(cursor.next().stat().cversion).isEqualTo(9);
                assertThat(cursor.next().path()).isEqualTo("/8");
                assertThat(cursor.next()).isNull();
            }
            assertThatThrownBy(() ->
                            source.sortedTreeAt(
                                    Moment.END, replay, new Scratch(scratch.resolve("absent"), 1)))
                    .hasMessageContaining("java.io.tmpdir");
            server.propose(10, 10);
            assertThatThrownBy(
                            () -> source.sortedTreeAt(Moment.END, replay, new Scratch(scratch, 1)))
                    .hasMessageContaining("wrong digest");
        }
        assertThat(scratch).isEmptyDirectory();
    }
}
