package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static zabra.tools.history.ScriptedServer.treeAt;
import static zabra.tools.history.ScriptedServer.verifies;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.storage.FileAccess;
import zabra.storage.StoredHistory;
import zabra.tools.history.ScriptedServer;
import zabra.tools.history.Source;
import zabra.tools.keys.BackupKeys;

final class ContinuousBackupTest implements BackupLoop.Server {
    private static final long EPOCH_1 = 1L << 32;

    @TempDir Path home;
    private Path place;
    private ObjectStore store;
    private ScriptedServer server;
    private BackupLoop loop;
    private long committed;
    private Optional<Duration> keep = Optional.of(Duration.ofDays(1));
    private Instant now = Instant.ofEpochSecond(1000);

    @BeforeEach
    void threeTransactionsAreCopied() throws IOException {
        place = Files.createDirectory(home.resolve("store"));
        store = new DirectoryStore(place);
        server = new ScriptedServer(home.resolve("data"), 0);
        server.commit(1, 3);
        restart();
        copy(3);
    }

    @Override
    public long committed() {
        return committed;
    }

    @Override
    public StoredHistory files() {
        return server.files();
    }

    @Override
    public String cluster() {
        return "";
    }

    private void restart() {
        loop =
                new BackupLoop(
                        this,
                        new ContinuousBackup.Settings(store, "one", keep),
                        () -> now,
                        Runnable::run,
                        _ -> {},
                        new BackupMetrics(() -> now, _ -> {}));
    }

    private void copy(long zxid) {
        committed = zxid;
        now = now.plusSeconds(4);
        loop.attempt();
    }

    private PieceStore pieces() {
        return new PieceStore(store, BackupKeys.NONE);
    }

    private List<Series> series() throws IOException {
        return Series.ofServer(pieces(), "one");
    }

    private List<String> logged() throws IOException {
        List<String> paths = new ArrayList<>();
        try (Source source = Source.open(place.toString(), null, null)) {
            assertThat(ScriptedServer.search(source, paths, new ArrayList<>()).search()).isTrue();
        }
        return paths;
    }

    private void assertGoodUpTo(long zxid, int seriesCount) throws IOException {
        assertThat(treeAt(place, "end").point().zxid()).isEqualTo(zxid);
        assertThat(verifies(place)).isTrue();
        assertThat(series()).hasSize(seriesCount);
        assertThat(loop.metrics().text()).contains("backup_age_seconds 0.0");
    }

    @Test
    void aTruncatedProposalIsNeverCopied() throws IOException {
        server.propose(4, 5);
        copy(3);
        Files.delete(server.file("log.4"));
        copy(EPOCH_1);
        server.commit(EPOCH_1 + 1, EPOCH_1 + 2);
        copy(EPOCH_1 + 1);
        assertThat(logged()).containsExactly("/1", "/2", "/3", "/100000001");
        assertGoodUpTo(EPOCH_1 + 1, 1);
    }

    @Test
    void aProposalBeforeAReceivedSnapshotIsNeverCopied() throws IOException {
        server.propose(4, 5);
        server.commit(EPOCH_1 + 1, EPOCH_1 + 2);
        server.snapshot();
        Files.delete(server.file("log.100000001"));
        copy(EPOCH_1 + 2);
        assertThat(logged()).containsExactly("/1", "/2", "/3");
        assertGoodUpTo(EPOCH_1 + 2, 2);
        assertThat(treeAt(place, "0x2").verified()).isTrue();
    }

    @Test
    void catchesUpAfterAnAbsentStoreAndARestart() throws IOException {
        Files.move(place, home.resolve("away"));
        server.commit(4, 6);
        copy(4);
        copy(5);
        assertThat(loop.metrics().text())
                .contains("backup_age_seconds 8.0", "backup_failures_total 2");
        Files.move(home.resolve("away"), place);
        copy(5);
        assertGoodUpTo(5, 1);
        restart();
        assertThat(loop.metrics().text()).contains("backup_age_seconds +Inf");
        copy(6);
        assertGoodUpTo(6, 1);
    }

