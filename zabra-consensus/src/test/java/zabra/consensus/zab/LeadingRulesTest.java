package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static zabra.consensus.zab.Recorder.changing;
import static zabra.consensus.zab.Recorder.txn;
import static zabra.consensus.zab.Recorder.voters;
import static zabra.consensus.zab.Recorder.z;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.consensus.quorum.MembershipRequest;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.OpCode;
import zabra.protocol.quorum.Exclusion;
import zabra.protocol.quorum.HistoryEnd;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.PingReply;
import zabra.protocol.quorum.QuorumMessage.Prepare;
import zabra.protocol.quorum.QuorumMessage.Prepared;

/** Server 3 leads, and meets what is rare: wrong answers, slow followers, and its own slow disk. */
final class LeadingRulesTest {
    private static final ZabState STATE = new ZabState(z(1, 2), z(1, 2), 1, 1);
    private static final long SYNC_MILLIS = (long) Recorder.SYNC_LIMIT * Recorder.TICK;

    private Recorder leader = new Recorder(3, STATE);

    @Test
    void anAcknowledgementOfAnEarlierProposalDoesNotConfirmTheLeader() {
        RecordedLink first = leader.establish(true);
        leader.zab.propose(txn(2, 1));
        leader.zab.durable(z(2, 1));
        leader.pass(1);
        leader.zab.barrier(7);
        first.says(new Ack(z(2, 1)));
        assertThat(leader.asked()).endsWith("deliver 0x200000001");
        first.says(new PingReply(z(2, 1), List.of()));
        assertThat(leader.asked()).containsExactly("reached 7");
    }

    @Test
    void theAnswerToAPingThatWasNotSentEndsTheConnection() {
        RecordedLink first = leader.establish(true);
        first.says(new PingReply(z(2, 0), List.of()));
        assertThat(leader.asked()).startsWith("link1 close");
    }

    @Test
    void theHistoryBeforeTheEpochIsDeliveredBeforeItServes() {
        leader = new Recorder(3, new ZabState(z(1, 2), z(1, 1), 1, 1));
        leader.gather(true).says(new AckEpoch(z(1, 2), 1), new Ack(z(2, 0)));
        leader.zab.onCurrentEpochStored(2);
        assertThat(leader.asked())
                .endsWith("deliver 0x100000002", "serve 3 in 2", "link1 UPTODATE");
        assertThat(leader.zab.leader()).isEqualTo(3);
    }

    /** Server 2 may have a write that the helper has lost, and that this leader lacks. */
    @Test
    void aHelperWithoutDataCountsOnlyIfEachQuorumHasPromisedARealHistory() {
        leader = new Recorder(3, new ZabState(z(2, 2), z(2, 2), 2, 2));
        leader.zab.start();
        leader.zab.onVote(1, Notification.of(PeerState.LOOKING, 3, z(2, 2), 2, 2, ""));
        leader.zab.onReachable(2, false);
        RecordedLink helper = leader.connect(1, 1, true);
        leader.zab.onAcceptedEpochStored(3);
        helper.says(new AckEpoch(0, AckEpoch.WITHOUT_HISTORY));
        assertThat(leader.asked()).doesNotContain("current epoch 3");

        leader.connect(2, 1, true).says(new AckEpoch(z(2, 2), 2));
        assertThat(leader.asked()).contains("current epoch 3");
    }

    @ParameterizedTest
    @CsvSource({"-1, 0, false", "0x100000002, 1, false", "0x100000001, 1, true"})
    void thePromiseOfAnEmptyOrExcludedVoterDoesNotCount(long zxid, int epoch, boolean counts) {
        var exclusion = new Exclusion(new HistoryEnd(2, z(2, 2)), new HistoryEnd(1, z(1, 1)), 2);
        leader =
                new Recorder(
                        3,
                        new ZabState(
                                z(2, 2),
                                z(2, 2),
                                2,
                                2,
                                Autocreate.TRUE,
                                Optional.empty(),
                                Optional.of(exclusion),
                                Optional.empty(),
                                0));
        leader.zab.start();
        // The vote for this server hides the voter's own history.
        leader.zab.onVote(1, Notification.of(PeerState.LOOKING, 3, z(2, 2), 2, 2, ""));
        leader.zab.onReachable(2, false);
        RecordedLink first = leader.connect(1, 1, true);
        leader.zab.onAcceptedEpochStored(3);
        first.says(new AckEpoch(zxid, epoch));
        assertThat(leader.asked().contains("current epoch 3")).isEqualTo(counts);
    }

