package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;

class TxnLogTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(8192, 0, true);

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void writesTheReferencesRecordsByteForByte() throws IOException {
        byte[] reference = Histories.resource("log.1");
        SimulatedDisk theirs = Histories.diskWith("log.1", reference);
        try (TxnLogReader reader = new TxnLogReader(theirs, "log.1");
                TxnLog log = new TxnLog(disk, SMALL)) {
            while (reader.next()) {
                log.append(
                        reader.zxid(), new Slice(reader.array(), reader.offset(), reader.length()));
            }
            assertThat(reader.end()).isEqualTo(5086);
            log.sync();
        }
        byte[] ours = Histories.bytes(disk, "log.1");
        assertThat(ours).hasSize(5086 + LogFormat.MARK_LENGTH);
        assertThat(java.util.Arrays.copyOfRange(ours, 0, 8))
                .isEqualTo(java.util.Arrays.copyOfRange(reference, 0, 8));
        assertThat(java.util.Arrays.copyOfRange(ours, 16, 5086 + 12))
                .isEqualTo(java.util.Arrays.copyOfRange(reference, 16, 5086 + 12));
    }

    @Test
    void zerosAreWrittenBetweenBatchesRatherThanInThem() throws IOException {
        try (TxnLog log = new TxnLog(disk, new TxnLogOptions(8 << 20, 0, true))) {
            Histories.append(log, 1, 20);
            log.sync();
            for (long zxid = 2; zxid <= 60; zxid++) {
                log.zeroAhead();
                long operations = disk.operations();
                log.zeroAhead();
                assertThat(disk.operations()).as("enough are left").isEqualTo(operations);
                Histories.append(log, zxid, 100_000);
                log.sync();
                assertThat(disk.operations() - operations).isEqualTo(2);
            }
            log.zeroAhead();
        }
        assertThat(Histories.recover(disk).zxids).hasSize(60);
    }

    @Test
    void aLargeBatchIsWrittenWithoutZerosAheadOfIt() throws IOException {
        TxnLog log = new TxnLog(disk, new TxnLogOptions(64 << 20, 0, true));
        Histories.append(log, 1, 20);
        log.sync();
        for (long zxid = 2; zxid <= 20; zxid++) {
            long operations = disk.operations();
            Histories.append(log, zxid, 700_000);
            log.sync();
            log.zeroAhead();
            assertThat(disk.operations() - operations)
                    .as("prefix, payload, mark, and a sync")
                    .isEqualTo(4);
        }
        long operations = disk.operations();
        Histories.append(log, 21, 20);
        log.sync();
        assertThat(disk.operations() - operations).as("nor in the next").isEqualTo(2);
        log.zeroAhead();
        assertThat(disk.operations() - operations).as("then again").isEqualTo(4);
        assertThat(endsWithMark()).as("the mark of what was synced is not zeroed").isTrue();
        disk.crash(new SplittableRandom(1));
        assertThat(Histories.recover(disk).zxids).hasSize(21);
    }

    /** Whether the last that is not zero ends a batch's mark. */
    private boolean endsWithMark() throws IOException {
        byte[] bytes = Histories.bytes(disk, "log.1");
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        // Its checksum may end in zeros itself.
        for (int at = end - LogFormat.MARK_LENGTH; at < end; at++) {
            if (LogFormat.isMark(bytes, at, bytes.length)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void aSyncIsOneWriteAndOneSync() throws IOException {
        try (TxnLog log = new TxnLog(disk, new TxnLogOptions(1 << 20, 0, true))) {
            Histories.append(log, 1, 20);
            log.sync();
            long operations = disk.operations();
            for (long zxid = 2; zxid <= 100; zxid++) {
                Histories.append(log, zxid, 20);
            }
            assertThat(disk.operations()).isEqualTo(operations);
            log.sync();
            assertThat(disk.operations()).isEqualTo(operations + 2);
            log.sync();
            assertThat(disk.operations()).isEqualTo(operations + 2);
        }
    }

    @Test
    void spaceIsSizedAheadOfTheData() throws IOException {
        TxnLog log = new TxnLog(disk, SMALL);
        Histories.append(log, 1, 20);
        log.sync();
        assertThat(disk.size("log.1")).isEqualTo(16 + 8192);
        Histories.append(log, 2, 6000);
        log.sync();
        assertThat(disk.size("log.1")).isEqualTo(16 + 2 * 8192);
        log.close();
        assertThat(disk.size("log.1")).isLessThan(8192);
    }

    @Test
    void aRollOpensAFileNamedByTheNextZxid() throws IOException {
        try (TxnLog log = new TxnLog(disk, SMALL)) {
            Histories.append(log, 1, 20);
            Histories.append(log, 2, 20);
            log.roll();
            Histories.append(log, 3, 20);
            log.sync();
        }
        assertThat(disk.list()).containsExactly("log.1", "log.3");
        assertThat(Histories.recover(disk).zxids).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aFileOverTheLimitIsRolledAfterItsSync() throws IOException {
        try (TxnLog log = new TxnLog(disk, new TxnLogOptions(0, 1000, true))) {
            for (long zxid = 1; zxid <= 3; zxid++) {
                Histories.append(log, zxid, 600);
                log.sync();
            }
        }
        assertThat(disk.list()).containsExactly("log.1", "log.3");
    }

    @Test
    void aHugeBatchAndAHugeRecordPassInPieces() throws IOException {
        try (TxnLog log = new TxnLog(disk, new TxnLogOptions(1 << 20, 0, true))) {
            for (long zxid = 1; zxid <= 30; zxid++) {
                Histories.append(log, zxid, 100_000);
            }
            Histories.append(log, 31, 3_000_000);
            log.sync();
        }
        assertThat(Histories.recover(disk).zxids).hasSize(31);
    }

    @Test
    void batchesShareOneBufferUnlessItHasGrownForAHugeRecord() throws IOException {
        WatchedDisk watched = new WatchedDisk(disk);
        List<byte[]> buffers = new ArrayList<>();
        try (TxnLog log = new TxnLog(watched, new TxnLogOptions(0, 0, true))) {
            for (int length : new int[] {20, 20, 1_100_000, 20}) {
                Histories.append(log, buffers.size() + 1, length);
                log.sync();
                buffers.add((byte[]) watched.calls("write").getLast().get(1));
            }
        }
        assertThat(buffers.get(1)).isSameAs(buffers.get(0));
        assertThat(buffers.get(3).length).isEqualTo(buffers.get(0).length);
    }

    @Test
    void withoutForceSyncNothingIsSynced() throws IOException {
        try (TxnLog log = new TxnLog(disk, new TxnLogOptions(8192, 0, false))) {
            Histories.append(log, 1, 20);
            log.sync();
            assertThat(disk.syncs()).isZero();
        }
    }

    /** Guards against ZOOKEEPER-4882. */
    @Test
    void afterAFailureItRefusesFurtherUse() throws IOException {
        TxnLog log = new TxnLog(disk, SMALL);
        Histories.append(log, 1, 20);
        disk.failOnceAfter(0);
        assertThatThrownBy(log::sync).isInstanceOf(IOException.class);
        assertThatThrownBy(log::sync).hasMessageContaining("cannot be used any more");
        assertThatThrownBy(() -> Histories.append(log, 2, 20))
                .hasMessageContaining("cannot be used any more");
        log.close();
    }

    @Test
    void refusesARecordThatDoesNotFollow() throws IOException {
        try (TxnLog log = new TxnLog(disk, SMALL)) {
            Histories.append(log, 5, 20);
            assertThatThrownBy(() -> Histories.append(log, 7, 20))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("0x7 appended after 0x5");
            Histories.append(log, 6, 20);
            Histories.append(log, 0x100000001L, 20);
        }
    }

    @Test
    void neverOverwritesRecords() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        TxnLog log = new TxnLog(disk, SMALL);
        assertThatThrownBy(() -> Histories.append(log, 1, 20))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("log.1");
        log.close();
        assertThat(Histories.recover(disk).zxids).containsExactly(1L, 2L, 3L);
    }

    @Test
    void theHeaderIsOnDiskBeforeTheFirstRecordIsWritten() throws IOException {
        Histories.append(new TxnLog(disk, SMALL), 1, 20);
        assertThat(disk.hasUnsynced("log.")).isFalse();
        assertThat(Histories.bytes(disk, "log.1")).startsWith(LogFormat.header());
    }

    @Test
    void aFileIsOnDiskAndClosedBeforeTheNextOneBegins() throws IOException {
        WatchedDisk watched = new WatchedDisk(disk);
        TxnLog log = new TxnLog(watched, SMALL);
        Histories.append(log, 1, 20);
        log.roll();
        Histories.append(log, 2, 20);
        assertThat(disk.hasUnsynced("log.")).isFalse();
        assertThat(watched.calls("close")).hasSize(1);
        assertThat(watched.calls("sync"))
                .as("the header, the records, their mark, the next header")
                .hasSize(4);

        byte[] bytes = Histories.bytes(disk, "log.1");
        int end = bytes.length - LogFormat.MARK_LENGTH;
        assertThat(LogFormat.markBatchStart(bytes, end))
                .as("all is marked as synced")
                .isEqualTo(end);
        assertThat(Histories.recover(disk).zxids).containsExactly(1L);
    }

    @Test
    void onlyALogAtRestContinuesAnotherHistory() throws IOException {
        TxnLog log = new TxnLog(disk, SMALL);
        Histories.append(log, 1, 20);
        assertThatIllegalStateException()
                .isThrownBy(() -> log.continueAfter(7))
                .withMessageContaining("log.1");
        log.rest();
        assertThat(disk.hasUnsynced("log.")).isFalse();
        log.continueAfter(7);
        Histories.append(log, 8, 20);
        assertThat(disk.list()).containsExactly("log.1", "log.8");
    }

    @Test
    void theNextFileCanBeCreatedBeforeItsFirstRecord() throws IOException {
        TxnLog log = new TxnLog(disk, SMALL);
        Histories.append(log, 1, 20);
        log.sync();
        Histories.append(log, 2, 20);
        log.roll();
        Histories.append(log, 3, 20);
        log.rollAfter(3);
        assertThat(disk.list()).containsExactly("log.1", "log.3", "log.4");
        assertThat(disk.size("log.4")).isEqualTo(LogFormat.HEADER_LENGTH + LogFormat.MARK_LENGTH);
        assertThat(Histories.recover(disk).zxids).containsExactly(1L, 2L, 3L);
    }

    @Test
    void afterAFailureNothingIsWrittenAndTheFileIsClosed() throws IOException {
        WatchedDisk watched = new WatchedDisk(disk);
        TxnLog log = new TxnLog(watched, SMALL);
        Histories.append(log, 1, 20);
        disk.failOnceAfter(1);
        assertThatIOException().isThrownBy(log::sync);
        assertThatIOException().isThrownBy(log::markSynced);
        assertThatIOException().isThrownBy(log::zeroAhead);
        assertThatIOException().isThrownBy(log::rest);
        log.close();
        assertThat(watched.calls("close")).hasSize(1);
    }

    @Test
    void aLargeBatchDoesNotStayInMemory() throws IOException {
        WatchedDisk watched = new WatchedDisk(disk);
        TxnLog log = new TxnLog(watched, new TxnLogOptions(0, 0, true));
        for (long zxid = 1; zxid <= 25; zxid++) {
            Histories.append(log, zxid, 100_000);
        }
        assertThat(watched.calls("write")).as("the header, and two pieces").hasSize(3);
    }

    @Test
    void theSystemMayForgetAClosedFile() throws IOException {
        WatchedDisk watched = new WatchedDisk(disk);
        Histories.write(watched, SMALL, 1, 3);
        assertThat(watched.calls("forget"))
                .containsExactly(List.of(0L, disk.size("log.1") - LogFormat.MARK_LENGTH));
    }

    @Test
    void anEpochDoesNotBeginTwice() throws IOException {
        TxnLog log = new TxnLog(disk, SMALL);
        Histories.append(log, Zxid.of(1, 1), 20);
        assertThatIllegalStateException()
                .isThrownBy(() -> Histories.append(log, Zxid.of(1, 1), 20));
    }

    @Test
    void aFileWithoutRecordsIsUsedAgainWithoutItsRemains() throws IOException {
        Histories.write(disk, SMALL, 1, 2);
        TxnLog log = new TxnLog(disk, new TxnLogOptions(0, 0, true));
        log.rollAfter(2);
        assertThat(disk.list()).containsExactly("log.1", "log.3");
        try (DiskFile file = disk.open("log.3")) {
            file.write(3_000, new byte[] {1}, 0, 1);
        }
        Histories.append(log, 3, 20);
        log.sync();
        assertThat(Histories.recover(disk).removed).isEmpty();
    }
}
