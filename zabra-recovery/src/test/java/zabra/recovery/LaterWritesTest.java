package zabra.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.zip.Adler32;
import org.junit.jupiter.api.Test;
import zabra.protocol.JuteWriter;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.DurableFiles;
import zabra.storage.LogRecords;
import zabra.storage.SimulatedDisk;
import zabra.storage.StoredHistory;

/** What a plan discards of a log in which ZooKeeper has repeated transactions. */
final class LaterWritesTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final StoredHistory files = new StoredHistory(disk, disk);

    @Test
    void aRepeatedTransactionCountsOnce() throws IOException {
        write(List.of(txn(1), txn(2), txn(3), txn(4), txn(5), txn(1)));
        write(List.of(txn(2), txn(3), txn(4)));
        assertThat(LaterWrites.in(files, 2)).isEqualTo(new LaterWrites(3, 3, 5, 5, true));
    }

    @Test
    void aFileMayContinueInALaterOne() throws IOException {
        write(List.of(txn(1), txn(2), txn(5)));
        write(List.of(txn(3), txn(4), txn(1)));
        assertThat(LaterWrites.in(files, 1)).isEqualTo(new LaterWrites(4, 2, 5, 5, true));
    }

    @Test
    void aRepeatWithOtherContentMakesTheCountIncomplete() throws IOException {
        write(List.of(txn(1), txn(2), new LoggedTxn(9, 0, 2, 2, new Txn.CreateSession(1))));
        assertThat(LaterWrites.in(files, 1)).isEqualTo(new LaterWrites(1, 2, 2, 2, false));
    }

    private static LoggedTxn txn(long zxid) {
        return new LoggedTxn(zxid, 0, zxid, zxid, new Txn.CreateSession(1));
    }

    private void write(List<LoggedTxn> txns) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(file);
        LogRecords.begin(out);
        for (LoggedTxn txn : txns) {
            JuteWriter payload = new JuteWriter();
            txn.write(payload);
            Adler32 checksum = new Adler32();
            checksum.update(payload.toByteArray());
            out.writeLong(checksum.getValue());
            out.writeInt(payload.position());
            out.write(payload.toByteArray());
            out.write('B');
        }
        DurableFiles.replace(disk, "log." + txns.getFirst().zxid(), file.toByteArray());
    }
}