    @Test
    void beginsANewSeriesAfterAPurgeAndDeletesTheOldOneLater() throws IOException {
        server.commit(4, new byte[Piece.BYTES + 100]);
        server.snapshot();
        server.commit(5, 6);
        for (String name : List.of("snapshot.0", "log.1", "log.4")) {
            Files.delete(server.file(name));
        }
        copy(6);
        assertGoodUpTo(6, 2);
        assertThat(store.list(series().getLast().name() + "/v1_snapshot")).hasSize(2);
        now = now.plus(Duration.ofDays(2));
        copy(6);
        assertGoodUpTo(6, 1);
    }

    @Test
    void aLogThatStaysBehindTheServerIsAFailure() {
        copy(7);
        copy(7);
        assertThat(loop.metrics().text())
                .contains("backup_age_seconds 8.0", "backup_failures_total 1");
    }

    @Test
    void twoWritersOfOneSeriesDoNoHarm() throws IOException {
        BackupLoop first = loop;
        server.commit(4, 6);
        restart();
        copy(5);
        loop = first;
        copy(6);
        assertThat(logged()).containsExactly("/1", "/2", "/3", "/4", "/5", "/6");
        assertGoodUpTo(6, 1);
    }

    @Test
    void everyDamagedObjectIsFound() throws IOException {
        server.commit(4, 5);
        copy(5);
        List<String> keys = new ArrayList<>(store.list(""));
        keys.removeIf(key ->
                Piece.parse(key).filter(piece -> piece.isGuard() || piece.isIdle()).isPresent());
        assertThat(keys).hasSize(4);
        for (String key : keys) {
            byte[] whole = store.get(key);
            store.put(key, Arrays.copyOf(whole, whole.length / 2));
            assertThat(verifies(place)).as(key).isFalse();
            if (key.contains(Piece.ORIGIN)) {
                assertThat(treeAt(place, "end").verified()).isTrue();
            } else {
                assertThatThrownBy(() -> treeAt(place, "end"))
                        .hasMessageContaining("checksum is wrong");
            }
            store.put(key, whole);
        }
    }

    @Test
    void aLostObjectIsFoundAndANewSeriesBegins() throws IOException {
        server.commit(EPOCH_1 + 1, EPOCH_1 + 1);
        copy(EPOCH_1 + 1);
        store.delete(store.list(series().getFirst().name() + "/v1_log").getFirst());
        assertThatThrownBy(() -> treeAt(place, "end")).hasMessageContaining("is missing");
        now = now.plus(Duration.ofHours(1));
        copy(committed);
        copy(committed);
        assertThat(treeAt(place, "end").verified()).isTrue();
    }

    private void copyEveryTenHoursUpTo(long last) throws IOException {
        for (long zxid = 4; zxid <= last; zxid++) {
            now = now.plus(Duration.ofHours(10));
            server.sleep(Duration.ofHours(10).toMillis());
            server.commit(zxid, zxid);
            server.snapshot();
            copy(zxid);
        }
    }

    @Test
    void retentionKeepsEveryMomentOfItsPeriod() throws IOException {
        copyEveryTenHoursUpTo(12);
        assertGoodUpTo(12, 1);
        assertThat(logged()).containsExactly("/8", "/9", "/a", "/b", "/c");
        assertThat(treeAt(place, "0x8").verified()).isTrue();
    }

    @Test
    void theFileOfAKilledUploadExpiresWithItsObject() throws IOException {
        Path log = place.resolve(series().getFirst().lastLog().orElseThrow().key());
        Path expired = Files.copy(log, log.resolveSibling("." + log.getFileName() + ".7.tmp"));
        Path next =
                place.resolve(new Piece(series().getFirst().name(), Piece.LOG, 12, 13, 0, 0).key());
        Path running = Files.createFile(next.resolveSibling("." + next.getFileName() + ".8.tmp"));

        copyEveryTenHoursUpTo(12);

        assertThat(expired).doesNotExist();
        assertThat(running).exists();
    }

