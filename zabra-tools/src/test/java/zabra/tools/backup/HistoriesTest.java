package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static zabra.tools.history.ScriptedServer.treeAt;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.admin.reports.ServerFacts;
import zabra.protocol.Zxid;
import zabra.storage.StoredHistory.DataFile;
import zabra.tools.history.ScriptedServer;
import zabra.tools.history.Source;
import zabra.tools.history.Verification;
import zabra.tools.keys.BackupKeys;

/** Several servers, ensembles and incidents in one store. Equal scripts give equal histories. */
final class HistoriesTest {
    private static final long RESTORED = Zxid.of(2000, 77);
    private static final long HOUR = 3_600_000;

    @TempDir Path home;
    private Path place;
    private ObjectStore store;
    private Instant now = Instant.ofEpochSecond(1000);
    private final List<String> notes = new ArrayList<>();
    private int servers;

    @BeforeEach
    void anEmptyStore() throws IOException {
        place = Files.createDirectory(home.resolve("store"));
        store = new DirectoryStore(place);
    }

    private ScriptedServer server(long startMillis, long first, long last) throws IOException {
        ScriptedServer server = new ScriptedServer(home.resolve("s" + ++servers), startMillis);
        server.commit(first, last);
        return server;
    }

    /** Leaves the server with one snapshot, and no log. */
    private static void purge(ScriptedServer server) throws IOException {
        server.snapshot();
        List<DataFile> files = new ArrayList<>(server.files().snapshots());
        files.removeFirst();
        files.addAll(server.files().logs());
        for (DataFile file : files) {
            Files.delete(server.file(file.name()));
        }
    }

    private void copy(String name, ScriptedServer server, long zxid) throws IOException {
        copy(name, "", server, zxid);
    }

    private void copy(String name, String cluster, ScriptedServer server, long zxid)
            throws IOException {
        now = now.plusSeconds(4);
        new ContinuousBackup(
                        server.files(),
                        new ContinuousBackup.Settings(store, name, Optional.of(Duration.ofDays(1))),
                        Runnable::run,
                        notes::add,
                        new BackupMetrics(() -> now, _ -> {}))
                .copy(zxid, cluster, now);
    }

    private void twoDaysPass() {
        now = now.plus(Duration.ofDays(2));
    }

    private PieceStore pieces() {
        return new PieceStore(store, BackupKeys.NONE);
    }

    private List<Series> series(String server) throws IOException {
        return Series.ofServer(pieces(), server);
    }

    private void assertEnd(long zxid) throws IOException {
        assertThat(treeAt(place, "end").point().zxid()).isEqualTo(zxid);
        assertThat(isPredictedRestorable(zxid)).isTrue();
        assertThat(isPredictedRestorable(zxid + 1)).isFalse();
        assertThat(notes).noneMatch(note -> note.contains("different histories"));
    }

    private void assertTwoHistories(String... parts) {
        assertThatThrownBy(() -> treeAt(place, "end"))
                .hasMessageContaining("holds 2 different histories")
                .hasMessageContainingAll(parts);
        assertThat(isPredictedRestorable(0)).isFalse();
    }

    private boolean isPredictedRestorable(long stored) {
        return new StoreCheck(store, () -> BackupKeys.NONE, () -> now, Runnable::run, _ -> {})
                .poll(stored)
                .orElseThrow()
                .restorable();
    }

    private Optional<Long> reachMillis(long stored) {
        return new StoreCheck(store, () -> BackupKeys.NONE, () -> now, Runnable::run, _ -> {})
                .poll(stored)
                .flatMap(ServerFacts.Store::reachMillis);
    }

    @Test
    void theStoreReachesBackThroughTheSeriesThatJoin() throws IOException {
        ScriptedServer server = server(0, 1, 20);
        copy("one", server, 20);
        purge(server);
        server.commit(21, 30);
        copy("two", server, 30);
        assertThat(reachMillis(30)).contains(4_000L);

        server.commit(31, 40);
        purge(server);
        server.commit(41, 50);
        copy("three", server, 50);
        assertThat(reachMillis(50)).contains(0L);
    }

