package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.protocol.Slice;

class LogTailTest {
    private static final int RECORD_BYTES =
            Histories.payload(1, 20).length + LogFormat.FRAME_LENGTH;
    private static final int SECOND = LogFormat.HEADER_LENGTH + RECORD_BYTES;
    private static final int END = SECOND + RECORD_BYTES;

    /** Recovery would write the missing end byte there, a gigabyte after the end of the file. */
    @Test
    void aRecordThatEndsOutsideTheFileNeverHasTheRightChecksum() throws IOException {
        byte[] log = new byte[100];
        Arrays.fill(log, (byte) 0xff);
        ByteBuffer.wrap(log).put(LogFormat.header()).putLong(-1).putInt(1 << 30);
        SimulatedDisk disk = new SimulatedDisk();
        try (DiskFile file = disk.open("log.1")) {
            file.write(0, log, 0, log.length);
        }
        try (TxnLogReader reader = new TxnLogReader(disk, "log.1")) {
            assertThat(reader.next()).isFalse();
            assertThat(reader.tail().kind()).isEqualTo(LogTail.Kind.TORN);
            assertThat(reader.tail().end()).isEqualTo(LogFormat.HEADER_LENGTH);
        }
    }

    /** One synced record, then a batch of two and its mark. */
    private static final class Batch {
        final int start;
        final int end;
        final byte[] bytes;

        /**
         * @param toEdge the bytes from the start of the batch to the end of its sector
         */
        Batch(int toEdge) throws IOException {
            start = 2 * LogFormat.SECTOR - toEdge;
            int overhead =
                    LogFormat.HEADER_LENGTH
                            + LogFormat.FRAME_LENGTH
                            + Histories.payload(1, 0).length;
            SimulatedDisk disk = new SimulatedDisk();
            TxnLog log = new TxnLog(disk, new TxnLogOptions(0, 0, true));
            Histories.append(log, 1, start - overhead);
            log.sync();
            Histories.append(log, 2, 700);
            Histories.append(log, 3, 20);
            log.sync();
            bytes = Histories.bytes(disk, "log.1");
            end = bytes.length - LogFormat.MARK_LENGTH;
        }

        /** The first bytes of the batch are still those of the mark that stood there. */
        Batch withOldMark(int length) {
            byte[] mark = new byte[LogFormat.MARK_LENGTH];
            LogFormat.putMark(mark, 0, LogFormat.HEADER_LENGTH, start);
            System.arraycopy(mark, 0, bytes, start, length);
            return this;
        }

        Batch flipped(int offset, int bits) {
            bytes[start + offset] ^= (byte) bits;
            return this;
        }

        LogTail.Kind verdict() throws IOException {
            return tailOf(bytes).kind();
        }
    }

    private static LogTail tailOf(byte[] bytes) throws IOException {
        try (TxnLogReader reader = new TxnLogReader(Histories.diskWith("log.1", bytes), "log.1")) {
            while (reader.next()) {
                assertThat(reader.zxid()).isPositive();
            }
            return reader.tail();
        }
    }

    @Test
    void aBatchWhoseFirstSectorStillHasTheOldMarkWasTorn() throws IOException {
        for (int toEdge = 5; toEdge < LogFormat.MARK_LENGTH; toEdge++) {
            assertThat(new Batch(toEdge).withOldMark(toEdge).verdict())
                    .as("%d bytes", toEdge)
                    .isEqualTo(LogTail.Kind.TORN);
        }
    }

    @Test
    void whatOnlyResemblesAnOldMarkIsDamage() throws IOException {
        for (int offset = 0; offset < 20; offset++) {
            assertThat(new Batch(24).withOldMark(24).flipped(offset, 0x30).verdict())
                    .as("byte %d", offset)
                    .isEqualTo(LogTail.Kind.DAMAGED);
        }
        assertThat(new Batch(100).withOldMark(20).verdict())
                .as("not up to the edge")
                .isEqualTo(LogTail.Kind.DAMAGED);
        assertThat(new Batch(4).flipped(200, 0x33).verdict())
                .as("each record begins with four zeros")
                .isEqualTo(LogTail.Kind.DAMAGED);
    }

    @ParameterizedTest
    @CsvSource({"15, DAMAGED", "16, TORN"})
    void sixteenZerosBeforeTheEndOfASectorAreAHole(int zeros, LogTail.Kind kind)
            throws IOException {
        Batch batch = new Batch(LogFormat.MARK_LENGTH + zeros);
        int from = batch.start + LogFormat.MARK_LENGTH;
        Arrays.fill(batch.bytes, from, from + zeros, (byte) 0);
        assertThat(batch.verdict()).isEqualTo(kind);
    }

