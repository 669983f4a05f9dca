package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.offer;
import static zabra.consensus.zab.Recorder.z;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.txn.PastDigest;

/** How long server 1 waits for the start of an epoch, as a joining voter or as the elected one. */
final class StartOfEpochTest {
    private static final int TIMEOUT = 500;
    private static final int DIAL = 2 * TIMEOUT;
    private static final int STEP = 6 * TIMEOUT;

    /** Ten ticks, although syncLimit is higher. */
    private static final int LONG = 10 * Recorder.TICK;

    private static final int LIMIT = 40 * Recorder.TICK;
    private static final long LAST = z(1, 2);

    private Recorder server = start(TIMEOUT);
    private long round = 1;

    private static Recorder create(int failoverMillis) {
        ZabOptions.Timing timing =
                new ZabOptions.Timing(Recorder.TICK, 40, 30, 200, failoverMillis);
        return new Recorder(1, new ZabState(LAST, LAST, 1, 1), Recorder.withTiming(timing));
    }

    private static Recorder start(int failoverMillis) {
        Recorder started = create(failoverMillis);
        started.zab.start();
        return started;
    }

    private Notification vote(PeerState state, long leader) {
        return Notification.of(state, leader, LAST, round, 1, "");
    }

    private void hear(long from, Notification vote) {
        server.zab.onVote(from, vote.withFastFailover());
    }

    private void elect(long leader) {
        round += 2;
        hear(2, vote(PeerState.LOOKING, leader));
        hear(3, vote(PeerState.LOOKING, leader));
        assertThat(server.zab.leader()).isEqualTo(leader);
    }

    private void findLeader() {
        hear(2, vote(PeerState.FOLLOWING, 3));
        hear(3, vote(PeerState.LEADING, 3));
    }

    private long millisUntilItLooks() {
        return millisUntilItLooks(() -> {});
    }

    private long millisUntilItLooks(Runnable eachStep) {
        long start = server.now();
        while (server.zab.role() != Role.LOOKING && server.now() - start < 2 * LIMIT) {
            eachStep.run();
            server.passStepwise(100);
        }
        return server.now() - start;
    }

    private RecordedLink promise() {
        RecordedLink link = server.dialed(3);
        link.says(offer(2));
        server.zab.onAcceptedEpochStored(2);
        return link;
    }

    // ---- a joining voter

    @Test
    void eachThirdFailedDialDoublesTheWaitUpToInitLimit() {
        List<Long> waits = new ArrayList<>();
        while (waits.size() < 19) {
            elect(3);
            waits.add(millisUntilItLooks());
        }
        assertThat(waits)
                .startsWith(1_000L, 1_000L, 1_000L, 2_000L)
                .endsWith(32_000L, (long) LIMIT);
    }

    @Test
    void aDialThatSucceedsTooLateLengthensTheNextWait() {
        elect(3);
        millisUntilItLooks();
        server.passStepwise(DIAL);
        server.dialed(3);
        elect(2);
        assertThat(millisUntilItLooks()).isEqualTo(4 * DIAL);
    }

    @Test
    void theFailureOfOneServerDoesNotLengthenTheWaitForAnother() {
        elect(3);
        millisUntilItLooks();
        elect(2);
        assertThat(millisUntilItLooks()).isEqualTo(DIAL);
    }

    @ParameterizedTest
    @CsvSource({"true, " + STEP, "false, " + LONG})
    void itLeavesASilentServerEarlyOnlyIfAnotherQuorumLives(boolean lives, long millis) {
        elect(3);
        server.zab.onReachable(2, lives);
        server.dialed(3);
        assertThat(millisUntilItLooks()).isEqualTo(millis);
    }

    @Test
    void itsOwnDiskWorkDoesNotCount() {
        elect(3);
        server.dialed(3).says(offer(2));
        server.passStepwise(LONG);
        server.zab.onAcceptedEpochStored(2);
        assertThat(millisUntilItLooks()).isEqualTo(STEP);
    }

    @Test
    void aServerThatAcceptsEachDialAndClosesItMakesNoProgress() {
        elect(3);
        RecordedLink link = server.dialed(3);
        server.passStepwise(DIAL / 2);
        server.zab.onClosed(link);
        server.passStepwise(100);
        server.dialed(3);
        assertThat(millisUntilItLooks()).isEqualTo(STEP - DIAL / 2 - 100);
    }

