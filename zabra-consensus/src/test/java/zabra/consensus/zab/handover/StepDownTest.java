package zabra.consensus.zab.handover;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.handover.FakeServer.EPOCH;
import static zabra.consensus.zab.handover.FakeServer.LAST;
import static zabra.consensus.zab.handover.FakeServer.TICK;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Roster;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.MoveVerdict;
import zabra.protocol.quorum.QuorumMessage.MoveAnswer;
import zabra.protocol.quorum.QuorumMessage.MoveLeader;
import zabra.protocol.quorum.QuorumMessage.Prepare;
import zabra.protocol.quorum.QuorumMessage.Probe;
import zabra.protocol.quorum.QuorumMessage.Probed;

final class StepDownTest {
    private static final long NEXT = EPOCH + 1;

    private final FakeServer server = new FakeServer();
    private final StepDown stepDown = new StepDown(server, server, false);
    private final List<MoveAnswer> answers = new ArrayList<>();

    @BeforeEach
    void establish() {
        stepDown.established(EPOCH);
    }

    private void resign() {
        server.shutdown().begin();
        stepDown.resign();
    }

    private void resignWithProof() {
        resign();
        passProbes();
    }

    /** All members reach all candidates, so the leader asks the best one. */
    private void passProbes() {
        answerProbes((_, _) -> "");
        waitUntilDue();
    }

    private void prepared(int... sids) {
        for (int sid : sids) {
            stepDown.prepared(server.follower(sid), NEXT);
        }
    }

    private void storeEpoch() {
        server.acceptedEpoch = NEXT;
        stepDown.preparedHere();
    }

    private void waitUntilDue() {
        server.now = stepDown.nextMillis();
        assertThat(stepDown.time()).isTrue();
    }

    private static String prepare(int successor, int to) {
        return new Prepare(successor, NEXT) + " to " + to;
    }

    @Test
    void asksTheFollowerWithTheLongestHistoryBeforeTheOthers() {
        server.follower(5).acked = LAST - 1;
        server.follower(2).zabra = false;
        resignWithProof();
        assertThat(server.asked()).containsExactly(prepare(4, 4), "store 5");
        prepared(4);
        assertThat(server.asked()).containsExactly(prepare(4, 3), prepare(4, 5), "expect 4 in 5");
    }

    @Test
    void proposesUntilAllVotersAndItsOwnDiskArePrepared() {
        resignWithProof();
        prepared(5, 4, 3, 2);
        assertThat(stepDown.hasStoppedProposing()).isFalse();
        storeEpoch();
        assertThat(server.asked()).endsWith("name 5", "change to 5");
    }

    @Test
    void namesTheSuccessorOnlyWhenAllIsCommittedAndItHasAll() {
        resignWithProof();
        storeEpoch();
        server.delivered = LAST - 1;
        prepared(5, 4, 3, 2);
        assertThat(stepDown.hasStoppedProposing()).isTrue();

        server.delivered = LAST;
        server.follower(5).acked = LAST - 1;
        stepDown.checkCommits();
        assertThat(server.asked()).doesNotContain("name 5");

        server.follower(5).acked = LAST;
        stepDown.checkCommits();
        assertThat(server.asked()).containsExactly("name 5", "change to 5");
    }

    @Test
    void aQuorumIsEnoughAfterHalfATick() {
        resignWithProof();
        storeEpoch();
        prepared(5, 4, 3);
        assertThat(stepDown.hasStoppedProposing()).isFalse();
        waitUntilDue();
        assertThat(server.now).isEqualTo(TICK / 2);
        assertThat(server.asked()).endsWith("name 5", "change to 5");
    }

    @Test
    void aLostFollowerDoesNotCountAsPrepared() {
        resignWithProof();
        storeEpoch();
        prepared(5, 4, 3);
        stepDown.lost(server.follower(3));
        waitUntilDue();
        assertThat(server.asked()).endsWith("resigned");
        assertThat(stepDown.hasStoppedProposing()).isFalse();
    }

