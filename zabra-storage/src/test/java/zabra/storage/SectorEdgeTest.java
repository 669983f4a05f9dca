package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.storage.LogFormat.FRAME_LENGTH;
import static zabra.storage.LogFormat.HEADER_LENGTH;
import static zabra.storage.LogFormat.MARK_LENGTH;
import static zabra.storage.LogFormat.PREFIX_LENGTH;
import static zabra.storage.LogFormat.SECTOR;

import java.io.IOException;
import java.util.Arrays;
import java.util.zip.Adler32;
import org.junit.jupiter.api.Test;
import zabra.protocol.Slice;
import zabra.storage.LogTail.Kind;

/** Tells a torn write from damage where the last batch begins close to the end of a sector. */
final class SectorEdgeTest {
    private static final int ZXID_IN_PAYLOAD = 12;

    private byte[] log;

    /** The offset of the last batch. */
    private int start;

    private static byte[] payload(long zxid, int length, int filler) {
        byte[] payload = new byte[length];
        Arrays.fill(payload, (byte) filler);
        LogFormat.putLong(payload, ZXID_IN_PAYLOAD, zxid);
        return payload;
    }

    /** The last batch has one record, of which {@code edge} bytes are in the first sector. */
    private void write(int edge, byte[] last) throws IOException {
        start = SECTOR - edge;
        SimulatedDisk disk = new SimulatedDisk();
        try (TxnLog writer = new TxnLog(disk, new TxnLogOptions(4096, 0, true))) {
            writer.append(1, Slice.of(payload(1, start - HEADER_LENGTH - FRAME_LENGTH, 'x')));
            writer.sync();
            writer.append(2, Slice.of(last));
            writer.sync();
            log = Histories.bytes(disk, "log.1");
        }
    }

    private void loseSector(int number) {
        Arrays.fill(log, number * SECTOR, (number + 1) * SECTOR, (byte) 0);
    }

    private Kind verdict() throws IOException {
        try (TxnLogReader reader = new TxnLogReader(Histories.diskWith("log.1", log), "log.1")) {
            assertThat(reader.next()).isTrue();
            assertThat(reader.next()).isFalse();
            return reader.tail().kind();
        }
    }

    @Test
    void theFourZerosOfEveryRecordAreNoSignOfATornWrite() throws IOException {
        write(4, payload(2, 100, 'x'));
        Arrays.fill(log, start + 50, start + 60, (byte) 'y');
        assertThat(verdict()).isEqualTo(Kind.DAMAGED);
    }

    @Test
    void aLostFirstSectorMayTakeOnlyOneBitOfTheChecksum() throws IOException {
        byte[] last = payload(2, LogFormat.PAYLOAD_MIN, 0);
        last[0] = 8;
        assertThat(LogFormat.adler(new Adler32(), last, 0, last.length) >>> 24).isOne();
        write(5, last);
        Arrays.fill(log, start, SECTOR, (byte) 0);
        assertThat(verdict()).isEqualTo(Kind.TORN);
    }

    @Test
    void aFlippedBitInTheShortestRecordIsDamageAlsoAfterFiveZeros() throws IOException {
        write(5, payload(2, LogFormat.PAYLOAD_MIN, 0));
        assertThat(LogFormat.isZero(log, start, SECTOR)).isTrue();
        log[start + PREFIX_LENGTH + LogFormat.PAYLOAD_MIN - 1] ^= 1;
        assertThat(verdict()).isEqualTo(Kind.DAMAGED);
    }

    @Test
    void aLostSectorMayTakeOnlyOneBitOfItsFirstByte() throws IOException {
        byte[] last = payload(2, 2 * SECTOR, 0);
        last[MARK_LENGTH - PREFIX_LENGTH] = 1;
        write(MARK_LENGTH, last);
        loseSector(1);
        assertThat(verdict()).isEqualTo(Kind.TORN);
    }

    @Test
    void aLostSectorMayEndWithTheEndByte() throws IOException {
        write(100, payload(2, 100 + SECTOR - FRAME_LENGTH, 'x'));
        loseSector(1);
        assertThat(verdict()).isEqualTo(Kind.TORN);
    }

    @Test
    void aLengthThatPointsJustBehindTheFileGetsAVerdict() throws IOException {
        int length = 2 * SECTOR;
        write(100, payload(2, length, 'x'));
        loseSector(1);
        log = Arrays.copyOf(log, start + FRAME_LENGTH + length + MARK_LENGTH);
        LogFormat.putInt(log, start + Long.BYTES, length + MARK_LENGTH + 1);
        assertThat(verdict()).isEqualTo(Kind.TORN);
    }

    /** A crash then leaves each sector as it was before the batch, or as it is after it. */
    @Test
    void theWritesOfLongRecordsShareNoSector() throws IOException {
        for (int shift = 0; shift < SECTOR; shift += 17) {
            WatchedDisk disk = new WatchedDisk(new SimulatedDisk());
            try (TxnLog writer = new TxnLog(disk, new TxnLogOptions(0, 0, true))) {
                Histories.append(writer, 1, shift);
                writer.sync();
                disk.calls("write").clear();
                Histories.append(writer, 2, 300_000);
                Histories.append(writer, 3, 300_000);
                Histories.append(writer, 4, 100);
                writer.sync();
                assertThat(
                                disk.calls("write").stream()
                                        .skip(1)
                                        .map(call -> (long) call.getFirst() % SECTOR))
                        .containsExactly(0L, 0L, 0L, 0L);
            }
            assertThat(Histories.recover(disk).zxids).hasSize(4);
        }
    }
}
