package zabra.peer.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.durable.LogWriter.Work;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.storage.DelegatingDisk;
import zabra.storage.DiskFile;
import zabra.storage.SimulatedDisk;
import zabra.storage.Snapshots;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;
import zabra.storage.TxnLogReader;

class LogWriterTest implements LogHost {
    private static final int TXN_BYTES = 100;
    private static final int ZXID_OFFSET = 12;
    private static final long MILLISECOND = 1_000_000;
    private static final long HEAP_BYTES = txn(1, TXN_BYTES).heapBytes();

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<String> reports = new ArrayList<>();
    private final List<Long> waits = new ArrayList<>();
    private final List<Long> syncTimes = new ArrayList<>();
    private Runnable duringSync = () -> {};
    private Runnable duringReport = () -> {};
    private long nanos = 1;
    private int wakeUps;

    private final LogWriter writer =
            new LogWriter(
                    new TxnLog(new ObservedDisk(), new TxnLogOptions(0, 0, true)),
                    new Snapshots(
                                    new SimulatedDisk(),
                                    new SimulatedDisk(),
                                    Snapshots.Compression.NONE)
                            .room()
                            .log(),
                    _ -> StepResult.DONE,
                    LogWriter.SYNC_BYTES_MAX,
                    this);

    @Test
    void nothingIsWrittenBeforeTheFlush() throws IOException {
        writer.flush();
        writer.append(txn(1, TXN_BYTES));
        assertThat(writer.work()).isFalse();
        assertThat(wakeUps).isZero();

        writer.flush();
        assertThat(wakeUps).isOne();
        assertThat(workAll()).containsExactly(Work.TAKE, Work.APPEND, Work.SYNC, Work.PREPARE);
        assertThat(reports).containsExactly("synced 1", "durable 1");
    }

    @Test
    void aTransactionIsOnDiskWhenItIsReported() throws IOException {
        flush(1, 3);
        workUntil(Work.SYNC);
        assertThat(reports).isEmpty();

        duringReport =
                () -> {
                    assertThat(logBytes()).isGreaterThan(3 * TXN_BYTES);
                    assertThat(disk.hasUnsynced("log.")).isFalse();
                };
        workAll();
        assertThat(reports).containsExactly("synced 3", "durable 3");
    }

    @Test
    void batchesThatWaitShareOneSyncAndLaterOnesGetTheNext() throws IOException {
        flush(1, 2);
        flush(3, 100);
        workUntil(Work.APPEND);
        flush(101, 101);
        flush(102, 102);

        assertThat(workAll()).containsOnlyOnce(Work.PREPARE).endsWith(Work.PREPARE);
        assertThat(reports).containsExactly("synced 100", "durable 100", "synced 2", "durable 102");
    }

    @Test
    void aSyncFollowsEachFourMebibytes() throws IOException {
        for (long zxid = 1; zxid <= 9; zxid++) {
            writer.append(txn(zxid, 1 << 20));
            if (zxid == 2) {
                writer.flush();
            }
        }
        writer.flush();
        workAll();
        assertThat(reports)
                .containsExactly(
                        "synced 4", "durable 4", "synced 4", "durable 8", "synced 1", "durable 9");
        assertThat(waits).hasSize(2);
        assertThat(writer.queuedBytes()).isZero();
    }

    @Test
    void aStepRunsBetweenTheTransactionsAroundIt() throws IOException {
        DurableStep step = new DurableStep.CurrentEpoch(2);
        writer.append(txn(1, TXN_BYTES));
        writer.perform(step);
        flush(2, 2);
        workAll();
        assertThat(reports)
                .containsExactly("synced 1", "durable 1", step.toString(), "synced 1", "durable 2");
    }

    @Test
    void aTaskRunsAfterWhatWasFlushedAndFlushesNothing() throws IOException {
        flush(1, 1);
        writer.append(txn(2, TXN_BYTES));
        writer.execute(_ -> reports.add("task"));
        workAll();
        assertThat(reports).containsExactly("synced 1", "durable 1", "task");
        assertThat(wakeUps).isEqualTo(2);
    }

    @Test
    void theNextTransactionAfterARollStartsAFile() throws IOException {
        writer.append(txn(1, TXN_BYTES));
        writer.roll();
        writer.perform(new DurableStep.CurrentEpoch(2));
        flush(2, 3);
        flush(4, 4);
        workAll();
        assertThat(disk.list()).containsExactly("log.1", "log.2");
    }