    @Test
    void aLearnerThatIsGoneGetsNothing() {
        leader.establish(true);
        leader.zab.onClosed(leader.join(2));
        leader.zab.propose(txn(2, 1));
        assertThat(leader.asked())
                .containsExactly("append 0x200000001", "link1 PROPOSAL 0x200000001");
    }

    @Test
    void aLearnerThatWaitsForACommitContinuesWhenTheLeadersDiskCompletesIt() {
        RecordedLink first = leader.establish(true);
        leader.zab.propose(txn(2, 1));
        first.says(new Ack(z(2, 1)));
        leader.connect(2, 2, true).says(new AckEpoch(z(2, 1), AckEpoch.ALREADY_ACCEPTED));
        leader.zab.durable(z(2, 1));
        assertThat(leader.asked()).endsWith("link2 DIFF 0x200000001", "link2 NEWLEADER 2");
    }

    @Test
    void aLeaderThatStopsTakesNothingNew() {
        leader.establish(true);
        leader.zab.leave();
        MembershipRequest request = new MembershipRequest(null, "2", null);
        assertThatIllegalStateException().isThrownBy(() -> leader.zab.propose(txn(2, 1)));
        assertThatIllegalStateException().isThrownBy(() -> leader.zab.barrier(1));
        assertThatIllegalStateException().isThrownBy(() -> leader.zab.barrier(1, 1));
        assertThatIllegalStateException().isThrownBy(() -> leader.zab.change(request, -1, z(2, 1)));
    }

    @Test
    void aChangeOfTheMembersNeedsTheVersionInForce() throws MembershipRefusedException {
        leader = new Recorder(3, STATE, changing(voters(z(1, 1), 1, 2, 3)));
        leader.establish(true);
        MembershipRequest request = new MembershipRequest(null, "2", null);
        assertThat(leader.zab.change(request, z(1, 1), z(2, 1)).voters()).containsExactly(1L, 3L);
        assertThatThrownBy(() -> leader.zab.change(request, z(1, 2), z(2, 1)))
                .hasMessage("the version in force is 100000001, not 100000002");
    }

    @Test
    void theNextEpochIsAboveThatOfAVoterThatWasTurnedAway() {
        RecordedLink first = leader.establish(true);
        leader.connect(2, 5, true);
        leader.connect(4, 9, true);
        leader.zab.onClosed(first);
        Notification vote = Notification.of(PeerState.LOOKING, 3, z(1, 2), 2, 2, "");
        leader.zab.onVote(1, vote);
        leader.zab.onVote(2, vote);
        leader.connect(1, 2, true);
        assertThat(leader.asked()).endsWith("accepted epoch 6", "link4 LEADERINFO 6 zabra");
    }

    @Test
    void noEpochFollowsTheLastOne() {
        leader = new Recorder(3, new ZabState(z(1, 2), z(1, 2), Integer.MAX_VALUE, 1));
        leader.lead(z(1, 2), 1);
        assertThatIllegalStateException().isThrownBy(() -> leader.connect(1, 1, true));
    }

    @Test
    void requestsOfLearnersGoToTheReplica() {
        RecordedLink zooKeeper = leader.establish(false);
        RecordedLink zabra = leader.join(2);
        zabra.says(new QuorumMessage.Request(7, 1, OpCode.SYNC.code(), null, null));
        assertThat(leader.asked()).containsExactly("from 2 Request");
        assertThat(leader.zab.isZabra(zabra)).isTrue();
        assertThat(leader.zab.isZabra(zooKeeper)).isFalse();
    }

    @Test
    void learnersWithoutANumberGetNegativeOnesAndZeroIsANumber() {
        leader.establish(true);
        LearnerInfo nameless =
                new LearnerInfo(LearnerInfo.Form.NOTHING, 0, LearnerInfo.PROTOCOL_VERSION, 0);
        leader.connect(4, 1, nameless);
        leader.connect(4, 1, nameless);
        leader.connect(0, 1, true);
        assertThat(leader.zab.census().introduced())
                .extracting(LearnerView::sid)
                .satisfiesExactly(
                        sid -> assertThat(sid).isOne(),
                        sid -> assertThat(sid).isNegative(),
                        sid -> assertThat(sid).isNegative(),
                        sid -> assertThat(sid).isZero());
    }