    @Test
    void aMarkWithAWrongChecksumIsNone() throws IOException {
        Batch batch = new Batch(100);
        assertThat(batch.verdict()).isEqualTo(LogTail.Kind.CLEAN);
        batch.bytes[batch.end + LogFormat.PREFIX_LENGTH + 15] ^= 1;
        assertThat(batch.verdict()).isEqualTo(LogTail.Kind.TORN);
    }

    /** Two records and zeros, as ZooKeeper writes them. The second begins at {@link #SECOND}. */
    private static byte[] unmarked() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Histories.write(disk, new TxnLogOptions(0, 0, true), 1, 2);
        byte[] bytes = Arrays.copyOf(Arrays.copyOf(Histories.bytes(disk, "log.1"), END), 4096);
        System.arraycopy(LogFormat.headerWithoutMarks(), 0, bytes, 0, LogFormat.HEADER_LENGTH);
        return bytes;
    }

    @Test
    void aWrongLengthDoesNotPassForAnUnfinishedRecord() throws IOException {
        byte[] last = unmarked();
        last[SECOND + 10] = 7;
        assertThat(tailOf(last).reason())
                .isEqualTo("the last record's length is damaged, but its content is intact");

        byte[] first = unmarked();
        first[LogFormat.HEADER_LENGTH + 10] = 7;
        assertThat(tailOf(first).reason())
                .isEqualTo("a damaged record, with intact ones after it at offset " + SECOND);
    }

    @Test
    void aRecordMayLackItsEndByteButNotHaveAnother() throws IOException {
        byte[] bytes = unmarked();
        bytes[END - 1] = 0;
        assertThat(tailOf(bytes))
                .extracting(LogTail::kind, LogTail::end)
                .containsExactly(LogTail.Kind.END_BYTE_MISSING, (long) END);
        bytes[END - 1] = 1;
        assertThat(tailOf(bytes).reason()).isEqualTo("the last record's end byte is damaged");
        bytes[END - 1] = LogFormat.END_OF_RECORD;
        bytes[END - 20] ^= 1;
        assertThat(tailOf(bytes).reason())
                .isEqualTo("the last record is damaged (its checksum is wrong)");
    }

    /** An older ZooKeeper logs the end of a session as a header alone. */
    @Test
    void theShortestRecordsCount() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        try (TxnLog log = new TxnLog(disk, new TxnLogOptions(0, 0, true))) {
            for (long zxid = 1; zxid <= 2; zxid++) {
                log.append(
                        zxid,
                        Slice.of(Arrays.copyOf(Histories.payload(zxid, 0), LogFormat.PAYLOAD_MIN)));
            }
        }
        int second = LogFormat.HEADER_LENGTH + LogFormat.PAYLOAD_MIN + LogFormat.FRAME_LENGTH;
        int end = 2 * second - LogFormat.HEADER_LENGTH;
        byte[] bytes = Arrays.copyOf(Histories.bytes(disk, "log.1"), end);
        assertThat(tailOf(bytes)).isEqualTo(new LogTail(LogTail.Kind.CLEAN, end, ""));
        bytes[end - 1] = 1;
        assertThat(tailOf(bytes).reason()).isEqualTo("the last record's end byte is damaged");
        bytes[end - 1] = LogFormat.END_OF_RECORD;
        bytes[second - 2] ^= 1;
        assertThat(tailOf(bytes).reason()).endsWith("intact ones after it at offset " + second);
    }

    @Test
    void aConstructedTailCannotKeepARecoveryBusy() throws IOException {
        ByteBuffer log = ByteBuffer.allocate(1 << 19).put(LogFormat.header());
        while (log.hasRemaining()) {
            // Each of these looks like the beginning of a long record.
            log.putLong(1).putInt(1 << 18).putInt(0x42424242);
        }
        assertThat(tailOf(log.array()).reason()).isEqualTo("unreadable data follows");
    }

    @Test
    void noInterruptedWriteIsLargerThan64Mebibytes() throws IOException {
        byte[] log = Arrays.copyOf(LogFormat.header(), LogFormat.HEADER_LENGTH + (64 << 20) + 1);
        log[log.length - 1] = 1;
        assertThat(tailOf(log).reason()).startsWith("more than 67108864 bytes");
    }

    @Test
    void oneByteAfterTheLastRecordIsNoCleanEnd() throws IOException {
        byte[] bytes = unmarked();
        bytes[END] = 1;
        assertThat(tailOf(bytes).kind()).isEqualTo(LogTail.Kind.TORN);
    }
}
