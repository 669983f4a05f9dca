package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.consensus.zab.Census;
import zabra.consensus.zab.LostLearner;
import zabra.consensus.zab.Role;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;
import zabra.peer.replica.Replica;
import zabra.peer.replica.ReplicaInsides;
import zabra.peer.replica.ZabAdapter;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.RequestRecord;
import zabra.protocol.txn.Txn;
import zabra.tree.TreeListener;
import zabra.tree.prepare.WriteRequest;
import zabra.tree.session.SessionReporter;

/** What a leader keeps of requests, and what it drops when its role or a learner's link ends. */
final class LeaderRequestsTest {
    private static final long FULL = 1L << 30;

    private final Members members = Members.three(MemberOptions.DEFAULT);
    private final Members.One leader = members.leader();
    private final Members.One follower = members.follower();
    private final Replica replica = leader.harness.peer.replica();
    private final ZabAdapter member = replica.member();
    private final FakeLink link = new FakeLink();

    private static RequestRecord creation(String path) {
        JuteWriter body = new JuteWriter();
        PeerHarness.createBody(path, "", 0).accept(body);
        return RequestRecord.copyOf(body.toByteArray());
    }

    private void forward(FakeLink from, long sessionId, OpCode op, List<Id> identities) {
        member.fromLearner(from, follower.sid, request(sessionId, op, identities));
    }

    private static QuorumMessage.Request request(long sessionId, OpCode op, List<Id> identities) {
        return new QuorumMessage.Request(sessionId, 1, op.code(), creation("/a"), identities);
    }

    private void lose(FakeLink lost, long sid) {
        member.learnerLost(lost, new LostLearner(sid, false, "closed", true, Census.NONE));
    }

    private void endRole(boolean holds) {
        if (holds) {
            member.hold();
        } else {
            member.left();
        }
    }

    private long forwardedBytes() {
        return leader.harness.used(MemoryKind.FORWARDED);
    }

    @Test
    void eachRefusedRequestOfALearnerBecomesATransaction() {
        forward(link, members.connect(follower).sessionId, OpCode.GET_DATA, List.of());
        assertThat(leader.harness.journal.latest.decoded().txn())
                .isEqualTo(Txn.Failed.of(ErrorCode.UNIMPLEMENTED));
        forward(link, members.connect(leader).sessionId, OpCode.CREATE, List.of());
        assertThat(leader.harness.journal.latest.decoded().txn())
                .isEqualTo(Txn.Failed.of(ErrorCode.SESSIONMOVED));
    }

    @Test
    void waitingRequestsAreChargedWithTheirIdentitiesUntilTheirOwnLearnerIsLost() {
        leader.harness.journal.queuedBytes = FULL;
        List<Id> large = List.of(new Id("digest", "x".repeat(10_000)));
        forward(new FakeLink(), 1, OpCode.CREATE, null);
        long small = forwardedBytes();
        forward(link, 1, OpCode.CREATE, large);
        assertThat(forwardedBytes()).isGreaterThan(10_000);
        lose(link, follower.sid);
        assertThat(forwardedBytes()).isPositive().isEqualTo(small);
        leader.harness.peer.budget().of(MemoryKind.FORWARDED).add(FULL);
        forward(link, 1, OpCode.CREATE, large);
        assertThat(leader.harness.limits).containsExactly(Limit.FORWARDED);
    }

    @Test
    void aLostLearnerWithoutAServerIdIsForgotten() {
        SessionReporter learner = ReplicaInsides.learner(replica, -1);
        lose(link, -1);
        assertThat(ReplicaInsides.learner(replica, -1)).isNotSameAs(learner);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noRequestAndNoSyncOfALearnerOutlivesTheRole(boolean holds) {
        long observer = 9;
        member.fromLearner(link, observer, request(1, OpCode.SYNC, List.of()));
        leader.harness.journal.queuedBytes = FULL;
        forward(link, 1, OpCode.CREATE, List.of());
        endRole(holds);
        assertThat(forwardedBytes()).isZero();
        member.reached(1);
        assertThat(link.sent).isEmpty();
    }

    @Test
    void aNewSessionWaitsWhileWritesDo() {
        leader.harness.journal.queuedBytes = FULL;
        PeerHarness.Client client = members.ask(leader, null, 30_000);
        assertThat(client.frames()).isEmpty();
        leader.harness.journal.queuedBytes = 0;
        members.settle();
        assertThat(client.frames()).hasSize(1);
    }

    @Test
    void aWriteAfterAMoveThatIsNotCommittedClosesTheOldConnection() {
        PeerHarness.Client old = members.connect(leader);
        leader.holdsDisk = follower.holdsDisk = true;
        members.connect(follower, old, 30_000);
        old.create(1, "/a", "");
        members.settle();
        assertThat(old.transport.aborted).isTrue();
    }

    @Test
    void onlyALeaderKeepsTheBodyOfAProposedWrite() {
        assertThat(proposed(leader.harness, members.connect(leader)).body()).isNotNull();
        PeerHarness single = new PeerHarness();
        assertThatIllegalStateException().isThrownBy(proposed(single, single.connect())::body);
    }

    private static ClientRequest proposed(PeerHarness server, PeerHarness.Client client) {
        long id = client.sessionId;
        ClientHandle connection = ReplicaInsides.connection(server.peer.replica(), id);
        ClientRequest write =
                new ClientRequest(
                        connection, id, 1, OpCode.CREATE, creation("/a"), List.of(), 0, 0);
        server.peer.replica().submit(write);
        server.run();
        return write;
    }

    private void loseCreation(String path) {
        ReplicaInsides.prepareAndLose(
                replica,
                new WriteRequest.Indirect(
                        1, null, 1, OpCode.CREATE, creation(path), List.of(), false));
    }

    @Test
    void aServerThatLeadsAgainDoesNotCountOnItsLostWrites() {
        PeerHarness.Client client = members.connect(leader);
        loseCreation("/a");
        member.hold();
        member.serve(leader.sid, 2);
        client.create(1, "/a", "");
        members.settle();
        assertThat(client.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void aServerThatStopsServingFreesTheMemoryOfItsLostWrites() {
        loseCreation("/a");
        member.left();
        leader.harness.pass(10);
        assertThat(leader.harness.used(MemoryKind.LOG)).isZero();
    }

    @Test
    void withoutALeaseNoClientIsHeldDuringAnElection() {
        PeerHarness.Client client = members.connect(leader);
        member.hold();
        member.role(Role.LOOKING);
        leader.harness.run();
        assertThat(client.transport.aborted).isTrue();
    }

    @Test
    void aNewLeaderDropsEphemeralsAndTimeoutsOfSessionsThatItsTreeLacks() {
        Members fresh = new Members(3, MemberOptions.DEFAULT);
        Txn orphan = new Txn.Create(OpCode.CREATE, "/e", null, Acl.OPEN, true, -1);
        for (long sid = 1; sid <= 3; sid++) {
            PeerHarness server = fresh.start(sid).harness;
            server.peer.tree().apply(new LoggedTxn(7, 0, 0, 0, orphan), TreeListener.NONE);
            server.peer.replica().sessions().tracker().add(8, 30_000, server.millis);
        }
        fresh.pass(1_000);
        Peer peer = fresh.leader().harness.peer;
        assertThat(peer.tree().ephemeralCount()).isZero();
        assertThat(peer.replica().sessions().tracker().count()).isZero();
    }
}
