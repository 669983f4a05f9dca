package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogRecordsTest {
    private static final int PAYLOAD_BYTES = Histories.payload(1, 20).length;
    private static final int SECOND =
            LogFormat.HEADER_LENGTH + PAYLOAD_BYTES + LogFormat.FRAME_LENGTH;
    private static final int THIRD = 2 * SECOND - LogFormat.HEADER_LENGTH;

    private byte[] log;

    @BeforeEach
    void write() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Histories.write(disk, new TxnLogOptions(0, 0, true), 1, 3);
        log = Histories.bytes(disk, "log.1");
    }

    private static LogRecords open(byte[] bytes) throws IOException {
        return new LogRecords(new ByteArrayInputStream(bytes), "log.1", bytes.length);
    }

    /** The number of records. Fails if they end because of damage. */
    private static int count(byte[] bytes) throws IOException {
        try (LogRecords records = open(bytes)) {
            int count = 0;
            while (records.next()) {
                count++;
            }
            records.checkEnd(Histories.diskWith("log.1", bytes), "log.1");
            return count;
        }
    }

    @Test
    void aCopyHasTheSameRecordsAndNoMarks() throws IOException {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        LogRecords.begin(copy);
        try (LogRecords records = open(log)) {
            assertThat(records.version()).isEqualTo(2);
            assertThat(records.writer()).isEqualTo(LogFormat.DBID);
            for (long zxid = 1; records.next(); zxid++) {
                assertThat(records.payload()).isEqualTo(Histories.payload(zxid, 20));
                assertThat(records.isIntact()).isTrue();
                records.copyTo(copy);
            }
        }
        assertThat(open(copy.toByteArray()).writer()).isZero();
        assertThat(Histories.recover(Histories.diskWith("log.1", copy.toByteArray())).zxids)
                .containsExactly(1L, 2L, 3L);
    }

    @Test
    void aWrongChecksumIsShownAndCanBeMended() throws IOException {
        byte[] right = Arrays.copyOfRange(log, SECOND, SECOND + Long.BYTES);
        log[SECOND + 6] ^= 1;
        try (LogRecords records = open(log)) {
            records.next();
            records.next();
            assertThat(records.isIntact()).isFalse();
            assertThat(records.position()).isEqualTo(SECOND);
            assertThat(records.rightChecksum()).isEqualTo(right);
            assertThat(records.next()).isTrue();
        }
    }

    @Test
    void aFileThatIsCutAnywhereEndsWithItsLastWholeRecord() throws IOException {
        for (int length = LogFormat.HEADER_LENGTH; length <= THIRD; length++) {
            assertThat(count(Arrays.copyOf(log, length)))
                    .as("%d bytes", length)
                    .isEqualTo(length < SECOND ? 0 : length < THIRD ? 1 : 2);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0, a damaged record",
        "31, a record of 31 bytes",
        "32, a record without its end",
        "1000000, a damaged record"
    })
    void aWrongLengthIsReportedWithItsOffset(int length, String problem) {
        LogFormat.putInt(log, SECOND + Long.BYTES, length);
        assertThatThrownBy(() -> count(log))
                .hasMessageStartingWith("log.1: offset " + SECOND + ": " + problem);
    }

    @Test
    void anotherFileIsRefused() {
        assertThatThrownBy(() -> open(Arrays.copyOf(log, LogFormat.HEADER_LENGTH - 1)))
                .hasMessageContaining("is no transaction log");
        log[0] ^= 1;
        assertThatThrownBy(() -> open(log)).hasMessageContaining("is no transaction log");
    }

    @Test
    void closingClosesTheSource() throws IOException {
        InputStream source = new BufferedInputStream(new ByteArrayInputStream(log));
        new LogRecords(source, "log.1", log.length).close();
        assertThatThrownBy(source::read).isInstanceOf(IOException.class);
    }
}