    @Test
    void operatorsSeeEachKindOfLearner() {
        leader.gather(true);
        assertThat(leader.zab.census().writes()).isEqualTo(Census.Writes.NOT_BEGUN);

        leader = new Recorder(3, STATE);
        leader.establish(true);
        leader.join(4);
        leader.join(8);
        leader.join(9);
        leader.connect(2, 1, true).says(new AckEpoch(z(1, 2), 1));
        leader.zab.propose(txn(2, 1));
        Census census = leader.zab.census();
        assertThat(census.writes()).isEqualTo(Census.Writes.AT_RISK);
        assertThat(
                        List.of(
                                census.learners(),
                                census.syncedNonVoting(),
                                census.syncedObservers(),
                                census.pendingSyncs()))
                .containsExactly(5, 2, 1, 1);
        assertThat(census.introduced())
                .extracting(
                        LearnerView::sid,
                        LearnerView::observer,
                        LearnerView::serving,
                        LearnerView::acked)
                .contains(
                        tuple(1L, false, true, z(1, 2)),
                        tuple(4L, true, true, z(1, 2)),
                        tuple(2L, false, false, z(1, 2)));
    }

    /** Time passes, and these learners answer each ping. Returns all that was asked for. */
    private List<String> pass(long millis, RecordedLink... links) {
        List<String> all = new ArrayList<>(leader.asked());
        for (long passed = 0; passed < millis; passed += Recorder.TICK / 2) {
            leader.passStepwise(Recorder.TICK / 2);
            for (String words : leader.asked()) {
                all.add(words);
                for (int i = 0; i < links.length; i++) {
                    if (words.startsWith("link" + (i + 1) + " PING ")) {
                        links[i].says(new PingReply(Long.decode(words.substring(11)), List.of()));
                    }
                }
            }
        }
        return all;
    }

    @Test
    void eachProposalOfAFollowerThatIsBehindGetsSyncLimit() {
        RecordedLink first = leader.establish(true);
        leader.zab.propose(txn(2, 1));
        for (int counter = 2; counter <= 4; counter++) {
            leader.zab.propose(txn(2, counter));
            leader.zab.durable(z(2, counter));
            pass(SYNC_MILLIS - Recorder.TICK, first);
            first.says(new Ack(z(2, counter - 1)));
        }
        assertThat(pass(SYNC_MILLIS - Recorder.TICK / 2, first)).doesNotContain("link1 close");
        pass(Recorder.TICK / 2, first);
        assertThat(leader.lost)
                .extracting(LostLearner::why)
                .containsExactly(
                        "it answers, but has not logged transaction 0x200000004 for 5000 ms: its"
                                + " disk or its link may be too slow");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaderWithAFullQueueHandsOverIfItsDiskHangs(boolean hangs) {
        leader = new Recorder(3, STATE, options -> options.withFailover(100));
        leader.answers.logQueueFull = true;
        RecordedLink first = leader.establish(true);
        RecordedLink second = leader.join(2);
        leader.zab.propose(txn(2, 1));
        first.says(new Ack(z(2, 1)));
        second.says(new Ack(z(2, 1)));
        if (!hangs) {
            leader.zab.durable(z(2, 1));
        }
        // These followers have no leases, so the leader waits for syncLimit.
        assertThat(pass(SYNC_MILLIS + Recorder.TICK / 2, first, second).contains("probe 2"))
                .isEqualTo(hangs);
        leader.passStepwise(Recorder.TICK / 4);
        assertThat(leader.asked().contains("link2 " + new Prepare(2, 3))).isEqualTo(hangs);

        second.says(new Prepared(3));
        first.says(new Prepared(3));
        assertThat(leader.told().contains("disk too slow")).isEqualTo(hangs);
    }

    @Test
    void aLeaderThatLosesItsQuorumToAReconnectionOffersNothing() {
        leader.establish(true);
        leader.connect(1, 2, true);
        assertThat(leader.asked()).containsExactly("link1 close", "link2 close", "role LOOKING");
    }
}
