package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class LastWriteTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(4096, 0, true);

    private final SimulatedDisk disk = new SimulatedDisk();

    /** Its newest znode has the time 2. */
    private void snapshot(long zxid) throws IOException {
        new Snapshots(disk, disk, Snapshots.Compression.NONE).write(Histories.state(zxid, 3, 10));
    }

    @Test
    void anEmptyDatabaseHasNone() throws IOException {
        assertThat(LastWrite.in(disk, disk)).isEmpty();
        snapshot(0);
        assertThat(LastWrite.in(disk, disk)).isEmpty();
    }

    @Test
    void theNewestLogWithATransactionHasIt() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        Histories.write(disk, SMALL, 4, 6);
        disk.open("log.7").close();
        snapshot(6);
        assertThat(LastWrite.in(disk, disk)).contains(new LastWrite(6, 1006));
    }

    @Test
    void aSnapshotAfterTheLogCountsAlsoIfItIsDamaged() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        snapshot(9);
        assertThat(LastWrite.in(disk, disk)).contains(new LastWrite(9, 2));
        disk.corrupt("snapshot.9", 40, 1);
        assertThat(LastWrite.in(disk, disk)).contains(new LastWrite(9, 0));
    }

    @Test
    void damageAtTheBeginningOfTheNewestLogIsReported() throws IOException {
        for (int offset : new int[] {0, LogFormat.HEADER_LENGTH + 20}) {
            SimulatedDisk files = new SimulatedDisk();
            Histories.write(files, new TxnLogOptions(4096, 0, true), 1, 3);
            Histories.write(files, new TxnLogOptions(4096, 0, true), 4, 6);
            files.corrupt("log.4", offset, 1);
            assertThat(LastWrite.in(files, files)).contains(new LastWrite(3, 1003, true));
        }
    }

    @Test
    void damageAtTheBeginningOfTheLogAfterASnapshotIsReported() throws IOException {
        SimulatedDisk files = new SimulatedDisk();
        new Snapshots(files, files, Snapshots.Compression.NONE).write(Histories.state(3, 3, 10));
        Histories.write(files, new TxnLogOptions(4096, 0, true), 4, 6);
        files.corrupt("log.4", LogFormat.HEADER_LENGTH + 20, 1);
        assertThat(LastWrite.in(files, files)).contains(new LastWrite(3, 2, true));

        new Snapshots(files, files, Snapshots.Compression.NONE).write(Histories.state(6, 3, 10));
        new TxnLog(files, new TxnLogOptions(4096, 0, true)).rollAfter(6);
        assertThat(LastWrite.in(files, files)).contains(new LastWrite(6, 2));
    }
}