    @Test
    void itJoinsAServerThatItHasJustGivenUpOnlyIfItsEpochIsEstablished() {
        elect(3);
        millisUntilItLooks();
        findLeader();
        assertThat(server.zab.role()).isEqualTo(Role.LOOKING);

        hear(2, Notification.of(PeerState.FOLLOWING, 3, LAST, round, 2, ""));
        hear(3, Notification.of(PeerState.LEADING, 3, LAST, round, 2, ""));
        assertThat(server.zab.leader()).isEqualTo(3);
    }

    /** The other voter may wait for its disk for ever, so that the epoch needs this one. */
    @Test
    void afterAWhileItJoinsThatServerAgain() {
        elect(3);
        millisUntilItLooks();
        server.passStepwise(STEP + TIMEOUT);
        findLeader();
        assertThat(server.zab.leader()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"false, " + LIMIT, "true, " + STEP})
    void itLeavesALeaderThatHadItsQuorumOnlyIfOthersHaveLostIt(boolean lost, long millis) {
        findLeader();
        promise();
        Notification said = vote(PeerState.FOLLOWING, 3);
        assertThat(millisUntilItLooks(() -> hear(2, lost ? said.asQuery() : said)))
                .isEqualTo(millis);
    }

    @Test
    void silenceAloneEndsNoTransfer() {
        elect(3);
        promise().says(new Diff(z(1, 9)));
        assertThat(millisUntilItLooks()).isEqualTo(LIMIT);
    }

    @Test
    void aStalledTransferGetsAsLongAsItHasRunAndShowsItsProgress() {
        elect(3);
        RecordedLink link = promise();
        link.says(new Snap(z(1, 9)));
        server.forget();
        for (int second = 0; second < 8; second++) {
            server.passStepwise(1_000);
            server.zab.onProgress(link);
        }
        assertThat(server.asked()).hasSize(7).containsOnly("link1 PING-REPLY 0x0");
        assertThat(millisUntilItLooks(() -> hear(2, vote(PeerState.LOOKING, 2)))).isEqualTo(8_000);
    }

    @ParameterizedTest
    @CsvSource({"1, " + STEP, "2, 100"})
    void aTransferEndsWhenItsLeaderLooksForALeader(long epoch, long millis) {
        elect(3);
        promise().says(new Snap(z(1, 9)));
        Notification restarted = Notification.of(PeerState.LOOKING, 3, LAST, 1, epoch, "");
        assertThat(millisUntilItLooks(() -> hear(3, restarted))).isEqualTo(millis);
    }

    // ---- ZooKeeper's timing

    @ParameterizedTest
    @CsvSource({"2", "3", "4"})
    void oneMemberWithZooKeepersTimingSwitchesTheShortWaitsOff(long member) {
        elect(3);
        server.zab.onVote(member, vote(PeerState.LOOKING, 3));
        server.dialed(3);
        assertThat(millisUntilItLooks()).isEqualTo(LIMIT);
    }

    /** A ZooKeeper that returns to the ensemble may have voted before this server heard of it. */
    @Test
    void aLaterVoteWithoutTheMarkSwitchesThemOffAfterAnEpochWithTheFastFailover() {
        server = create(TIMEOUT);
        server.zab.onClosed(server.serve(new Heartbeats(TIMEOUT / 5)));
        round = 7;
        Notification elected = Notification.of(PeerState.LOOKING, 2, z(2, 9), round, 2, "");
        hear(3, elected);
        server.zab.onVote(2, elected);
        assertThat(server.zab.leader()).isEqualTo(2);
        server.dialed(2);
        assertThat(millisUntilItLooks()).isEqualTo(LIMIT);
    }

    @Test
    void aStrangerDoesNotSwitchThemOff() {
        elect(3);
        server.zab.onVote(9, vote(PeerState.LOOKING, 9));
        assertThat(millisUntilItLooks()).isEqualTo(DIAL);
    }

    @Test
    void withoutTheFastFailoverItWaitsForInitLimitAndSendsNoMark() {
        assertThat(server.lastVote.fastFailover()).isTrue();
        server = start(0);
        elect(3);
        assertThat(server.lastVote.fastFailover()).isFalse();
        assertThat(millisUntilItLooks()).isEqualTo(LIMIT);
    }

