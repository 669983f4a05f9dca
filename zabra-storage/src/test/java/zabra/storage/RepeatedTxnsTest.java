package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.zip.Adler32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.protocol.Zxid;

/** Each reader finds one history in a log in which ZooKeeper has repeated transactions. */
final class RepeatedTxnsTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(0, 0, true);
    private static final int SNAP_COUNT = 12;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Snapshots snapshots = new Snapshots(disk, disk, Snapshots.Compression.NONE);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 50);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aReaderGetsEachTransactionOnceFromAnyStart(long seed) throws IOException {
        List<Long> history = failedJoins(seed);
        assertThat(Histories.recover(disk).zxids).isEqualTo(history);
        assertThat(LastWrite.in(disk, disk).orElseThrow().zxid()).isEqualTo(history.getLast());
        DamageSearch scrub = new DamageSearch(disk, disk, history.getLast());
        assertThat(scrub.inNewestState()).isEmpty();
        assertThat(scrub.inAllFiles()).isEmpty();
        HistoryLocator locator = new HistoryLocator(disk, disk, 0, () -> 0);
        for (int i = 0; i < history.size(); i++) {
            long after = history.get(i);
            List<Long> rest = history.subList(i + 1, history.size());
            assertThat(read(after)).isEqualTo(rest);
            assertThat(locator.locate(after, history.getLast(), _ -> {})).isEqualTo(after);
            assertThat(sendAfter(after, history.getLast())).isEqualTo(rest);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aBackupHasEachTransactionOnce(long seed) throws IOException {
        List<Long> history = failedJoins(seed);
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        Backup.writeQuickly(disk, disk, archive, _ -> {}, new Backup.Listener() {});
        SimulatedDisk restored = new SimulatedDisk();
        Backup.restore(new ByteArrayInputStream(archive.toByteArray()), restored, restored);
        assertThat(Histories.recover(restored).zxids).isEqualTo(history);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aPurgeKeepsWhatTheOldestSnapshotNeeds(long seed) throws IOException {
        List<Long> history = failedJoins(seed);
        int oldest = new SplittableRandom(seed).nextInt(history.size() - 2);
        for (long zxid : history.subList(oldest, oldest + 3)) {
            snapshots.write(Histories.state(zxid, 1, 1));
        }
        snapshots.purge(3);
        assertThat(read(history.get(oldest)))
                .isEqualTo(history.subList(oldest + 1, history.size()));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aTruncationLeavesNoLaterCopyOrChangesNothing(long seed) throws IOException {
        List<Long> history = failedJoins(seed);
        int kept = 1 + new SplittableRandom(seed).nextInt(history.size());
        boolean done = new LogTruncation(disk, disk).truncate(history.get(kept - 1), _ -> {});
        assertThat(Histories.recover(disk).zxids)
                .isEqualTo(done ? history.subList(0, kept) : history);
    }

    @Test
    void aTruncationInsideOneFileRemovesAllCopies() throws IOException {
        snapshots.write(Histories.state(0, 1, 1));
        write(1, 2, 3, 4, 2, 3, 4, 5);
        assertThat(new LogTruncation(disk, disk).truncate(3, _ -> {})).isTrue();
        assertThat(Histories.recover(disk).zxids).containsExactly(1L, 2L, 3L);
    }

    @Test
    void zabraContinuesAfterTheGreatestTransaction() throws IOException {
        write(1, 2, 3, 4, 2, 3);
        assertThat(Histories.recover(disk).zxids).endsWith(4L);
        Histories.write(disk, SMALL, 5, 6);
        assertThat(Histories.recover(disk).zxids).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
    }

    @Test
    void twoThreadsMayHaveLoggedInTurns() throws IOException {
        write(1, 2, 3, 1, 4, 2, 5, 3, 1, 4, 2, 5, 6);
        assertThat(Histories.recover(disk).zxids).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
    }

    @Test
    void theCopiesMayBeFarApart() throws IOException {
        List<byte[]> once =
                LongStream.rangeClosed(1, 99).mapToObj(RepeatedTxnsTest::large).toList();
        List<byte[]> twice = new ArrayList<>(once);
        twice.addAll(once.reversed());
        writeFile(twice);
        assertThat(Histories.recover(disk).zxids).hasSize(99);
    }

    @Test
    void aCopyMayLackTheDigest() throws IOException {
        byte[] whole = payload(2);
        writeFile(List.of(payload(1), whole, Arrays.copyOf(whole, whole.length - 12), payload(3)));
        assertThat(Histories.recover(disk).zxids).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aRepeatWithOtherContentIsDamage() throws IOException {
        snapshots.write(Histories.state(0, 1, 1));
        byte[] other = payload(2);
        other[other.length - 1]++;
        writeFile(List.of(payload(1), payload(2), payload(3), other, payload(3), payload(4)));
        String problem = "transaction 0x2 is in the log twice, with different content";
        assertThatThrownBy(() -> Histories.recover(disk)).hasMessageContaining(problem);
        assertThatThrownBy(() -> read(2)).hasMessageContaining(problem);
        assertThat(new DamageSearch(disk, disk, 4).inNewestState().orElseThrow()).contains(problem);
    }

    @Test
    void aGapAfterARepeatIsDamage() throws IOException {
        write(1, 2, 3, 2, 3, 5);
        assertThatThrownBy(() -> Histories.recover(disk))
                .hasMessageContaining("0x5 does not follow 0x3");
    }

    @Test
    void anOlderTransactionWithoutAFirstCopyIsDamage() throws IOException {
        write(1, 2, Zxid.of(1, 1), 3, Zxid.of(1, 2));
        assertThatThrownBy(() -> Histories.recover(disk))
                .hasMessageContaining("0x3 does not follow 0x100000001: out of order");
    }

    /**
     * Writes the log of a ZooKeeper whose joins fail, and returns its history. Each attempt logs
     * from the same transaction on, and begins new files as ZooKeeper does. A crash may end the
     * last attempt early. A new epoch may follow.
     */
    private List<Long> failedJoins(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        snapshots.write(Histories.state(0, 1, 1));
        Map<Long, List<Long>> files = new TreeMap<>();
        List<Long> file = new ArrayList<>();
        long missed = random.nextLong(2, 20);
        long end = missed;
        int attempts = random.nextInt(2, 5);
        for (int attempt = 0; attempt < attempts; attempt++) {
            end += random.nextLong(1, 25);
            boolean crashes = attempt == attempts - 1 && random.nextBoolean();
            long last = crashes ? random.nextLong(missed, end) : end;
            int room = random.nextInt(SNAP_COUNT / 2, SNAP_COUNT) + 1;
            for (long zxid = attempt == 0 ? 1 : missed; zxid <= last; zxid++) {
                // ZooKeeper would overwrite a file of the same name, and might lose transactions.
                if (file.isEmpty() || (room <= 0 && !files.containsKey(zxid))) {
                    file = new ArrayList<>();
                    files.put(zxid, file);
                    room = random.nextInt(SNAP_COUNT / 2, SNAP_COUNT) + 1;
                }
                file.add(zxid);
                room--;
            }
        }
        if (random.nextBoolean()) {
            files.put(Zxid.of(1, 1), List.of(Zxid.of(1, 1), Zxid.of(1, 2)));
        }
        for (List<Long> zxids : files.values()) {
            write(zxids.stream().mapToLong(Long::longValue).toArray());
        }
        return files.values().stream().flatMap(List::stream).distinct().sorted().toList();
    }

    private List<Long> read(long after) throws IOException {
        List<Long> zxids = new ArrayList<>();
        try (LogCursor cursor = new StoredHistory(disk, disk).after(after)) {
            while (cursor.next()) {
                zxids.add(cursor.zxid());
            }
            cursor.checkEnd();
        }
        return zxids;
    }

    private List<Long> sendAfter(long after, long upTo) throws IOException {
        List<Long> zxids = new ArrayList<>();
        try (HistoryRange range = new HistoryRange(disk, disk, after, upTo)) {
            while (range.next()) {
                zxids.add(range.zxid());
            }
        }
        return zxids;
    }

    private static byte[] payload(long zxid) {
        return Histories.payload(zxid, 20);
    }

    private static byte[] large(long zxid) {
        return Histories.payload(zxid, 5_000);
    }

    private void write(long... zxids) throws IOException {
        writeFile(Arrays.stream(zxids).mapToObj(RepeatedTxnsTest::payload).toList());
    }

    /** Writes one file in ZooKeeper's form. */
    private void writeFile(List<byte[]> payloads) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        LogRecords.begin(out);
        for (byte[] payload : payloads) {
            out.write(
                    ByteBuffer.allocate(payload.length + LogFormat.FRAME_LENGTH)
                            .putLong(LogFormat.adler(new Adler32(), payload, 0, payload.length))
                            .putInt(payload.length)
                            .put(payload)
                            .put(LogFormat.END_OF_RECORD)
                            .array());
        }
        String name = StorageNames.log(LogFormat.zxid(payloads.getFirst(), 0));
        DurableFiles.replace(disk, name, out.toByteArray());
    }
}