    @Test
    void aServerThatLostItsDataDoesNotReplaceItsBackup() throws IOException {
        server = new ScriptedServer(home.resolve("empty"), 500_000);
        server.commit(1, 2);
        restart();
        copy(2);
        now = now.plus(Duration.ofDays(3));
        copy(2);
        assertThatThrownBy(() -> treeAt(place, "end")).hasMessageContaining("different histories");
        assertThat(treeAt(place.resolve(series().getFirst().name()), "end").point().zxid())
                .isEqualTo(3);

        server.commit(3, 9);
        copy(9);
        assertThatThrownBy(() -> treeAt(place, "end")).hasMessageContaining("different histories");
    }

    @Test
    void anotherHistoryWithTheSameZxidsGetsItsOwnSeries() throws IOException {
        server = new ScriptedServer(home.resolve("other"), 500_000);
        server.commit(1, 5);
        restart();
        copy(5);
        assertThat(series()).hasSize(2);
        assertThatThrownBy(() -> treeAt(place, "end")).hasMessageContaining("different histories");
        now = now.plus(Duration.ofDays(2));
        copy(5);
        assertThat(series()).hasSize(2);
        assertThat(loop.metrics().text()).contains("backup_failures_total 2");
    }

    @Test
    void aFullStoreRecoversByDeletingOldObjects() throws IOException {
        keep = Optional.empty();
        restart();
        for (long zxid = 4; zxid <= 9; zxid++) {
            server.commit(zxid, zxid);
            server.snapshot();
            now = now.plus(Duration.ofDays(10));
            copy(zxid);
        }
        store = new SmallStore(store, store.list("").size());
        keep = Optional.of(Duration.ofDays(1));
        restart();
        server.commit(10, 10);
        copy(10);
        copy(10);
        assertGoodUpTo(10, 1);
    }

