package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/** Zeros in the data of a znode look like sectors that a power cut has left unwritten. */
final class SparseRecordTest {
    private static final int SECTOR = LogFormat.SECTOR;

    /** A log whose last batch fills the bytes from {@code start} to {@code end}. */
    private record Log(byte[] bytes, int start, int end) {}

    private static Log log(boolean idle, byte[]... lastBatch) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        try (TxnLog log = new TxnLog(disk, new TxnLogOptions(4096, 0, true))) {
            Histories.append(log, 1, 20);
            log.sync();
            int start =
                    LogFormat.HEADER_LENGTH
                            + LogFormat.FRAME_LENGTH
                            + Histories.payload(1, 20).length;
            int end = start;
            long zxid = 2;
            for (byte[] data : lastBatch) {
                Txn txn = new Txn.Create(OpCode.CREATE, "/z", Slice.of(data), Acl.OPEN, false, 1);
                JuteWriter out = new JuteWriter();
                new LoggedTxn(7, 1, zxid, 1000, txn, true, 5).write(out);
                byte[] payload = out.toByteArray();
                log.append(zxid++, Slice.of(payload));
                end += LogFormat.FRAME_LENGTH + payload.length;
            }
            log.sync();
            if (idle) {
                log.markSynced();
            }
            return new Log(Histories.bytes(disk, "log.1"), start, end);
        }
    }

    private static void assertRefused(byte[] bytes, String what) throws IOException {
        SimulatedDisk disk = Histories.diskWith("log.1", bytes);
        assertThatThrownBy(() -> Histories.recover(disk), what)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("log.1: offset ");
        assertThat(Histories.bytes(disk, "log.1")).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"one record", "two records", "ZooKeeper's"})
    void everyFlippedBitIsRefused(String kind) throws IOException {
        Log log =
                kind.equals("two records")
                        ? log(false, new byte[1600], new byte[1600])
                        : log(false, new byte[1600]);
        if (kind.equals("ZooKeeper's")) {
            System.arraycopy(
                    LogFormat.headerWithoutMarks(), 0, log.bytes, 0, LogFormat.HEADER_LENGTH);
            Arrays.fill(log.bytes, log.end, log.bytes.length, (byte) 0);
        }
        for (int at = log.start; at < log.end; at++) {
            boolean inZeros = LogFormat.isZero(log.bytes, at - 24, at + 24);
            for (int bit = inZeros ? at % 64 : 0; bit < 8; bit += inZeros ? 8 : 1) {
                byte[] damaged = log.bytes.clone();
                damaged[at] ^= (byte) (1 << bit);
                assertRefused(damaged, "bit " + bit + " of byte " + at);
            }
        }
    }

    /** Adler-32 cannot tell places apart that are 65,521 bytes from each other. */
    @Test
    void aFlippedBitInALongRecordIsRefused() throws IOException {
        Log log = log(false, new byte[200_000]);
        for (int at : new int[] {log.start + 19, 70_000, 199_000, log.end - 2}) {
            byte[] damaged = log.bytes.clone();
            damaged[at] ^= 1;
            assertRefused(damaged, "byte " + at);
        }
    }

    @Test
    void anyDamageIsRefusedOnceTheServerWasIdle() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        byte[] data = new byte[3000];
        Arrays.fill(data, 0, 1500, (byte) 'x');
        Log log = log(true, data);
        for (int round = 0; round < 200; round++) {
            byte[] damaged = log.bytes.clone();
            int at = random.nextInt(log.start, log.end - 20);
            Arrays.fill(damaged, at, at + 20, (byte) random.nextInt(1, 100));
            assertRefused(damaged, "round " + round);
        }
        byte[] zeroed = log.bytes.clone();
        Arrays.fill(zeroed, SECTOR, 2 * SECTOR, (byte) 0);
        assertRefused(zeroed, "a sector of zeros");
    }

    @Test
    void everyTornWriteIsCutOffAndReported() throws IOException {
        byte[] data = new byte[3000];
        Arrays.fill(data, 0, 700, (byte) 'x');
        // The loss of this sector changes a single bit.
        data[2100] = 1;
        Log log = log(false, data);
        byte[] before = Arrays.copyOf(Arrays.copyOf(log.bytes, log.start), log.bytes.length);
        LogFormat.putMark(before, log.start, LogFormat.HEADER_LENGTH, log.start);
        int sectors = log.end / SECTOR + 1;
        for (int lost = 1; lost < (1 << sectors) - 1; lost++) {
            byte[] torn = log.bytes.clone();
            for (int sector = 0; sector < sectors; sector++) {
                if ((lost >> sector & 1) == 1) {
                    System.arraycopy(before, sector * SECTOR, torn, sector * SECTOR, SECTOR);
                }
            }
            if (Arrays.equals(torn, log.bytes) || Arrays.equals(torn, before)) {
                continue;
            }
            SimulatedDisk disk = Histories.diskWith("log.1", torn);
            Histories.Collected found = Histories.recover(disk);
            assertThat(found.zxids).as("sectors %s", lost).containsExactly(1L);
            assertThat(found.removed)
                    .singleElement()
                    .asString()
                    .contains("log.1: offset " + log.start);
            assertThat(Histories.recover(disk).removed).isEmpty();
        }
    }

    @Test
    void aKilledServerReportsNoCut() throws IOException {
        byte[] bytes = log(true, new byte[1600]).bytes;
        Histories.Collected found = Histories.recover(Histories.diskWith("log.1", bytes));
        assertThat(found.zxids).containsExactly(1L, 2L);
        assertThat(found.removed).isEmpty();
    }
}