    @Test
    void transactionsAreQueuedFromTheAppendToTheSync() throws IOException {
        flush(1, 2);
        writer.append(txn(3, TXN_BYTES));
        assertThat(writer.queuedBytes()).isEqualTo(3 * HEAP_BYTES);
        workUntil(Work.SYNC);
        assertThat(writer.queuedBytes()).isEqualTo(3 * HEAP_BYTES);

        // The replica may run inside the report, and must see the room.
        duringReport = () -> assertThat(writer.queuedBytes()).isEqualTo(HEAP_BYTES);
        workAll();
        assertThat(reports).contains("durable 2");
    }

    @Test
    void theReplicaMayFlushInsideAReport() throws IOException {
        flush(1, 1);
        duringReport =
                () -> {
                    duringReport = () -> {};
                    flush(2, 2);
                };
        workAll();
        assertThat(reports).containsExactly("synced 1", "durable 1", "synced 1", "durable 2");
    }

    @Test
    void aFailedSyncReportsNothing() throws IOException {
        flush(1, 1);
        workUntil(Work.SYNC);
        disk.failOnceAfter(1);
        assertThatThrownBy(writer::work).isInstanceOf(IOException.class);
        assertThat(disk.hasUnsynced("log.")).isTrue();
        assertThatThrownBy(writer::work).isInstanceOf(IOException.class);
        assertThat(reports).isEmpty();
    }

    @Test
    void measuresWaitsAndSyncs() throws IOException {
        flush(1, 1);
        nanos += 2 * MILLISECOND;
        workUntil(Work.SYNC);
        nanos += 4 * MILLISECOND;
        assertThat(writer.syncMillis()).isZero();

        duringSync =
                () -> {
                    nanos += 30 * MILLISECOND;
                    assertThat(writer.syncMillis()).isEqualTo(30);
                    assertThat(writer.busyMillis()).isEqualTo(34);
                };
        workAll();
        assertThat(waits).containsExactly(2 * MILLISECOND);
        assertThat(syncTimes).containsExactly(30 * MILLISECOND);
        assertThat(writer.syncMillis()).isZero();
        assertThat(writer.busyMillis()).isZero();
    }

    private static Proposal txn(long zxid, int bytes) {
        return new Proposal(zxid, ByteBuffer.allocate(bytes).putLong(ZXID_OFFSET, zxid).array());
    }

    private void flush(long from, long to) {
        for (long zxid = from; zxid <= to; zxid++) {
            writer.append(txn(zxid, TXN_BYTES));
        }
        writer.flush();
    }

    private void workUntil(Work next) throws IOException {
        while (writer.next() != next) {
            assertThat(writer.work()).isTrue();
        }
    }

    private List<Work> workAll() throws IOException {
        List<Work> done = new ArrayList<>();
        for (Work next = writer.next(); writer.work(); next = writer.next()) {
            done.add(next);
        }
        return done;
    }

    private long logBytes() {
        try {
            return disk.size("log.1");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public void wakeUp() {
        wakeUps++;
    }

    @Override
    public void waited(long waitedNanos) {
        waits.add(waitedNanos);
    }

    @Override
    public void synced(long syncNanos, int txns, long lastZxid) {
        syncTimes.add(syncNanos);
        reports.add("synced " + txns);
    }

    @Override
    public void durable(long zxid) {
        reports.add("durable " + zxid);
        duringReport.run();
    }

    @Override
    public void performed(DurableStep step, StepResult result) {
        reports.add(step.toString());
    }

    private final class ObservedDisk extends DelegatingDisk {
        ObservedDisk() {
            super(disk);
        }

        @Override
        public DiskFile open(String name) throws IOException {
            return new ObservedFile(super.open(name), () -> duringSync.run());
        }
    }

    private record ObservedFile(DiskFile file, Runnable syncing) implements DiskFile {
        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            return file.read(position, target, offset, length);
        }

        @Override
        public void write(long position, byte[] source, int offset, int length) throws IOException {
            file.write(position, source, offset, length);
        }

        @Override
        public void truncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void sync() throws IOException {
            syncing.run();
            file.sync();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    @Test
    void anIdleWriterMarksItsLastBatchAsSynced() throws IOException {
        flush(1, 2);
        workAll();
        try (DiskFile file = disk.open("log.1")) {
            file.zero(100, 200);
        }
        try (TxnLogReader reader = new TxnLogReader(disk, "log.1")) {
            assertThat(reader.next()).isFalse();
            assertThat(reader.tail().reason()).endsWith("where everything had been synced");
        }
    }
}
