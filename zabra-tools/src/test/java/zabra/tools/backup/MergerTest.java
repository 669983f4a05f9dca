package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.storage.LogCursor;
import zabra.storage.LogRecords;
import zabra.tools.history.ScriptedServer;
import zabra.tools.keys.BackupKeys;

/** A series with four pieces in its first hour, and four in its second. */
final class MergerTest {
    private static final int LAST = 8;
    private static final String SERIES = Series.nameOf("one", Instant.EPOCH);

    @TempDir Path home;
    private ScriptedServer server;
    private MemoryStore store;
    private BackupKeys keys = BackupKeys.NONE;
    private final List<String> notes = new ArrayList<>();

    @BeforeEach
    void eightPieces() throws IOException {
        server = new ScriptedServer(home.resolve("data"), 0);
        server.commit(1, 4);
        server.sleep(Duration.ofHours(1).toMillis());
        server.commit(5, LAST);
        fill();
    }

    private void fill() throws IOException {
        store = new MemoryStore(new TreeMap<>());
        ContinuousBackup backup = backup(Optional.empty());
        for (long zxid = 1; zxid <= LAST; zxid++) {
            backup.copy(zxid, "", Instant.EPOCH);
        }
    }

    private void encrypt() throws IOException {
        keys = BackupKeys.create(home.resolve("key"));
        fill();
    }

    private ContinuousBackup backup(Optional<Duration> keep) {
        return new ContinuousBackup(
                server.files(),
                new ContinuousBackup.Settings(store, "one", keep, keys),
                Runnable::run,
                notes::add,
                new BackupMetrics(() -> Instant.EPOCH, _ -> {}));
    }

    private void merge(MemoryStore in, long before) throws IOException {
        new Merger(new PieceStore(in, keys), notes::add).merge(SERIES, before);
    }

    private static List<Piece> log(MemoryStore in) {
        return in.objects.keySet().stream()
                .flatMap(key -> Piece.parse(key).stream())
                .filter(Piece::isLog)
                .toList();
    }

    private static List<String> ranges(MemoryStore in) {
        return log(in).stream().map(piece -> piece.from() + "-" + piece.to()).toList();
    }

    private void assertComplete(MemoryStore in) throws IOException {
        PieceStore pieces = new PieceStore(in, keys);
        Series series = Series.list(pieces, "").getFirst();
        assertThat(series.isWhole()).isTrue();
        List<Long> zxids = new ArrayList<>();
        try (LogCursor cursor = series.history(pieces).after(0)) {
            while (cursor.next()) {
                zxids.add(cursor.zxid());
            }
        }
        assertThat(zxids).isEqualTo(LongStream.rangeClosed(1, LAST).boxed().toList());
    }

