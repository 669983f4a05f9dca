package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.zip.Adler32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.Zxid;

/** Each reader finds one history in a log in which ZooKeeper has repeated transactions. */
final class RepeatedTxnsTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(0, 0, true);
    private static final int SNAP_COUNT = 12;
    private static final String DAMAGE = "log.1: offset";

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Snapshots snapshots = new Snapshots(disk, disk, Snapshots.Compression.NONE);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 60);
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
            // A poll looks into older files only at a gap or a new epoch, so it may end early.
            List<Long> polled = readFromBookmark(after);
            assertThat(polled).isEqualTo(rest.subList(0, polled.size()));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aBackupHasEachTransactionOnce(long seed) throws IOException {
        List<Long> history = failedJoins(seed);
        SimulatedDisk restored = new SimulatedDisk();
        Backup.restore(new ByteArrayInputStream(backup()), restored, restored);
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
        List<Long> before = read(history.get(oldest));
        snapshots.purge(3);
        assertThat(read(history.get(oldest))).isEqualTo(before);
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
    void anOlderFileFillsAGap() throws IOException {
        snapshots.write(Histories.state(7, 1, 1));
        write(1, 2, 3, 4, 5);
        write(6, 7, 8, 2);
        write(3, 4, 5, 6, 7, 8, 9, 10);
        write(11);
        assertThat(Histories.recover(disk).zxids).containsExactly(8L, 9L, 10L, 11L);
    }

    @Test
    void whatZooKeeperHasTruncatedDoesNotReturnFromAnOlderFile() throws IOException {
        snapshots.write(Histories.state(6, 1, 1));
        write(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 3, 4);
        write(5, 6, 7, 8);
        assertThat(Histories.recover(disk).zxids).containsExactly(7L, 8L);
        assertThat(LastWrite.in(disk, disk).orElseThrow().zxid()).isEqualTo(8);
        write(Zxid.of(1, 1));
        assertThat(Histories.recover(disk).zxids).containsExactly(7L, 8L, Zxid.of(1, 1));
        assertThat(sendAfter(7, Zxid.of(1, 1))).containsExactly(8L, Zxid.of(1, 1));
    }

    @Test
    void aGapAfterARepeatIsDamage() throws IOException {
        write(1, 2, 3, 2, 3, 5);
        assertThatThrownBy(() -> Histories.recover(disk))
                .hasMessageContaining("0x5 does not follow 0x3");
    }

    @Test
    void aNewEpochInTheMiddleOfARepeatIsDamage() throws IOException {
        write(1, 2, 3, 4, 2, 3, Zxid.of(1, 1));
        assertThatThrownBy(() -> Histories.recover(disk))
                .hasMessageContaining("up to 0x4, which may not be committed");
    }

    @Test
    void aNewEpochMayFollowARepeatThatACrashHasEnded() throws IOException {
        write(1, 2, 3, 4, 2, 3);
        write(Zxid.of(1, 1));
        assertThat(Histories.recover(disk).zxids).containsExactly(1L, 2L, 3L, 4L, Zxid.of(1, 1));
    }

    @Test
    void anOlderTransactionWithoutAFirstCopyIsDamage() throws IOException {
        write(1, 2, Zxid.of(1, 1), 3, Zxid.of(1, 2));
        assertThatThrownBy(() -> Histories.recover(disk))
                .hasMessageContaining("0x3 does not follow 0x100000001: out of order");
    }

    @Test
    void aShortRepeatDoesNotHideDamage() throws IOException {
        writeWithRepeat(70);
        damage(60, 60);
        assertThatThrownBy(() -> Histories.recover(disk)).hasMessageContaining(DAMAGE);
        assertThatThrownBy(this::backup).hasMessageContaining(DAMAGE);
        assertThat(LastWrite.in(disk, disk).orElseThrow().damaged()).isTrue();
        DamageSearch scrub = new DamageSearch(disk, disk, 100);
        assertThat(scrub.inNewestState().orElseThrow()).contains(DAMAGE);
        assertThat(scrub.inAllFiles()).containsOnlyKeys("log.1");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 49, 55, 60, 65, 70})
    void noReaderPassesDamageBehindAShortRepeat(long after) throws IOException {
        writeWithRepeat(70);
        damage(60, 60);
        assertThatThrownBy(() -> read(after)).hasMessageContaining(DAMAGE);
        write(Zxid.of(1, 1));
        assertThatThrownBy(() -> read(after)).hasMessageContaining(DAMAGE);
        assertThatThrownBy(() -> sendAfter(after, Zxid.of(1, 1))).hasMessageContaining(DAMAGE);
    }

    @Test
    void aRepeatDoesNotHideAnUnreadableEnd() throws IOException {
        writeWithRepeat(97);
        damage(95, 100);
        assertThatThrownBy(() -> Histories.recover(disk)).hasMessageContaining(DAMAGE);
    }

    @ParameterizedTest
    @ValueSource(longs = {100, 120})
    void aRepeatOfAllThatFollowsMendsDamage(long last) throws IOException {
        writeWithRepeat(last);
        damage(60, 60);
        assertThat(Histories.recover(disk).zxids).hasSize((int) last);
        write(Zxid.of(1, 1));
        assertThat(sendAfter(65, Zxid.of(1, 1))).hasSize((int) last - 65 + 1);
    }

    @Test
    void aRepeatThatBeginsAtTheDamageDoesNotHideIt() throws IOException {
        write(LongStream.rangeClosed(1, 100).toArray());
        write(60, 61);
        damage(60, 60);
        assertThatThrownBy(() -> Histories.recover(disk)).hasMessageContaining(DAMAGE);
    }

    /** The first file has the transactions 1 to 100, and the second one begins again at 50. */
    private void writeWithRepeat(long last) throws IOException {
        snapshots.write(Histories.state(0, 1, 1));
        write(LongStream.rangeClosed(1, 100).toArray());
        write(LongStream.rangeClosed(50, last).toArray());
    }

    /** Flips a bit in each of these records of the first file. */
    private void damage(int first, int last) throws IOException {
        int length = payload(1).length + LogFormat.FRAME_LENGTH;
        try (DiskFile file = disk.open("log.1")) {
            byte[] one = new byte[1];
            for (long record = first; record <= last; record++) {
                long position = LogFormat.HEADER_LENGTH + record * length - 2;
                file.read(position, one, 0, 1);
                one[0] ^= 1;
                file.write(position, one, 0, 1);
            }
        }
    }

    private byte[] backup() throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        Backup.writeQuickly(disk, disk, archive, _ -> {}, new Backup.Listener() {});
        return archive.toByteArray();
    }

    /** The thread that logs the transactions of one attempt to join. */
    private static final class Attempt {
        long next;
        long last;
        int room;
    }

    /**
     * Writes the log of a ZooKeeper whose joins fail, and returns its history. Each attempt logs
     * from the same transaction on, and begins new files as ZooKeeper does. In the odd seeds the
     * attempts log at the same time. A crash may end the last attempt early. A new epoch may
     * follow.
     */
    private List<Long> failedJoins(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        snapshots.write(Histories.state(0, 1, 1));
        boolean together = seed % 2 == 1;
        List<Attempt> attempts = new ArrayList<>();
        long missed = random.nextLong(2, 20);
        long end = missed;
        for (int left = random.nextInt(2, 5); left > 0; left--) {
            end += random.nextLong(1, 25);
            boolean crashes = left == 1 && !together && random.nextBoolean();
            Attempt attempt = new Attempt();
            attempt.next = attempts.isEmpty() ? 1 : missed;
            attempt.last = crashes ? random.nextLong(missed, end) : end;
            attempt.room = random.nextInt(SNAP_COUNT / 2, SNAP_COUNT) + 1;
            attempts.add(attempt);
        }
        Map<Long, List<Long>> files = new LinkedHashMap<>();
        List<Long> file = new ArrayList<>();
        boolean rolls = true;
        while (!attempts.isEmpty()) {
            boolean firstAlone = !together || attempts.getFirst().next < missed;
            Attempt attempt = attempts.get(firstAlone ? 0 : random.nextInt(attempts.size()));
            for (int batch = random.nextInt(1, 9); batch > 0; batch--) {
                // ZooKeeper would overwrite a file of the same name, and might lose transactions.
                if (rolls && !files.containsKey(attempt.next)) {
                    file = new ArrayList<>();
                    files.put(attempt.next, file);
                    rolls = false;
                }
                file.add(attempt.next++);
                if (--attempt.room == 0) {
                    attempt.room = random.nextInt(SNAP_COUNT / 2, SNAP_COUNT) + 1;
                    rolls = true;
                }
                if (attempt.next > attempt.last) {
                    attempts.remove(attempt);
                    break;
                }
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
        return read(new StoredHistory(disk, disk).after(after));
    }

    private List<Long> readFromBookmark(long zxid) throws IOException {
        StoredHistory files = new StoredHistory(disk, disk);
        try (LogCursor cursor = files.after(0)) {
            while (cursor.zxid() < zxid) {
                assertThat(cursor.next()).isTrue();
            }
            return read(files.after(cursor.bookmark()).orElseThrow());
        }
    }

    private static List<Long> read(LogCursor cursor) throws IOException {
        List<Long> zxids = new ArrayList<>();
        try (cursor) {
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
