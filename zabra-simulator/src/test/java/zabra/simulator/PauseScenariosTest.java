package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.MemberOptions;
import zabra.protocol.ErrorCode;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions.WriterLimits;
import zabra.storage.ReplacedData;

/**
 * Pauses and slow syncs that ZooKeeper sits out. A request that succeeds proves that its client
 * stayed connected. The times are simulated.
 */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
final class PauseScenariosTest {
    @Parameter long seed;

    private ScriptedEnsemble ensemble;
    private Machine leader;
    private ScriptedClient own;
    private ScriptedClient other;
    private final List<Operation> writes = new ArrayList<>();

    @BeforeEach
    void start() {
        start(new ScriptedEnsemble(seed));
    }

    private void start(ScriptedEnsemble started) {
        ensemble = started.serving();
        ensemble.machines().forEach(Machine::calm);
        leader = ensemble.leader();
        own = ensemble.connect(leader);
        other = ensemble.connect(ensemble.follower(0));
        ensemble.complete(own.create("/a"));
        ensemble.run(2_000);
    }

    private void writeFor(int millis, ScriptedClient... clients) {
        for (int i = 0; i < millis; i += 500) {
            for (ScriptedClient client : clients) {
                writes.add(client.set("/a"));
            }
            ensemble.run(500);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {500, Long.MAX_VALUE})
    void aLeaderWithoutALeaseSitsOutAShortHangOfItsDisk(long queuedBytesMax) {
        WriterLimits writer = new WriterLimits(WriterLimits.REAL.syncBytesMax(), queuedBytesMax);
        ensemble = new ScriptedEnsemble(seed, MemberOptions.DEFAULT, false, writer);
        ensemble.rewrite(PauseScenariosTest::withoutHeartbeatsOfServerOne);
        ensemble.serving().machines().forEach(Machine::calm);
        leader = ensemble.leader();
        own = ensemble.connect(leader);
        ensemble.complete(own.create("/a"));
        leader.hangDisk(5_000_000);
        writeFor(6_000, own);
        assertEachWriteAppliedOnce();
    }

    private static QuorumMessage withoutHeartbeatsOfServerOne(QuorumMessage message) {
        return message instanceof QuorumMessage.FollowerInfo(long epoch, LearnerInfo info)
                        && info.sid() == 1
                ? new QuorumMessage.FollowerInfo(
                        epoch,
                        LearnerInfo.ofZabra(
                                1, info.configVersion(), false, LeaderPreference.NORMAL))
                : message;
    }

    private void assertEachWriteAppliedOnce() {
        ensemble.run(3_000);
        assertThat(writes).allMatch(Operation::isOk);
        assertThat(ensemble.complete(own.get("/a", false)).stat().version())
                .isEqualTo(writes.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 3_000, 8_000})
    void aPausedLeaderKeepsItsClientsAndSavesNoCopy(int millis) throws Exception {
        leader.pause(millis * 1_000L);
        writeFor(millis + 1_000, own, other);

        assertEachWriteAppliedOnce();
        assertThat(ensemble.leader()).isNotSameAs(leader);
        assertThat(ReplacedData.copies(leader.disk())).isEmpty();
    }

    @Test
    void aReplacedLeaderSubmitsItsLostWritesAgain() throws Exception {
        cutOffLeader();
        writes.add(own.set("/a"));
        Operation created = own.create("/b");
        Operation refused = own.create("/b");
        writeFor(2_000, own, other);
        ensemble.network().mendAll();

        assertEachWriteAppliedOnce();
        assertThat(created.isOk()).isTrue();
        assertThat(refused.error()).isEqualTo(ErrorCode.NODEEXISTS.code());
        assertThat(ReplacedData.copies(leader.disk())).isEmpty();
    }

    @Test
    void aLeaderThatCommittedNothingKeepsItsClients() throws Exception {
        ScriptedClient[] all =
                ensemble.machines().stream().map(ensemble::connect).toArray(ScriptedClient[]::new);
        leader.pause(1_000_000);
        ensemble.run(3_000);
        leader = ensemble.leader();
        cutOffLeader();
        writeFor(3_000, all);
        ensemble.network().mendAll();

        assertEachWriteAppliedOnce();
        assertThat(ReplacedData.copies(leader.disk())).isEmpty();
    }

    @Test
    void aLeaderThatMissedAWholeEpochSavesACopy() throws Exception {
        cutOffLeader();
        own.set("/a");
        for (int i = 0; i < 2 * ScriptedEnsemble.EPOCH_LENGTH; i++) {
            ensemble.complete(other.set("/a"));
        }
        ensemble.network().mendAll();
        ensemble.run(3_000);

        assertThat(ReplacedData.copies(leader.disk())).hasSize(1);
    }

    private void cutOffLeader() {
        ensemble.cut(leader, ensemble.follower(0));
        ensemble.cut(leader, ensemble.follower(1));
    }

    @Test
    void aReplacedLeaderAnswersTheWritesThatTheNextOneCommitted() {
        ensemble.delay(ensemble.follower(0), QuorumMessage.Ack.class);
        ensemble.delay(ensemble.follower(1), QuorumMessage.Ack.class);
        writes.add(own.set("/a"));
        ensemble.run(20);
        leader.pause(3_000_000);
        ensemble.breakDelayedLink(ensemble.follower(0));
        ensemble.breakDelayedLink(ensemble.follower(1));
        writeFor(3_000, other);

        assertEachWriteAppliedOnce();
    }

    @Test
    void aSlowElectionAfterAPauseDisconnectsNobody() {
        leader.pause(6_000_000);
        ensemble.follower(1).hangDisk(3_400_000);
        writeFor(7_000, own, other);

        assertEachWriteAppliedOnce();
    }

    /** Starts again with a log whose queue is full after a few transactions. */
    private void startWithAShortQueue() {
        WriterLimits writer = new WriterLimits(WriterLimits.REAL.syncBytesMax(), 500);
        start(new ScriptedEnsemble(seed, MemberOptions.DEFAULT, false, writer));
    }

    /** The leader has used its one preparation, and cannot store the epoch that would end it. */
    @Test
    void aLeaderWhoseDiskBeginsToHangDuringAMoveGivesUpBeforeSyncLimit() {
        startWithAShortQueue();
        ensemble.rewrite(message -> {
            if (message instanceof QuorumMessage.Prepare) {
                leader.hangDataDisk(60_000_000);
            }
            return message;
        });
        var _ = leader.moveLeader(ensemble.follower(0).sid());
        writeFor(4 * ScriptedEnsemble.TICK_MILLIS, other);

        assertThat(ensemble.sent(QuorumMessage.Prepare.class)).isNotEmpty();
        assertThat(ensemble.machines()).anyMatch(each -> each.isLeading() && !each.equals(leader));
    }

    @ParameterizedTest
    @ValueSource(ints = {4_000, 8_000})
    void aLeaderThatHandsOverForItsDiskKeepsItsClients(int millis) {
        startWithAShortQueue();
        leader.hangDisk(millis * 1_000L);
        writeFor(millis + 1_000, own, other);

        assertEachWriteAppliedOnce();
        assertThat(ensemble.sent(QuorumMessage.HandOver.class)).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {4_000, 8_000})
    void oneSlowSyncCostsAShortSessionNothing(int millis) {
        own = ensemble.connect(leader, 4_000);
        leader.hangDisk(millis * 1_000L);
        writeFor(millis + 1_000, own, other);

        assertEachWriteAppliedOnce();
    }

    @Test
    void aLeaderWhoseDiskHangsLeadsOnWhileItsQueueHasRoom() {
        leader.hangDisk(600_000_000);
        for (int i = 0; i < 30; i++) {
            writeFor(1_000, own);
            assertThat(writes).allMatch(Operation::isOk);
        }

        assertThat(leader.isLeading()).isTrue();
    }

    @Test
    void aLeaderWhoseDiskNeverReturnsDisconnectsItsClientsWhenItsQueueIsFull() {
        startWithAShortQueue();
        leader.hangDisk(600_000_000);
        writeFor(15_000, other);

        assertThat(writes).allMatch(Operation::isOk);
        assertThat(own.isConnected()).isFalse();
    }

    @Test
    void manyShortFaultsDoNotRaiseTheTimeoutForLong() {
        for (int i = 0; i < 12; i++) {
            ensemble.leader().pause(1_900_000);
            ensemble.run(2_500);
            Machine failed = ensemble.serving().leader();
            failed.pause(9_000_000);
            ensemble.run(3_000);
            failed.heal();
            ensemble.run(100);
            ensemble.serving();
        }
        assertThat(timeouts()).allMatch(millis -> millis <= 5 * ScriptedEnsemble.TICK_MILLIS);
        for (int minute = 0; minute < 5; minute++) {
            ensemble.run(60_000);
        }
        assertThat(timeouts()).containsOnly((long) ScriptedEnsemble.FAILOVER_MILLIS);
    }

    /** ZooKeeper sits out each pause below syncLimit, and no longer one. */
    @ParameterizedTest
    @CsvSource({"8000, 0", "11000, 4"})
    void pausesThatRecurAreSatOutUpToSyncLimit(long pauseMillis, long elections) {
        long epochBefore = 0;
        for (int pause = 1; pause <= 6; pause++) {
            ensemble.leader().pause(pauseMillis * 1_000);
            ensemble.run(pauseMillis + 5_000);
            epochBefore = pause == 2 ? ensemble.serving().leader().currentEpoch() : epochBefore;
        }
        assertThat(ensemble.leader().currentEpoch() - epochBefore).isEqualTo(elections);
    }

    private List<Long> timeouts() {
        return ensemble.machines().stream()
                .map(each -> each.member().failoverTimeoutMillis())
                .toList();
    }
}
