package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.changing;
import static zabra.consensus.zab.Recorder.reconfig;
import static zabra.consensus.zab.Recorder.txn;
import static zabra.consensus.zab.Recorder.voters;
import static zabra.consensus.zab.Recorder.z;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.CommitAndActivate;
import zabra.protocol.quorum.QuorumMessage.PingReply;

/** Server 3 leads, and replaces the voters 1 and 2 by 5 and 6. Servers 1 and 5 follow it. */
final class ChangingQuorumTest {
    private final Recorder leader =
            new Recorder(
                    3, new ZabState(z(1, 2), z(1, 2), 1, 1), changing(voters(z(1, 1), 1, 2, 3)));
    private final RecordedLink old = leader.establish(true);
    private final RecordedLink added = leader.connect(5, 1, true);

    @BeforeEach
    void propose() {
        added.says(new AckEpoch(z(1, 2), 1), new Ack(z(2, 0)));
        leader.zab.propose(txn(2, 1));
        added.says(new Ack(z(2, 1)));
        leader.zab.propose(reconfig(voters(z(2, 2), 3, 5, 6)));
        leader.zab.propose(txn(2, 3));
        leader.zab.durable(z(2, 3));
        leader.asked();
    }

    private List<String> delivered() {
        return leader.asked().stream().filter(words -> words.startsWith("deliver")).toList();
    }

    @Test
    void whatANewVoterHasAcknowledgedBeforeCountsAndTheRestNeedsIt() {
        old.says(new Ack(z(2, 3)));
        assertThat(delivered()).containsExactly("deliver 0x200000001");
    }

    @Test
    void theOldQuorumDecidesUpToTheChangeAndNotAfterIt() {
        added.says(new Ack(z(2, 3)));
        assertThat(delivered()).isEmpty();
        old.says(new Ack(z(2, 2)));
        assertThat(leader.asked().stream().filter(words -> words.startsWith("link2")))
                .containsExactly(
                        "link2 COMMIT 0x200000001",
                        "link2 " + new CommitAndActivate(z(2, 2), 3),
                        "link2 COMMIT 0x200000003");
    }

    @Test
    void onlyTheNewQuorumConfirmsTheLeaderAfterwards() {
        added.says(new Ack(z(2, 3)));
        old.says(new Ack(z(2, 3)));
        leader.pass(1);
        leader.zab.barrier(7);
        old.says(new PingReply(z(2, 3), List.of()));
        assertThat(leader.asked()).doesNotContain("reached 7");
        added.says(new PingReply(z(2, 3), List.of()));
        assertThat(leader.asked()).containsExactly("reached 7");
    }

    @Test
    void aLearnerThatJoinsMeanwhileIsToldTheMembersInForce() {
        leader.connect(6, 1, true).says(new AckEpoch(z(1, 2), 1));
        assertThat(leader.newLeaderConfig).isEqualTo(voters(z(1, 1), 1, 2, 3).text());
    }
}
