package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.consensus.zab.handover.DiskLag;
import zabra.peer.ensemble.MemberOptions;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;

/** Two of three voters fail, and a quorum returns. The times are simulated. */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3})
final class LostQuorumScenariosTest {
    private static final int SHORTEST_SESSION_MILLIS = 2 * ScriptedEnsemble.TICK_MILLIS;
    private static final long FOR_EVER_MICROS = 600_000_000L;

    /** A simulated server takes up to this time to start. */
    private static final int START_MILLIS = 300;

    /** Half of syncLimit. */
    private static final int WITHIN_MILLIS = 5_000;

    @Parameter long seed;

    private ScriptedEnsemble ensemble;
    private Machine leader;
    private Machine first;
    private Machine second;

    private void start(MemberOptions sessions) {
        ensemble = new ScriptedEnsemble(seed, sessions).serving();
        ensemble.machines().forEach(Machine::calm);
        // A follower without any transaction in its log would come back by a snapshot.
        ensemble.run(100);
        leader = ensemble.leader();
        first = ensemble.follower(0);
        second = ensemble.follower(1);
    }

    @Test
    void timeWithoutALeaseDoesNotCountAgainstASession() {
        start(MemberOptions.DEFAULT);
        ScriptedClient own = ensemble.connect(leader, SHORTEST_SESSION_MILLIS);
        ScriptedClient other = ensemble.connect(first, SHORTEST_SESSION_MILLIS);
        ScriptedClient dead = ensemble.connect(leader, SHORTEST_SESSION_MILLIS);
        List<Long> sessions = List.of(own.sessionId(), other.sessionId());

        first.pause(9_500_000);
        second.pause(9_500_000);
        dead.walkAway();
        ensemble.await("the leader's client is disconnected", () -> !own.isConnected());
        // The clients try the frozen servers, and need most of a timeout to find the leader again.
        own.leave();
        other.leave();
        ensemble.await("the followers return", first::isHealthy);
        ensemble.run(SHORTEST_SESSION_MILLIS - 500);
        ensemble.move(own, leader, SHORTEST_SESSION_MILLIS);
        ensemble.move(other, leader, SHORTEST_SESSION_MILLIS);

        assertThat(List.of(own.sessionId(), other.sessionId())).isEqualTo(sessions);
        ensemble.run(2 * ScriptedEnsemble.TICK_MILLIS);
        assertThat(leader.tree().sessions().keySet()).hasSameElementsAs(sessions);
    }

    @Test
    void aShortLossOfTheQuorumDoesNotLengthenALongSession() {
        start(MemberOptions.DEFAULT);
        ensemble.connect(leader, 6 * ScriptedEnsemble.TICK_MILLIS).walkAway();

        for (int i = 0; i < 4; i++) {
            first.pause(2_000_000);
            second.pause(2_000_000);
            ensemble.run(4_000);
        }

        assertThat(leader.tree().sessions()).isEmpty();
    }

    @Test
    void pausesThatDisconnectNoClientKeepNoDeadClientsLock() {
        start(MemberOptions.DEFAULT);
        ScriptedClient dead = ensemble.connect(leader, 10_000);
        ensemble.complete(dead.createEphemeral("/lock"));
        first.kill();
        dead.walkAway();

        for (int i = 0; i < 2; i++) {
            second.pause(3_500_000);
            ensemble.run(8_000);
        }

        assertThat(leader.tree().sessions()).isEmpty();
    }

    @Test
    void timeWithoutALeaderDoesNotCountAgainstALocalSession() {
        start(new MemberOptions(true, true, false));
        ScriptedClient client = ensemble.connect(first, SHORTEST_SESSION_MILLIS);
        long session = client.sessionId();

        leader.kill();
        second.kill();
        ensemble.run(3 * SHORTEST_SESSION_MILLIS);
        ensemble.start(second);
        ensemble.await("the client reconnects", client::isConnected);

        assertThat(client.sessionId()).isEqualTo(session);
    }

    @Test
    void aLeaderWithAFrozenFollowerServesWithAReturningVoter() {
        start(MemberOptions.DEFAULT);
        ScriptedClient client = ensemble.connect(leader);
        first.kill();
        second.pause(FOR_EVER_MICROS);
        Operation write = client.create("/a");
        ensemble.run(ScriptedEnsemble.FAILOVER_MILLIS);

        ensemble.start(first);
        ensemble.run(START_MILLIS + ScriptedEnsemble.FAILOVER_MILLIS);

        assertThat(write.isOk()).isTrue();
    }