    @Test
    void leavesWithAVoteIfTooFewVotersAreZabraServers() {
        server.follower(4).zabra = false;
        server.follower(5).zabra = false;
        resign();
        assertThat(server.asked()).containsExactly("resigned");
        stepDown.leave();
        waitUntilDue();
        assertThat(server.asked()).containsExactly("leave for 5");
    }

    @Test
    void waitsOneTickForTheLastCommits() {
        server.delivered = LAST - 1;
        stepDown.exhausted();
        waitUntilDue();
        assertThat(server.now).isEqualTo(TICK);
        assertThat(server.asked()).containsExactly("look: the counter of epoch 4 is used up");
    }

    /**
     * Answers the open probes.
     *
     * @param problem of a member with a target; null for no answer
     */
    private void answerProbes(BiFunction<Long, Long, String> problem) {
        for (FakeServer.Follower follower : server.learners()) {
            for (Probe probe : follower.unanswered) {
                String found = problem.apply(follower.sid(), probe.target());
                if (found != null) {
                    stepDown.probed(follower, new Probed(probe.round(), probe.target(), found));
                }
            }
            follower.unanswered.clear();
        }
        server.ownProbes.forEach((target, result) ->
                Optional.ofNullable(problem.apply(1L, target)).ifPresent(result));
        server.ownProbes.clear();
    }

    private MoveAnswer move(long sid, boolean dryRun, BiFunction<Long, Long, String> problem) {
        stepDown.move(new MoveLeader(sid, dryRun), answers::add);
        if (answers.isEmpty()) {
            answerProbes(problem);
            waitUntilDue();
        }
        assertThat(answers).hasSize(1);
        return answers.removeFirst();
    }

    private MoveAnswer move(long sid, boolean dryRun) {
        return move(sid, dryRun, (_, _) -> "");
    }

    private static BiFunction<Long, Long, String> only(long member, long target, String problem) {
        return (from, to) -> from == member && to == target ? problem : "";
    }

    @Test
    void refusesAMoveThatWouldHarmAndNamesTheServer() {
        assertThat(move(2, true)).isEqualTo(new MoveAnswer(MoveVerdict.POSSIBLE, 2));
        assertThat(move(9, false)).isEqualTo(new MoveAnswer(MoveVerdict.NO_VOTER, 9));

        server.now = TICK;
        server.follower(2).owesSince = 0;
        assertThat(move(2, false)).isEqualTo(new MoveAnswer(MoveVerdict.BEHIND, 2));
        server.follower(4).zabra = false;
        assertThat(move(3, false)).isEqualTo(new MoveAnswer(MoveVerdict.ZOOKEEPER, 4));
        server.follower(4).serving = false;
        assertThat(move(3, false)).isEqualTo(new MoveAnswer(MoveVerdict.JOINING, 4));
        server.shutdown().begin();
        assertThat(move(3, false)).isEqualTo(new MoveAnswer(MoveVerdict.BUSY, 1));
        assertThat(server.asked()).isEmpty();
    }

    @Test
    void refusesAMoveWithoutProofAndChangesNothing() {
        String port = "the quorum port of server 2 (b:1): ";
        assertThat(move(2, false, only(4, 2, "refused")))
                .isEqualTo(new MoveAnswer(MoveVerdict.CANNOT_CONNECT, 4, port + "refused"));
        assertThat(move(2, false, only(1, 2, null)))
                .isEqualTo(
                        new MoveAnswer(
                                MoveVerdict.CANNOT_CONNECT, 1, port + "no answer in 2000 ms"));
        assertThat(move(2, false, only(1, Probe.DISK, null)))
                .isEqualTo(new MoveAnswer(MoveVerdict.SLOW_DISK, 1));
        assertThat(move(2, false, only(3, Probe.DISK, "full")))
                .isEqualTo(new MoveAnswer(MoveVerdict.CANNOT_WRITE, 3, "full"));
        assertThat(move(2, false, (from, to) -> from == 2 || to == 2 ? null : ""))
                .as("a frozen successor")
                .isEqualTo(new MoveAnswer(MoveVerdict.BEHIND, 2));
        assertThat(server.asked()).isEmpty();
        assertThat(stepDown.hasStoppedProposing()).isFalse();
    }

