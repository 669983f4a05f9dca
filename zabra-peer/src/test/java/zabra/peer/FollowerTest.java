package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.peer.ScriptedLeader.STRANGER;
import static zabra.peer.ScriptedLeader.creation;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.consensus.zab.Role;
import zabra.consensus.zab.ZabState;
import zabra.peer.durable.DurableStep;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.replica.ReplicaOptions;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.NewLeader;
import zabra.protocol.quorum.QuorumMessage.Ping;
import zabra.protocol.quorum.QuorumMessage.PingReply;
import zabra.protocol.quorum.QuorumMessage.Revalidate;
import zabra.protocol.quorum.QuorumMessage.Revalidated;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.quorum.QuorumMessage.Sync;
import zabra.protocol.quorum.QuorumMessage.Trunc;
import zabra.protocol.quorum.QuorumMessage.UpToDate;
import zabra.protocol.quorum.SessionTouch;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.session.SessionPassword;

/** What a follower makes of its leader's transactions: whom it answers, and what clients see. */
final class FollowerTest {
    private final ScriptedLeader leader = new ScriptedLeader(PeerOptions.defaults(Members.TICK));
    private final PeerHarness follower = leader.follower;

    private PeerHarness.Client connect(boolean zabra) {
        leader.lead(1, zabra);
        return leader.connect();
    }

    private static void sync(PeerHarness.Client client, int xid) {
        client.request(xid, OpCode.SYNC, out -> out.writeString("/"));
    }

    /** The client of that session connects to the follower again. */
    private PeerHarness.Client returning(PeerHarness.Client owner) {
        PeerHarness.Client client = follower.new Client();
        client.connect(owner.sessionId, owner.password);
        leader.settle();
        return client;
    }

    /** The leader has said that it does not know the session of this client. */
    private PeerHarness.Client unknownToLeader() {
        PeerHarness.Client client = follower.new Client();
        client.connect(STRANGER, SessionPassword.of(STRANGER));
        leader.settle();
        leader.says(new Revalidated(STRANGER, false));
        return client;
    }

    private static void assertRefused(PeerHarness.Client client) {
        assertThat(client.frames())
                .singleElement()
                .matches(frame -> ConnectResponse.read(frame).isRefused());
    }

    /** A sync waits for the commits before it, so slow disks can make each one that slow. */
    @Test
    void aClientLearnsOfItsExpiryAfterASyncOfMoreThanATick() {
        leader.lead(1, false);
        PeerHarness.Client client = unknownToLeader();
        follower.pass(2 * Members.TICK);
        assertThat(client.frames()).isEmpty();
        leader.says(new Sync());
        assertRefused(client);
    }

    @Test
    void theNextLeaderDecidesOnARefusalThatWasNotConfirmed() {
        leader.lead(1, true);
        PeerHarness.Client client = unknownToLeader();
        leader.end();
        leader.received.clear();
        leader.lead(2, true);
        assertThat(leader.received).singleElement().isInstanceOf(Revalidate.class);
        leader.says(new Revalidated(STRANGER, false), new Sync());
        assertRefused(client);
    }

    @Test
    void aRefusalThatWasNotConfirmedEndsWithTheOtherConnections() {
        leader.lead(1, false);
        PeerHarness.Client client = unknownToLeader();
        leader.end();
        assertThat(client.transport.aborted).isTrue();
        assertThat(client.frames()).isEmpty();
    }

    @Test
    void atMostAThousandRefusalsWaitForTheLeader() {
        leader.lead(1, false);
        for (int i = 0; i < 1_000; i++) {
            unknownToLeader().connection.onClosed();
        }
        leader.received.clear();
        assertThat(unknownToLeader().transport.aborted).isTrue();
        assertThat(leader.received).singleElement().isInstanceOf(Revalidate.class);
        leader.says(new Sync());
        assertThat(unknownToLeader().transport.aborted).isFalse();
    }

    @Test
    void theLeaderLearnsOfTheLastRequestOfAClosedConnection() {
        PeerHarness.Client client = connect(true);
        leader.says(new Ping(leader.zxid));
        client.getData(1, "/", false);
        client.connection.onClosed();
        leader.says(new Ping(leader.zxid));
        assertThat(leader.link.last(PingReply.class).touches())
                .containsExactly(new SessionTouch(client.sessionId, 30_000));
    }

    @Test
    void aSyncIsAnsweredWhenAllThatWasCommittedBeforeIsApplied() {
        PeerHarness.Client client = connect(true);
        sync(client, 1);
        follower.auditBehind = true;
        follower.pass(10);
        leader.commit(STRANGER, 1, creation("/a"));
        leader.says(new Sync());
        assertThat(client.frames()).isEmpty();
        follower.auditBehind = false;
        follower.pass(10);
        assertThat(client.headers()).containsExactly(new ReplyHeader(1, leader.zxid, 0));
    }

