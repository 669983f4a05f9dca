package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.txn;
import static zabra.consensus.zab.Recorder.z;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;
import zabra.protocol.quorum.QuorumMessage.Lease;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Ping;
import zabra.protocol.quorum.QuorumMessage.UpToDate;

/** The fast failover as a follower, server 1, sees it. Server 3 leads. */
final class SilentLeaderTest {
    private static final int TIMEOUT = 1_000;
    private static final int HEARTBEAT = TIMEOUT / 5;
    private static final long WATCHED_MILLIS = 40_000;
    private static final Ping PING = new Ping(z(2, 0));

    private final Recorder follower =
            new Recorder(
                    1,
                    new ZabState(z(1, 2), z(1, 2), 1, 1),
                    options -> options.withFailover(TIMEOUT));
    private RecordedLink link = follower.serve(new Heartbeats(HEARTBEAT));

    /** The leader works for this long. */
    private void healthy(long millis) {
        for (long passed = 0; passed < millis; passed += HEARTBEAT) {
            follower.passStepwise(HEARTBEAT);
            link.says(PING, new Lease(0));
        }
        follower.forget();
    }

    /** That server asks whether the leader is gone. */
    private void asks(long sid) {
        follower.zab.onVote(sid, Notification.of(PeerState.FOLLOWING, 3, 0, 1, 2, "").asQuery());
    }

    /** How long it takes until this server leaves its leader, while server 2 has lost it. */
    private long millisUntilItLeaves(Runnable eachHeartbeat) {
        long start = follower.now();
        while (follower.zab.role() == Role.FOLLOWING && follower.now() - start < 20 * TIMEOUT) {
            follower.passStepwise(HEARTBEAT / 2);
            asks(2);
            if ((follower.now() - start) % HEARTBEAT == 0) {
                eachHeartbeat.run();
            }
        }
        return follower.now() - start;
    }

    /** Server 2 is elected, and accepts the connection. */
    private void connectToNextLeader() {
        link = follower.follow(2, 3);
        follower.forget();
    }

    @Test
    void aDeadLinkIsGivenUpLongBeforeAHighSyncLimit() {
        assertThat(millisOnADelayedLink(1_000, _ -> {})).isEqualTo(10_000);
    }

    /** No quorum agrees that the leader is gone. Only the leader says so. */
    @Test
    void aDeadLinkToALeaderThatHasGivenUpEndsBeforeAHighSyncLimit() {
        ZabOptions.Timing patient = new ZabOptions.Timing(1_000, 30, 30, 200, TIMEOUT);
        Recorder observer =
                new Recorder(4, new ZabState(z(1, 2), z(1, 2), 1, 1), Recorder.withTiming(patient));
        observer.serve(new Heartbeats(HEARTBEAT));
        long start = observer.now();
        while (observer.zab.role() == Role.OBSERVING) {
            observer.vote(3, PeerState.LOOKING, 3, 2);
            observer.passStepwise(HEARTBEAT);
        }
        assertThat(observer.now() - start).isEqualTo(10_000);
    }

    @Test
    void aShortTickStillGivesADeadLinkFourSeconds() {
        assertThat(millisOnADelayedLink(200, _ -> {})).isEqualTo(4_000);
    }

    @Test
    void aDelayedLinkThatCarriesSomethingIsKept() {
        assertThat(millisOnADelayedLink(1_000, slow -> slow.says(PING))).isEqualTo(WATCHED_MILLIS);
    }

    @ParameterizedTest
    @CsvSource({"true, 10000", "false, 30000"})
    void aFollowerThatCannotReadLeavesBeforeAHighSyncLimitOnlyIfItsDiskHangs(
            boolean hangs, long millis) {
        Recorder learner = patientLearner(1_000);
        RecordedLink unread = learner.serve(new Heartbeats(HEARTBEAT));
        unread.says(txn(2, 1), new Commit(z(2, 1)));
        if (!hangs) {
            learner.zab.durable(z(2, 1));
        }
        long start = learner.now();

        while (learner.zab.role() == Role.FOLLOWING) {
            learner.zab.onNotReading(unread);
            learner.passStepwise(HEARTBEAT);
        }

        assertThat(learner.now() - start).isEqualTo(millis);
        assertThat(learner.told())
                .as("a reason to keep the clients")
                .doesNotContain("disk too slow");
    }

    private static Recorder patientLearner(int tickMillis) {
        ZabOptions.Timing patient = new ZabOptions.Timing(tickMillis, 30, 30, 200, TIMEOUT);
        return new Recorder(1, new ZabState(z(1, 2), z(1, 2), 1, 1), Recorder.withTiming(patient));
    }