    @Test
    void anElectedServerWhoseVoterDiesServesWithAReturningVoter() {
        start(MemberOptions.DEFAULT);
        electWithout(QuorumMessage.FollowerInfo.class);
        first.kill();

        assertServesWhenTheOldLeaderReturns(2);
    }

    @Test
    void anElectedServerWhoseVoterFreezesServesWithAReturningVoter() {
        start(MemberOptions.DEFAULT);
        electWithout(QuorumMessage.NewLeader.class);
        first.pause(FOR_EVER_MICROS);

        // The frozen voter may only wait for its disk, so it gets as long as a disk that hangs.
        assertServesWhenTheOldLeaderReturns(DiskLag.HANGING_TIMEOUTS);
    }

    /** The second follower has the higher number and wins. Its epoch stops at that message. */
    private void electWithout(Class<? extends QuorumMessage> message) {
        ensemble.delay(first, message);
        int before = ensemble.sent(message).size();
        leader.kill();
        ensemble.await("that message is sent", () -> ensemble.sent(message).size() > before);
        ensemble.run(100);
    }

    private void assertServesWhenTheOldLeaderReturns(int timeouts) {
        ensemble.run(ScriptedEnsemble.FAILOVER_MILLIS);
        ensemble.start(leader);
        ensemble.run(START_MILLIS + timeouts * ScriptedEnsemble.FAILOVER_MILLIS);

        assertThat(List.of(leader, second)).allMatch(Machine::isServing);
    }

    @Test
    void theOnlyFollowerServesAgainWhenItsLinkIsDead() {
        start(MemberOptions.DEFAULT);
        ScriptedClient client = ensemble.connect(leader);
        first.kill();
        swallow(second, Ensembles.quorumPort(leader));

        assertWritesBeforeSyncLimit(client);
    }

    @Test
    void twoFollowersElectALeaderAlthoughTheirElectionConnectionIsDead() {
        start(MemberOptions.DEFAULT);
        ScriptedClient client = ensemble.connect(first);
        swallow(second, first.name() + ":3888");
        leader.kill();

        assertWritesBeforeSyncLimit(client);
    }

    @ParameterizedTest
    @ValueSource(longs = {600_000, 1_500_000})
    void theElectionsEndAlthoughARoundTripTakesSeveralFailoverTimeouts(long delayMicros) {
        start(MemberOptions.DEFAULT);
        for (Machine to : List.of(first, second)) {
            String from = (to == first ? second : first).name();
            ensemble.network().delayPort(from, to.name() + ":3888", delayMicros);
            ensemble.network().delayPort(from, Ensembles.quorumPort(to), delayMicros);
        }
        leader.kill();
        ensemble.run(35_000);
        long epoch = first.currentEpoch();
        ensemble.run(15_000);

        assertThat(List.of(first, second)).allMatch(Machine::isServing);
        assertThat(first.currentEpoch()).isEqualTo(epoch);
    }

    private void swallow(Machine from, String port) {
        ensemble.network().blockPort(from.name(), port);
        ensemble.network().mendAll();
    }

    /** Both leaders wait for the same follower, and their election connection is dead. */
    @Test
    void aReplacedLeaderAndItsSuccessorElectALeaderWhenTheThirdVoterFreezes() {
        assertBothLeadersMeet(third -> third.pause(FOR_EVER_MICROS));
    }

    @Test
    void aReplacedLeaderAndItsSuccessorElectALeaderWhenTheThirdVotersDiskHangs() {
        assertBothLeadersMeet(third -> third.hangDisk(FOR_EVER_MICROS));
    }

    private void assertBothLeadersMeet(Consumer<Machine> harm) {
        start(MemberOptions.DEFAULT);
        ScriptedClient client = ensemble.connect(second);
        ensemble.run(ScriptedEnsemble.FAILOVER_MILLIS);
        for (Machine each : List.of(first, second)) {
            ensemble.network().blockPort(each.name(), Ensembles.quorumPort(leader));
            ensemble.network().blockPort(each.name(), leader.name() + ":3888");
            ensemble.network().blockPort(leader.name(), each.name() + ":3888");
        }
        ensemble.await("the second follower leads", second::isLeading);
        harm.accept(first);
        ensemble.network().mendAll();

        assertWritesBeforeSyncLimit(client);
    }

    @Test
    void aLeaderWhoseDiskHangsGivesWayToAVoterThatCannotReachIt() {
        start(MemberOptions.DEFAULT);
        ScriptedClient client = ensemble.connect(first);
        ensemble.cut(leader, second);
        leader.hangDisk(FOR_EVER_MICROS);

        assertWritesBeforeSyncLimit(client);
    }

