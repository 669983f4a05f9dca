package zabra.server.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.snapshot.StateVisitor;
import zabra.storage.DelegatingDisk;
import zabra.storage.DiskFile;
import zabra.storage.SimulatedDisk;
import zabra.storage.Snapshots;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;

/** A disk that fails ends neither the thread nor the server. */
class SnapshotThreadTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final DiskStats stats = new DiskStats();
    private final Fatal fatal = new Fatal();

    @AfterEach
    void theServerGoesOn() {
        assertThat(fatal.isEnding()).isFalse();
    }

    /** The empty tree as of another transaction. */
    private record Empty(long lastZxid, StateImage image) implements StateImage {
        Empty(long zxid) {
            this(zxid, new DataTree(TreeOptions.DEFAULT).image());
        }

        @Override
        public long digest() {
            return image.digest();
        }

        @Override
        public long znodeCount() {
            return image.znodeCount();
        }

        @Override
        public void accept(StateVisitor visitor) {
            image.accept(visitor);
        }
    }

    private static Snapshots snapshots(zabra.storage.Disk disk) {
        return new Snapshots(disk, disk, Snapshots.Compression.NONE);
    }

    @Test
    void afterASnapshotThatFailedTheNextIsWritten() throws Exception {
        SnapshotThread thread = new SnapshotThread(snapshots(disk), 3, 0, stats, fatal);
        disk.failOnceAfter(1);
        thread.start();
        thread.save(new Empty(1));
        thread.save(new Empty(2));
        thread.stop();
        assertThat(disk.list()).containsExactly("snapshot.2");
        assertThat(thread.isBusy()).isFalse();
        assertThat(stats.failedSnapshots()).isEqualTo(1);
        assertThat(stats.snapshots().millis().count()).isEqualTo(1);
    }

    @Test
    void aSnapshotOnAHangingDiskGivesUpItsImageAndLeavesNoFile() throws Exception {
        Semaphore reached = new Semaphore(0);
        Semaphore works = new Semaphore(0);
        DelegatingDisk hanging =
                new DelegatingDisk(disk) {
                    @Override
                    public DiskFile open(String name) throws IOException {
                        reached.release();
                        works.acquireUninterruptibly();
                        return super.open(name);
                    }
                };
        SnapshotThread thread = new SnapshotThread(snapshots(hanging), 3, 0, stats, fatal);
        thread.start();
        CompletableFuture<Long> asked = thread.saveAsked(new DataTree(TreeOptions.DEFAULT).image());
        reached.acquire();
        assertThat(thread.giveUp(Integer.MAX_VALUE)).isFalse();
        assertThat(thread.holdsImage()).isTrue();
        assertThat(thread.giveUp(0)).isTrue();
        assertThat(thread.holdsImage()).isFalse();
        assertThat(thread.isBusy()).isTrue();

        works.release(2);
        thread.save(new Empty(2));
        thread.stop();
        assertThat(asked).isCompletedExceptionally();
        assertThat(disk.list()).containsExactly("snapshot.2");
    }

    @Test
    void aPurgeThatFailedIsTriedAgain() throws Exception {
        for (int zxid = 1; zxid <= 5; zxid++) {
            snapshots(disk).write(new Empty(zxid));
        }
        disk.corrupt("snapshot.5", 100, 1);
        AtomicInteger failures = new AtomicInteger(3);
        CountDownLatch purged = new CountDownLatch(1);
        DelegatingDisk failing =
                new DelegatingDisk(disk) {
                    @Override
                    public void delete(String name) throws IOException {
                        if (failures.getAndDecrement() > 0) {
                            throw new IOException("Input/output error");
                        }
                        super.delete(name);
                        purged.countDown();
                    }
                };
        SnapshotThread thread = new SnapshotThread(snapshots(failing), 3, 1, stats, fatal);
        thread.start();
        purged.await();
        thread.stop();
        assertThat(disk.list()).doesNotContain("snapshot.1").contains("snapshot.2", "snapshot.5");
        assertThat(stats.damagedSnapshots()).isGreaterThanOrEqualTo(4);
    }
}