    @Test
    void onlyAMemberThatTheSuccessorRefusesStopsAMove() {
        assertThat(move(2, true, only(5, 2, Probed.NOT_ADMITTED)).verdict())
                .isEqualTo(MoveVerdict.CANNOT_CONNECT);

        String withoutFive = server.roster.text().replaceFirst("server\\.5=.*\n", "");
        server.roster = Roster.fixed(1, Membership.parse(withoutFive));

        assertThat(move(2, true, only(5, 2, Probed.NOT_ADMITTED)).verdict())
                .isEqualTo(MoveVerdict.POSSIBLE);
    }

    @Test
    void aLateDiskIsNoProof() {
        stepDown.move(new MoveLeader(2, false), answers::add);
        server.now += TICK / 2 + 1;
        answerProbes((_, _) -> "");
        waitUntilDue();
        assertThat(answers).containsExactly(new MoveAnswer(MoveVerdict.BEHIND, 2));
    }

    @Test
    void theAnswerToAnEarlierProbeIsNoProof() {
        stepDown.move(new MoveLeader(2, false), answers::add);
        List<Probe> earlier = List.copyOf(server.follower(3).unanswered);
        stepDown.move(new MoveLeader(2, false), answers::add);
        server.follower(3).unanswered.retainAll(earlier);
        answerProbes((_, _) -> "");
        waitUntilDue();
        assertThat(answers)
                .containsExactly(
                        new MoveAnswer(MoveVerdict.BUSY, 1), new MoveAnswer(MoveVerdict.BEHIND, 3));
    }

    @Test
    void aMemberThatJoinsDuringTheProbesHasProvedNothing() {
        server.follower(4).connected = false;
        stepDown.move(new MoveLeader(2, false), answers::add);
        server.follower(4).connected = true;
        answerProbes((_, _) -> "");
        waitUntilDue();
        assertThat(answers).containsExactly(new MoveAnswer(MoveVerdict.JOINING, 4));
    }

    @Test
    void aLeaderThatEndsAnswersTheMoveThatWaits() {
        stepDown.move(new MoveLeader(2, false), answers::add);
        stepDown.close();
        assertThat(answers).containsExactly(new MoveAnswer(MoveVerdict.NO_LEADER, 1));
    }

    @Test
    void triesAPreferenceOnceAMinuteAndReportsItsObstacleOnce() {
        server.follower(2).preference = LeaderPreference.PREFERRED;
        for (int i = 0; i < 3; i++) {
            server.now += Preferences.STEADY_MILLIS;
            stepDown.checkPreference();
            answerProbes(only(3, 2, "refused"));
            waitUntilDue();
            stepDown.checkPreference();
            assertThat(server.ownProbes).isEmpty();
        }
        assertThat(server.asked()).containsExactly("stays: CANNOT_CONNECT 3");
    }

    @Test
    void aLastResortHandsOverToAServerWithProof() {
        server.preference = LeaderPreference.LAST_RESORT;
        server.now = TICK;
        stepDown.checkPreference();
        answerProbes(only(3, 5, "refused"));
        waitUntilDue();
        assertThat(server.asked()).startsWith(prepare(4, 4));
    }

    @Test
    void aLeaderThatStopsPrefersASuccessorWithProof() {
        resign();
        answerProbes(only(3, 5, null));
        waitUntilDue();
        assertThat(server.asked()).startsWith(prepare(4, 4));
    }

    @Test
    void aLeaderThatStopsPrefersNoSuccessorThatLags() {
        server.follower(4).owesSince = server.now - TICK;
        resign();
        answerProbes(only(3, 5, null));
        waitUntilDue();
        assertThat(server.asked()).startsWith(prepare(3, 3));
    }

    @Test
    void aLeaderThatStopsHandsOverWithoutAnyProof() {
        resign();
        waitUntilDue();
        assertThat(server.asked()).startsWith(prepare(5, 5));
    }