    /** How long a learner follows while its leases come on the election connection. */
    private static long millisOnADelayedLink(int tickMillis, Consumer<RecordedLink> eachHeartbeat) {
        Recorder learner = patientLearner(tickMillis);
        RecordedLink delayed = learner.serve(new Heartbeats(HEARTBEAT));
        long start = learner.now();
        for (long round = 1;
                learner.zab.role() == Role.FOLLOWING && learner.now() - start < WATCHED_MILLIS;
                round++) {
            learner.zab.onLeaseMessage(3, new LeaseMessage.Ping(2, round));
            learner.zab.onLeaseMessage(3, new LeaseMessage.Lease(2, round, 0));
            eachHeartbeat.accept(delayed);
            learner.passStepwise(HEARTBEAT);
        }
        return learner.now() - start;
    }

    @Test
    void aLeaseCountsFromTheOwnReplyAndNeverGoesBack() {
        long replied = follower.now();
        link.says(PING);
        follower.passStepwise(50);
        link.says(PING, new Lease(30));
        assertThat(follower.lease).isEqualTo(replied - 30);
        link.says(new Lease(100));
        assertThat(follower.lease).isEqualTo(replied - 30);
    }

    @Test
    void aLeaseThatAnswersNoReplyEndsTheConnection() {
        link.says(new Lease(0));
        assertThat(follower.zab.lookingBecause()).contains("unexpected Lease");
    }

    @Test
    void withoutHeartbeatsItNeedsNoLeaseAndWaitsForSyncLimit() {
        link.says(new Heartbeats(0));
        assertThat(follower.lease).isEqualTo(EnsembleEffects.NO_LEASE_NEEDED);
        assertThat(millisUntilItLeaves(() -> {})).isEqualTo(Recorder.SYNC_LIMIT * Recorder.TICK);
    }

    @Test
    void aloneItOnlyAsksTheVotersOnceInEachHeartbeat() {
        follower.passStepwise(TIMEOUT - 1);
        assertThat(follower.votes()).isEmpty();
        follower.passStepwise(1);
        assertThat(follower.votes()).containsExactly("query 2", "query 3");
        follower.passStepwise(HEARTBEAT - 1);
        assertThat(follower.votes()).isEmpty();
        follower.passStepwise(1);
        assertThat(follower.votes()).containsExactly("query 2", "query 3");
        assertThat(follower.zab.leader()).isEqualTo(3);
    }

    @Test
    void itLeavesAsSoonAsAQuorumAgrees() {
        healthy(3 * TIMEOUT);
        follower.passStepwise(TIMEOUT);
        asks(2);
        assertThat(follower.zab.lookingBecause())
                .isEqualTo("leader 3 was silent for 1000 ms, and a quorum agrees that it is gone");
        assertThat(follower.told()).containsExactly("leader silent");
    }

    @Test
    void theNextElectionDoesNotWaitForTheSilentLeader() {
        millisUntilItLeaves(() -> {});
        follower.zab.onVote(2, Notification.of(PeerState.LOOKING, 2, z(1, 2), 2, 2, ""));
        assertThat(follower.zab.leader()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "2, LOOKING,   3, 2, LOOKING",
        "2, FOLLOWING, 2, 2, LOOKING",
        "2, FOLLOWING, 3, 3, LOOKING",
        "2, FOLLOWING, 3, 2, FOLLOWING",
        "4, LOOKING,   3, 2, FOLLOWING"
    })
    void onlyAVoterThatHasLostThisLeaderAgrees(
            long from, PeerState state, long leader, long epoch, Role then) {
        follower.passStepwise(TIMEOUT);
        follower.zab.onVote(from, Notification.of(state, leader, 0, 1, epoch, ""));
        assertThat(follower.zab.role()).isEqualTo(then);
    }

    @ParameterizedTest
    @CsvSource({"600, LOOKING", "601, FOLLOWING"})
    void whatAnotherVoterSaidCountsForThreeHeartbeats(int ago, Role then) {
        follower.passStepwise(TIMEOUT - ago);
        asks(2);
        follower.passStepwise(ago);
        assertThat(follower.zab.role()).isEqualTo(then);
    }

