package zabra.peer.durable;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.Zxid;
import zabra.storage.EpochFiles;
import zabra.storage.SimulatedDisk;
import zabra.storage.StorageException;

final class RepairTest {
    @ParameterizedTest
    @CsvSource({
        "3, DAMAGED, true",
        "2, DAMAGED, true",
        "1, DAMAGED, false",
        "1, WITHOUT_LOG, true",
        "3, MISPLACED, false"
    })
    void damagedDataIsReplacedOnlyIfEachQuorumHasAnotherVoter(
            int voters, StorageException.Kind kind, boolean possible) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        new EpochFiles(disk).load(Zxid.of(1, 1));
        Membership members =
                Membership.majority(
                        0,
                        LongStream.rangeClosed(1, voters)
                                .mapToObj(sid -> Member.parse(sid, "host" + sid + ":1:2"))
                                .toList());
        assertThat(Repair.isPossible(new StorageException(kind, "a file"), disk, members, 1))
                .isEqualTo(possible);
    }
}
