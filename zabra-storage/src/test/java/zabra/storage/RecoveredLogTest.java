package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/** The state in which a recovery leaves the log, and what it says about it. */
class RecoveredLogTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(4096, 0, true);
    private static final int RECORD_BYTES =
            Histories.payload(1, 20).length + LogFormat.FRAME_LENGTH;
    private static final int END = LogFormat.HEADER_LENGTH + 3 * RECORD_BYTES;

    private final SimulatedDisk disk = new SimulatedDisk();

    /** Three records, of which a crash has left this many bytes. */
    private void crashedLog(int length) throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        try (DiskFile file = disk.open("log.1")) {
            file.truncate(length);
            file.truncate(4096);
            file.sync();
        }
    }

    private void snapshot(long zxid) throws IOException {
        new Snapshots(disk, disk, Snapshots.Compression.NONE).write(Histories.state(zxid, 3, 10));
    }

    private void assertClosedAt(int end) throws IOException {
        byte[] bytes = Histories.bytes(disk, "log.1");
        assertThat(bytes).hasSize(end + LogFormat.MARK_LENGTH);
        assertThat(LogFormat.isMark(bytes, end, bytes.length)).isTrue();
        assertThat(LogFormat.markBatchStart(bytes, end)).isEqualTo(end);
        assertThat(disk.hasUnsynced("log.")).isFalse();
    }

    @Test
    void aTornEndIsCutAndMarkedAsSynced() throws IOException {
        crashedLog(END - 30);
        assertThat(Histories.recover(disk).removed)
                .singleElement()
                .asString()
                .contains("not written completely");
        assertClosedAt(END - RECORD_BYTES);
    }

    @Test
    void anIntactLogNeedNotBeWritable() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        Disk readOnly =
                new DelegatingDisk(disk) {
                    @Override
                    public DiskFile open(String name) throws IOException {
                        throw new AccessDeniedException(name);
                    }
                };
        assertThat(Histories.recover(readOnly).zxids).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aTruncatedLogIsMarkedAsSynced() throws IOException {
        snapshot(0);
        Histories.write(disk, SMALL, 1, 3);
        new LogTruncation(disk, disk).truncate(2, _ -> {});
        assertClosedAt(END - RECORD_BYTES);
    }

    @Test
    void aLogOfZooKeeperGetsNoMark() throws IOException {
        Histories.copyResource("log.1", disk);
        Histories.copyResource("snapshot.0", disk);
        new LogTruncation(disk, disk).truncate(2, _ -> {});
        byte[] bytes = Histories.bytes(disk, "log.1");
        assertThat(bytes[bytes.length - 1]).isEqualTo(LogFormat.END_OF_RECORD);
    }

    @Test
    void aClosedLogIsNotWrittenAgain() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        long syncs = disk.syncs();
        assertThat(Histories.recover(disk).removed).isEmpty();
        assertThat(disk.syncs()).isEqualTo(syncs + 1);
    }

    @Test
    void theGuardNeverSeesAWriteOfTheRecovery() throws IOException {
        crashedLog(END - 1);
        byte[] before = Histories.bytes(disk, "log.1");
        List<byte[]> seen = new ArrayList<>();
        Runnable guard =
                () -> {
                    try {
                        seen.add(Histories.bytes(disk, "log.1"));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                };
        new Recovery(disk, disk, new RecoveryOptions(true, true, false))
                .guardedBy(guard)
                .recover(new Histories.Collected());
        assertThat(seen).containsExactly(before);
        assertClosedAt(END);
    }

    @Test
    void aMissingEndByteIsAddedAlsoBeforeFilesWithoutRecords() throws IOException {
        crashedLog(END - 1);
        try (TxnLog log = new TxnLog(disk, SMALL)) {
            log.rollAfter(3);
        }
        disk.open("log.5").close();
        Histories.Collected found = Histories.recover(disk);
        assertThat(found.zxids).containsExactly(1L, 2L, 3L);
        assertThat(found.removed)
                .singleElement()
                .asString()
                .contains("log.5", "the file has no header");
        assertThat(disk.list()).containsExactly("log.1", "log.4");
        assertClosedAt(END);
    }

    @Test
    void aGapIsDamageUnlessASnapshotExplainsIt() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        Histories.write(disk, SMALL, 7, 8);
        assertThat(failureOfReading().kind()).isEqualTo(StorageException.Kind.DAMAGED);
        snapshot(6);
        assertThat(failureOfReading().kind()).isEqualTo(StorageException.Kind.MISSING);

        disk.corrupt("log.1", END - 30, 1);
        assertThat(failureOfReading().kind()).isEqualTo(StorageException.Kind.DAMAGED);
        assertThat(failureOfReading())
                .hasMessageContaining("log.1: offset " + (END - RECORD_BYTES));
    }

    private StorageException failureOfReading() throws IOException {
        try (LogHistory history = LogHistory.after(disk, 0, SnapshotZxids.of(disk))) {
            while (history.next()) {
                assertThat(history.zxid()).isLessThan(4);
            }
            throw new AssertionError("the gap was not noticed");
        } catch (StorageException e) {
            return e;
        }
    }

    @Test
    void aDamagedFileThatTheSnapshotCoversIsNotOpened() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        snapshot(3);
        Histories.write(disk, SMALL, 4, 5);
        disk.corrupt("log.1", 0, 1);
        assertThat(Histories.recover(disk).zxids).containsExactly(4L, 5L);
    }

    @Test
    void damageAfterTheLastRecordOfAFileDoesNotMatterIfTheNextOneContinues() throws IOException {
        Histories.write(disk, SMALL, 1, 4);
        disk.corrupt("log.1", END + 50, 1);
        Histories.write(disk, SMALL, 4, 5);
        assertThat(Histories.recover(disk).zxids).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void everyFileIsClosedAgain() throws IOException {
        crashedLog(END - 1);
        disk.open("log.5").close();
        WatchedDisk counted = new WatchedDisk(disk);
        Histories.recover(counted);
        Histories.write(counted, SMALL, 4, 5);
        snapshot(0);
        try (LogCursor cursor = new StoredHistory(counted, counted).after(0)) {
            cursor.copyUpTo(4, 1 << 20, new ByteArrayOutputStream());
        }
        new LogTruncation(counted, counted).truncate(4, _ -> {});
        disk.corrupt("log.1", 0, 1);
        assertThatThrownBy(() -> Histories.recover(counted)).isInstanceOf(StorageException.class);
        assertThat(counted.calls("close")).hasSameSizeAs(counted.calls("open"));
    }

    @Test
    void aDiskThatReadsFewBytesAtATimeGivesTheSameHistory() throws IOException {
        crashedLog(END - 30);
        WatchedDisk slow = new WatchedDisk(disk);
        slow.readBytesMax = 7;
        assertThat(Histories.recover(slow).zxids).containsExactly(1L, 2L);
    }

    @Test
    void aFileWithoutAHeaderIsDeletedOnlyIfNothingFollows() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        try (DiskFile file = disk.open("log.1")) {
            file.zero(0, LogFormat.HEADER_LENGTH);
        }
        assertThatThrownBy(() -> Histories.recover(disk))
                .hasMessageContaining("this is not a transaction log");
        assertThat(disk.list()).containsExactly("log.1");
    }

    @Test
    void whatARecoveryHasFoundOrRemovedStaysSoAfterAPowerFailure() throws IOException {
        for (int seed = 0; seed < 10; seed++) {
            SimulatedDisk snapshots = new SimulatedDisk("snapshots");
            SimulatedDisk logs = new SimulatedDisk("logs");
            SimulatedDisk home = new SimulatedDisk("home");
            new Snapshots(snapshots, logs, Snapshots.Compression.NONE)
                    .write(Histories.state(0, 3, 10));
            Histories.write(logs, SMALL, 1, 3);
            logs.open("log.4").close();
            home.open("initialize").close();
            logs.syncDirectory();
            home.syncDirectory();
            snapshots.open("acceptedEpoch").close();

            new Recovery(snapshots, logs, home, RecoveryOptions.DEFAULT)
                    .recover(new Histories.Collected());
            for (SimulatedDisk each : List.of(snapshots, logs, home)) {
                each.crash(new SplittableRandom(seed));
            }
            assertThat(snapshots.list()).containsExactly("acceptedEpoch", "snapshot.0");
            assertThat(logs.list()).containsExactly("log.1");
            assertThat(home.list()).isEmpty();
        }
    }

    @Test
    void aStartRemovesUnfinishedFilesFromBothDirectoriesAndAReloadDoesNot() throws IOException {
        SimulatedDisk logs = new SimulatedDisk("logs");
        snapshot(0);
        disk.open("snapshot.5.tmp").close();
        logs.open("log.9.tmp").close();
        Recovery recovery = new Recovery(disk, logs, new RecoveryOptions(false, false, false));
        assertThat(recovery.reload(new Histories.Collected()))
                .isEqualTo(new Recovery.Recovered(0, 0, 0));
        assertThat(disk.list()).contains("snapshot.5.tmp");

        recovery.recover(new Histories.Collected());
        assertThat(disk.list()).containsExactly("snapshot.0");
        assertThat(logs.list()).isEmpty();
    }

    @Test
    void aTruncationToASnapshotKeepsTheRecordsUpToIt() throws IOException {
        snapshot(0);
        Histories.write(disk, SMALL, 1, 2);
        Histories.write(disk, SMALL, 3, 5);
        snapshot(3);
        assertThat(new LogTruncation(disk, disk).truncate(3, _ -> {})).isTrue();
        disk.delete("snapshot.3");
        assertThat(Histories.recover(disk).zxids).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aLogAfterTheEmptySnapshotMayBeginInAnyEpoch() throws IOException {
        snapshot(0);
        Histories.write(disk, SMALL, Zxid.of(4, 1), Zxid.of(4, 2));
        assertThat(Histories.recover(disk, RecoveryOptions.DEFAULT).zxids).hasSize(2);
    }

    @Test
    void aMissingEndByteIsAddedToTheFirstRecordOfALaterFile() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        Histories.write(disk, SMALL, 4, 4);
        try (DiskFile file = disk.open("log.4")) {
            file.truncate(LogFormat.HEADER_LENGTH + RECORD_BYTES - 1);
        }
        disk.open("log.5").close();
        assertThat(Histories.recover(disk).zxids).containsExactly(1L, 2L, 3L, 4L);
        assertThat(disk.list()).containsExactly("log.1", "log.4");
    }

    @Test
    void anUnfinishedRepairIsRefused() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        DamagedData.setAside(disk, disk);
        assertThatThrownBy(() -> Histories.recover(disk))
                .hasMessageContaining("has not finished replacing");
    }

    /** The first znode says how many the root had before. */
    @ParameterizedTest
    @CsvSource({"1, true", "2, false", "-1, false"})
    void anEnsemblesLogWithoutASnapshotMustShowThatItIsWhole(int firstChild, boolean whole)
            throws IOException {
        Txn session = new Txn.CreateSession(4_000);
        Txn create = new Txn.Create(OpCode.CREATE, "/a", null, Acl.OPEN, false, firstChild);
        try (TxnLog log = new TxnLog(disk, SMALL)) {
            long zxid = Zxid.of(1, 0);
            for (Txn txn : List.of(session, firstChild < 0 ? session : create)) {
                JuteWriter out = new JuteWriter();
                new LoggedTxn(7, 1, ++zxid, 0, txn).write(out);
                log.append(zxid, Slice.of(out.toByteArray()));
            }
        }
        if (whole) {
            assertThat(Histories.recover(disk, RecoveryOptions.DEFAULT).zxids).hasSize(2);
        } else {
            assertThatThrownBy(() -> Histories.recover(disk, RecoveryOptions.DEFAULT))
                    .hasMessageContaining(
                            "offset 16: the log does not begin with the first transaction");
        }
    }

    @Test
    void aFileThatIsCutWhileItIsReadEndsEarly() throws IOException {
        try (TxnLog log = new TxnLog(disk, SMALL)) {
            Histories.append(log, 1, 100_000);
        }
        try (TxnLogReader reader = new TxnLogReader(disk, "log.1");
                DiskFile file = disk.open("log.1")) {
            file.truncate(90_000);
            assertThat(reader.next()).isFalse();
        }
    }

    @Test
    void aDiskThatReadsNothingIsNotTakenForAnEmptyFile() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        WatchedDisk stuck = new WatchedDisk(disk);
        stuck.readBytesMax = 0;
        assertThatIOException()
                .isThrownBy(() -> Histories.recover(stuck))
                .withMessageContaining("nothing read");
    }

    @Test
    void aLogOfOneFileWithoutRecordsHasNoTransactions() throws IOException {
        try (TxnLog log = new TxnLog(disk, SMALL)) {
            log.rollAfter(3);
        }
        try (LogHistory history = LogHistory.behind(disk, 3, SnapshotZxids.NONE)) {
            assertThat(history.next()).isFalse();
        }
    }
}
