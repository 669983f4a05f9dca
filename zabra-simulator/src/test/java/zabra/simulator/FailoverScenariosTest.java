package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.RareBranch;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Operation;
import zabra.simulator.check.Session;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;

/**
 * Scripted failures of a leader. A request that succeeds proves that its client stayed connected.
 * The times are simulated.
 */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
final class FailoverScenariosTest {
    private static final int SHORTEST_SESSION_MILLIS = 2 * ScriptedEnsemble.TICK_MILLIS;
    private static final long FOR_EVER_MICROS = 600_000_000L;

    @Parameter long seed;

    private ScriptedEnsemble ensemble;
    private Machine leader;
    private Machine first;
    private Machine second;
    private ScriptedClient client;
    private long epoch;

    @BeforeEach
    void start() {
        ensemble = new ScriptedEnsemble(seed).serving();
        ensemble.machines().forEach(Machine::calm);
        leader = ensemble.leader();
        first = ensemble.follower(0);
        second = ensemble.follower(1);
        client = ensemble.connect(first);
        epoch = Zxid.epoch(ensemble.complete(client.create("/a")).zxid());
        ensemble.run(2_000);
    }

    @Test
    void answersCommittedWritesAndSubmitsTheOthersAgain() {
        Session session = ensemble.complete(client.get("/a", true)).session();
        ensemble.delay(first, QuorumMessage.Commit.class);
        Operation loggedHere = client.set("/a");
        ensemble.run(20);
        client.sync("/a");
        Operation loggedElsewhere = client.set("/a");
        ensemble.run(20);
        leader.kill();
        Operation lost = client.set("/a");
        Operation read = client.get("/a", false);
        ensemble.await("the election begins", () -> !first.isServing());
        ensemble.release();

        assertThat(ensemble.complete(read).stat().version()).isEqualTo(3);
        assertThat(List.of(loggedHere, loggedElsewhere, lost))
                .extracting(write -> Zxid.epoch(write.zxid()))
                .containsExactly(epoch, epoch, epoch + 1);
        assertThat(session.watches()).isEmpty();
    }

    @Test
    void heldClientsDoNotReadWhatMayStillBeRemoved() {
        ensemble.delay(first, QuorumMessage.Proposal.class);

        ScriptedClient writer = ensemble.connect(leader);
        ensemble.complete(writer.set("/a"));
        leader.kill();
        ensemble.await("the election begins", () -> !first.isServing());
        ensemble.release();
        ensemble.delay(first, QuorumMessage.UpToDate.class);
        ensemble.run(300);

        assertThat(ensemble.complete(client.get("/a", false)).stat().version()).isZero();
        ensemble.release();
        assertThat(ensemble.serving().complete(client.get("/a", false)).stat().version()).isOne();
    }

    @Test
    void replacesASilentLeader() {
        leader.pause(FOR_EVER_MICROS);
        Operation write = client.set("/a");
        ensemble.run(ScriptedEnsemble.FAILOVER_MILLIS + 100);
        assertThat(write.isOk()).isTrue();
    }

    @Test
    void replacesALeaderThatSendsButDoesNotReceive() {
        ensemble.network().cut(first.name(), leader.name());
        ensemble.network().cut(second.name(), leader.name());
        Operation write = client.set("/a");
        ensemble.run(5 * ScriptedEnsemble.FAILOVER_MILLIS);
        assertThat(write.isOk()).isTrue();
    }

    @Test
    void keepsALeaderThatIsBusyWithALongRequest() {
        leader.occupyReplica(3_000L * ScriptedEnsemble.FAILOVER_MILLIS);
        ensemble.run(6 * ScriptedEnsemble.FAILOVER_MILLIS);
        assertThat(epochOfNextWrite()).isEqualTo(epoch);

        // The timeout has grown.
        leader.occupyReplica(6_000L * ScriptedEnsemble.FAILOVER_MILLIS);
        ensemble.run(9 * ScriptedEnsemble.FAILOVER_MILLIS);
        assertThat(epochOfNextWrite()).isEqualTo(epoch);
    }

    @Test
    void replacesALeaderWhoseReplicaHangs() {
        leader.occupyReplica(FOR_EVER_MICROS);
        Operation write = client.set("/a");
        ensemble.run(5 * ScriptedEnsemble.FAILOVER_MILLIS);
        assertThat(write.isOk()).isTrue();
    }

    @Test
    void appliesWritesOnceAndInOrderIfABusyLeaderContinuesAfterItsReplacement() {
        leader.occupyReplica(6_000L * ScriptedEnsemble.FAILOVER_MILLIS);
        Operation earlier = client.set("/a");
        Operation later = client.set("/a");
        ensemble.run(10 * ScriptedEnsemble.FAILOVER_MILLIS);

        assertThat(Zxid.epoch(earlier.zxid())).isGreaterThan(epoch);
        assertThat(later.zxid()).isGreaterThan(earlier.zxid());
        assertThat(ensemble.complete(client.set("/a")).stat().version()).isEqualTo(3);
    }

    @Test
    void oneBadLinkCausesNoElection() {
        ensemble.cut(leader, second);
        ensemble.run(40_000);
        assertThat(epochOfNextWrite()).isEqualTo(epoch);
    }

    @Test
    void aPauseOfAllServersCausesNoElection() {
        first.pause(3_000_000);
        second.pause(3_000_000);
        leader.pause(3_100_000);
        ensemble.run(6_000);
        assertThat(epochOfNextWrite()).isEqualTo(epoch);
    }

