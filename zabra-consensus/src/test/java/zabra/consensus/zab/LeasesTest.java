package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.consensus.zab.Recorder.voters;
import static zabra.consensus.zab.Recorder.z;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Recorder.RecordedLink;
import zabra.protocol.OpCode;
import zabra.protocol.quorum.LeaderPreference;
import zabra.protocol.quorum.LearnerInfo;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.QuorumMessage.Ack;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;
import zabra.protocol.quorum.QuorumMessage.Heartbeats;
import zabra.protocol.quorum.QuorumMessage.Lease;
import zabra.protocol.quorum.QuorumMessage.PingReply;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.quorum.SessionTouch;
import zabra.protocol.txn.Txn;

/** The leases that a leader, server 3 of the voters 1, 2, 3, gives itself and its learners. */
final class LeasesTest {
    private static final int HEARTBEAT = 200;
    private static final PingReply REPLY = new PingReply(z(2, 0), List.of());

    private Recorder leader;
    private RecordedLink first;
    private long newLeaderSent;

    private RecordedLink connect(long sid, boolean heartbeats) {
        return leader.connect(
                sid, 1, LearnerInfo.ofZabra(sid, 0, heartbeats, LeaderPreference.NORMAL));
    }

    /** The follower's disk takes 70 ms. */
    @BeforeEach
    void establish() {
        establish(1_000);
    }

    private void establish(int failoverMillis) {
        leader =
                new Recorder(
                        3,
                        new ZabState(z(1, 2), z(1, 2), 1, 1),
                        options -> options.withFailover(failoverMillis));
        leader.lead(z(1, 2), 1);
        first = connect(1, true);
        leader.zab.onAcceptedEpochStored(2);
        first.says(new AckEpoch(z(1, 2), 1));
        newLeaderSent = leader.now();
        leader.zab.onCurrentEpochStored(2);
        leader.passStepwise(70);
        leader.forget();
        first.says(new Ack(z(2, 0)));
    }

    private RecordedLink join(long sid, boolean heartbeats) {
        RecordedLink link = connect(sid, heartbeats);
        link.says(new AckEpoch(z(1, 2), 1));
        leader.asked();
        link.says(new Ack(z(2, 0)));
        return link;
    }

    @Test
    void theFirstCountsFromBeforeNewLeaderWasSent() {
        assertThat(leader.lease).isEqualTo(newLeaderSent);
        assertThat(leader.told()).isEmpty();
        assertThat(leader.asked())
                .containsExactly(
                        "serve 3 in 2",
                        "link1 " + new Heartbeats(HEARTBEAT),
                        "link1 UPTODATE",
                        "link1 PING 0x200000000");
    }

    @Test
    void aLeaseCountsFromThePingAndNotFromItsAnswer() {
        long pinged = leader.now();
        leader.passStepwise(HEARTBEAT + 30);
        leader.asked();
        assertThat(leader.lease).isEqualTo(newLeaderSent);

        first.says(REPLY);
        assertThat(leader.lease).isEqualTo(pinged);
        first.says(REPLY);
        assertThat(leader.lease).isEqualTo(pinged + HEARTBEAT);
        assertThat(leader.asked())
                .containsExactly("link1 " + new Lease(HEARTBEAT + 30), "link1 " + new Lease(30));
    }

    @Test
    void aLeaseWaitsForTheNextPingWhileTheLastOneIsYoung() {
        establish(500);
        first.says(REPLY);
        assertThat(leader.asked()).endsWith("link1 " + new Lease(0));
        leader.passStepwise(100);
        for (int round = 0; round < 3; round++) {
            leader.passStepwise(30);
            leader.asked();
            first.says(REPLY);
            assertThat(leader.asked()).isEmpty();
            leader.passStepwise(70);
            // The age is that at the arrival of the reply.
            assertThat(leader.asked())
                    .containsExactly("link1 " + new Lease(30), "link1 PING 0x200000000");
        }
    }

    @Test
    void afterALateReplyTheLeaseDoesNotWait() {
        establish(500);
        first.says(REPLY);
        leader.passStepwise(200);
        leader.asked();
        first.says(REPLY);
        assertThat(leader.asked()).containsExactly("link1 " + new Lease(100));
    }

    @Test
    void aLateReplyProvesOnlyTheTimeOfItsPing() {
        long pinged = leader.now();
        leader.passStepwise(3 * HEARTBEAT);
        first.says(REPLY);
        assertThat(leader.reportAskedMillis).isEqualTo(pinged);

        leader.zab.onLeaseMessage(1, new LeaseMessage.Reply(2, 4, List.of()));
        long newer = leader.reportAskedMillis;
        assertThat(newer).isStrictlyBetween(pinged, leader.now());
        first.says(REPLY);
        assertThat(leader.reportAskedMillis).isEqualTo(newer);
    }

    /** Here the shortest session has a lease of little more than three heartbeats. */
    @Test
    void aShortLeaseDoesNotWait() {
        first.says(REPLY);
        leader.passStepwise(HEARTBEAT);
        leader.asked();
        first.says(REPLY);
        assertThat(leader.asked()).containsExactly("link1 " + new Lease(0));
    }

    @Test
    void theAnswerOfAnObserverRenewsNothing() {
        RecordedLink observer = join(4, true);
        leader.asked();
        observer.says(new PingReply(z(2, 0), List.of(new SessionTouch(7, 1_000))));
        assertThat(leader.lease).isEqualTo(newLeaderSent);
        assertThat(leader.asked()).containsExactly("touched 1", "link2 " + new Lease(70));
    }