    @Test
    void aFailedUploadOfASnapshotLeavesNoPieces() throws IOException {
        server.commit(4, new byte[Piece.BYTES + 100]);
        server.snapshot();
        List<String> before = store.list("");
        SnapshotUpload upload =
                new SnapshotUpload(
                        server.files(),
                        new PieceStore(new SmallStore(store, before.size() + 2), BackupKeys.NONE));
        assertThatThrownBy(() -> upload.newest(Series.nameOf("two", now), "", 3, 4, now))
                .hasMessage("full");
        assertThat(store.list("")).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void emptyServersInAHigherEpochDoNotPassForTheEnd() throws IOException {
        server = new ScriptedServer(home.resolve("empty"), 500_000);
        server.commit(EPOCH_1 + 1, EPOCH_1 + 1);
        restart();
        copy(EPOCH_1 + 1);
        assertThatThrownBy(() -> treeAt(place, "end")).hasMessageContaining("different histories");
    }

    @Test
    void theZxidOfAnotherServerCommitsNoProposal() throws IOException {
        server.propose(4, 5);
        copy(EPOCH_1 + 7);
        copy(EPOCH_1 + 8);
        assertThat(logged()).containsExactly("/1", "/2", "/3");
        assertThat(loop.metrics().text()).contains("backup_failures_total 1");
    }

    @Test
    void aServerBehindItsBackupIsAFailure() {
        copy(0);
        assertThat(loop.metrics().text())
                .contains("backup_age_seconds 4.0", "backup_failures_total 1");
    }

    @Test
    void anIdleServerNoticesALostStore() throws IOException {
        Files.move(place, home.resolve("away"));
        now = now.plusSeconds(30);
        copy(3);
        assertThat(loop.metrics().text()).contains("backup_age_seconds 34.0");
        Files.createDirectory(place);
        copy(3);
        assertGoodUpTo(3, 1);
    }

    @Test
    void nothingIsDeletedWithoutAPeriod() throws IOException {
        keep = Optional.empty();
        restart();
        for (long zxid = 4; zxid <= 7; zxid++) {
            server.commit(zxid, zxid);
            server.snapshot();
            now = now.plus(Duration.ofDays(10));
            copy(zxid);
        }
        assertThat(logged()).hasSize(7);
    }

    @Test
    void aSingleRunWaitsOnceForTheLog() {
        committed = 4;
        assertThatThrownBy(() -> loop.copyAll(() -> {})).hasMessageContaining("ends at 0x3");
    }

    @Test
    void aLongLogIsCopiedExactlyUpToTheCommittedZxid() throws IOException {
        server.commit(4, 3000);
        server.commit(3001, new byte[Piece.BYTES]);
        server.commit(3002, 3003);
        for (long zxid : new long[] {5, 1500, 3002}) {
            copy(zxid);
            assertGoodUpTo(zxid, 1);
        }
    }

    @Test
    void aDamagedRecordIsNotCopied() throws IOException {
        server.commit(4, 9);
        ScriptedServer.damage(server.file("log.4"), 300);
        copy(9);
        assertThat(loop.metrics().text()).contains("backup_failures_total 1");
        assertThat(logged()).endsWith("/5");
        assertThat(verifies(place)).isTrue();
    }

    private MemoryStore useMemory() {
        MemoryStore memory = new MemoryStore(new TreeMap<>());
        store = memory;
        restart();
        return memory;
    }

    @Test
    void aStoreThatDropsSnapshotsIsAFailureAndIsNotFlooded() throws IOException {
        MemoryStore memory = useMemory();
        memory.hook = (_, _) -> memory.objects.keySet().removeIf(key -> key.contains("snapshot"));
        for (int attempt = 0; attempt < 10; attempt++) {
            copy(3);
        }
        assertThat(series()).hasSize(1);
        assertThat(loop.metrics().text()).contains("seconds +Inf", "backup_failures_total 10");

        memory.hook = (_, _) -> {};
        now = now.plus(Duration.ofMinutes(5));
        copy(3);
        assertThat(loop.metrics().text()).contains("backup_age_seconds 0.0");
    }

    @Test
    void soIsAStoreThatGivesNothingBack() throws IOException {
        useMemory().hook =
                (step, key) -> {
                    if (step.equals("get")) {
                        throw new AccessDeniedException(key);
                    }
                };
        for (int attempt = 0; attempt < 10; attempt++) {
            copy(0);
        }
        assertThat(series()).hasSize(3);
        // Eight copies fail, and the upkeep twice finds directories that it cannot read.
        assertThat(loop.metrics().text()).contains("seconds 32.0", "backup_failures_total 10");
    }

    @Test
    void aSeriesOfAnotherUserIsLeftForANewOne() throws IOException {
        MemoryStore memory = useMemory();
        copy(2);
        String first = series().getFirst().name();
        memory.hook =
                (step, key) -> {
                    if (step.equals("put") && key.startsWith(first)) {
                        throw new AccessDeniedException(key);
                    }
                };
        copy(3);
        copy(3);
        assertThat(series()).map(Series::lastZxid).containsExactly(2L, 3L);
    }

    @Test
    void aCopyThatDoesNotEndIsAFailure() {
        loop.checkStall();
        now = now.plus(Duration.ofMinutes(5));
        loop.checkStall();
        loop.checkStall();
        assertThat(loop.metrics().text()).contains("backup_failures_total 1");
    }

    /** Only root can give a file away. For other users all owners are the same anyway. */
    @Test
    void whatRootWritesBelongsToTheOwnerOfTheStore() throws IOException {
        place = Files.createDirectory(home.resolve("theirs"));
        if (FileAccess.belongsToRoot(place)) {
            Files.setAttribute(place, "unix:uid", 4321);
        }
        store = new DirectoryStore(place);
        restart();
        copy(3);
        try (Stream<Path> files = Files.walk(place)) {
            for (Path file : files.toList()) {
                assertThat(Files.getOwner(file)).isEqualTo(Files.getOwner(place));
            }
        }
        assertGoodUpTo(3, 1);
    }
}
