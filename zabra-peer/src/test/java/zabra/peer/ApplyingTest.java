package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.peer.ScriptedLeader.STRANGER;
import static zabra.peer.ScriptedLeader.creation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import zabra.peer.connection.ClientConnection;
import zabra.peer.connection.Lane;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.replica.Replica;
import zabra.peer.tenant.LimitText;
import zabra.peer.tenant.TenantLimits;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.Slice;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.txn.Txn;

/** How much a server applies at a time, and what follows the tree. */
final class ApplyingTest {
    private static final MemoryLimits SMALL =
            new MemoryLimits(64 << 20, 1 << 20, 64 << 20, 1_000, 0, 1_000);

    private final PeerHarness server = new PeerHarness(SMALL);
    private final PeerHarness.Client client = server.connect();

    /** The replica runs one turn, in which all that was asked for becomes durable. */
    private void commitInOneTurn() {
        server.run();
        server.peer.replica().durable(server.journal.last());
        server.peer.replica().work();
    }

    @Test
    void smallWritesAndTheReadsBetweenThemShareOneBatch() {
        Set<Long> published = new TreeSet<>();
        server.audit = _ -> published.add(server.peer.replica().lastZxid());
        for (int i = 0; i < 3; i++) {
            client.create(1, "/a" + i, "");
            client.getData(2, "/a" + i, false);
        }
        commitInOneTurn();
        assertThat(published).containsExactly(1L);
        assertThat(server.peer.replica().lastZxid()).isEqualTo(4);
        server.pass(10);
        assertThat(server.used(MemoryKind.LOG)).isZero();
    }

    @Test
    void afterALargeWriteTheReplicaChecksWhetherItMustWait() {
        server.audit = _ -> server.auditBehind = true;
        client.create(1, "/a", "x".repeat(20_000));
        client.create(2, "/b", "");
        commitInOneTurn();
        assertThat(server.journal.last()).isEqualTo(3);
        assertThat(server.peer.replica().lastZxid()).isEqualTo(2);
    }

    @Test
    void allLanesHaveTheirEventsBeforeTheFirstIsWoken() {
        List<Runnable> onWakeUp = new ArrayList<>();
        Lane first = server.peer.newLane(() -> onWakeUp.forEach(Runnable::run));
        Lane second = server.peer.newLane(() -> {});
        FakeTransport socket = new FakeTransport();
        ClientConnection writer = connect(first, new FakeTransport());
        ClientConnection watcher = connect(second, socket);
        byte[] exists =
                PeerHarness.frame(
                        1, OpCode.EXISTS, out -> out.writeString("/a").writeBoolean(true));
        send(second, watcher, exists);
        send(
                first,
                writer,
                PeerHarness.frame(1, OpCode.CREATE, PeerHarness.createBody("/a", "", 0)));
        socket.frames();
        onWakeUp.add(() -> send(second, watcher, exists));
        commitInOneTurn();
        assertThat(socket.frames())
                .extracting(frame -> ReplyHeader.read(frame).xid())
                .containsExactly(ReplyHeader.NOTIFICATION_XID, 1);
    }

    private ClientConnection connect(Lane lane, FakeTransport socket) {
        ClientConnection connection = new ClientConnection(lane, socket);
        send(lane, connection, PeerHarness.connectFrame());
        server.sync();
        lane.onWakeUp();
        return connection;
    }

    private static void send(Lane lane, ClientConnection connection, byte[] frame) {
        connection.onBytes(frame, 0, frame.length);
        lane.flush();
    }

    @Test
    void aNewConnectionReadsTheWritesOfTheOldOne() {
        client.create(1, "/a", "");
        PeerHarness.Client next = server.new Client();
        next.connect(client.sessionId, client.password);
        server.run();
        next.frames();
        next.getData(1, "/a", false);
        server.sync();
        assertThat(next.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void theRequestOfAClosedConnectionFreesItsMemory() {
        server.new Client().connect(client.sessionId, client.password);
        client.create(1, "/a", "x".repeat(100_000));
        server.pass(10);
        assertThat(server.used(MemoryKind.REQUESTS)).isLessThan(100_000);
    }

    /** A follower that has logged more than one batch of transactions, and none is committed. */
    private static ScriptedLeader manyProposals() {
        ScriptedLeader leader = new ScriptedLeader(PeerOptions.defaults(Members.TICK));
        leader.lead(1, true);
        for (int i = 0; i < 300; i++) {
            leader.propose(STRANGER, i, creation("/a" + i));
        }
        return leader;
    }

    @Test
    void oneTurnAppliesSeveralBatches() {
        ScriptedLeader leader = manyProposals();
        Replica replica = leader.follower.peer.replica();
        replica.member().deliver(leader.zxid);
        replica.work();
        assertThat(replica.lastZxid()).isEqualTo(leader.zxid);
        assertThat(replica.digests().all()).containsOnlyKeys(Zxid.of(1, 128), Zxid.of(1, 256));
    }

    @Test
    void consensusCanHaveAllAppliedAlthoughTheTimeOfTheTurnIsUp() {
        ScriptedLeader leader = manyProposals();
        Replica replica = leader.follower.peer.replica();
        replica.member().deliver(leader.zxid);
        leader.follower.millisPerReading = 6;
        replica.work();
        assertThat(replica.lastZxid()).isLessThan(Zxid.of(1, 40));
        replica.member().applyDelivered();
        assertThat(replica.lastZxid()).isEqualTo(leader.zxid);
    }

    @Test
    void theLimitsOfASnapshotAreInForceAtOnceAndDoNotKeepAnUnloadedTree() {
        MemoryLimits tiny = new MemoryLimits(64 << 20, 2, 64 << 20, 1_000, 0, 1_000);
        ScriptedLeader leader = new ScriptedLeader(PeerOptions.defaults(Members.TICK).with(tiny));
        Peer peer = leader.follower.peer;
        Slice text = Slice.of("l path=/a requests=10".getBytes(StandardCharsets.UTF_8));
        Txn limit = new Txn.Create(OpCode.CREATE, LimitText.PATH, text, Acl.OPEN, false, -1);
        long withoutTree = ReachableArrays.totalLength(new TenantLimits());
        leader.offer(1, false);
        leader.sendState(ScriptedLeader.state(Zxid.of(1, 1), limit));
        assertThat(peer.limits().current().limits()).hasSize(1);
        assertThat(ReachableArrays.totalLength(peer.limits())).isGreaterThan(withoutTree);

        leader.establish(false);
        leader.end();
        leader.offer(2, false);
        leader.says(new Snap(Zxid.of(2, 1)));
        assertThat(peer.tree().isUnloaded()).isTrue();
        assertThat(ReachableArrays.totalLength(peer.limits())).isEqualTo(withoutTree);
    }
}
