package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.MemberOptions;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;

/** What becomes of clients under the fast failover when the leader ends, or falls silent. */
final class LostLeaderTest {
    private static final int SEQUENTIAL = 2;
    private static final int TIMEOUT = 6_000;

    private final Members members = new Members(3, MemberOptions.DEFAULT);
    private Members.One leader;
    private Members.One follower;
    private Members.One other;

    @BeforeEach
    void start() {
        members.zabOptions = options -> options.withFailover(500);
        leader = members.startAll().leader();
        follower = members.followers().get(0);
        other = members.followers().get(1);
    }

    @Test
    void aClientStaysAndEachOfItsWritesIsExecutedOnce() {
        PeerHarness.Client client = members.connect(follower);
        int znodes = follower.harness.peer.tree().znodeCount();
        follower.holdsDisk = other.holdsDisk = true;
        client.request(1, OpCode.CREATE, PeerHarness.createBody("/proposed", "", SEQUENTIAL));
        members.settle();
        follower.sendsSlowly();
        client.request(2, OpCode.SYNC, out -> out.writeString("/"));
        client.request(3, OpCode.CREATE, PeerHarness.createBody("/lost", "", SEQUENTIAL));
        members.end(leader);
        follower.holdsDisk = other.holdsDisk = false;
        follower.arrives();
        members.pass(500);

        assertThat(client.xids()).containsExactly(1, 2, 3);
        assertThat(follower.harness.peer.tree().znodeCount()).isEqualTo(znodes + 2);
        client.request(4, OpCode.SYNC, out -> out.writeString("/"));
        members.settle();
        assertThat(client.xids()).containsExactly(4);
    }

    @Test
    void aConnectionWhoseMoveWasLostWithTheLeaderIsClosed() {
        PeerHarness.Client old = members.connect(follower);
        PeerHarness.Client bystander = members.connect(leader);
        leader.sendsSlowly();
        PeerHarness.Client moved = members.connect(leader, old, 30_000);
        moved.create(1, "/a", "");
        members.pass(1_000);
        leader.arrives();
        members.pass(3_000);

        assertThat(members.leader()).isNotSameAs(leader);
        assertThat(moved.transport.aborted).isTrue();
        assertThat(moved.frames()).isEmpty();
        old.create(1, "/a", "");
        members.settle();
        assertThat(old.errors()).containsExactly(ErrorCode.OK);
        assertThat(bystander.transport.aborted).as("it needed a snapshot").isTrue();
    }

    @Test
    void withoutANewLeaderClientsAreDisconnectedAfterAnElectionsTime() {
        PeerHarness.Client client = members.connect(follower);
        members.end(other);
        members.end(leader);
        client.create(1, "/a", "");
        members.pass(Members.TICK - 10);
        assertThat(follower.harness.peer.isHolding()).isTrue();
        members.pass(10);
        assertThat(client.transport.aborted).isTrue();
        assertThat(follower.harness.warnings)
                .containsExactly("disconnected: no leader for 2000 ms");
    }

    @Test
    void afterASilentLeaderTheyAreHeldUntilSyncLimit() {
        members.connect(follower);
        leader.sendsSlowly();
        follower.holdsDisk = other.holdsDisk = true;
        members.pass(4 * Members.TICK);
        assertThat(follower.harness.peer.isHolding()).isTrue();
        members.pass(2 * Members.TICK);
        assertThat(follower.harness.peer.isServing()).isFalse();
    }

    @Test
    void aServerWithoutALeaseDisconnectsClientsBeforeTheirSessionsCanExpire() {
        PeerHarness.Client client = members.connect(follower, null, TIMEOUT);
        PeerHarness.Client patient = members.connect(follower);
        members.pass(1_000);
        follower.sendsSlowly();
        members.pass(TIMEOUT / 3 - 200);
        assertThat(follower.harness.warnings).isEmpty();
        members.pass(TIMEOUT / 3);
        assertThat(follower.harness.warnings).containsOnly("no lease for " + TIMEOUT);
        assertThat(client.transport.closed).isFalse();
        members.pass(400);
        assertThat(client.transport.aborted).isTrue();
        assertThat(patient.transport.closed).isFalse();
    }

    @Test
    void aFollowerThatRejoinsTheSameLeaderDoesNotRepeatAWrite() {
        PeerHarness.Client client = members.connect(follower);
        follower.holdsDisk = other.holdsDisk = true;
        int znodes = follower.harness.peer.tree().znodeCount();
        client.request(1, OpCode.CREATE, PeerHarness.createBody("/a", "", SEQUENTIAL));
        members.settle();
        follower.harness.peer.replica().member().zab().abandonRole("a broken link");
        follower.holdsDisk = other.holdsDisk = false;
        members.pass(500);

        client.request(2, OpCode.CREATE, PeerHarness.createBody("/a", "", SEQUENTIAL));
        members.settle();
        assertThat(client.xids()).containsExactly(1, 2);
        assertThat(follower.harness.peer.tree().znodeCount()).isEqualTo(znodes + 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {4_000, 30_000})
    void aLeaderWhoseDiskHangsKeepsItsRoleAndItsClients(int timeout) {
        PeerHarness.Client client = members.connect(leader, null, timeout);
        leader.holdsDisk = true;
        client.create(1, "/a", "");
        for (int millis = 0; millis < 20_000; millis += 100) {
            members.pass(100);
            client.request(-2, OpCode.PING, _ -> {});
        }
        assertThat(leader.harness.warnings).isEmpty();
        assertThat(leader.harness.peer.isHolding()).isFalse();
        assertThat(client.connection.isOpen()).isTrue();
    }

    @Test
    void aLeaderWhoseLogIsFullHandsOverAlsoIfItsClientsMayGiveUp() {
        PeerHarness.Client client = members.connect(leader, null, 4_000);
        leader.holdsDisk = true;
        client.create(1, "/a", "");
        members.settle();
        leader.harness.journal.queuedBytes = 1L << 40;
        members.pass(1_200);
        assertThat(leader.harness.warnings).containsExactly("disk too slow");
    }
}