    @Test
    void aClientWhoseWriteTheLeaderSkippedIsDisconnectedAndTheNextIsAnswered() {
        PeerHarness.Client skipped = connect(false);
        PeerHarness.Client next = leader.connect();
        skipped.create(1, "/a", "");
        next.create(1, "/b", "");
        leader.commit(next.sessionId, 1, creation("/b"));
        assertThat(skipped.transport.aborted).isTrue();
        assertThat(next.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void aWriteThatOvertakesTheAnswerToASyncWaitsForIt() {
        PeerHarness.Client client = connect(false);
        sync(client, 1);
        client.create(2, "/a", "");
        leader.commit(client.sessionId, 2, creation("/a"));
        assertThat(client.frames()).isEmpty();
        leader.says(new Sync());
        assertThat(client.xids()).containsExactly(1, 2);
    }

    @Test
    void theRefusalOfAMovedSessionDisconnectsItsClientAndNobodyElse() {
        PeerHarness.Client other = connect(false);
        PeerHarness.Client moved = leader.connect();
        other.create(1, "/a", "");
        moved.create(1, "/b", "");
        // It may be that of a connection to another server.
        leader.commit(moved.sessionId, 1, Txn.Failed.of(ErrorCode.SESSIONMOVED));
        leader.commit(other.sessionId, 1, Txn.Failed.of(ErrorCode.NODEEXISTS));
        assertThat(other.errors()).containsExactly(ErrorCode.NODEEXISTS);
        assertThat(moved.transport.closed).isFalse();

        leader.commit(moved.sessionId, 1, Txn.Failed.of(ErrorCode.SESSIONMOVED));
        assertThat(moved.transport.aborted).isTrue();
        assertThat(moved.frames()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterAMoveOrAWriteElsewhereTheOldConnectionOnlyReads(boolean zabra) {
        PeerHarness.Client old = connect(zabra);
        if (zabra) {
            leader.commit(old.sessionId, LoggedTxn.MOVE_CXID, new Txn.CreateSession(30_000));
        } else {
            leader.commit(old.sessionId, 9, creation("/new"));
        }
        old.getData(1, "/", false);
        sync(old, 2);
        leader.says(new Sync());
        assertThat(old.xids()).containsExactly(1, 2);

        leader.received.clear();
        old.create(3, "/old", "");
        leader.settle();
        assertThat(leader.received).isEmpty();
        assertThat(old.transport.aborted).isTrue();
    }

    @Test
    void aRefusedWriteElsewhereShowsNoMove() {
        PeerHarness.Client client = connect(false);
        leader.commit(client.sessionId, 9, Txn.Failed.of(ErrorCode.NONODE));
        client.create(1, "/a", "");
        leader.commit(client.sessionId, 1, creation("/a"));
        assertThat(client.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void aWriteThatWaitsWhenItsSessionMovesIsNotSentToTheNextLeader() {
        PeerHarness.Client old = connect(true);
        PeerHarness.Client other = leader.connect();
        other.create(1, "/other", "");
        old.create(1, "/old", "");
        leader.commit(old.sessionId, LoggedTxn.MOVE_CXID, new Txn.CreateSession(30_000));
        assertThat(old.transport.aborted).isTrue();

        leader.end();
        leader.received.clear();
        leader.lead(2, true);
        leader.commit(other.sessionId, 1, creation("/other"));
        assertThat(leader.received).hasSize(1);
        assertThat(other.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void underZooKeeperAReturningClientOwnsWhatFollowsItsSync() {
        PeerHarness.Client old = connect(false);
        PeerHarness.Client next = returning(old);
        assertThat(old.transport.aborted).isTrue();
        leader.says(new Revalidated(old.sessionId, true));
        next.frames();
        next.create(1, "/a", "");

        leader.commit(old.sessionId, 1, creation("/a"));
        leader.says(new Sync());
        assertThat(next.frames()).isEmpty();
        leader.commit(old.sessionId, 1, Txn.Failed.of(ErrorCode.NODEEXISTS));
        assertThat(next.errors()).containsExactly(ErrorCode.NODEEXISTS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConnectionWhoseMoveTheNextLeaderLacksIsClosed(boolean nextEpochHasWrites) {
        PeerHarness.Client next = returning(connect(true));
        PeerHarness.Client other = leader.connect();
        leader.says(
                new Revalidated(
                        ((Revalidate) leader.received.getFirst()).sessionId(),
                        true,
                        leader.zxid + 1,
                        false));
        next.frames();
        next.create(1, "/a", "");
        leader.end();

        leader.received.clear();
        leader.offer(2, true);
        leader.says(new Diff(leader.zxid));
        if (nextEpochHasWrites) {
            leader.zxid = Zxid.of(2, 0);
            leader.commit(STRANGER, 1, creation("/b"));
        }
        leader.establish(true);
        assertThat(next.transport.aborted).isTrue();
        assertThat(leader.received).isEmpty();
        assertThat(other.transport.closed).isFalse();
    }

    @Test
    void heldClientsSeeNothingThatMayStillBeRemoved() {
        PeerHarness.Client client = connect(true);
        sync(client, 1);
        client.create(2, "/a", "");
        leader.end();
        leader.offer(2, true);
        leader.says(new Diff(leader.zxid + 1));
        leader.commit(client.sessionId, 2, creation("/a"));
        assertThat(leader.followerHas("/a")).isFalse();

        leader.received.clear();
        leader.establish(true);
        assertThat(client.xids()).containsExactly(1, 2);
        assertThat(leader.received).isEmpty();
    }

    @Test
    void heldClientsAreDisconnectedBeforeAnUncommittedTransactionIsApplied() {
        PeerHarness.Client client = connect(true);
        leader.propose(STRANGER, 1, creation("/a"));
        leader.end();
        leader.offer(2, true);
        leader.says(new Diff(leader.zxid + 1));
        leader.propose(STRANGER, 2, creation("/b"));
        assertThat(leader.followerHas("/a")).isTrue();
        assertThat(client.transport.aborted).isTrue();
        assertThat(follower.warnings)
                .singleElement()
                .asString()
                .contains("needs uncommitted transactions");
    }

    @Test
    void aRemovedProposalIsNeverAppliedAndItsWriteIsSentAgain() {
        PeerHarness.Client client = connect(true);
        long kept = leader.zxid + 1;
        leader.propose(STRANGER, 1, creation("/kept"));
        client.create(1, "/a", "");
        leader.propose(client.sessionId, 1, creation("/a"));
        leader.end();

        leader.received.clear();
        leader.offer(2, true);
        leader.says(new Trunc(kept));
        leader.establish(true);
        follower.pass(10);
        assertThat(leader.steps).contains(new DurableStep.Truncate(kept, false, true));
        assertThat(leader.followerHas("/kept")).isTrue();
        assertThat(leader.followerHas("/a")).isFalse();
        assertThat(follower.used(MemoryKind.LOG)).isZero();
        assertThat(leader.received).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theTreeIsLoadedAgainOnlyIfItHasARemovedTransaction(boolean removed) {
        leader.offer(1, false);
        leader.says(new Diff(Zxid.of(1, 2)));
        leader.zxid = Zxid.of(1, 0);
        leader.commit(STRANGER, 1, creation("/a"));
        leader.commit(STRANGER, 2, creation("/b"));
        leader.end();

        long to = Zxid.of(1, removed ? 1 : 2);
        leader.offer(2, false);
        leader.says(new Trunc(to));
        assertThat(leader.steps).endsWith(new DurableStep.Truncate(to, removed, removed));
        assertThat(follower.peer.replica().lastZxid()).isEqualTo(to);
    }

    @Test
    void aSnapshotReplacesTheTreeTheSessionsAndTheProposals() {
        leader.lead(1, true);
        leader.propose(STRANGER, 1, creation("/proposed"));
        leader.end();
        leader.offer(2, true);
        leader.sendState(ScriptedLeader.state(Zxid.of(2, 5), new Txn.CreateSession(4_000)));
        leader.establish(true);
        leader.commit(STRANGER, 2, creation("/a"));
        follower.pass(10);
        assertThat(leader.followerHas("/proposed")).isFalse();
        assertThat(leader.followerHas("/a")).isTrue();
        assertThat(follower.used(MemoryKind.LOG)).isZero();
        assertThat(follower.peer.replica().sessions().tracker().get(STRANGER)).isNotNull();
    }

    @Test
    void aSnapshotOfAnotherHistoryIsRefused() {
        leader.lead(1, true);
        leader.commit(STRANGER, 1, creation("/a"));
        leader.end();
        leader.offer(2, true);
        leader.sendState(ScriptedLeader.state(Zxid.of(2, 1), creation("/b")));
        assertThat(leader.followerHas("/a")).isTrue();
        assertThat(leader.steps).noneMatch(DurableStep.Install.class::isInstance);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void digestsAreComparedAsSoonAsTheTreeCanMatchThem(boolean zabra) {
        leader.offer(1, zabra);
        leader.sendState(ScriptedLeader.state(Zxid.of(1, 5), creation("/a")));
        assertThat(((DurableStep.Install) leader.steps.getLast()).exact()).isEqualTo(zabra);
        leader.says(new NewLeader(1, null));
        for (int counter = 6; counter <= 7; counter++) {
            leader.propose(
                    new LoggedTxn(
                            STRANGER,
                            1,
                            Zxid.of(1, counter),
                            0,
                            creation("/b" + counter),
                            true,
                            1));
            leader.says(new Commit(leader.zxid), counter == 6 ? new UpToDate() : new Ping(0));
        }
        assertThat(follower.mismatches)
                .isEqualTo(zabra ? List.of(Zxid.of(1, 6), Zxid.of(1, 7)) : List.of(Zxid.of(1, 7)));
    }

    @Test
    void aTransactionThatWasMadeForAnotherTreeIsNotLogged() {
        connect(false);
        leader.end();
        leader.offer(2, false);
        long last = leader.zxid;
        leader.says(new Diff(last + 2));
        leader.commit(STRANGER, 1, Txn.Failed.of(ErrorCode.NONODE));
        leader.propose(new LoggedTxn(STRANGER, 2, last + 2, 0, creation("/a"), true, 1));
        assertThat(follower.peer.replica().member().zab().lookingBecause())
                .contains("does not fit the data");
    }

    @Test
    void aTreeIsUnloadedIfTwoDoNotFitAndLoadedAgainIfNoSnapshotComes() {
        MemoryLimits tiny = new MemoryLimits(64 << 20, 2, 64 << 20, 1_000, 0, 1_000);
        ScriptedLeader small = new ScriptedLeader(PeerOptions.defaults(Members.TICK).with(tiny));
        small.offer(1, false);
        small.sendState(ScriptedLeader.state(Zxid.of(1, 1), creation("/a")));
        small.establish(false);
        small.end();

        small.offer(2, false);
        small.says(new Snap(Zxid.of(2, 1)));
        assertThat(small.follower.peer.tree().isUnloaded()).isTrue();
        small.end();
        assertThat(small.steps).endsWith(new DurableStep.Reload(Zxid.of(1, 1)));
        assertThat(small.follower.peer.tree().isUnloaded()).isFalse();
        small.lead(2, false);
        assertThat(small.follower.peer.isServing()).isTrue();
    }

    @Test
    void theBudgetKnowsTheTreeTheSessionsAndTheProposals() {
        connect(true);
        follower.pass(10);
        long oneSession = follower.used(MemoryKind.SESSIONS);
        leader.connect();
        leader.propose(
                STRANGER, 1, new Txn.SetData(OpCode.SET_DATA, "/", Slice.of(new byte[50_000]), 1));
        follower.pass(10);
        assertThat(follower.used(MemoryKind.SESSIONS)).isPositive().isEqualTo(2 * oneSession);
        assertThat(follower.used(MemoryKind.LOG)).isBetween(50_000L, 51_000L);
        assertThat(follower.used(MemoryKind.WINDOW)).isLessThan(1_000);

        leader.says(new Commit(leader.zxid));
        follower.pass(10);
        assertThat(follower.used(MemoryKind.WINDOW)).isBetween(50_000L, 51_000L);
        assertThat(follower.used(MemoryKind.TREE)).isEqualTo(follower.peer.tree().heapBytes());
    }

    @Test
    void aServerWithoutDataStoresThatItMayVoteAndThenServes() {
        ScriptedLeader first =
                new ScriptedLeader(PeerOptions.defaults(Members.TICK), new ZabState(-1, 0, 0, 0));
        first.offer(1, false);
        first.sendState(ScriptedLeader.state(Zxid.of(1, 1), creation("/a")));
        first.establish(false);
        assertThat(first.steps).endsWith(new DurableStep.Admit());
        first.lead(1, false);
        assertThat(first.follower.peer.view().role()).isEqualTo(Role.FOLLOWING);
        assertThat(first.follower.peer.isServing()).isTrue();
    }

    @Test
    void noSnapshotHasTransactionsThatMayStillBeRemoved() {
        PeerOptions defaults = PeerOptions.defaults(Members.TICK);
        ScriptedLeader eager =
                new ScriptedLeader(
                        new PeerOptions(
                                ReplicaOptions.of(Members.TICK, 2),
                                defaults.requests(),
                                defaults.admission(),
                                defaults.throttle(),
                                defaults.memory(),
                                defaults.extensions()));
        eager.offer(1, false);
        eager.says(new Diff(Zxid.of(1, 3)));
        eager.zxid = Zxid.of(1, 0);
        for (int i = 1; i <= 3; i++) {
            eager.commit(STRANGER, i, creation("/a" + i));
        }
        assertThat(eager.followerHas("/a3")).isTrue();
        assertThat(eager.follower.saved).isEmpty();
        eager.establish(false);
        assertThat(eager.follower.saved).hasSize(1);
    }
}