    /** As if Zabra 0.2.0 had written the store. */
    private void removeRecords() throws IOException {
        for (String key : store.list("")) {
            if (!key.contains("v1_log") && !key.contains("v1_snapshot")) {
                store.delete(key);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void emptyServersThatHavePassedTheOldZxidsAreAnotherHistory(boolean oldRelease)
            throws IOException {
        ScriptedServer real = server(0, 1, 20);
        purge(real);
        real.commit(21, 30);
        copy("one", real, 30);
        if (oldRelease) {
            removeRecords();
        }
        List<String> before = store.list("");

        ScriptedServer empty = server(500_000, Zxid.of(2, 1), Zxid.of(2, 4));
        purge(empty);
        empty.commit(Zxid.of(2, 5), Zxid.of(2, 5));
        copy("one", empty, Zxid.of(2, 5));
        assertThat(notes.getLast()).contains("different histories", series("one").get(0).name());
        twoDaysPass();
        copy("one", empty, Zxid.of(2, 5));

        assertThat(store.list("")).containsAll(before);
        assertThatThrownBy(() -> treeAt(place, "0x1e"))
                .hasMessageMatching(
                        "(?s).*History 1\n  begins: 0x15 .*ends:   0x1e .*with 34 znodes.*"
                                + "History 2.*with 9 znodes.*");
    }

    @Test
    void anEmptyServerWithoutClientsHidesNothing() throws IOException {
        copy("one", server(0, 1, 3), 3);
        ScriptedServer empty = new ScriptedServer(home.resolve("empty"), 500_000);
        Files.move(empty.file("snapshot.0"), empty.file("snapshot.300000000"));
        copy("one", empty, Zxid.of(3, 0));
        twoDaysPass();
        copy("one", empty, Zxid.of(3, 0));
        assertThat(treeAt(place, "end").point().zxid()).isEqualTo(3);
    }

    @Test
    void twoEnsemblesWithOneServerNameKeepEachOthersSeries() throws IOException {
        ScriptedServer first = server(0, 1, 5);
        ScriptedServer second = server(1, 1, 9);
        purge(second);
        copy("one", first, 5);
        List<String> before = store.list("");
        copy("one", second, 9);
        twoDaysPass();
        copy("one", second, 9);
        assertThat(store.list("")).containsAll(before);
        assertTwoHistories("with 9 znodes", "with 13 znodes");
    }

    @Test
    void aCopyOfTheDataInAnotherClusterIsAnotherHistory() throws IOException {
        copy("one", "prod", server(0, 1, 5), 5);
        ScriptedServer staging = server(0, 1, 8);
        copy("one", "staging", staging, 8);
        twoDaysPass();
        copy("one", "staging", staging, 8);
        assertThat(series("one")).hasSize(2);
        assertTwoHistories("of cluster prod", "of cluster staging");
    }

    @Test
    void aSeriesOfAnOldReleaseGetsItsRecordAndTheClusterName() throws IOException {
        ScriptedServer server = server(0, 1, 5);
        copy("one", server, 5);
        removeRecords();
        copy("one", "prod", server, 5);
        assertThat(series("one")).hasSize(1);
        assertThat(new Origins(pieces()).recorded(series("one").getFirst()).cluster())
                .isEqualTo("prod");
    }

    @Test
    void aRestoredCopyStaysApartFromItsOriginalAfterTheEvidenceHasExpired() throws IOException {
        ScriptedServer staging = server(0, 1, 5);
        staging.commit(RESTORED, RESTORED);
        purge(staging);
        copy("staging", staging, RESTORED);
        ScriptedServer prod = server(0, 1, 5);
        prod.sleep(HOUR);
        prod.commit(6, 7);
        copy("prod", prod, 7);
        assertTwoHistories("prod-", "staging-");
        for (long zxid = RESTORED + 1; zxid < RESTORED + 5; zxid++) {
            twoDaysPass();
            staging.sleep(48 * HOUR);
            staging.commit(zxid, zxid);
            staging.snapshot();
            copy("staging", staging, zxid);
        }
        assertThat(series("staging").getFirst().firstZxid()).isGreaterThan(RESTORED);
        assertTwoHistories("prod-", "staging-");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreContinuesTheHistoryAndWhatItDiscardedIsKept(boolean oldRelease)
            throws IOException {
        copy("one", server(0, 1, 9), 9);
        ScriptedServer restored = server(0, 1, 5);
        restored.sleep(60_000);
        restored.commit(RESTORED, RESTORED);
        purge(restored);
        copy("one", restored, RESTORED);
        if (oldRelease) {
            removeRecords();
        }
        twoDaysPass();
        copy("one", restored, RESTORED);
        assertEnd(RESTORED);
        assertThat(treeAt(place, "0x9").verified()).isTrue();
        assertThat(notes.getLast()).startsWith("Keeping the end of");
    }

    @Test
    void aRestoredArchiveThatUsesZxidsAgainIsAnotherHistory() throws IOException {
        copy("one", server(0, 1, 9), 9);
        ScriptedServer restored = server(0, 1, 5);
        purge(restored);
        restored.sleep(60_000);
        restored.commit(6, 12);
        copy("one", restored, 12);
        twoDaysPass();
        copy("one", restored, 12);
        assertThat(series("one")).hasSize(2);
        assertTwoHistories("ends:   0x9", "ends:   0xc");
    }

    @Test
    void theSeriesOfAnotherServerProvesThatAReplacedDiskContinuesTheOldOne() throws IOException {
        ScriptedServer other = server(0, 1, 5);
        copy("one", server(0, 1, 5), 5);
        copy("two", other, 5);
        other.commit(6, 12);
        copy("two", other, 12);
        ScriptedServer replaced = server(0, 1, 9);
        purge(replaced);
        replaced.commit(10, 11);
        copy("one", replaced, 11);
        List<Series> all = Series.list(pieces(), "");
        assertThat(new Histories(pieces(), new Origins(pieces()), all).leadingTo(all.get(1)))
                .containsExactly(all.get(1), all.get(0));
        twoDaysPass();
        copy("one", replaced, 11);
        assertThat(series("one")).hasSize(1);
        assertThat(notes.getLast()).contains("Deleted 4 objects of", all.get(0).name());
        assertEnd(12);
    }

    @Test
    void aLongOutageOfAllBackupsLeavesOneHistory() throws IOException {
        ScriptedServer server = server(0, 1, 100);
        copy("one", server, 100);
        copy("two", server, 90);
        server.commit(101, 300);
        purge(server);
        twoDaysPass();
        copy("one", server, 300);
        twoDaysPass();
        copy("one", server, 300);
        assertThat(series("one")).hasSize(1);
        assertThat(series("two")).hasSize(1);
        assertEnd(300);
    }

    @Test
    void anInterruptedDeletionLeavesOneHistoryAndIsFinishedLater() throws IOException {
        ScriptedServer server = server(0, 1, 100);
        purge(server);
        server.commit(101, 101);
        copy("one", server, 101);
        server.commit(102, 110);
        purge(server);
        copy("one", server, 110);
        // The deletion begins with the snapshots. The log lacks all znodes of the next sample.
        for (String key : store.list(series("one").getFirst().name() + "/v1_snapshot")) {
            store.delete(key);
        }
        assertEnd(110);
        twoDaysPass();
        copy("one", server, 110);
        assertThat(series("one")).hasSize(1);
    }

    @Test
    void aDamagedEndOfAYoungSeriesIsNoOtherHistory() throws IOException {
        ScriptedServer server = server(0, 1, 9);
        copy("one", server, 5);
        copy("one", server, 7);
        copy("two", server, 9);
        ScriptedServer.damage(place.resolve(series("one").getFirst().lastLog().get().key()), 30);
        assertEnd(9);
        assertThat(ScriptedServer.verifies(place)).isFalse();
    }

    @Test
    void aDamagedEndDoesNotJoinTwoHistories() throws IOException {
        ScriptedServer first = server(0, 1, 7);
        copy("one", first, 5);
        copy("one", first, 7);
        copy("two", server(1, 1, 9), 9);
        ScriptedServer.damage(place.resolve(series("one").getFirst().lastLog().get().key()), 30);
        assertTwoHistories("one-", "two-");
    }

    @Test
    void aSharedLogCorrectsWhatASlowClockHasSuggested() throws IOException {
        long leaderMillis = now.toEpochMilli() + 20_000;
        ScriptedServer leader = server(leaderMillis, 1, 5);
        copy("one", leader, 5);
        ScriptedServer follower = server(leaderMillis, 1, 5);
        purge(follower);
        copy("two", follower, 5);
        assertThat(series("two").getFirst().differsFrom()).hasSize(1);

        leader.commit(6, 7);
        follower.commit(6, 7);
        copy("one", leader, 7);
        copy("two", follower, 7);
        assertThat(treeAt(place, "end").point().zxid()).isEqualTo(7);
        notes.clear();
        copy("one", leader, 7);
        assertEnd(7);
        assertThat(store.list("")).noneMatch(key -> key.contains("differs"));
    }

    @Test
    void anotherHistoryKeepsItsOldSnapshots() throws IOException {
        ScriptedServer real = server(0, 1, 1);
        copy("one", real, 1);
        for (long zxid = 2; zxid <= 3; zxid++) {
            twoDaysPass();
            real.commit(zxid, zxid);
            real.snapshot();
            copy("one", real, zxid);
        }
        List<String> before = store.list("");
        ScriptedServer other = server(500_000, 1, 9);
        copy("one", other, 9);
        twoDaysPass();
        copy("one", other, 9);
        assertThat(store.list("")).containsAll(before);
    }

    @Test
    void theSnapshotOfARestoreDuringTheUpkeepDoesNotJoinTheOldSeries() throws IOException {
        ScriptedServer server = server(0, 1, 9);
        copy("one", server, 9);
        twoDaysPass();
        List<Runnable> upkeep = new ArrayList<>();
        new ContinuousBackup(
                        server.files(),
                        new ContinuousBackup.Settings(store, "one", Optional.empty()),
                        upkeep::add,
                        notes::add,
                        new BackupMetrics(() -> now, _ -> {}))
                .copy(9, "", now);

        ScriptedServer restored = server(500_000, 1, 7);
        purge(restored);
        for (DataFile log : server.files().logs()) {
            Files.delete(server.file(log.name()));
        }
        Files.copy(restored.file("snapshot.7"), server.file("snapshot.7"));
        assertThat(upkeep).hasSize(1);
        upkeep.getFirst().run();
        assertThat(series("one").getFirst().snapshots()).extracting(Piece::zxid).containsOnly(0L);
    }

    @Test
    void aSummaryShowsAHoleInTheLog() throws IOException {
        ScriptedServer server = server(0, 1, 1);
        copy("one", server, 1);
        for (long zxid = 2; zxid <= 4; zxid++) {
            server.sleep(HOUR);
            server.commit(zxid, zxid);
            copy("one", server, zxid);
        }
        assertThat(series("one").getFirst().isWhole()).isTrue();
        store.delete(store.list(series("one").getFirst().name() + "/v1_log").get(1));
        Series holed = series("one").getFirst();
        assertThat(holed.isWhole()).isFalse();
        assertThat(List.of(1L, 2L, 3L, 4L, 5L).stream().filter(holed::covers))
                .containsExactly(1L, 3L, 4L);
    }

    @Test
    void aServerThatWasEmptyWarnsOnlyOfTransactionsFromBeforeThen() throws IOException {
        ScriptedServer server = server(now.toEpochMilli() + 5000, 1, 2);
        copy("one", server, 2);
        copy("two", server, 0);
        assertEnd(2);
        now = now.plusSeconds(60);
        copy("three", server(now.toEpochMilli(), 1, 1), 0);
        assertThat(notes.getLast()).contains("different histories", "one-");
    }

    @Test
    void aSeriesThatRecordsADifferenceCanBeNamed() throws IOException {
        copy("one", server(0, 1, 20), 20);
        copy("one", server(500_000, 1, 5), 5);
        Series newer = series("one").getLast();
        assertThat(newer.differsFrom()).isNotEmpty();
        assertThat(treeAt(place.resolve(newer.name()), "end").point().zxid()).isEqualTo(5);
    }

    /** Not even root can read a directory like a file, or list a link to itself. */
    private void makeUnreadable(Series series, boolean unlisted) throws IOException {
        for (String key : store.list(series.name() + "/")) {
            Files.delete(place.resolve(key));
            if (!unlisted) {
                Files.createDirectory(place.resolve(key));
            }
        }
        if (unlisted) {
            Path directory = place.resolve(series.name());
            Files.delete(directory);
            Files.createSymbolicLink(directory, directory);
        }
    }

    @Test
    void anUnreadableSeriesDoesNotBlockOneThatReachesAsFar() throws IOException {
        ScriptedServer server = server(0, 1, 20);
        copy("one", server, 20);
        copy("two", server, 20);
        makeUnreadable(series("one").getFirst(), false);
        assertEnd(20);
        assertThat(Inventory.of(pieces()).unsorted())
                .singleElement()
                .matches(entry -> entry.problem().contains("one-"));
        try (Source source = Source.open(place.toString(), null, null)) {
            assertThat(Verification.of(source, _ -> {}))
                    .map(Verification::isGood)
                    .containsExactly(true, false);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnreadableSeriesThatMayHaveTheEndIsNotSkipped(boolean unlisted) throws IOException {
        ScriptedServer server = server(0, 1, 20);
        copy("one", server, 20);
        copy("two", server, 10);
        String readable = series("two").getFirst().name();
        makeUnreadable(series("one").getFirst(), unlisted);
        assertThatThrownBy(() -> treeAt(place, "end"))
                .hasMessageContainingAll("may be in", readable + " instead of the store");
        assertThat(treeAt(place.resolve(readable), "0x5").point().zxid()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongerHistoryDoesNotHideAnUnreadableOne(boolean unlisted) throws IOException {
        copy("one", server(0, 1, 10), 10);
        makeUnreadable(series("one").getFirst(), unlisted);
        now = now.plusSeconds(4);
        List<String> changes = new ArrayList<>();
        ContinuousBackup backup =
                new ContinuousBackup(
                        server(500_000, 1, 30).files(),
                        new ContinuousBackup.Settings(store, "one", Optional.empty()),
                        Runnable::run,
                        notes::add,
                        new BackupMetrics(() -> now, changes::add));
        assertThat(backup.copy(30, "", now)).isEqualTo(30);
        assertThat(changes).contains("#failed");
        assertThat(notes).anyMatch(note -> note.contains("may hold another history"));
        assertThatThrownBy(backup::requireKnownHistory).hasMessageContaining("cannot read one-");
        String readable = series("one").getLast().name();
        for (String moment : List.of("end", "0x5")) {
            assertThatThrownBy(() -> treeAt(place, moment))
                    .hasMessageContaining(readable + " instead of the store");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theBackupGoesOnBesideAnUnreadableSeriesAndKeepsIt(boolean unlisted) throws IOException {
        ScriptedServer server = server(0, 1, 20);
        copy("one", server, 10);
        Series old = series("one").getFirst();
        makeUnreadable(old, unlisted);
        copy("one", server, 15);
        twoDaysPass();
        copy("one", server, 20);
        assertThat(series("one")).hasSize(2);
        assertThat(series("one").getFirst().objects()).isEqualTo(unlisted ? 0 : old.objects());
        assertThat(series("one").getLast().lastZxid()).isEqualTo(20);
        assertThat(notes)
                .anyMatch(note -> note.contains("cannot read"))
                .noneMatch(note -> note.matches("(Deleted|Cannot|.*different histories).*"));
    }
}