    @Test
    void anObserverNeedsAQuorumOfOthers() {
        Recorder observer =
                new Recorder(
                        4,
                        new ZabState(z(1, 2), z(1, 2), 1, 1),
                        options -> options.withFailover(TIMEOUT));
        observer.serve(new Heartbeats(HEARTBEAT));
        observer.passStepwise(TIMEOUT);
        observer.vote(2, PeerState.LOOKING, 2, 2);
        assertThat(observer.zab.role()).isEqualTo(Role.OBSERVING);
        observer.vote(1, PeerState.LOOKING, 2, 2);
        assertThat(observer.zab.role()).isEqualTo(Role.LOOKING);
    }

    @Test
    void aBusyLeaderGetsFourTimeouts() {
        healthy(3 * TIMEOUT);
        assertThat(millisUntilItLeaves(() -> link.says(new Heartbeats(HEARTBEAT))))
                .isEqualTo(4 * TIMEOUT);
    }

    @Test
    void aLeaderThatHearsNoQuorumGetsFourTimeouts() {
        healthy(3 * TIMEOUT);
        assertThat(millisUntilItLeaves(() -> link.says(PING, new Lease(2 * TIMEOUT))))
                .isEqualTo(4 * TIMEOUT);
        assertThat(follower.zab.lookingBecause()).contains("has heard no quorum for 4000 ms");
    }

    @Test
    void aYoungerLeaseShowsAQuorum() {
        millisUntilItLeaves(() -> link.says(PING, new Lease(2 * TIMEOUT - 1)));
        assertThat(follower.zab.role()).isEqualTo(Role.FOLLOWING);
    }

    @Test
    void aCommitShowsAQuorum() {
        int[] counter = {0};
        millisUntilItLeaves(() -> link.says(txn(2, ++counter[0]), new Commit(z(2, counter[0]))));
        assertThat(follower.zab.role()).isEqualTo(Role.FOLLOWING);
    }

    @Test
    void aLongMessageThatStillArrivesIsNoSilence() {
        millisUntilItLeaves(() -> follower.zab.onProgress(link));
        assertThat(follower.zab.role()).isEqualTo(Role.FOLLOWING);
    }

    @Test
    void whileItDoesNotReadItWaitsForSyncLimit() {
        assertThat(millisUntilItLeaves(() -> follower.zab.onNotReading(link)))
                .isEqualTo(Recorder.SYNC_LIMIT * Recorder.TICK);
    }

    @Test
    void itsOwnPauseDoesNotCount() {
        healthy(3 * TIMEOUT);
        follower.pass(3 * TIMEOUT);
        // It notices the pause after one and a half heartbeats.
        assertThat(millisUntilItLeaves(() -> {})).isEqualTo(TIMEOUT - HEARTBEAT * 3 / 2);
    }

    @Test
    void aLeaderWithLongerHeartbeatsGetsALongerTimeout() {
        link.says(new Heartbeats(2 * HEARTBEAT));
        assertThat(follower.zab.failoverTimeoutMillis()).isEqualTo(2 * TIMEOUT);
    }

    @ParameterizedTest
    @CsvSource({"500, 1000", "501, 1002", "1500, 3000", "4000, 4000", "4001, 1000"})
    void aFalseAlarmRaisesTheTimeoutToTwiceTheSilence(int silence, long timeout) {
        follower.passStepwise(silence);
        link.says(PING);
        assertThat(follower.zab.failoverTimeoutMillis()).isEqualTo(timeout);
        assertThat(follower.told())
                .isEqualTo(timeout > TIMEOUT ? List.of("timeout " + timeout) : List.of());
    }

    @Test
    void aRaisedTimeoutHalvesInEachMinute() {
        follower.passStepwise(2 * TIMEOUT);
        link.says(PING, new Lease(0));
        healthy(60_000 - HEARTBEAT);
        assertThat(follower.zab.failoverTimeoutMillis()).isEqualTo(4 * TIMEOUT);
        healthy(HEARTBEAT);
        assertThat(follower.zab.failoverTimeoutMillis()).isEqualTo(2 * TIMEOUT);
    }

    @Test
    void aDeposedLeaderThatVotesAgainWasAFalseAlarm() {
        healthy(3 * TIMEOUT);
        millisUntilItLeaves(() -> {});
        follower.passStepwise(300);
        follower.forget();
        follower.vote(2, PeerState.LOOKING, 2, 1);
        assertThat(follower.told()).isEmpty();
        follower.vote(3, PeerState.LOOKING, 3, 2);
        assertThat(follower.told()).containsExactly("timeout 2600");
    }

