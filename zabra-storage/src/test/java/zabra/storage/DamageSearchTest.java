package zabra.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.protocol.Zxid;

final class DamageSearchTest {
    static final TxnLogOptions SMALL = new TxnLogOptions(4096, 0, true);

    /** Transactions 1 to 10 in two logs, and snapshots of 0 and 5. */
    static SimulatedDisk history() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        for (int zxid : List.of(0, 5)) {
            snapshot(disk, zxid);
            Histories.write(disk, SMALL, zxid + 1, zxid + 5);
        }
        return disk;
    }

    private static void snapshot(Disk disk, long zxid) throws IOException {
        new Snapshots(disk, disk, Snapshots.Compression.NONE).write(Histories.state(zxid, 1, 4));
    }

    @ParameterizedTest
    @CsvSource({"log.1, false", "log.6, true", "snapshot.0, false", "snapshot.5, true"})
    void aFlipOfAnyByteIsFoundAndANewSnapshotCoversIt(String file, boolean needed)
            throws IOException {
        for (long at = LogFormat.HEADER_LENGTH, end = history().size(file) - LogFormat.MARK_LENGTH;
                at < end;
                at++) {
            SimulatedDisk disk = history();
            disk.corrupt(file, at, 4);
            DamageSearch search = new DamageSearch(disk, disk, 10);
            assertThat(search.inAllFiles()).as("offset %d", at).containsOnlyKeys(file);
            assertThat(search.inNewestState().isPresent()).isEqualTo(needed);

            try (TxnLog log = new TxnLog(disk, SMALL)) {
                log.rollAfter(10);
            }
            snapshot(disk, 10);

            assertThat(search.inNewestState()).isEmpty();
            assertThat(Histories.recover(disk).digest).startsWith("a ");
            long next = at % 2 == 0 ? 11 : Zxid.of(1, 1);
            Histories.write(disk, SMALL, next, next);
            assertThat(Histories.recover(disk).zxids).containsExactly(next);
        }
    }

    @Test
    void aRecordThatIsNotDurableYetMayBeIncomplete() throws IOException {
        SimulatedDisk disk = history();
        disk.corrupt("log.6", disk.size("log.6") - LogFormat.MARK_LENGTH - 5, 4);
        DamageSearch search = new DamageSearch(disk, disk, 9);
        assertThat(search.inAllFiles()).isEmpty();
        assertThat(search.inNewestState()).isEmpty();
    }

    @Test
    void aMissingLogIsFound() throws IOException {
        SimulatedDisk disk = history();
        disk.delete("log.6");
        assertThat(new DamageSearch(disk, disk, 10).inNewestState().orElseThrow())
                .contains("the log ends at 0x5");
    }
}