    @Test
    void aPingThatTheLinkDelaysIsRepeatedOnTheElectionConnection() {
        first.says(REPLY);
        leader.passStepwise(HEARTBEAT);
        assertThat(leader.leaseMessages).isEmpty();
        leader.passStepwise(HEARTBEAT);
        long pinged = leader.now();
        LeaseMessage ping = new LeaseMessage.Ping(2, 4);
        assertThat(leader.leaseMessages).containsExactly("1 " + ping);

        leader.passStepwise(30);
        leader.zab.onLeaseMessage(1, new LeaseMessage.Reply(2, 4, List.of()));
        assertThat(leader.lease).isEqualTo(pinged);
        assertThat(leader.leaseMessages).endsWith("1 " + new LeaseMessage.Lease(2, 4, 30));
    }

    @Test
    void aReplyOfAnotherEpochOrServerOrOfNoPingRenewsNothing() {
        leader.passStepwise(2 * HEARTBEAT);
        leader.zab.onLeaseMessage(1, new LeaseMessage.Reply(1, 3, List.of()));
        leader.zab.onLeaseMessage(2, new LeaseMessage.Reply(2, 3, List.of()));
        leader.zab.onLeaseMessage(1, new LeaseMessage.Reply(2, 99, List.of()));
        leader.zab.onLeaseMessage(
                1, new LeaseMessage.Reply(2, LeaseMessage.Reply.MORE_FOLLOWS, List.of()));
        assertThat(leader.lease).isEqualTo(newLeaderSent);
    }

    @Test
    void pingsComeWithEachHeartbeat() {
        leader.asked();
        leader.passStepwise(HEARTBEAT - 1);
        assertThat(leader.asked()).isEmpty();
        leader.passStepwise(1);
        assertThat(leader.asked()).containsExactly("link1 PING 0x200000000");
    }

    @Test
    void heartbeatsDoNotWaitAfterAPause() {
        leader.pass(3_000);
        assertThat(leader.zab.nextMillis()).isEqualTo(leader.now() + HEARTBEAT);
    }

    @Test
    void aLearnerWithoutLeasesSwitchesThemOffBeforeItServesAndUntilItLeaves() {
        RecordedLink older = join(2, false);
        assertThat(leader.asked()).containsExactly("link1 " + new Heartbeats(0), "link2 UPTODATE");
        assertThat(leader.lease).isEqualTo(EnsembleEffects.NO_LEASE_NEEDED);
        assertThat(leader.zab.failoverTimeoutMillis()).isZero();

        leader.zab.onClosed(older);
        leader.passStepwise(HEARTBEAT);
        assertThat(leader.asked()).startsWith("link1 " + new Heartbeats(HEARTBEAT));
        assertThat(leader.lease).isEqualTo(newLeaderSent);
        assertThat(leader.zab.failoverTimeoutMillis()).isEqualTo(1_000);
    }

    @Test
    void theOnlyVoterNeedsNoLease() {
        Membership alone = Membership.majority(0, List.of(Ensemble.member(3, "participant")));
        Recorder only =
                new Recorder(
                        3,
                        new ZabState(z(1, 2), z(1, 2), 1, 1),
                        _ -> ZabOptions.of(3, alone, Recorder.TICK, 10, 5).withFailover(1_000));
        only.zab.start();
        only.pass(0);
        only.zab.onAcceptedEpochStored(2);
        only.zab.onCurrentEpochStored(2);
        assertThat(only.lease).isEqualTo(EnsembleEffects.NO_LEASE_NEEDED);
        only.pass(1);
        only.asked();
        only.zab.barrier(7);
        assertThat(only.asked()).containsExactly("reached 7");
    }

    @Test
    void aLearnerGetsTheChecksumOfTheLastTransactionThatBothHave() {
        Proposal common = Recorder.logged(z(2, 1), new Txn.Delete(OpCode.DELETE, "/a"));
        leader.zab.propose(common);
        leader.zab.durable(z(2, 1));
        first.says(new Ack(z(2, 1)));
        RecordedLink second = connect(2, true);
        leader.forget();
        second.says(new AckEpoch(z(2, 1), 1));
        assertThat(leader.asked())
                .containsExactly(
                        "link2 DIFF 0x200000001",
                        "link2 " + Recorder.checksum(common),
                        "link2 NEWLEADER 2");
        assertThat(leader.told()).containsExactly("history sent");
    }

    @Test
    void theShortestLeaseFitsIntoTheShortestSession() {
        assertThat(new ZabOptions.Timing(2_000, 10, 5, 200, 500).leaseMinMillis()).isEqualTo(500);
        assertThat(new ZabOptions.Timing(300, 10, 5, 200, 500).leaseMinMillis()).isEqualTo(200);
    }

    @Test
    void aLeaderThatOutweighsAllOthersRenewsItsOwnLease() {
        Membership weighted =
                Membership.parse(
                        voters(0, 1, 2, 3).lines() + "\ngroup.1=1:2:3\nweight.3=3\nversion=0");
        Recorder heavy =
                new Recorder(
                        3,
                        new ZabState(z(1, 2), z(1, 2), 1, 1),
                        _ -> ZabOptions.of(3, weighted, Recorder.TICK, 10, 5).withFailover(1_000));
        heavy.lead(z(1, 2), 1);
        heavy.zab.onAcceptedEpochStored(2);
        heavy.zab.onCurrentEpochStored(2);
        heavy.passStepwise(10 * HEARTBEAT);
        assertThat(heavy.lease).isEqualTo(heavy.now());
    }
}