    @Test
    void aDeposedLeaderThatHasRestartedWasNoFalseAlarm() {
        healthy(3 * TIMEOUT);
        millisUntilItLeaves(() -> {});
        follower.forget();
        follower.vote(3, PeerState.LOOKING, 3, 1);
        assertThat(follower.told()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10000, 5000", "300000, 1000"})
    void aSecondLongSilenceSoonAfterTheFirstRaisesTheTimeoutUpToSyncLimit(int rest, long timeout) {
        for (int millis : new int[] {rest, 0}) {
            follower.passStepwise(4_500);
            link.says(PING, new Lease(0));
            healthy(millis);
        }
        assertThat(follower.zab.failoverTimeoutMillis()).isEqualTo(timeout);
    }

    @Test
    void ofTwoDifferentSilencesOnlyTheShorterOneHasRecurred() {
        follower.pass(2_500);
        healthy(10 * TIMEOUT);
        follower.pass(4_500);
        assertThat(follower.zab.failoverTimeoutMillis()).isBetween(4_000L, 4_999L);
    }

    @Test
    void onlyASecondLongPauseOfItsOwnRaisesTheTimeout() {
        follower.pass(3 * TIMEOUT);
        healthy(10 * TIMEOUT);
        assertThat(follower.zab.failoverTimeoutMillis()).isEqualTo(TIMEOUT);
        follower.pass(3 * TIMEOUT);
        assertThat(follower.zab.failoverTimeoutMillis()).isEqualTo(5 * TIMEOUT);
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "1, 2"})
    void aLeaderThatLooksForALeaderReportsItsOwnLoss(long round, long epoch) {
        follower.passStepwise(TIMEOUT);
        follower.zab.onVote(3, Notification.of(PeerState.LOOKING, 3, 0, round, epoch, ""));
        assertThat(follower.zab.role()).isEqualTo(Role.LOOKING);
    }

    @Test
    void aVoterWithoutDataReportsNoLoss() {
        follower.passStepwise(TIMEOUT);
        follower.zab.onVote(2, Notification.of(PeerState.LOOKING, 2, -1, 1, 0, ""));
        assertThat(follower.zab.role()).isEqualTo(Role.FOLLOWING);
    }

    /** A new election connection repeats that notification. */
    @Test
    void itsLastNotificationSaysThatItFollows() {
        assertThat(follower.lastVote.state()).isEqualTo(PeerState.FOLLOWING);
    }

    @ParameterizedTest
    @CsvSource({"1800, 2000", "2000, 1000"})
    void aLeaderThatFailsEarlyDoublesTheTimeout(int worked, long timeout) {
        healthy(worked);
        millisUntilItLeaves(() -> {});
        assertThat(follower.zab.failoverTimeoutMillis()).isEqualTo(timeout);
        assertThat(follower.told().contains("timeout 2000")).isEqualTo(timeout > TIMEOUT);
    }

    @Test
    void theDoubledTimeoutEndsWhenALeaderHasWorkedForTwoTimeouts() {
        millisUntilItLeaves(() -> {});
        connectToNextLeader();
        link.says(Recorder.offer(3));
        follower.zab.onAcceptedEpochStored(3);
        link.says(new Diff(z(1, 2)), new NewLeader(3, ""));
        follower.zab.onCurrentEpochStored(3);
        link.says(new Heartbeats(HEARTBEAT), new UpToDate());
        healthy(2 * TIMEOUT);
        assertThat(follower.zab.failoverTimeoutMillis()).isEqualTo(2 * TIMEOUT);
        healthy(HEARTBEAT);
        assertThat(follower.zab.failoverTimeoutMillis()).isEqualTo(TIMEOUT);
    }

    @ParameterizedTest
    @CsvSource({"5800, false", "6000, true"})
    void aDiskThatHangsIsNamedWhenTheLeaderIsLost(int lag, boolean named) {
        link.says(txn(2, 1), txn(2, 2), new Commit(z(2, 1)));
        healthy(TIMEOUT);
        link.says(new Commit(z(2, 2)));
        follower.zab.durable(z(2, 1));
        healthy(lag);
        follower.zab.onClosed(link);
        assertThat(follower.told().contains("disk too slow")).isEqualTo(named);
    }

    @Test
    void aDiskThatNeverAnswersIsNamed() {
        link.says(txn(2, 1), new Commit(z(2, 1)));
        healthy(6 * TIMEOUT);
        follower.zab.onClosed(link);
        assertThat(follower.told()).containsExactly("disk too slow");
    }

    @Test
    void afterItsOwnPauseTheTimeoutIsAsBefore() {
        follower.pass(3 * TIMEOUT);
        healthy(3 * TIMEOUT);
        assertThat(millisUntilItLeaves(() -> {})).isEqualTo(TIMEOUT);
    }
}
