package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.snapshot.StateImage;
import zabra.storage.OlderSeries.End;
import zabra.storage.StoredHistory.DataFile;
import zabra.storage.StoredHistory.Span;

class OlderSeriesTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(4096, 0, true);

    private SimulatedDisk data;
    private SimulatedDisk logs;

    /** Snapshots of 0 and 5, and a log up to 9. */
    @BeforeEach
    void fill() throws IOException {
        data = new SimulatedDisk("data");
        logs = new SimulatedDisk("logs");
        snapshot(0);
        Histories.write(logs, SMALL, 1, 5);
        snapshot(5);
        Histories.write(logs, SMALL, 6, 9);
    }

    private Snapshots files() {
        return new Snapshots(data, logs, Snapshots.Compression.NONE);
    }

    private void snapshot(long zxid) throws IOException {
        files().write(Histories.state(zxid, 3, 10));
    }

    private void install(long zxid, End continued) throws IOException {
        StateImage state = Histories.state(zxid, 7, 99);
        files().install(state, state, true, continued, _ -> {});
    }

    private StoredHistory whole() throws IOException {
        return new StoredHistory(data, logs).withOlderSeries();
    }

    private List<Long> shownSnapshots() throws IOException {
        return whole().snapshots().reversed().stream().map(DataFile::zxid).toList();
    }

    private List<Long> shownTransactions() throws IOException {
        StoredHistory whole = whole();
        List<Long> zxids = new ArrayList<>();
        for (DataFile log : whole.logs()) {
            try (TxnLogReader reader = new TxnLogReader(whole.logDisk(), log.name())) {
                while (reader.next()) {
                    zxids.add(reader.zxid());
                }
            }
        }
        return zxids;
    }

    private static List<Long> upTo(long last, long... more) {
        return LongStream.concat(LongStream.rangeClosed(1, last), LongStream.of(more))
                .boxed()
                .toList();
    }

    private long recover() throws IOException {
        return new Recovery(data, logs, RecoveryOptions.DEFAULT)
                .recover(new Histories.Collected())
                .lastZxid();
    }

    @Test
    void theOldFilesStayUnderNamesThatNoRecoveryReads() throws IOException {
        install(20, new End(9, true));
        Histories.write(logs, SMALL, 21, 22);

        assertThat(data.list())
                .containsExactly(
                        "older-1-to-9-next-14.snapshot.0",
                        "older-1-to-9-next-14.snapshot.5",
                        "snapshot.14");
        assertThat(logs.list())
                .containsExactly(
                        "log.15", "older-1-to-9-next-14.log.1", "older-1-to-9-next-14.log.6");
        assertThat(recover()).isEqualTo(22);
        assertThat(shownTransactions()).isEqualTo(upTo(9, 21, 22));
        assertThat(new StoredHistory(data, logs).spans())
                .extracting(Span::after, Span::last)
                .containsExactly(tuple(20L, Long.MAX_VALUE), tuple(0L, 9L));
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 5, 6, 8})
    void aReaderMeetsAGapAtTheEndThatTheStateContinues(long end) throws IOException {
        install(20, new End(end, false));
        Histories.write(logs, SMALL, 21, 21);

        assertThat(shownSnapshots()).isEqualTo(end < 5 ? List.of(0L, 20L) : List.of(0L, 5L, 20L));
        try (LogCursor cursor = whole().after(0)) {
            for (long zxid : upTo(end)) {
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.zxid()).isEqualTo(zxid);
            }
            assertThatThrownBy(cursor::next)
                    .isInstanceOfSatisfying(
                            StorageException.class,
                            gap -> assertThat(gap.kind()).isEqualTo(StorageException.Kind.MISSING));
        }
    }

    @Test
    void aLaterStateThatDropsMoreShortensAnEarlierSeries() throws IOException {
        install(9, new End(9, true));
        install(30, new End(7, false));

        assertThat(shownTransactions()).isEqualTo(upTo(7));
        assertThat(shownSnapshots()).containsExactly(0L, 5L, 30L);
    }

    @Test
    void aStateOfAnotherHistoryLeavesNoSeries() throws IOException {
        install(20, new End(9, true));
        install(20, End.NONE);

        assertThat(data.list()).containsExactly("snapshot.14");
        assertThat(logs.list()).isEmpty();
    }

    @Test
    void aSeriesEndsWithTheStateThatReplacedIt() throws IOException {
        install(20, new End(9, true));
        // An older release has installed a state, and has ignored the series.
        snapshot(40);
        data.delete("snapshot.14");

        assertThat(shownTransactions()).isEmpty();
        assertThat(files().purgeUntil(_ -> false, 1, _ -> {})).isEqualTo(4);
        assertThat(data.list()).containsExactly("snapshot.28");
    }

    @Test
    void theNextStateCompletesThePurgeOfAScript() throws IOException {
        install(20, new End(9, true));
        snapshot(22);
        data.delete("snapshot.14");

        install(30, new End(22, true));

        assertThat(data.list()).containsExactly("older-1-to-16-next-1e.snapshot.16", "snapshot.1e");
        assertThat(logs.list()).isEmpty();
    }

    @Test
    void aPurgeCountsTheSnapshotsOfAllSeries() throws IOException {
        install(20, new End(9, true));
        assertThat(files().purge(3)).isZero();

        Histories.write(logs, SMALL, 21, 22);
        install(30, new End(22, true));
        assertThat(files().purge(3)).isEqualTo(2);
        assertThat(shownSnapshots()).containsExactly(5L, 20L, 30L);
        assertThat(shownTransactions()).containsExactly(6L, 7L, 8L, 9L, 21L, 22L);

        Histories.write(logs, SMALL, 31, 32);
        snapshot(31);
        snapshot(32);
        files().purge(3);
        assertThat(data.list()).containsExactly("snapshot.1e", "snapshot.1f", "snapshot.20");
        assertThat(logs.list()).containsExactly("log.1f");
    }

    @Test
    void aLackOfRoomDeletesTheOldestFilesFirst() throws IOException {
        install(20, new End(9, true));
        assertThat(RoomUse.of(logs, data, logs, 3).olderBytes()).isPositive();

        files().purgeUntil(deleted -> deleted > 0, 1, _ -> {});
        assertThat(shownSnapshots()).containsExactly(5L, 20L);
        files().purgeUntil(deleted -> deleted > 0, 1, _ -> {});
        assertThat(data.list()).containsExactly("snapshot.14");
        assertThat(logs.list()).isEmpty();
    }

    @Test
    void aFullDiskCostsTheSeriesAlsoIfThePurgeIsOff() throws IOException {
        install(20, new End(9, true));
        Histories.write(logs, SMALL, 21, 22);
        snapshot(22);
        logs.setCapacity(logs.list().stream().mapToLong(logs::usedBytes).sum());
        Disk checked = files().room().forLog();

        Histories.write(checked, new TxnLogOptions(0, 0, true), 23, 23);
        assertThat(shownSnapshots()).doesNotContain(0L).contains(20L, 22L);

        assertThatThrownBy(() -> Histories.write(checked, SMALL, 24, 100_000))
                .isInstanceOf(IOException.class);
        assertThat(shownSnapshots()).containsExactly(20L, 22L);
        assertThat(shownTransactions()).startsWith(21L, 22L, 23L);
    }

    @Test
    void aDirectoryWithoutRoomForTheLongerNamesStillGetsTheState() throws IOException {
        Disk full =
                new DelegatingDisk(logs) {
                    @Override
                    public void rename(String from, String to) throws IOException {
                        throw new NoRoomException("full", false, null);
                    }
                };
        Snapshots files = new Snapshots(data, full, Snapshots.Compression.NONE);
        StateImage state = Histories.state(20, 7, 99);

        files.install(state, state, true, new End(9, true), _ -> {});

        assertThat(data.list()).containsExactly("snapshot.14");
        assertThat(logs.list()).isEmpty();
    }

    @Test
    void noCrashCostsAnOldTransaction() throws IOException {
        boolean done = false;
        for (int operations = 0; !done; operations++) {
            for (int seed = 0; seed < 20; seed++) {
                fill();
                (seed % 2 == 0 ? data : logs).failAfter(operations);
                try {
                    install(20, new End(9, true));
                    done |= seed % 2 == 0;
                } catch (IOException e) {
                    // The power fails here.
                }
                data.crash(new SplittableRandom(seed));
                logs.crash(new SplittableRandom(seed));
                data.heal();
                logs.heal();

                assertThat(recover()).isIn(9L, 20L);
                assertThat(shownTransactions()).isEqualTo(upTo(9));
                assertThat(shownSnapshots()).startsWith(0L, 5L);
            }
        }
    }
}
