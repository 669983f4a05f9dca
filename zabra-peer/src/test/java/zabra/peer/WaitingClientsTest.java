package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.peer.ScriptedLeader.STRANGER;
import static zabra.peer.ScriptedLeader.creation;

import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.RequestLimits;
import zabra.peer.replica.Replica;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Diff;
import zabra.protocol.quorum.QuorumMessage.Revalidate;
import zabra.protocol.quorum.QuorumMessage.Revalidated;
import zabra.protocol.quorum.SessionTouch;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.session.SessionPassword;

/** The clients of a follower that wait for an answer of its leader, or for the next leader. */
final class WaitingClientsTest {
    private final ScriptedLeader leader = new ScriptedLeader(PeerOptions.defaults(Members.TICK));
    private final PeerHarness follower = leader.follower;
    private final Replica replica = follower.peer.replica();

    @BeforeEach
    void lead() {
        leader.lead(1, true);
    }

    /** A client sends its ConnectRequest. */
    private static PeerHarness.Client ask(ScriptedLeader at, long sessionId) {
        PeerHarness.Client client = at.follower.new Client();
        client.sessionId = sessionId;
        client.connect(sessionId, SessionPassword.of(sessionId));
        at.settle();
        return client;
    }

    /** A client that has returned. The next transaction is to record its move. */
    private PeerHarness.Client moving() {
        PeerHarness.Client client = ask(leader, leader.connect().sessionId);
        leader.says(new Revalidated(client.sessionId, true, leader.zxid + 1, false));
        return client;
    }

    private void changeLeader(long epoch) {
        leader.end();
        leader.received.clear();
        leader.lead(epoch, true);
    }

    /** The leader ends after this commit, which the follower only applies then. */
    private void commitAndEnd(long sessionId, int xid, Txn txn) {
        follower.auditBehind = true;
        follower.pass(10);
        leader.commit(sessionId, xid, txn);
        leader.end();
    }

    @Test
    void theNextLeaderIsAskedForNewAndReturningClients() {
        ask(leader, 0);
        ask(leader, STRANGER);
        changeLeader(2);
        assertThat(leader.received)
                .hasExactlyElementsOfTypes(QuorumMessage.Request.class, Revalidate.class);
    }

    @ParameterizedTest
    @CsvSource({"1, SYNC", "2, CREATE"})
    void onlyTheSameLeaderMayStillProposeAHeldWrite(long epoch, OpCode first) {
        leader.connect().create(1, "/a", "");
        changeLeader(epoch);
        assertThat(leader.received)
                .extracting(message -> ((QuorumMessage.Request) message).opCode())
                .containsExactly(first.code());
    }

    @Test
    void anIdleConnectionWhoseMoveIsLostIsClosed() {
        PeerHarness.Client client = moving();
        changeLeader(2);
        assertThat(client.transport.aborted).isTrue();
    }

    @Test
    void theWriteOfAClosedConnectionWhoseMoveIsLostIsDropped() {
        PeerHarness.Client client = moving();
        client.create(1, "/a", "");
        client.connection.onClosed();
        changeLeader(2);
        assertThat(leader.received).isEmpty();
    }