    @Test
    void aLeaderWhoseDiskHangsStaysWhileBothFollowersCommit() {
        start(MemberOptions.DEFAULT);
        ScriptedClient client = ensemble.connect(first);
        leader.hangDisk(FOR_EVER_MICROS);

        assertWritesBeforeSyncLimit(client);
        ensemble.run(WITHIN_MILLIS);
        assertThat(leader.isLeading()).isTrue();
    }

    @Test
    void aLeaderWhoseFollowersDiskHangsServesWithAVoterThatCannotReachThatFollower() {
        start(MemberOptions.DEFAULT);
        ScriptedClient client = ensemble.connect(leader);
        first.kill();
        ensemble.cut(first, second);
        second.hangDisk(FOR_EVER_MICROS);
        ensemble.start(first);

        assertWritesBeforeSyncLimit(client);
    }

    @Test
    void aStallOfTwoDisksCausesNoElection() {
        start(MemberOptions.DEFAULT);
        ScriptedClient client = ensemble.connect(leader);
        long epoch = leader.currentEpoch();
        leader.hangDisk(8_000_000);
        second.hangDisk(8_000_000);

        ensemble.complete(client.create("/a"));

        assertThat(first.currentEpoch()).isEqualTo(epoch);
    }

    @Test
    void aReturningVoterJoinsWithoutAnElectionWhileTheFollowersDiskHangs() {
        start(MemberOptions.DEFAULT);
        assertJoinsWithoutAnElection(second);
    }

    @Test
    void aReturningVoterJoinsWithoutAnElectionWhileTheLeadersDiskHangs() {
        start(MemberOptions.DEFAULT);
        assertJoinsWithoutAnElection(leader);
    }

    private void assertJoinsWithoutAnElection(Machine hanging) {
        ScriptedClient client = ensemble.connect(hanging == leader ? second : leader);
        long epoch = leader.currentEpoch();
        first.kill();
        hanging.hangDisk(8_000_000);
        Operation write = client.create("/a");
        ensemble.run(7 * ScriptedEnsemble.FAILOVER_MILLIS);

        ensemble.start(first);
        ensemble.run(START_MILLIS + 2 * ScriptedEnsemble.FAILOVER_MILLIS);

        assertThat(write.isOk()).isTrue();
        assertThat(first.currentEpoch()).isEqualTo(epoch);
    }

    @Test
    void aVoterThatJoinsAFrozenLeaderServesWithTheOtherFollower() {
        start(MemberOptions.DEFAULT);
        ScriptedClient client = ensemble.connect(second);
        first.kill();
        ensemble.delay(first, QuorumMessage.NewLeader.class);
        ensemble.start(first);
        ensemble.run(START_MILLIS + 1_000);
        ensemble.delayNoOtherLinks();
        leader.pause(FOR_EVER_MICROS);

        assertWritesBeforeSyncLimit(client);
    }

    @Test
    void aVoterLeavesTheLinkOfALeaderWhoseMachineHasRestartedDuringTheJoin() {
        start(MemberOptions.DEFAULT);
        ensemble.killAll();
        ensemble.delay(first, QuorumMessage.NewLeader.class);
        int before = ensemble.sent(QuorumMessage.NewLeader.class).size();
        ensemble.start(first, leader);
        ensemble.await(
                "the history is sent",
                () -> ensemble.sent(QuorumMessage.NewLeader.class).size() > before);
        ensemble.run(100);
        ensemble.delayNoOtherLinks();
        swallow(first, Ensembles.quorumPort(leader));
        leader.kill();
        ensemble.start(leader);
        ensemble.run(WITHIN_MILLIS);

        assertThat(List.of(leader, first)).allMatch(Machine::isServing);
    }

    private void assertWritesBeforeSyncLimit(ScriptedClient client) {
        Operation write = client.create("/a");
        ensemble.run(WITHIN_MILLIS);
        assertThat(write.isOk()).isTrue();
    }

    @Test
    void aPauseOfTheLeaderCausesNoElectionWhileAVoterJoins() {
        start(MemberOptions.DEFAULT);
        first.kill();
        ensemble.delay(first, QuorumMessage.NewLeader.class);
        ensemble.start(first);
        ensemble.run(START_MILLIS + 1_000);
        ensemble.delayNoOtherLinks();
        int joins = ensemble.sent(QuorumMessage.LeaderInfo.class).size();

        leader.pause(2_500_000);
        ensemble.run(3_000);
        ensemble.release();
        ensemble.await("the voter serves", first::isServing);

        assertThat(ensemble.sent(QuorumMessage.LeaderInfo.class)).hasSize(joins);
    }
}
