package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.protocol.JuteWriter;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;

class LogCursorTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(4096, 0, true);
    private static final int RECORD_BYTES =
            Histories.payload(1, 20).length + LogFormat.FRAME_LENGTH;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final StoredHistory history = new StoredHistory(disk, disk);

    @BeforeEach
    void write() throws IOException {
        Histories.write(disk, SMALL, 1, 4);
        Histories.write(disk, SMALL, 5, 8);
    }

    private static long offsetOf(int recordInFile) {
        return LogFormat.HEADER_LENGTH + (long) recordInFile * RECORD_BYTES;
    }

    private LogCursor.Bookmark bookmark(long zxid) throws IOException {
        try (LogCursor cursor = history.after(zxid - 1)) {
            assertThat(cursor.next()).isTrue();
            return cursor.bookmark();
        }
    }

    @Test
    void transactionsStayValidWhileItReadsOn() throws IOException {
        try (TxnLog log = new TxnLog(disk, SMALL)) {
            for (long zxid = 9; zxid <= 14; zxid++) {
                Histories.append(log, zxid, 30_000);
            }
        }
        List<LoggedTxn> txns = new ArrayList<>();
        try (LogCursor cursor = history.after(3)) {
            while (cursor.next()) {
                assertThat(cursor.timeMillis()).isEqualTo(1000 + cursor.zxid());
                txns.add(cursor.txn());
            }
            cursor.checkEnd();
        }
        assertThat(txns).hasSize(11);
        for (LoggedTxn txn : txns) {
            JuteWriter out = new JuteWriter();
            txn.write(out);
            assertThat(out.toByteArray())
                    .isEqualTo(Histories.payload(txn.zxid(), txn.zxid() < 9 ? 20 : 30_000));
        }
    }

    @Test
    void aBookmarkSkipsWhatIsBeforeIt() throws IOException {
        LogCursor.Bookmark bookmark = bookmark(7);
        assertThat(bookmark.file()).isEqualTo("log.5");
        assertThat(bookmark.offset()).isEqualTo(offsetOf(2));

        disk.corrupt("log.5", offsetOf(0) + 50, 1);
        try (LogCursor cursor = history.after(bookmark).orElseThrow()) {
            assertThat(cursor.next()).isTrue();
            assertThat(cursor.zxid()).isEqualTo(8);
        }
    }

    @Test
    void aBookmarkIsNotFoundInAnotherHistory() throws IOException {
        LogCursor.Bookmark bookmark = bookmark(5).withoutPosition();
        assertThat(history.after(bookmark)).isPresent();

        disk.delete("log.5");
        assertThat(history.after(bookmark)).as("it ends before").isEmpty();
        Histories.write(disk, SMALL, 6, 6);
        assertThat(history.after(bookmark)).as("it has a gap").isEmpty();
        try (TxnLog log = new TxnLog(disk, SMALL)) {
            Histories.append(log, 5, 21);
        }
        assertThat(history.after(bookmark)).as("it has another transaction").isEmpty();
    }

    @Test
    void aCopyHasTheRecordsAsTheyAreInTheFiles() throws IOException {
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        expected.write(Histories.bytes(disk, "log.1"), (int) offsetOf(1), 3 * RECORD_BYTES);
        expected.write(Histories.bytes(disk, "log.5"), (int) offsetOf(0), 2 * RECORD_BYTES);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (LogCursor cursor = history.after(1)) {
            assertThat(cursor.copyUpTo(6, 1 << 20, out))
                    .contains(new LogCursor.Copied(bookmark(6), 1006));
            assertThat(cursor.copyUpTo(6, 1 << 20, out)).isEmpty();
            assertThat(cursor.zxid()).isEqualTo(6);
        }
        assertThat(out.toByteArray()).isEqualTo(expected.toByteArray());
    }

    @Test
    void aCopyEndsWhenItHasEnough() throws IOException {
        try (LogCursor cursor = history.after(0)) {
            cursor.copyUpTo(8, 4 * RECORD_BYTES, new ByteArrayOutputStream());
            assertThat(cursor.zxid()).isEqualTo(4);
        }
    }

    @Test
    void damageIsReportedWithoutTheAdviceForServers() throws IOException {
        disk.corrupt("log.5", offsetOf(2) + 50, 1);
        try (LogCursor cursor = history.after(6)) {
            assertThat(cursor.next()).isFalse();
            assertThatThrownBy(cursor::checkEnd)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("log.5: offset " + offsetOf(2))
                    .hasMessageNotContaining("restart");
        }
    }

    @Test
    void aLongCopyIsExactAndComesInLargePieces() throws IOException {
        try (TxnLog log = new TxnLog(disk, SMALL)) {
            for (long zxid = 9; zxid <= 1_000; zxid++) {
                Histories.append(log, zxid, (int) zxid % 700);
            }
        }
        List<Integer> pieces = new ArrayList<>();
        ByteArrayOutputStream out =
                new ByteArrayOutputStream() {
                    @Override
                    public synchronized void write(byte[] bytes, int offset, int length) {
                        pieces.add(length);
                        super.write(bytes, offset, length);
                    }
                };
        try (LogCursor cursor = history.after(8)) {
            cursor.copyUpTo(1_000, Integer.MAX_VALUE, out);
        }
        byte[] file = Histories.bytes(disk, "log.9");
        assertThat(out.toByteArray())
                .isEqualTo(
                        Arrays.copyOfRange(
                                file,
                                LogFormat.HEADER_LENGTH,
                                file.length - LogFormat.MARK_LENGTH));
        assertThat(pieces).hasSizeLessThan(10);
    }

    @Test
    void aCopyStopsBeforeALaterEpoch() throws IOException {
        try (TxnLog log = new TxnLog(disk, SMALL)) {
            Histories.append(log, 9, 20);
            Histories.append(log, Zxid.of(1, 1), 20);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (LogCursor cursor = history.after(8)) {
            assertThat(cursor.copyUpTo(20, Integer.MAX_VALUE, out).orElseThrow().last().zxid())
                    .isEqualTo(9);
        }
        assertThat(out.size()).isEqualTo(RECORD_BYTES);
    }
}