    @Test
    void aStopShortensTheWaitForTheSuccessorOfAMove() {
        move(2, false);
        resign();
        assertThat(stepDown.nextMillis()).isEqualTo(server.now + TICK / 2);
    }

    @Test
    void leadsAgainIfTheWantedServerLacksTheLastTransactions() {
        move(2, false);
        storeEpoch();
        server.follower(2).acked = LAST - 1;
        prepared(2, 3, 4, 5);
        waitUntilDue();
        assertThat(server.asked()).endsWith("name 1", "change to 1");
    }

    @Test
    void proposesAfterAFailedMoveUntilItsOwnDiskIsDone() {
        move(2, false);
        server.storing = true;
        waitUntilDue();
        assertThat(stepDown.hasStoppedProposing()).isFalse();

        server.storing = false;
        storeEpoch();
        waitUntilDue();
        assertThat(server.asked()).endsWith("name 1", "change to 1");
    }

    @Test
    void aLeaderWithoutZxidsNamesItself() {
        stepDown.exhausted();
        stepDown.checkCommits();
        assertThat(server.asked()).containsExactly("name 1", "change to 1");
    }

    @Test
    void aLeaderWithoutZxidsDoesNotTakeTheEpochOfItsSuccessor() {
        resign();
        stepDown.exhausted();
        stepDown.checkCommits();
        waitUntilDue();
        assertThat(server.asked())
                .endsWith("next epoch reserved", "leave for 5")
                .doesNotContain("name 1");
    }

    @Test
    void aHangingDiskStartsNoHandoverWhileTheQueueHasRoom() {
        server.logQueueFull = false;
        stepDown.checkDisk(diskBehindBy(100 * FakeServer.SYNC_MILLIS));
        assertThat(server.ownProbes).isEmpty();
        assertThat(stepDown.hasStoppedProposing()).isFalse();
    }

    @Test
    void aLeaderThatWouldLoseItsClientsWaitsForSyncLimit() {
        server.holdsClients = false;
        DiskLag disk = diskBehindBy(FakeServer.SYNC_MILLIS);
        stepDown.checkDisk(disk);
        assertThat(server.ownProbes).isEmpty();
        server.now++;
        stepDown.checkDisk(disk);
        passProbes();
        assertThat(server.asked()).containsExactly(prepare(5, 5));
    }

    @Test
    void aFullQueueStartsAHandoverOnceTheDiskIsLate() {
        DiskLag disk = diskBehindBy(999);
        stepDown.checkDisk(disk);
        assertThat(server.ownProbes).isEmpty();

        server.now++;
        stepDown.checkDisk(disk);
        passProbes();
        assertThat(server.asked()).as("it does not use its disk").containsExactly(prepare(5, 5));
        prepared(5, 4, 3, 2);
        assertThat(server.asked())
                .endsWith("name 5", "handed over for disk", "look: " + disk.describe());
    }

    /** This disk lacks a committed transaction since that long ago. */
    private DiskLag diskBehindBy(long millis) {
        DiskLag disk = new DiskLag(server, server::now, () -> 500);
        server.durable = LAST - 1;
        disk.committed();
        server.now += millis;
        return disk;
    }

    private void onlyZooKeepersFollow() {
        server.learners().forEach(follower -> follower.zabra = false);
    }

    @Test
    void withoutAHandoverADiskIsGivenUpOnlyAfterSyncLimit() {
        onlyZooKeepersFollow();
        DiskLag disk = diskBehindBy(FakeServer.SYNC_MILLIS);
        stepDown.checkDisk(disk);
        assertThat(stepDown.hasStoppedProposing()).isFalse();

        server.now++;
        stepDown.checkDisk(disk);
        assertThat(stepDown.hasStoppedProposing()).isTrue();
        waitUntilDue();
        assertThat(server.asked())
                .containsExactly(
                        "disk too slow",
                        "look: the disk of this server is 10001 ms behind those of the quorum");
    }

    @Test
    void clientsDoNotWaitForADiskThatIsGivenUp() {
        stepDown.checkDisk(diskBehindBy(FakeServer.SYNC_MILLIS + 1));
        passProbes();
        prepared(5, 4, 3, 2);
        assertThat(server.asked()).containsSequence("name 5", "disk too slow");
    }

