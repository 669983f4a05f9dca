package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import zabra.protocol.snapshot.StateImage;

class PurgeTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(4096, 0, true);

    /** snapshots 0, 10, 20, … and logs 1, 11, 21, …, one transaction beyond the last snapshot. */
    private static Snapshots history(SimulatedDisk disk, int count) throws IOException {
        Snapshots snapshots = new Snapshots(disk, disk, Snapshots.Compression.NONE);
        snapshots.write(Histories.state(0, 3, 10));
        for (int i = 1; i <= count; i++) {
            Histories.write(disk, SMALL, (i - 1) * 10L + 1, i * 10L);
            snapshots.write(Histories.state(i * 10L, 3, 10));
        }
        return snapshots;
    }

    @Test
    void keepsTheNewestAndTheirLogs() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Snapshots snapshots = history(disk, 5);
        assertThat(snapshots.purge(3)).isEqualTo(3 + 2);
        assertThat(disk.list())
                .containsExactly(
                        "log.15", "log.1f", "log.29", "snapshot.1e", "snapshot.28", "snapshot.32");
        assertThat(snapshots.purge(3)).isZero();
    }

    @Test
    void keepsEverythingWhereThereAreTooFew() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Snapshots snapshots = history(disk, 1);
        assertThat(snapshots.purge(3)).isZero();
        assertThatThrownBy(() -> snapshots.purge(2)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void keepsLogsThatSomebodyReads() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Snapshots snapshots = history(disk, 5);
        try (Snapshots.Hold hold = snapshots.hold(15);
                Snapshots.Hold other = snapshots.hold(25);
                HistoryRange range = new HistoryRange(disk, disk, 15, 50)) {
            assertThat(hold).isNotSameAs(other);
            assertThat(snapshots.purge(3)).isEqualTo(3 + 1);
            assertThat(disk.list()).contains("log.b", "log.15").doesNotContain("log.1");
            while (range.next()) {
                // All of it is there.
            }
            assertThat(range.zxid()).isEqualTo(50);
        }
        assertThat(snapshots.purge(3)).isEqualTo(1);
        assertThat(disk.list()).contains("log.15").doesNotContain("log.b");
    }

    /** Guards against ZOOKEEPER-3231, ZOOKEEPER-2574, ZOOKEEPER-2420 and ZOOKEEPER-1489. */
    @Test
    void damagedSnapshotsDoNotCount() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Snapshots snapshots = history(disk, 5);
        disk.corrupt("snapshot.28", 100, 1);
        snapshots.purge(3);
        assertThat(disk.list()).contains("snapshot.14", "snapshot.28", "log.b");
        assertThat(disk.list()).doesNotContain("snapshot.a", "log.1");
        disk.corrupt("snapshot.32", 100, 1);
        disk.corrupt("snapshot.1e", 100, 1);
        Histories.write(disk, SMALL, 51, 52);
        Histories.Collected found = new Histories.Collected();
        assertThat(new Recovery(disk, disk, RecoveryOptions.DEFAULT).recover(found))
                .isEqualTo(new Recovery.Recovered(52, 20, 32));
    }

    @Test
    void damagedSnapshotsAreNamed() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Snapshots snapshots = history(disk, 5);
        disk.corrupt("snapshot.28", 100, 1);
        List<String> damaged = new ArrayList<>();
        snapshots.purge(3, damaged::add);
        assertThat(damaged)
                .singleElement()
                .asString()
                .startsWith(disk.describe("snapshot.28") + ": offset ");
    }

    /** ZooKeeper's zkCleanup.sh, started by cron, for one. */
    @Test
    void anotherProcessMayDeleteTheSameFiles() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        history(disk, 6);
        Disk raced =
                new DelegatingDisk(disk) {
                    @Override
                    public long size(String name) throws IOException {
                        if (name.equals("snapshot.32")) {
                            disk.delete(name);
                        }
                        return super.size(name);
                    }

                    @Override
                    public void delete(String name) throws IOException {
                        disk.delete(name);
                        super.delete(name);
                    }
                };
        assertThat(new Snapshots(raced, raced, Snapshots.Compression.NONE).purge(3)).isZero();
        assertThat(disk.list())
                .containsExactly(
                        "log.15",
                        "log.1f",
                        "log.29",
                        "log.33",
                        "snapshot.1e",
                        "snapshot.28",
                        "snapshot.3c");
    }

    /** Its name may be gone after a crash, so what is older must not be deleted for it. */
    @Test
    void aSnapshotWhoseNameIsNotDurableReplacesNothing() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Snapshots snapshots = history(disk, 3);
        AtomicBoolean broken = new AtomicBoolean(true);
        Disk forgetful =
                new DelegatingDisk(disk) {
                    @Override
                    public void syncDirectory() throws IOException {
                        if (broken.get()) {
                            throw new IOException("Input/output error");
                        }
                        super.syncDirectory();
                    }
                };
        Snapshots failing = new Snapshots(forgetful, forgetful, Snapshots.Compression.NONE);
        for (int zxid = 31; zxid <= 33; zxid++) {
            StateImage image = Histories.state(zxid, 3, 10);
            assertThatThrownBy(() -> failing.write(image)).hasMessage("Input/output error");
        }
        assertThatThrownBy(() -> failing.purge(3)).hasMessage("Input/output error");
        assertThat(disk.list()).contains("snapshot.0", "snapshot.a", "log.1");
        broken.set(false);
        assertThat(failing.purge(3)).isPositive();
        disk.crash(new SplittableRandom(1));
        assertThat(disk.list()).contains("snapshot.1f", "snapshot.20", "snapshot.21");
        assertThat(snapshots.purge(3)).isZero();
    }

    @Test
    void aCrashOrFailureAnywhereLeavesAWholeHistory() throws IOException {
        for (int fail = 0; fail < 8; fail++) {
            for (int seed = 0; seed < 20; seed++) {
                SimulatedDisk disk = new SimulatedDisk();
                Snapshots snapshots = history(disk, 6);
                disk.failAfter(fail);
                try {
                    snapshots.purge(3);
                } catch (IOException e) {
                    // The power fails here.
                }
                disk.crash(new SplittableRandom(seed));
                disk.corrupt("snapshot.3c", 100, 1);
                disk.corrupt("snapshot.32", 100, 1);
                Histories.Collected found = new Histories.Collected();
                assertThat(
                                new Recovery(disk, disk, RecoveryOptions.DEFAULT)
                                        .recover(found)
                                        .lastZxid())
                        .isEqualTo(60);
            }
        }
    }
}
