package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.z;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.election.Standing;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;

/** Server 3 leads, and server 1 follows. Server 2 looks for a leader. */
final class WaitingVotersTest {
    private static final int TIMEOUT = 500;
    private static final int HEARTBEAT = TIMEOUT / 5;

    private final Recorder leader =
            new Recorder(
                    3,
                    new ZabState(z(1, 2), z(1, 2), 1, 1),
                    options -> options.withFailover(TIMEOUT));

    private RecordedLink synchronize(boolean heartbeats) {
        leader.lead(z(1, 2), 1);
        RecordedLink follower =
                leader.connect(
                        1, 1, LearnerInfo.ofZabra(1, 0, heartbeats, LeaderPreference.NORMAL));
        leader.zab.onAcceptedEpochStored(2);
        follower.says(new AckEpoch(z(1, 2), 1));
        leader.zab.onCurrentEpochStored(2);
        return follower;
    }

    private void establish(boolean heartbeats) {
        synchronize(heartbeats).says(new Ack(z(2, 0)));
        leader.forget();
    }

    private void looks(long sid, long zxid) {
        leader.zab.onVote(sid, Notification.of(PeerState.LOOKING, sid, zxid, 1, 1, ""));
    }

    private Role roleAfter(long millis) {
        leader.passStepwise(millis);
        return leader.zab.role();
    }

    @Test
    void aLeaderElectsWithAWaitingVoterWhenNoQuorumHasAnsweredForATimeout() {
        establish(true);
        looks(2, z(1, 1));

        assertThat(roleAfter(TIMEOUT - 1)).isEqualTo(Role.LEADING);
        assertThat(roleAfter(1)).isEqualTo(Role.LOOKING);
        assertThat(leader.told()).as("it holds its clients").contains("leader silent");
    }

    @Test
    void aLeaderElectsWithAVoterThatWaitsForACommitWhichNeedsThatVoter() {
        establish(true);
        leader.zab.propose(Recorder.txn(2, 1));
        leader.connect(2, 2, LearnerInfo.ofZabra(2, 0, true, LeaderPreference.NORMAL))
                .says(new AckEpoch(z(2, 1), AckEpoch.ALREADY_ACCEPTED));

        assertThat(roleAfter(TIMEOUT - 1)).isEqualTo(Role.LEADING);
        assertThat(roleAfter(1)).isEqualTo(Role.LOOKING);
    }

    /** After an outage, TCP may need as long again to repeat what the link has lost. */
    @ParameterizedTest
    @CsvSource({"100, 3200", "800, 4600"})
    void aLinkIsDeadOnlyWhenTcpCouldHaveRepeatedItsPackets(long outageMillis, long deadMillis) {
        establish(true);
        long start = leader.now();
        leader.passStepwise(outageMillis);

        for (int round = 1; leader.zab.role() == Role.LEADING; round++) {
            leader.zab.onLeaseMessage(1, new LeaseMessage.Reply(2, round, List.of()));
            leader.passStepwise(HEARTBEAT);
        }

        assertThat(leader.now() - start).isEqualTo(deadMillis);
    }

    @Test
    void aFollowersQueryAloneCausesNoElection() {
        establish(true);
        leader.passStepwise(2 * TIMEOUT);
        leader.zab.onVote(1, Notification.of(PeerState.FOLLOWING, 3, 0, 1, 2, "").asQuery());

        assertThat(roleAfter(4 * TIMEOUT)).isEqualTo(Role.LEADING);
    }

    @Test
    void aLeaderWithdrawsIfAQuorumLooksWhileItsLinksLookOpen() {
        establish(true);
        leader.passStepwise(TIMEOUT);
        looks(1, z(1, 2));
        looks(2, z(1, 1));

        assertThat(roleAfter(HEARTBEAT)).isEqualTo(Role.LOOKING);
        assertThat(leader.lastVote.zxid()).isNegative();
    }

    @Test
    void aLeaderStaysForServersThatCannotElectIt() {
        establish(true);
        looks(2, Standing.NO_DATABASE);
        looks(4, z(1, 1));

        assertThat(roleAfter(4 * TIMEOUT)).isEqualTo(Role.LEADING);
    }

    @Test
    void aLeaderStaysIfTheWaitingVoterIsGone() {
        establish(true);
        looks(2, z(1, 1));
        leader.zab.onReachable(2, false);

        assertThat(roleAfter(4 * TIMEOUT)).isEqualTo(Role.LEADING);
    }

    @Test
    void aLeaderStaysIfTheWaitingVoterHasJoinedAndFallsSilentLater() {
        establish(true);
        looks(2, z(1, 1));
        leader.connect(2, 1, LearnerInfo.ofZabra(2, 0, true, LeaderPreference.NORMAL));

        assertThat(roleAfter(4 * TIMEOUT)).isEqualTo(Role.LEADING);
    }

    @Test
    void aLeaderStaysWhileItsFollowerAnswersOnTheElectionConnection() {
        establish(true);
        looks(2, z(1, 1));

        for (int round = 1; round <= 20; round++) {
            leader.zab.onLeaseMessage(1, new LeaseMessage.Reply(2, round, List.of()));
            assertThat(roleAfter(HEARTBEAT)).isEqualTo(Role.LEADING);
        }
    }

    @Test
    void theLeadersOwnPauseDoesNotCount() {
        establish(true);
        looks(2, z(1, 1));
        leader.pass(4 * TIMEOUT);

        assertThat(roleAfter(HEARTBEAT)).isEqualTo(Role.LEADING);
    }

    @Test
    void withoutTheFastFailoverALeaderWaitsForSyncLimit() {
        establish(false);
        looks(2, z(1, 1));

        assertThat(roleAfter(Recorder.SYNC_LIMIT * Recorder.TICK - 1)).isEqualTo(Role.LEADING);
    }
}