    /** Stores some transactions of a server as Zabra 0.2.0 did. */
    private void putReleased(ScriptedServer source, long from, long to) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        LogRecords.begin(out);
        try (LogCursor cursor = source.files().after(from)) {
            long time = cursor.copyUpTo(to, Piece.BYTES, out).orElseThrow().timeMillis();
            byte[] bytes = out.toByteArray();
            store.put(
                    new Piece(SERIES, Piece.LOG, from, to, time, Piece.checksumOf(bytes)).key(),
                    bytes);
        }
    }

    @Test
    void aBackupMergesEachHourButNeverTheLastPiece() throws IOException {
        assertThat(log(store)).hasSize(LAST);
        backup(Optional.of(Duration.ofDays(1))).copy(LAST, "", Instant.EPOCH);
        assertThat(ranges(store)).containsExactly("0-4", "4-7", "7-8");
        assertComplete(store);
    }

    @Test
    void mergesReleasedPiecesThatOverlapOthers() throws IOException {
        store.delete(log(store).get(2).key());
        putReleased(server, 1, 3);
        putReleased(server, 2, 4);
        putReleased(server, 3, 6);
        merge(store, LAST);
        assertThat(ranges(store)).containsExactly("0-4", "3-7", "7-8");
        assertComplete(store);
    }

    @Test
    void aMergedPieceStaysSmallAndHidesNoHole() throws IOException {
        server.commit(9, new byte[Piece.BYTES - 200]);
        server.commit(10, 10);
        ContinuousBackup backup = backup(Optional.empty());
        backup.copy(9, "", Instant.EPOCH);
        backup.copy(10, "", Instant.EPOCH);
        store.delete(log(store).get(2).key());
        merge(store, 10);
        assertThat(ranges(store)).containsExactly("0-2", "3-4", "4-8", "8-9", "9-10");
    }

    /** The action runs once, before the step with this number. Returns whether it has run. */
    private static boolean atStep(
            MemoryStore in,
            int number,
            MemoryStore.Hook action,
            ObjectStore.Visitor<MemoryStore> work)
            throws IOException {
        AtomicInteger steps = new AtomicInteger();
        in.hook =
                (step, key) -> {
                    if (steps.getAndIncrement() == number) {
                        action.before(step, key);
                    }
                };
        work.visit(in);
        in.hook = (_, _) -> {};
        return steps.get() > number;
    }

    @Test
    void aReaderGetsEverythingWheneverAMergeHappens() throws IOException {
        int step = 0;
        for (boolean reached = true; reached; step++) {
            MemoryStore reader = store.copy();
            MemoryStore other = new MemoryStore(reader.objects);
            reached = atStep(reader, step, (_, _) -> merge(other, LAST), this::assertComplete);
        }
        assertThat(step).isGreaterThan(3 * LAST);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoProcessesLoseNothing(boolean encrypted) throws IOException {
        if (encrypted) {
            encrypt();
        }
        int step = 0;
        for (boolean reached = true; reached; step++) {
            MemoryStore first = store.copy();
            MemoryStore second = new MemoryStore(first.objects);
            reached = atStep(first, step, (_, _) -> merge(second, LAST), in -> merge(in, LAST - 1));
            merge(first, LAST);
            assertThat(ranges(first)).containsExactly("0-4", "4-7", "7-8");
            assertComplete(first);
        }
        assertThat(step).isGreaterThan(2 * LAST);
    }

    @Test
    void twoProcessesKeepTheSameOneOfTwoCopies() throws IOException {
        encrypt();
        merge(store, LAST);
        PieceStore pieces = new PieceStore(store, keys);
        Piece one = log(store).getFirst();
        pieces.write(SERIES, Piece.LOG, 0, 4, one.timeMillis(), ByteBuffer.wrap(pieces.read(one)));
        String higher = log(store).get(1).key();
        merge(store, LAST);
        assertThat(ranges(store)).containsExactly("0-4", "4-7", "7-8");
        assertThat(store.exists(higher)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoreThatRefusesDeletionsGetsOneMergedPiece(boolean encrypted) throws IOException {
        if (encrypted) {
            encrypt();
        }
        store.hook =
                (step, _) -> {
                    if (step.equals("delete")) {
                        throw new IOException("refused");
                    }
                };
        notes.clear();
        ContinuousBackup backup = backup(Optional.of(Duration.ofDays(1)));
        for (int minutes = 0; minutes < 40; minutes += 10) {
            assertThat(backup.copy(LAST, "", Instant.ofEpochSecond(60L * minutes))).isEqualTo(LAST);
        }
        assertThat(notes)
                .containsExactly(
                        "Cannot merge the small pieces of the log: refused",
                        "Cannot replace the mark of an idle server: refused");
        assertThat(log(store)).hasSize(LAST + 1);
        assertComplete(store);
    }

    @Test
    void thePartsStayAndAreReadIfTheMergedPieceComesBackDamaged() throws IOException {
        List<Piece> parts = log(store);
        store.hook =
                (step, key) -> {
                    if (step.equals("get") && !parts.contains(Piece.parse(key).orElseThrow())) {
                        store.objects.put(key, new byte[1]);
                    }
                };
        assertThatThrownBy(() -> merge(store, LAST)).hasMessageContaining("did not come back");
        store.hook = (_, _) -> {};
        assertThat(log(store)).containsAll(parts).hasSize(LAST + 1);
        assertComplete(store);
    }

    @Test
    void aDamagedPieceStaysAndItsNeighboursAreMerged() throws IOException {
        store.objects.put(log(store).getFirst().key(), new byte[1]);
        Merger merger = new Merger(new PieceStore(store, keys), notes::add);
        merger.merge(SERIES, LAST);
        merger.merge(SERIES, LAST);
        assertThat(notes).filteredOn(note -> note.contains("checksum is wrong")).hasSize(1);
        assertThat(ranges(store)).containsExactly("0-1", "1-4", "4-7", "7-8");
    }

    @Test
    void aPieceWithOtherTransactionsIsNotDeleted() throws IOException {
        merge(store, LAST);
        ScriptedServer other = new ScriptedServer(home.resolve("other"), 7);
        other.commit(1, 3);
        putReleased(other, 1, 3);
        merge(store, LAST);
        assertThat(notes.getLast()).contains("contradicts");
        assertThat(ranges(store)).contains("0-4", "1-3");
    }

    @Test
    void aPlainPieceNeverEntersAnEncryptedOne() throws IOException {
        encrypt();
        store.delete(log(store).get(1).key());
        putReleased(server, 1, 2);
        merge(store, LAST);
        assertThat(ranges(store)).containsExactly("0-1", "1-2", "2-4", "4-7", "7-8");
    }

    /** A reader takes the longer one of two pieces that begin together. */
    @Test
    void aLatePieceWithOtherTransactionsNeverEntersAMergedOne() throws IOException {
        ScriptedServer other = new ScriptedServer(home.resolve("other"), 7);
        other.commit(1, 2);
        store.objects
                .keySet()
                .removeAll(log(store).subList(1, 3).stream().map(Piece::key).toList());
        putReleased(server, 1, 3);
        putReleased(other, 1, 2);
        Merger merger = new Merger(new PieceStore(store, keys), notes::add);
        for (int pass = 0; pass < 3; pass++) {
            merger.merge(SERIES, LAST);
            PieceStore pieces = new PieceStore(store, keys);
            try (LogCursor cursor = Series.list(pieces, "").getFirst().history(pieces).after(1)) {
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.timeMillis()).isEqualTo(2000);
            }
        }
        assertThat(ranges(store)).containsExactly("0-4", "1-2", "4-7", "7-8");
    }

    @Test
    void aDirectoryThatIsMergedWhileItsSizesAreReadKeepsItsEnd() throws IOException {
        ObjectStore directory = new DirectoryStore(Files.createDirectory(home.resolve("store")));
        for (String key : store.objects.reversed().keySet()) {
            directory.put(key, store.get(key));
        }
        List<String> listed = new ArrayList<>();
        directory.scanSizes(
                "",
                entry -> {
                    listed.add(entry.key());
                    new Merger(new PieceStore(directory, keys), notes::add).merge(SERIES, LAST + 1);
                });
        assertThat(listed).contains(log(store).getLast().key());
    }
}