    @Test
    void aMoveThatIsAppliedAfterTheLeadersEndCounts() {
        PeerHarness.Client client = moving();
        commitAndEnd(client.sessionId, LoggedTxn.MOVE_CXID, new Txn.CreateSession(30_000));
        leader.lead(2, true);
        assertThat(client.transport.closed).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theWriteOfAnotherClientDoesNotAnswerAHeldSync(boolean writes) {
        PeerHarness.Client client = leader.connect();
        client.request(1, OpCode.SYNC, out -> out.writeString("/"));
        if (writes) {
            client.create(2, "/a", "");
        }
        commitAndEnd(STRANGER, 1, creation("/b"));
        assertThat(leader.followerHas("/b")).isTrue();
        assertThat(client.frames()).isEmpty();
    }

    @Test
    void allThatIsCommittedIsAppliedWhenHoldingBegins() {
        leader.propose(STRANGER, 1, creation("/a"));
        replica.member().deliver(leader.zxid);
        replica.member().hold();
        assertThat(leader.followerHas("/a")).isTrue();
    }

    @Test
    void allThatIsCommittedIsAppliedBeforeHoldingEnds() {
        follower.auditBehind = true;
        follower.pass(10);
        leader.end();
        leader.offer(2, true);
        leader.says(new Diff(Zxid.of(2, 1)));
        leader.zxid = Zxid.of(2, 0);
        leader.commit(STRANGER, 1, creation("/a"));
        assertThat(follower.peer.isHolding()).isTrue();
        leader.establish(true);
        assertThat(leader.followerHas("/a")).isTrue();
    }

    @Test
    void aClientThatMustLogInIsReportedAndWaitsForTheLeaderIfItsSessionIsUnknown() {
        PeerOptions defaults = PeerOptions.defaults(Members.TICK);
        ScriptedLeader strict =
                new ScriptedLeader(
                        new PeerOptions(
                                defaults.replica(),
                                new RequestLimits(0xfffff, 1_000, 100_000, -1, Set.of("sasl")),
                                defaults.admission(),
                                defaults.throttle(),
                                defaults.memory(),
                                defaults.extensions()));
        strict.lead(1, false);
        strict.commit(STRANGER, 0, new Txn.CreateSession(4_000));
        ask(strict, STRANGER);
        assertThat(strict.follower.peer.replica().member().takeTouches(false))
                .containsExactly(new SessionTouch(STRANGER, 4_000));
        PeerHarness.Client unknown = ask(strict, STRANGER + 1);
        strict.follower.pass(3 * Members.TICK);
        assertThat(unknown.transport.closed).isFalse();
        assertThat(strict.follower.peer.replica().member().takeTouches(false))
                .extracting(SessionTouch::sessionId)
                .containsExactly(STRANGER + 1);
        for (int i = 0; i < 10; i++) {
            strict.follower.pass(Members.TICK / 2);
        }
        assertThat(unknown.transport.aborted).as("the link was silent for syncLimit").isTrue();
    }

    @Test
    void noSessionIsOpenedWhileSessionsFillTheirMemory() {
        follower.peer.budget().of(MemoryKind.SESSIONS).add(1L << 40);
        assertThat(ask(leader, 0).transport.aborted).isTrue();
        assertThat(follower.limits).containsExactly(Limit.SESSIONS);
        assertThat(ask(leader, STRANGER).transport.closed).isFalse();
    }

    @Test
    void aLaterWriteAnswersAHeldSyncAlsoIfItsClientHasLeft() {
        PeerHarness.Client client = leader.connect();
        PeerHarness.Client writer = leader.connect();
        client.request(1, OpCode.SYNC, out -> out.writeString("/"));
        writer.create(1, "/a", "");
        writer.connection.onClosed();
        commitAndEnd(writer.sessionId, 1, creation("/a"));
        assertThat(client.xids()).containsExactly(1);
        leader.received.clear();
        leader.lead(2, true);
        assertThat(leader.received).isEmpty();
    }

    @Test
    void aHeldWriteBehindALostOneIsNotSubmittedAgainAlsoIfItsClientHasLeft() {
        PeerHarness.Client first = leader.connect();
        PeerHarness.Client second = leader.connect();
        first.create(1, "/a", "");
        second.create(1, "/b", "");
        second.connection.onClosed();
        commitAndEnd(second.sessionId, 1, creation("/b"));
        assertThat(first.transport.aborted).isTrue();
        leader.received.clear();
        leader.lead(2, true);
        assertThat(leader.received).isEmpty();
    }

    @Test
    void aWriteThatIsRefusedAsMovedAnswersTheHeldSyncBeforeIt() {
        PeerHarness.Client client = leader.connect();
        PeerHarness.Client writer = leader.connect();
        changeLeader(2);
        client.request(1, OpCode.SYNC, out -> out.writeString("/"));
        writer.create(1, "/a", "");
        commitAndEnd(writer.sessionId, 1, new Txn.Failed(ErrorCode.SESSIONMOVED.code()));
        assertThat(client.errors()).containsExactly(ErrorCode.OK);
        assertThat(writer.transport.aborted).isTrue();
    }

    @Test
    void theFirstTransactionOfANewEpochIsAppliedBeforeHoldingEnds() {
        leader.end();
        LoggedTxn first = new LoggedTxn(STRANGER, 1, Zxid.of(2, 1), 0, creation("/a"));
        replica.member().append(leader.proposal(first));
        replica.member().deliver(first.zxid());
        assertThat(follower.peer.isHolding()).isTrue();
        replica.member().serve(3, 2);
        assertThat(leader.followerHas("/a")).isTrue();
    }
}