    @Test
    void aLeaderWithASlowDiskStepsDownAlsoIfItsSuccessorIsLost() {
        stepDown.checkDisk(diskBehindBy(FakeServer.SYNC_MILLIS));
        passProbes();
        stepDown.lost(server.follower(2));
        assertThat(stepDown.hasStoppedProposing()).isFalse();
        stepDown.lost(server.follower(5));
        assertThat(stepDown.hasStoppedProposing()).isTrue();
    }

    @Test
    void aRemovedLeaderWithoutASuccessorLooksForOne() {
        onlyZooKeepersFollow();
        stepDown.removed();
        waitUntilDue();
        assertThat(server.asked()).containsExactly("look: this server does not vote any more");
    }

    @Test
    void aFailedPreparationIsNotTriedAgain() {
        resignWithProof();
        waitUntilDue();
        assertThat(stepDown.nextMillis()).isEqualTo(Long.MAX_VALUE);
        server.asked();
        stepDown.removed();
        assertThat(server.asked()).isEmpty();
        assertThat(stepDown.hasStoppedProposing()).isTrue();
    }

    @Test
    void anEpochThatIsAcceptedAlreadyIsNotReservedForASuccessor() {
        server.acceptedEpoch = NEXT;
        resign();
        assertThat(server.asked()).containsExactly("resigned");
    }

    @Test
    void aLeaderThatStopsEndsTheEpochRightAfterItsLastMessagesHaveLeft() {
        server.shutdown().begin();
        stepDown.leave();
        assertThat(stepDown.nextMillis()).isEqualTo(server.now + 1);
    }

    @Test
    void aLeaderWithoutAnEpochStopsAtOnce() {
        new StepDown(server, server, false).leave();
        assertThat(server.asked()).containsExactly("leave for -1");
    }

    @Test
    void theLastEpochCanBeHandedOverToButNotFrom() {
        stepDown.established(Server.EPOCH_MAX - 1);
        resignWithProof();
        assertThat(server.asked()).endsWith("store " + Server.EPOCH_MAX);
        assertThat(
                        new LeaderChange(server, 2, Server.EPOCH_MAX - 1)
                                .prepare(new Prepare(3, Server.EPOCH_MAX)))
                .isTrue();

        StepDown last = new StepDown(server, server, false);
        last.established(Server.EPOCH_MAX);
        server.asked();
        last.exhausted();
        last.checkCommits();
        assertThat(server.asked()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDiskThatIsBehindAFollowerIsGivenUpIfAQuorumWaitsToJoin(boolean waits) {
        server.follower(4).serving = !waits;
        server.follower(5).serving = !waits;
        DiskLag disk = new DiskLag(server, server::now, () -> 500);
        server.now = 70_000;
        server.durable = LAST - 1;
        stepDown.checkDisk(disk);
        server.now += DiskLag.HANGING_TIMEOUTS * 500 - 1;
        stepDown.checkDisk(disk);
        assertThat(stepDown.hasStoppedProposing()).isFalse();
        server.now++;
        stepDown.checkDisk(disk);
        assertThat(stepDown.hasStoppedProposing()).isEqualTo(waits);
        assertThat(server.stalls).isEqualTo(waits ? 1 : 0);
    }

    @Test
    void aVoterThatReceivesItsHistoryNeedsNoDiskBeforeSyncLimit() {
        for (int sid : new int[] {4, 5}) {
            server.follower(sid).serving = false;
            server.follower(sid).receives = true;
        }
        DiskLag disk = new DiskLag(server, server::now, () -> 500);
        server.durable = LAST - 1;
        stepDown.checkDisk(disk);
        server.now += FakeServer.SYNC_MILLIS;
        stepDown.checkDisk(disk);
        assertThat(stepDown.hasStoppedProposing()).isFalse();
        server.now++;
        stepDown.checkDisk(disk);
        assertThat(stepDown.hasStoppedProposing()).isTrue();
    }
}