    @Test
    void waitsLongerAfterAFalseAlarm() {
        for (int i = 0; i < 5; i++) {
            ensemble.leader().pause(900_000);
            ensemble.run(5_000);
        }
        assertThat(epochOfNextWrite()).isEqualTo(epoch + 1);
    }

    @Test
    void keepsClientsWhileAFollowerReconnects() {
        ensemble.delay(first, QuorumMessage.Proposal.class);
        ensemble.delay(second, QuorumMessage.Ack.class);
        Operation proposed = client.set("/a");
        ensemble.run(20);
        ensemble.breakDelayedLink(first);

        ensemble.complete(proposed);
        assertThat(ensemble.complete(client.set("/a")).stat().version()).isEqualTo(2);
        assertThat(ensemble.branches()).containsKey(RareBranch.SAME_EPOCH_REJOINED);
    }

    @Test
    void servesAgainIfItGivesUpItsClientsJustAfterItHasRejoined() {
        ensemble.delay(first, QuorumMessage.Proposal.class);
        client.set("/a");
        ensemble.run(20);
        ensemble.breakDelayedLink(first);
        ensemble.delay(first, QuorumMessage.UpToDate.class);
        ensemble.run(1_000);
        ensemble.release();
        ensemble.delay(first, QuorumMessage.Sync.class);
        ensemble.run(9_300);
        assertThat(ensemble.branches()).containsKey(RareBranch.SAME_EPOCH_REJOINED);
        assertThat(client.isConnected()).isFalse();

        ensemble.release();
        ensemble.run(100);
        ensemble.complete(ensemble.connect(first).set("/a"));
    }

    @Test
    void disconnectsClientsIfNoLeaderIsElected() {
        leader.kill();
        second.kill();
        ensemble.run(1_500);
        ensemble.complete(client.get("/a", false));
        ensemble.run(600);
        assertThat(client.isConnected()).isFalse();
    }

    @Test
    void clientsOfACutOffLeaderAndItsLearnerAreDisconnectedBeforeTheyExpire() {
        Machine learner = ensemble.addLearner();
        assertDisconnectedAtExpiry(List.of(leader, learner), List.of(first, second));
    }

    @Test
    void clientsOfACutOffFollowerAreDisconnectedBeforeTheyExpire() {
        assertDisconnectedAtExpiry(List.of(second), List.of(leader, first));
    }

    private void assertDisconnectedAtExpiry(List<Machine> minority, List<Machine> quorum) {
        List<ScriptedClient> clients =
                minority.stream()
                        .map(server -> ensemble.connect(server, SHORTEST_SESSION_MILLIS))
                        .toList();
        ensemble.run(1_000);
        minority.forEach(one -> quorum.forEach(other -> ensemble.cut(one, other)));
        ensemble.await("their sessions expire", () -> first.tree().sessions().size() == 1);
        assertThat(clients).noneMatch(ScriptedClient::isConnected);
    }

    @Test
    void aCutOffLeaderDisconnectsBusyClientsInTimeToSaveTheirSessions() {
        ScriptedClient busy = ensemble.connect(leader, 9_000);
        ensemble.cut(leader, first);
        ensemble.cut(leader, second);
        ensemble.run(2_700);
        ensemble.complete(busy.get("/a", false));
        ensemble.run(3_600);
        assertThat(busy.isConnected()).isFalse();
    }

    @Test
    void aFollowerWhoseDiskHangsDoesNotHoldItsClients() {
        first.hangDisk(FOR_EVER_MICROS);
        ensemble.complete(client.set("/a"));
        ensemble.await("the leader drops it", () -> !first.isServing());
        ensemble.run(20);
        assertThat(client.isConnected()).isFalse();
    }

    @Test
    void aLeaderWhoseLinksFallSilentIsReplacedAlthoughItsElectionPortWorks() {
        ensemble.machines()
                .forEach(
                        from -> ensemble.network().blockPort(from.name(), leader.name() + ":2888"));
        Operation write = client.set("/a");
        long startMillis = ensemble.world().time().nowMillis();
        ensemble.complete(write);
        assertThat(ensemble.world().time().nowMillis() - startMillis).isLessThan(3_000);
        assertThat(Zxid.epoch(write.zxid())).isGreaterThan(epoch);
    }

    @Test
    void aLeaderWhoseDiskStaysSlowLeadsOn() {
        for (int i = 0; i < 16; i++) {
            leader.hangDisk(400_000);
            ensemble.complete(client.set("/a"));
            ensemble.run(450);
        }
        assertThat(epochOfNextWrite()).isEqualTo(epoch);
    }

    @Test
    void aLeaderStaysIfAllDisksHang() {
        ensemble.machines().forEach(each -> each.hangDisk(6_000_000));
        writeFor(1_000);
        assertThat(epochOfNextWrite()).isEqualTo(epoch);
    }

    @Test
    void anElectedServerWhoseDiskHangsGivesWay() {
        // Of equal histories, the server with the higher number is elected.
        Machine elected =
                Stream.of(leader, second).max(Comparator.comparingLong(Machine::sid)).orElseThrow();
        elected.hangDisk(FOR_EVER_MICROS);
        Machine restarted = elected == leader ? second : leader;
        restarted.kill();
        first.kill();
        ensemble.start(first, restarted);
        ensemble.run(9_000);
        assertThat(List.of(first, restarted)).allMatch(Machine::isServing);
    }

    private void writeFor(int millis) {
        for (int i = 0; i < millis / 200; i++) {
            ensemble.complete(client.set("/a"));
            ensemble.run(200);
        }
    }

    private long epochOfNextWrite() {
        return Zxid.epoch(ensemble.complete(client.set("/a")).zxid());
    }
}