    // ---- the elected server

    private void win() {
        round += 2;
        // The others have withdrawn, so this server wins although its number is the lowest.
        hear(2, Notification.of(PeerState.LOOKING, 2, -9, round, 1, ""));
        Notification own = server.lastVote;
        hear(2, own);
        hear(3, own);
        assertThat(server.zab.role()).isEqualTo(Role.LEADING);
    }

    @Test
    void withoutAConnectedQuorumItWithdrawsAfterThreeTimeoutsAndThenLater() {
        for (long millis : List.of(3L * TIMEOUT, 3L * TIMEOUT, 3L * TIMEOUT, 6L * TIMEOUT)) {
            win();
            assertThat(millisUntilItLooks()).isEqualTo(millis);
            assertThat(server.lastVote.zxid()).isNegative();
        }
    }

    @Test
    void withZooKeepersTimingItWaitsForTenTicksAndThenLonger() {
        server = start(0);
        for (long millis : List.of((long) LONG, 2L * LONG, (long) LIMIT, (long) LIMIT)) {
            win();
            assertThat(millisUntilItLooks()).isEqualTo(millis);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, " + (STEP + TIMEOUT), "false, " + LONG})
    void itGivesUpASilentVoterEarlyOnlyIfAnotherQuorumLives(boolean lives, long millis) {
        win();
        server.zab.onReachable(3, lives);
        server.connect(2, 1, true);
        server.zab.onAcceptedEpochStored(2);
        assertThat(millisUntilItLooks()).isEqualTo(millis);
        assertThat(server.lastVote.zxid() < 0).as("it has withdrawn").isEqualTo(lives);
    }

    @Test
    void aLongSearchInTheLogIsProgressWhenItEnds() {
        win();
        RecordedLink voter = server.connect(2, 1, true);
        server.zab.onAcceptedEpochStored(2);
        voter.says(new AckEpoch(z(1, 1), 1));
        server.zab.onCurrentEpochStored(2);
        server.passStepwise(2 * LONG);
        server.zab.onLocated(voter, z(1, 1), PastDigest.UNKNOWN);
        assertThat(millisUntilItLooks()).isEqualTo(STEP + TIMEOUT);
    }

    @Test
    void aVoterThatClosesItsLinkDuringTheSynchronizationMayConnectAgain() {
        win();
        RecordedLink voter = server.connect(2, 1, true);
        server.zab.onAcceptedEpochStored(2);
        voter.says(new AckEpoch(LAST, 1));
        server.zab.onCurrentEpochStored(2);
        server.zab.onClosed(voter);
        assertThat(millisUntilItLooks()).isEqualTo(STEP + TIMEOUT);
    }

    @Test
    void aRepeatedPromiseNeedsAnotherEpoch() {
        win();
        server.zab.onReachable(3, false);
        RecordedLink restarted = server.connect(2, 1, true);
        server.zab.onAcceptedEpochStored(2);
        restarted.says(new AckEpoch(LAST, AckEpoch.ALREADY_ACCEPTED));
        assertThat(millisUntilItLooks()).isEqualTo(3 * TIMEOUT);
    }

    @Test
    void itOffersTheEpochWhileItsDiskWorksAndCountsItsOwnPromiseOnlyAfterwards() {
        win();
        server.forget();
        server.connect(2, 1, true).says(new AckEpoch(LAST, 1));
        server.connect(3, 1, true).says(new AckEpoch(LAST, 1));
        assertThat(server.asked()).filteredOn(each -> each.contains("LEADERINFO")).hasSize(2);
        server.passStepwise(LONG - 1);
        assertThat(server.asked()).isEmpty();

        server.zab.onAcceptedEpochStored(2);
        assertThat(server.asked()).filteredOn(each -> each.contains("NEWLEADER")).hasSize(2);
    }

    @Test
    void whileItsDiskHangsNoPingKeepsItsVotersWaiting() {
        win();
        RecordedLink voter = server.connect(2, 1, true);
        server.zab.onAcceptedEpochStored(2);
        voter.says(new AckEpoch(LAST, 1), new Ack(z(2, 0)));
        server.forget();
        assertThat(millisUntilItLooks()).isEqualTo(LONG);
        assertThat(server.asked()).noneMatch(each -> each.contains("PING"));
    }
}
