package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.simulator.ScriptedEnsemble.voters;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.RareBranch;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;

/**
 * A follower with the habits of ZooKeeper 3.8 joins a leader at its first attempt.
 *
 * <p>Guards against ZOOKEEPER-4685 and ZOOKEEPER-4394.
 */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
final class OldZooKeeperScenariosTest {
    @Parameter long seed;

    private ScriptedEnsemble ensemble;
    private Machine leader;
    private Machine zooKeeper;
    private Machine other;
    private ScriptedClient client;

    @BeforeEach
    void stopAFollower() {
        ensemble = new ScriptedEnsemble(seed).serving();
        ensemble.machines().forEach(Machine::calm);
        leader = ensemble.leader();
        zooKeeper = ensemble.follower(0);
        other = ensemble.follower(1);
        client = ensemble.connect(leader);
        ensemble.complete(client.create("/a"));
        ensemble.run(200);
        zooKeeper.kill();
        zooKeeper.joinLikeOldZooKeeper();
    }

    @Test
    void itAcknowledgesTheHistoryEarly() {
        ensemble.complete(client.set("/a"));
        ensemble.complete(client.set("/a"));
        int attemptsBefore = attempts();
        ensemble.start(zooKeeper);
        assertJoinedAtOnce(attemptsBefore);
    }

    @Test
    void anOpenProposalIsCommittedWhileItJoins() {
        ensemble.delay(other, QuorumMessage.Ack.class);
        joinWhileOpen(client.set("/a"));
    }

    @Test
    void anOpenProposalFollowsASnapshot() {
        for (int i = 0; i < 20; i++) {
            ensemble.complete(client.set("/a", 1_000));
        }
        ensemble.delay(other, QuorumMessage.Ack.class);
        joinWhileOpen(client.set("/a"));
        assertThat(ensemble.branches()).containsKey(RareBranch.SNAPSHOT_SYNC);
    }

    @Test
    void aChangeOfTheMembersIsCommittedWhileItJoins() {
        Machine added = ensemble.addLearner();
        ensemble.delay(other, QuorumMessage.Ack.class);
        joinWhileOpen(client.reconfigure(voters(leader, zooKeeper, other, added)));
        other.kill();
        ensemble.complete(client.set("/a"));
    }

    @Test
    void anOpenProposalThatNeedsItIsCommittedAfterItHasJoined() {
        ensemble.delay(other, QuorumMessage.Ack.class);
        Operation open = client.set("/a");
        ensemble.run(20);
        int attemptsBefore = attempts();
        ensemble.start(zooKeeper);
        ensemble.complete(open);
        assertJoinedAtOnce(attemptsBefore);
    }

    /** The other follower completes the quorum between NEWLEADER and UPTODATE. */
    private void joinWhileOpen(Operation open) {
        ensemble.run(20);
        int attemptsBefore = attempts();
        int newLeaders = ensemble.sent(QuorumMessage.NewLeader.class).size();
        ensemble.start(zooKeeper);
        ensemble.await(
                "NEWLEADER is sent",
                () -> ensemble.sent(QuorumMessage.NewLeader.class).size() > newLeaders);
        assertThat(open.isOk()).isFalse();
        ensemble.release();
        ensemble.complete(open);
        assertJoinedAtOnce(attemptsBefore);
    }

    private void assertJoinedAtOnce(int attemptsBefore) {
        ensemble.serving().complete(client.set("/a"));
        ensemble.run(200);
        assertThat(attempts() - attemptsBefore).as("attempts to join").isOne();
        assertThat(zooKeeper.tree().digest()).isEqualTo(leader.tree().digest());
    }

    private int attempts() {
        List<QuorumMessage.FollowerInfo> all = ensemble.sent(QuorumMessage.FollowerInfo.class);
        return (int) all.stream().filter(each -> each.info().sid() == zooKeeper.sid()).count();
    }
}
