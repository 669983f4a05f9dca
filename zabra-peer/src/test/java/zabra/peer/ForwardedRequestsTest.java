package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.limits.MemoryKind;
import zabra.protocol.Acl;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.tree.ZnodeView;

/** What a leader makes of the requests and the clients of its followers. */
final class ForwardedRequestsTest {
    private static final int CONTAINER = 4;
    private static final int TIMEOUT = 2 * Members.TICK;

    private final Members members = Members.three(MemberOptions.DEFAULT);
    private final Members.One leader = members.leader();
    private final Members.One follower = members.follower();

    /** The leader proposes nothing while its log is this far behind. */
    private void blockLeader(boolean blocked) {
        leader.harness.journal.queuedBytes = blocked ? Integer.MAX_VALUE : 0;
        members.settle();
    }

    @Test
    void aForwardedWriteHasOnlyTheRightsOfItsClient() {
        PeerHarness.Client client = members.connect(follower);
        client.request(
                1,
                OpCode.CREATE,
                out -> {
                    Acl.writeList(out.writeString("/a").writeBuffer(new byte[0]), Acl.READABLE);
                    out.writeInt(0);
                });
        client.setData(2, "/a", "x");
        members.settle();
        assertThat(client.errors()).containsExactly(ErrorCode.OK, ErrorCode.NOAUTH);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClientThatReturnsWhileWritesWaitKeepsItsSessionAndGetsItsTurn(boolean atLeader) {
        PeerHarness.Client first = members.connect(leader, null, TIMEOUT);
        members.pass(TIMEOUT - 10);
        blockLeader(true);
        PeerHarness.Client next = members.ask(atLeader ? leader : follower, first, TIMEOUT);
        members.pass(TIMEOUT - 10);
        assertThat(next.frames()).isEmpty();
        blockLeader(false);
        assertThat(ConnectResponse.read(next.frames().getFirst()).sessionId())
                .isEqualTo(first.sessionId);
    }

    @Test
    void aClientThatHasLeftAgainDoesNotTakeTheSession() {
        PeerHarness.Client owner = members.connect(leader);
        blockLeader(true);
        members.ask(leader, owner, 30_000).connection.onClosed();
        members.settle();
        blockLeader(false);
        owner.create(1, "/a", "");
        members.settle();
        assertThat(owner.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void aSessionThatExpiresWhileWritesWaitIsClosedAfterThem() {
        PeerHarness.Client client = members.connect(leader);
        blockLeader(true);
        client.create(1, "/a", "");
        members.settle();
        leader.harness.peer.replica().expireSession(client.sessionId);
        blockLeader(false);
        assertThat(leader.harness.peer.tree().find("/a", new ZnodeView())).isTrue();
        assertThat(leader.harness.peer.tree().sessions()).isEmpty();
    }

    @Test
    void theWaitingWritesOfALostFollowerAreDropped() {
        PeerHarness.Client client = members.connect(follower);
        blockLeader(true);
        client.create(1, "/a", "");
        members.settle();
        members.end(follower);
        assertThat(leader.harness.used(MemoryKind.FORWARDED)).isZero();
        blockLeader(false);
        assertThat(leader.harness.peer.tree().find("/a", new ZnodeView())).isFalse();
    }

    @Test
    void theLeaderDeletesAContainerThatAClientOfAFollowerHasEmptied() {
        PeerHarness.Client client = members.connect(follower);
        client.request(1, OpCode.CREATE_CONTAINER, PeerHarness.createBody("/c", "", CONTAINER));
        client.create(2, "/c/child", "");
        client.request(3, OpCode.DELETE, out -> out.writeString("/c/child").writeInt(-1));
        members.settle();
        assertThat(follower.harness.peer.tree().containersAfter("", 10)).containsExactly("/c");
        members.pass(60_000);
        assertThat(follower.harness.peer.tree().containersAfter("", 10)).isEmpty();
    }
}
