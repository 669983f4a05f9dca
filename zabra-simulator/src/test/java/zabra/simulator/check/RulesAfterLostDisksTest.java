package zabra.simulator.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Membership;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.simulator.machine.Ensembles;

/** Which rules hold after s1 has lost its disk. Before that, s1 and s2 have one transaction. */
final class RulesAfterLostDisksTest {
    private static final long FIRST = Zxid.of(1, 1);

    private final Checks checks = new Checks(voters(1L, 2L, 3L), List.of("s1", "s2", "s3"), false);

    private static Membership voters(Long... sids) {
        return Membership.majority(0, Stream.of(sids).map(Ensembles::candidate).toList());
    }

    @BeforeEach
    void loseOneDisk() {
        for (String server : List.of("s1", "s2")) {
            checks.epochs(server, 1, 1);
            checks.appending(server, FIRST, new byte[] {1});
            checks.synced(server, FIRST);
        }
        checks.disksLost(List.of("s1"));
    }

    @Test
    void theEmptiedServerMayBeginAnotherHistory() {
        assertThatCode(
                        () -> {
                            checks.recovered("s1", 0, new TreeMap<>(), 0, 0);
                            checks.epochs("s1", 1, 1);
                            checks.appending("s1", FIRST, new byte[] {2});
                        })
                .doesNotThrowAnyException();
    }

    @Test
    void aSurvivorKeepsItsLogAndItsEpochs() {
        assertThatThrownBy(() -> checks.recovered("s2", 0, new TreeMap<>(), 1, 1))
                .hasMessageStartingWith("what was synced comes back");
        assertThatThrownBy(() -> checks.epochs("s2", 0, 0))
                .hasMessageStartingWith("epochs only grow");
        assertThatThrownBy(() -> checks.appending("s2", FIRST + 2, new byte[1]))
                .hasMessageStartingWith("logs have no gap");
    }

    @Test
    void onlyAServerThatAHistoryHasRemovedMayFollowAnOlderEpoch() {
        checks.epochs("s2", 3, 1);
        checks.epochs("s3", 3, 1);
        assertThatThrownBy(() -> followEpochTwo("s2"))
                .hasMessageStartingWith("acknowledged means durable");

        Slice text = Slice.of(voters(1L, 3L).text().getBytes(StandardCharsets.UTF_8));
        var removal = new Txn.SetData(OpCode.RECONFIG, "/zookeeper/config", text, 1);
        JuteWriter bytes = new JuteWriter();
        new LoggedTxn(7, 1, FIRST, 0, removal).write(bytes);
        checks.epochs("s1", 1, 1);
        checks.appending("s1", FIRST, bytes.toByteArray());

        assertThatCode(() -> followEpochTwo("s2")).doesNotThrowAnyException();
        assertThatThrownBy(() -> followEpochTwo("s3"))
                .hasMessageStartingWith("acknowledged means durable");
    }

    private void followEpochTwo(String server) {
        checks.sent(
                "s1",
                server,
                "link",
                new QuorumMessage.LeaderInfo(2, LearnerInfo.PROTOCOL_VERSION, true));
        checks.sent(
                server,
                "s1",
                "link",
                new QuorumMessage.AckEpoch(0, QuorumMessage.AckEpoch.ALREADY_ACCEPTED));
    }

    @Test
    void noServerAcknowledgesWhatItsDiskLacks() {
        assertThatThrownBy(() -> checks.sent("s1", "s2", "link", new QuorumMessage.Ack(FIRST)))
                .hasMessageStartingWith("acknowledged means durable");
    }
}
