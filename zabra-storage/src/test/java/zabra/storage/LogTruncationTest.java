package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class LogTruncationTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(4096, 0, true);

    private static void snapshot(SimulatedDisk disk, long zxid) throws IOException {
        new Snapshots(disk, disk, Snapshots.Compression.NONE).write(Histories.state(zxid, 3, 10));
    }

    private static SimulatedDisk history() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        snapshot(disk, 0);
        Histories.write(disk, SMALL, 1, 5);
        snapshot(disk, 5);
        Histories.write(disk, SMALL, 6, 9);
        snapshot(disk, 8);
        Histories.write(disk, SMALL, 0x100000001L, 0x100000004L);
        return disk;
    }

    private static Recovery.Recovered recover(SimulatedDisk disk) throws IOException {
        return new Recovery(disk, disk, RecoveryOptions.DEFAULT).recover(new Histories.Collected());
    }

    private static List<Long> everything() {
        List<Long> all = new ArrayList<>();
        for (long zxid = 0; zxid <= 9; zxid++) {
            all.add(zxid);
        }
        for (long zxid = 0x100000001L; zxid <= 0x100000004L; zxid++) {
            all.add(zxid);
        }
        return all;
    }

    @Test
    void anyZxidOfTheHistoryBecomesItsLast() throws IOException {
        for (long zxid : everything()) {
            SimulatedDisk disk = history();
            assertThat(new LogTruncation(disk, disk).truncate(zxid, _ -> {})).isTrue();
            assertThat(recover(disk).lastZxid()).isEqualTo(zxid);
            assertThat(recover(disk).snapshotZxid()).isLessThanOrEqualTo(zxid);
            // The log goes on from there.
            Histories.write(disk, SMALL, zxid + 1, zxid + 2);
            assertThat(recover(disk).lastZxid()).isEqualTo(zxid + 2);
        }
    }

    @Test
    void aZxidThatIsNotInTheHistoryChangesNothing() throws IOException {
        for (long zxid : new long[] {10, 0x100000000L, 0x100000005L, 0x200000001L}) {
            SimulatedDisk disk = history();
            List<String> before = disk.list();
            assertThat(new LogTruncation(disk, disk).truncate(zxid, _ -> {})).isFalse();
            assertThat(disk.list()).isEqualTo(before);
            assertThat(recover(disk).lastZxid()).isEqualTo(0x100000004L);
        }
    }

    /** Guards against ZOOKEEPER-4837. */
    @Test
    void snapshotsThatMayHoldMoreAreDropped() throws IOException {
        SimulatedDisk disk = history();
        assertThat(new LogTruncation(disk, disk).truncate(7, _ -> {})).isTrue();
        assertThat(disk.list()).containsExactly("log.1", "log.6", "snapshot.0", "snapshot.5");
        // A fuzzy snapshot: named 5, with transactions up to 8 inside.
        SimulatedDisk fuzzy = history();
        fuzzy.rename("snapshot.8", "snapshot.5");
        assertThat(new LogTruncation(fuzzy, fuzzy).truncate(7, _ -> {})).isTrue();
        assertThat(fuzzy.list()).containsExactly("log.1", "log.6", "snapshot.0");
    }

    @Test
    void onlyTheNewestFittingSnapshotIsRead() throws IOException {
        SimulatedDisk disk = history();
        ReadBytes read = new ReadBytes(disk);
        assertThat(new LogTruncation(read, read).truncate(9, _ -> {})).isTrue();
        assertThat(read.byFile.keySet()).containsOnly("snapshot.8", "log.6");
    }

    @Test
    void unappliedTransactionsCostNoSnapshotAndLittleOfTheLog() throws IOException {
        for (long zxid = 30; zxid <= 40; zxid++) {
            SimulatedDisk disk = new SimulatedDisk();
            snapshot(disk, 0);
            TxnLog log = new TxnLog(disk, SMALL);
            for (long next = 1; next <= 40; next++) {
                Histories.append(log, next, 200_000 + 11_111 * (int) (next % 9));
                if (next == 35) {
                    log.roll();
                }
            }
            log.rest();
            ReadBytes read = new ReadBytes(disk);

            assertThat(new LogTruncation(read, read).truncateUnapplied(zxid, log, _ -> {}))
                    .isTrue();

            assertThat(read.byFile).hasSize(1).doesNotContainKey("snapshot.0");
            assertThat(read.byFile.values()).allMatch(bytes -> bytes < 4 << 20);
            assertThat(recover(disk).lastZxid()).isEqualTo(zxid);
        }
    }

    @Test
    void unappliedTransactionsOfAnEarlierProcessAreFoundToo() throws IOException {
        SimulatedDisk disk = history();
        TxnLog log = new TxnLog(disk, SMALL);
        assertThat(new LogTruncation(disk, disk).truncateUnapplied(10, log, _ -> {})).isFalse();
        assertThat(new LogTruncation(disk, disk).truncateUnapplied(9, log, _ -> {})).isTrue();
        assertThat(recover(disk).lastZxid()).isEqualTo(9);
    }

    @Test
    void aTruncationDoesNotWaitWhileAPurgeReadsSnapshots() throws IOException {
        SimulatedDisk disk = history();
        snapshot(disk, 0x100000004L);
        Snapshots[] files = new Snapshots[1];
        List<Boolean> truncated = new ArrayList<>();
        Disk interrupted =
                new DelegatingDisk(disk) {
                    @Override
                    public long modifiedMillis(String name) throws IOException {
                        if (name.equals("snapshot.5")) {
                            FutureTask<Boolean> task =
                                    new FutureTask<>(() -> files[0].truncate(9, _ -> {}));
                            new Thread(task).start();
                            truncated.add(assertDoesNotThrow(() -> task.get()));
                        }
                        return super.modifiedMillis(name);
                    }
                };
        files[0] = new Snapshots(interrupted, disk, Snapshots.Compression.NONE);

        // One of the three snapshots that the purge had counted is gone.
        assertThat(files[0].purge(3)).isZero();

        assertThat(truncated).containsExactly(true);
        assertThat(disk.list()).contains("snapshot.0", "snapshot.5", "snapshot.8");
    }

    /** Counts the bytes that are read from each file. */
    private static final class ReadBytes extends DelegatingDisk {
        final Map<String, Long> byFile = new TreeMap<>();

        ReadBytes(Disk disk) {
            super(disk);
        }

        @Override
        public DiskFile openForRead(String name) throws IOException {
            DiskFile file = super.openForRead(name);
            InvocationHandler counting =
                    (_, method, arguments) -> {
                        Object result = method.invoke(file, arguments);
                        if (method.getName().equals("read")) {
                            byFile.merge(name, (long) (Integer) result, Long::sum);
                        }
                        return result;
                    };
            return (DiskFile)
                    Proxy.newProxyInstance(
                            DiskFile.class.getClassLoader(),
                            new Class<?>[] {DiskFile.class},
                            counting);
        }
    }

    @Test
    void withoutASnapshotToStartFromNothingIsCut() throws IOException {
        SimulatedDisk disk = history();
        disk.delete("snapshot.0");
        assertThat(new LogTruncation(disk, disk).truncate(4, _ -> {})).isFalse();
        assertThat(recover(disk).lastZxid()).isEqualTo(0x100000004L);
    }

    @Test
    void aCrashAnywhereLeavesAPrefixThatReachesTheZxid() throws IOException {
        for (long zxid : new long[] {3, 5, 7, 9, 0x100000002L}) {
            for (int fail = 0; fail < 14; fail++) {
                for (int seed = 0; seed < 10; seed++) {
                    SimulatedDisk disk = history();
                    disk.failAfter(fail);
                    boolean done = false;
                    try {
                        done = new LogTruncation(disk, disk).truncate(zxid, _ -> {});
                    } catch (IOException e) {
                        // The power fails here.
                    }
                    disk.crash(new SplittableRandom(seed));
                    long last = recover(disk).lastZxid();
                    assertThat(last).isGreaterThanOrEqualTo(zxid);
                    if (done) {
                        assertThat(last).isEqualTo(zxid);
                    }
                }
            }
        }
    }

    @Test
    void snapshotsGoForGoodBeforeTheLogIsCut() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            SimulatedDisk logs = new SimulatedDisk("logs");
            SimulatedDisk snapshots = new SimulatedDisk("snapshots");
            snapshot(snapshots, 0);
            Histories.write(logs, SMALL, 1, 9);
            snapshot(snapshots, 8);
            assertThat(new LogTruncation(snapshots, logs).truncate(7, _ -> {})).isTrue();
            snapshots.crash(new SplittableRandom(seed));
            logs.crash(new SplittableRandom(seed));
            assertThat(
                            new Recovery(snapshots, logs, RecoveryOptions.DEFAULT)
                                    .recover(new Histories.Collected())
                                    .lastZxid())
                    .isEqualTo(7);
        }
    }

    @Test
    void theHistoryCanBeReadFromAnyZxid() throws IOException {
        SimulatedDisk disk = history();
        List<Long> all = everything();
        for (int i = 0; i < all.size(); i++) {
            List<Long> read = new ArrayList<>();
            try (LogHistory history = LogHistory.after(disk, all.get(i), SnapshotZxids.NONE)) {
                while (history.next()) {
                    read.add(history.zxid());
                    assertThat(LogFormat.zxid(history.array(), history.offset()))
                            .isEqualTo(history.zxid());
                    assertThat(history.length()).isGreaterThan(LogFormat.PAYLOAD_MIN);
                }
            }
            assertThat(read).isEqualTo(all.subList(i + 1, all.size()));
        }
    }
}
