package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.tools.backup.Inventory.Place;
import zabra.tools.backup.Inventory.Start;
import zabra.tools.history.ScriptedServer;
import zabra.tools.keys.BackupKeys;

/** The server writes a transaction each second. Its snapshot is copied after the second one. */
final class InventoryTest {
    @TempDir Path home;
    private final MemoryStore store = new MemoryStore(new TreeMap<>());
    private ContinuousBackup backup;
    private Executor background = Runnable::run;

    @BeforeEach
    void fivePieces() throws IOException {
        backup = backup("data", 0);
        for (long zxid = 1; zxid <= 5; zxid++) {
            backup.copy(zxid, "prod", Instant.ofEpochMilli(2500));
        }
    }

    private ContinuousBackup backup(String name, long startMillis) throws IOException {
        ScriptedServer server = new ScriptedServer(home.resolve(name), startMillis);
        server.commit(1, 5);
        return new ContinuousBackup(
                server.files(),
                new ContinuousBackup.Settings(store, name, Optional.of(Duration.ofDays(9))),
                work -> background.execute(work),
                _ -> {},
                new BackupMetrics(() -> Instant.EPOCH, _ -> {}));
    }

    private Inventory list() throws IOException {
        store.hook = (step, key) -> assertThat(step + " " + key).doesNotMatch("get.*v1_snapshot.*");
        Inventory inventory = Inventory.of(new PieceStore(store, BackupKeys.NONE));
        store.hook = (_, _) -> {};
        return inventory;
    }

    private Inventory.Entry series() throws IOException {
        return list().histories().getFirst().series().getFirst();
    }

    @Test
    void showsTheMomentsTheSizeAndTheAge() throws IOException {
        Inventory.Entry series = series();
        assertThat(series.first()).contains(new Start(new Place(1, OptionalLong.of(1000)), false));
        assertThat(series.last().orElseThrow().zxid()).isEqualTo(5);
        assertThat(series.completeAt()).contains(Instant.ofEpochSecond(5));
        assertThat(series.objects()).isEqualTo(store.objects.size());
        assertThat(series.bytes())
                .isEqualTo(store.objects.values().stream().mapToLong(one -> one.length).sum());
    }

    @Test
    void anIdleServerStaysFreshButOneThatIsAheadOfItsLogDoesNot() throws IOException {
        for (int minutes : new int[] {10, 20}) {
            backup.copy(5, "prod", Instant.ofEpochSecond(60L * minutes));
        }
        backup.copy(6, "prod", Instant.ofEpochSecond(1800));
        assertThat(series().completeAt()).contains(Instant.ofEpochSecond(1200));
        assertThat(store.objects.keySet()).filteredOn(key -> key.contains("idle")).hasSize(1);
    }

    @Test
    void aSeriesWithAHolePromisesNothing() throws IOException {
        store.objects.keySet().removeIf(key -> key.contains("v1_log_0000000000000002"));
        assertThat(series().first()).isEmpty();
        assertThat(series().completeAt()).isEmpty();
        assertThat(series().problem()).contains("missing");
    }

    @Test
    void tellsHistoriesApartAlsoWithoutTheirRecords() throws IOException {
        backup("empty", 500_000).copy(5, "", Instant.ofEpochSecond(600));
        assertThat(list().histories())
                .extracting(Inventory.History::cluster)
                .containsExactly("prod", "");
        store.objects.keySet().removeIf(key -> key.contains("v1_history"));
        assertThat(list().histories()).hasSize(2);
    }

    @Test
    void filesThatAreAheadOfTheServerAreNotFresh() throws IOException {
        backup.copy(2, "prod", Instant.ofEpochSecond(700));
        backup.copy(0, "prod", Instant.ofEpochSecond(1400));
        assertThat(series().completeAt()).contains(Instant.ofEpochSecond(5));
    }

    @Test
    void anIdleServerStaysFreshDuringALongMerge() throws IOException {
        background = _ -> {};
        backup.copy(5, "prod", Instant.ofEpochSecond(700));
        backup.copy(5, "prod", Instant.ofEpochSecond(1400));
        assertThat(series().completeAt()).contains(Instant.ofEpochSecond(1400));
    }

    @Test
    void aMarkThatFailsIsSoonTriedAgain() throws IOException {
        store.hook =
                (step, _) -> {
                    if (step.equals("put")) {
                        throw new IOException("away");
                    }
                };
        backup.copy(5, "prod", Instant.ofEpochSecond(700));
        store.hook = (_, _) -> {};
        backup.copy(5, "prod", Instant.ofEpochSecond(730));
        assertThat(series().completeAt()).contains(Instant.ofEpochSecond(730));
    }

    @Test
    void theMarkOutweighsATransactionFromAWrongClock() throws IOException {
        store.objects.clear();
        backup("ahead", Duration.ofDays(365).toMillis()).copy(5, "", Instant.ofEpochSecond(700));
        assertThat(series().completeAt()).contains(Instant.ofEpochSecond(700));
    }

    @Test
    void aMarkShowsThatTheEndIsLost() throws IOException {
        backup.copy(5, "prod", Instant.ofEpochSecond(700));
        store.objects.keySet().removeIf(key -> key.contains("v1_log_0000000000000004"));
        assertThat(series().problem()).contains("missing, up to 0x5");
        Histories histories = Histories.of(new PieceStore(store, BackupKeys.NONE));
        assertThat(histories.damagedRecords(histories.all().getFirst().getFirst()))
                .singleElement()
                .asString()
                .contains("missing, up to 0x5");
    }

    @Test
    void aRecordThatExpiresAfterTheListingStopsNoReader() throws IOException {
        store.hook =
                (step, key) -> {
                    if (step.equals("get") && key.contains("v1_history")) {
                        throw new NoSuchFileException(key);
                    }
                };
        PieceStore pieces = new PieceStore(store, BackupKeys.NONE);
        assertThat(Inventory.of(pieces).histories()).hasSize(1);
        Histories histories = Histories.of(pieces);
        assertThat(histories.damagedRecords(histories.all().getFirst().getFirst())).isEmpty();
    }

    @Test
    void aPartOfASnapshotMustHaveTheLengthOfItsPlace() throws IOException {
        PieceStore pieces = new PieceStore(store, BackupKeys.NONE);
        for (int length : new int[] {9, 11}) {
            Piece part = pieces.write("", "snapshot.1", 0, 10, 0, ByteBuffer.allocate(length));
            assertThatThrownBy(() -> pieces.read(part)).hasMessageContaining("length is wrong");
        }
    }

    @Test
    void withoutTheRecordOfTheSnapshotItsUploadIsTheFirstSafeMoment() throws IOException {
        store.objects.keySet().removeIf(key -> key.contains("v1_history"));
        assertThat(series().first()).contains(new Start(new Place(3, OptionalLong.of(3000)), true));
    }
}
