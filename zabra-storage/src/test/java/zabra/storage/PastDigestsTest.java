package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteWriter;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.PastDigest;
import zabra.protocol.txn.Txn;

/** Each digest of {@link Histories} is three times its zxid. */
class PastDigestsTest {
    private static final TxnLogOptions SMALL = new TxnLogOptions(4096, 0, true);

    private final SimulatedDisk disk = new SimulatedDisk();

    private PastDigest at(long zxid) throws IOException {
        return PastDigests.read(disk, disk, zxid);
    }

    private void snapshot(long zxid, Snapshots.Compression compression) throws IOException {
        new Snapshots(disk, disk, compression).write(Histories.state(zxid, 3, 10));
    }

    private void refuse(long zxid) throws IOException {
        JuteWriter out = new JuteWriter();
        new LoggedTxn(7, 1, zxid, 1, Txn.Failed.of(ErrorCode.NONODE)).write(out);
        try (TxnLog log = new TxnLog(disk, SMALL)) {
            log.append(zxid, Slice.of(out.toByteArray()));
            log.sync();
        }
    }

    @Test
    void readsTheLastTransactionUpToTheZxid() throws IOException {
        Histories.write(disk, SMALL, 1, 5);
        Histories.write(disk, SMALL, Zxid.of(1, 1), Zxid.of(1, 3));
        assertThat(at(3)).isEqualTo(new PastDigest(3, 9));
        assertThat(at(8)).isEqualTo(new PastDigest(5, 15));
        assertThat(at(0)).isEqualTo(PastDigest.UNKNOWN);
    }

    @Test
    void aRefusedRequestKeepsTheDigestOfAnEarlierFile() throws IOException {
        Histories.write(disk, SMALL, 1, 5);
        refuse(6);
        assertThat(at(6)).isEqualTo(new PastDigest(6, 15));
    }

    @Test
    void readsTheSnapshotWithWhichTheFilesBegin() throws IOException {
        snapshot(5, Snapshots.Compression.NONE);
        refuse(6);
        assertThat(at(4)).isEqualTo(PastDigest.UNKNOWN);
        assertThat(at(5)).isEqualTo(new PastDigest(5, 15));
        assertThat(at(6)).isEqualTo(new PastDigest(6, 15));
    }

    @Test
    void takesNoDigestFromBeforeAGap() throws IOException {
        Histories.write(disk, SMALL, 1, 3);
        snapshot(5, Snapshots.Compression.GZ);
        refuse(6);
        assertThat(at(6)).isEqualTo(PastDigest.UNKNOWN);
    }
}
