package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.logged;
import static zabra.consensus.zab.Recorder.txn;
import static zabra.consensus.zab.Recorder.z;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.OpCode;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.HandOver;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.Txn;

/** Server 1 has taken over from server 3, whose clients still wait. A snapshot would drop them. */
final class PreviousLeaderTest {
    private static final long SYNC_MILLIS = (long) Recorder.SYNC_LIMIT * Recorder.TICK;

    /** It keeps one transaction in memory. */
    private final Recorder server =
            new Recorder(
                    1,
                    new ZabState(z(1, 2), z(1, 2), 1, 1),
                    options ->
                            new ZabOptions(
                                    1,
                                    options.membership(),
                                    options.reconfig(),
                                    options.withFailover(1_000).timing(),
                                    new ZabOptions.Sync(1, 0, Long.MAX_VALUE, false),
                                    options.lastCounter()));

    private final Proposal last = logged(z(2, 2), new Txn.Delete(OpCode.DELETE, "/a"));
    private RecordedLink follower;

    @BeforeEach
    void takeOver() {
        RecordedLink old = server.serve();
        old.says(txn(2, 1), last, new Commit(z(2, 2)));
        server.zab.durable(z(2, 2));
        old.says(new HandOver(1, z(2, 2), 2));
        server.zab.onAcceptedEpochStored(3);
        follower = server.connect(2, 2, true);
        follower.says(new AckEpoch(z(2, 2), 2), new Ack(z(3, 0)));
        server.zab.onCurrentEpochStored(3);
        for (int counter = 1; counter <= 3; counter++) {
            server.zab.propose(txn(3, counter));
        }
        server.zab.durable(z(3, 3));
        follower.says(new Ack(z(3, 3)));
    }

    private List<String> returnsWith(long lastZxid, boolean heartbeats) {
        RecordedLink link =
                server.connect(
                        3, 2, LearnerInfo.ofZabra(3, 0, heartbeats, LeaderPreference.NORMAL));
        server.forget();
        link.says(new AckEpoch(lastZxid, 2));
        return server.asked();
    }

    @Test
    void itGetsTheLogHoweverLongThatIs() {
        assertThat(returnsWith(z(2, 2), true)).startsWith("link3 DIFF 0x300000003");
        assertThat(returnsWith(z(2, 5), true))
                .containsExactly(
                        "link4 TRUNC 0x200000002",
                        "link4 " + Recorder.checksum(last),
                        "link4 history 0x200000002..0x300000002",
                        "link4 PROPOSAL 0x300000003",
                        "link4 COMMIT 0x300000003",
                        "link4 NEWLEADER 3");
    }

    @Test
    void otherLearnersAreLocatedOnDisk() {
        assertThat(returnsWith(z(2, 1), true)).containsExactly("link3 locate 0x200000001");
        assertThat(returnsWith(z(3, 1), true)).containsExactly("link4 locate 0x300000001");
        assertThat(returnsWith(z(2, 2), false)).containsExactly("link5 locate 0x200000002");
    }

    @Test
    void afterSyncLimitItHasNoClientsLeft() {
        server.passStepwise(SYNC_MILLIS - 1);
        follower.says(new Ack(z(3, 3)));
        assertThat(returnsWith(z(2, 2), true)).startsWith("link3 DIFF 0x300000003");
        server.passStepwise(1);
        assertThat(returnsWith(z(2, 2), true)).containsExactly("link4 locate 0x200000002");
    }
}
