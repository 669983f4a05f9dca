package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.connection.SlowClients;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.limits.Account;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.RequestLimits;
import zabra.peer.limits.Wait;
import zabra.peer.replica.ReplicaMemory;
import zabra.protocol.Acl;
import zabra.protocol.ConnectResponse;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.OpCode;

/** Requests, transactions and the tree stay within the memory budget. */
@Tag("slow")
@Tag("mutation")
final class WriteMemoryTest {
    private final PeerHarness harness = new PeerHarness(MemoryLimits.ofHeap(32L << 20));
    private final PeerHarness.Client writer = harness.connect();
    private final PeerHarness.Client neighbour = harness.connect();

    private void assertThatTheNeighbourReads() {
        neighbour.getData(1, "/", true);
        assertThat(neighbour.errors()).containsExactly(ErrorCode.OK);
    }

    private ErrorCode answer() {
        harness.pass(2);
        return writer.errors().getLast();
    }

    /** Returns the number of znodes that fit. */
    private int fill(int size) {
        for (int count = 0; ; count++) {
            assertThat((long) count * size).isLessThan(16L << 20);
            writer.create(1, "/n" + count, "x".repeat(size));
            if (answer() == ErrorCode.SYSTEMERROR) {
                return count;
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 100_000, 600_000})
    void deletingSomeZnodesLiftsTheRefusal(int size) {
        int count = fill(size);
        for (int i = 0; i < count; i += 3) {
            String path = "/n" + i;
            writer.request(2, OpCode.DELETE, out -> out.writeString(path).writeInt(-1));
        }
        for (int i = 0; i < 100; i++) {
            harness.pass(2);
        }
        writer.create(3, "/again", "");
        assertThat(answer()).isEqualTo(ErrorCode.OK);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFullServerOpensSessionsAndServesAllThatDoesNotGrow(boolean byItsHeap) {
        writer.create(1, "/old", "1");
        if (byItsHeap) {
            harness.pass(2);
            harness.peer.replica().setHeapFull(true);
        } else {
            fill(100_000);
        }
        PeerHarness.Client late = harness.connect();
        late.create(1, "/new", "");
        late.setData(2, "/old", "2");
        late.getData(3, "/old", true);
        harness.pass(2);
        assertThat(late.errors())
                .containsExactly(ErrorCode.SYSTEMERROR, ErrorCode.OK, ErrorCode.OK);
        late.request(4, OpCode.DELETE, out -> out.writeString("/old").writeInt(-1));
        harness.pass(2);
        assertThat(late.xids()).containsExactly(-1, 4);
    }

    @Test
    void aFullServerRefusesNewAclsButNotKnownOnes() {
        fill(600_000);
        for (List<Acl> acl :
                List.of(List.of(new Acl(Acl.ALL, new Id("ip", "10.0.0.1"))), Acl.OPEN)) {
            writer.request(
                    2,
                    OpCode.SET_ACL,
                    out -> {
                        Acl.writeList(out.writeString("/n0"), acl);
                        out.writeInt(-1);
                    });
        }
        harness.pass(2);
        assertThat(writer.errors()).containsExactly(ErrorCode.SYSTEMERROR, ErrorCode.OK);
    }

    @Test
    void aLongRequestNeedsFreeMemoryForItsCopies() {
        PeerOptions usual = PeerOptions.defaults(2000);
        PeerHarness large =
                new PeerHarness(
                        new PeerOptions(
                                usual.replica(),
                                new RequestLimits(16 << 20, 1_000, 100_000, -1, Set.of()),
                                usual.admission(),
                                usual.throttle(),
                                MemoryLimits.ofHeap(96L << 20),
                                usual.extensions()));
        PeerHarness.Client client = large.connect();
        client.create(1, "/fits", "x".repeat(1_500_000));
        large.pass(2);
        assertThat(client.errors()).containsExactly(ErrorCode.OK);
        for (int i = 0; i < 25; i++) {
            client.create(2, "/n" + i, "x".repeat(900_000));
            large.pass(2);
        }
        assertThat(client.transport.aborted).isFalse();

        client.setData(3, "/fits", "y".repeat(1_500_000));
        large.pass(2);
        assertThat(client.transport.aborted).isTrue();
        assertThat(large.limits).containsExactly(Limit.REQUEST_SIZE);
        PeerHarness.Client other = large.connect();
        other.setData(1, "/n0", "y".repeat(900_000));
        large.pass(2);
        assertThat(other.errors()).containsExactly(ErrorCode.OK);
    }

    /** Returns the number of writes that wait. */
    private int overwriteDuringASnapshot() {
        int count = fill(600_000);
        harness.saved.add(harness.peer.tree().image());
        harness.snapshotting = true;
        for (int i = 0; i < count; i++) {
            writer.setData(2, "/n" + i, "y".repeat(600_000));
            harness.pass(2);
        }
        int answered = writer.frames().size();
        assertThat(answered).isBetween(1, count - 1);
        return count - answered;
    }

    @Test
    void writesWaitWhileASnapshotKeepsTooManyOldVersions() {
        int waiting = overwriteDuringASnapshot();
        assertThatTheNeighbourReads();
        harness.snapshotting = false;
        harness.pass(2);
        assertThat(writer.errors()).hasSize(waiting).containsOnly(ErrorCode.OK);
        assertThat(harness.told).doesNotContain("snapshot given up");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSnapshotThatHangsOrTakesTooLongIsGivenUp(boolean hangs) {
        int waiting = overwriteDuringASnapshot();
        int bound = hangs ? ReplicaMemory.SNAPSHOT_IDLE_MILLIS : ReplicaMemory.SNAPSHOT_WAIT_MILLIS;
        harness.pass(bound - 1000);
        assertThat(writer.errors()).isEmpty();
        harness.snapshotIdleMillis = hangs ? bound : 0;
        harness.pass(1000);
        harness.pass(2);
        assertThat(writer.errors()).hasSize(waiting).containsOnly(ErrorCode.OK);
        assertThat(harness.told).containsOnlyOnce("snapshot given up");
        assertThat(harness.waits.get(Wait.SNAPSHOT)).isGreaterThanOrEqualTo(bound);
    }

    @Test
    void aSnapshotThatWasTooSlowGetsMoreTimeInTheNextAttempt() {
        overwriteDuringASnapshot();
        harness.pass(ReplicaMemory.SNAPSHOT_WAIT_MILLIS);
        harness.pass(2);
        harness.pass(2);
        writer.errors();

        overwriteDuringASnapshot();
        harness.pass(2 * ReplicaMemory.SNAPSHOT_WAIT_MILLIS - 1000);
        assertThat(harness.told).containsOnlyOnce("snapshot given up");
        harness.pass(1000);
        harness.pass(2);
        assertThat(harness.told).filteredOn("snapshot given up"::equals).hasSize(2);
    }

    @Test
    void aStateThatALearnerDoesNotReadIsGivenUp() {
        Members members = new Members(1, MemberOptions.DEFAULT);
        members.peerOptions = members.peerOptions.with(MemoryLimits.ofHeap(32L << 20));
        Members.One leader = members.start(1);
        members.pass(1_000);
        PeerHarness.Client client = members.connect(leader);
        int count = 0;
        do {
            client.create(1, "/n" + count++, "x".repeat(600_000));
            members.pass(10);
        } while (client.errors().equals(List.of(ErrorCode.OK)));

        leader.harness.saved.add(leader.harness.peer.tree().image());
        leader.sendsState = true;
        for (int i = 0; i < count - 1; i++) {
            client.setData(2, "/n" + i, "y".repeat(600_000));
            members.pass(10);
        }
        for (int i = 0; i < count; i++) {
            leader.harness.pass(10);
            members.settle();
        }
        assertThat(leader.harness.told).containsOnlyOnce("snapshot given up");
        assertThat(client.errors()).hasSize(count - 1).containsOnly(ErrorCode.OK);
    }

    @Test
    void writesWaitForTheAuditLogAndTheWaitIsMeasured() {
        harness.auditBehind = true;
        harness.pass(2);
        writer.create(1, "/a", "");
        harness.pass(1000);
        assertThat(writer.errors()).isEmpty();
        assertThatTheNeighbourReads();
        harness.auditBehind = false;
        assertThat(answer()).isEqualTo(ErrorCode.OK);
        assertThat(harness.waits.get(Wait.AUDIT)).isGreaterThanOrEqualTo(1000);
    }

    @Test
    void closingAHugeSessionRemembersNoZnodeAndLaterWritesSeeItsResult() {
        for (int i = 0; i < 20_000; i++) {
            writer.request(1, OpCode.CREATE, PeerHarness.createBody("/e" + i, "", 1));
        }
        harness.pass(2);
        PeerHarness.Client other = harness.connect();
        writer.request(2, OpCode.CLOSE_SESSION, _ -> {});
        other.create(1, "/e7", "");
        other.getData(2, "/e8", false);
        harness.run();
        harness.millis += 2;
        harness.run();
        // The list of paths is counted. Pending znodes would take another 5 MB.
        assertThat(harness.used(MemoryKind.LOG)).isBetween(1L, 4L << 20);
        harness.pass(2);
        assertThat(other.errors()).containsExactly(ErrorCode.OK, ErrorCode.NONODE);
        assertThat(harness.mismatches).isEmpty();
    }

    @Test
    void largeRequestsOfManyClientsWaitInTheirSockets() {
        writer.create(1, "/b", "");
        List<PeerHarness.Client> clients =
                IntStream.range(0, 30).mapToObj(_ -> harness.connect()).toList();
        byte[] frame =
                PeerHarness.frame(
                        1,
                        OpCode.SET_DATA,
                        out -> out.writeString("/b").writeBuffer(new byte[900_000]).writeInt(-1));
        clients.forEach(client -> client.send(Arrays.copyOf(frame, 100)));
        assertThat(clients)
                .filteredOn(client -> client.transport.reading)
                .containsExactly(clients.getFirst());
        assertThatTheNeighbourReads();
        // The first one never sends the rest.
        harness.pass(SlowClients.STALLED_MILLIS);
        assertThat(harness.limits).containsExactly(Limit.STALLED_SENDER);
        List<PeerHarness.Client> left = new ArrayList<>(clients.subList(1, clients.size()));
        while (!left.isEmpty()) {
            PeerHarness.Client next =
                    left.stream()
                            .filter(client -> client.transport.reading)
                            .findFirst()
                            .orElseThrow();
            left.remove(next);
            next.send(Arrays.copyOfRange(frame, 100, frame.length));
            harness.pass(2);
            assertThat(next.errors()).containsExactly(ErrorCode.OK);
        }
        assertThat(harness.used(MemoryKind.REQUESTS) + harness.used(MemoryKind.INPUT)).isZero();
    }

    @Test
    void nothingIsProposedWhileTheQueueOfTheLogIsFull() {
        harness.journal.queuedBytes = 8 << 20;
        writer.create(1, "/a", "");
        writer.getData(2, "/a", false);
        harness.pass(2);
        assertThat(writer.frames()).isEmpty();
        assertThatTheNeighbourReads();
        harness.journal.queuedBytes = 0;
        harness.pass(2);
        assertThat(writer.errors()).containsExactly(ErrorCode.OK, ErrorCode.OK);
    }

    @Test
    void readsGoOnWhileTooManyProposalsWaitForTheirCommits() {
        List<PeerHarness.Client> writers =
                IntStream.range(0, 4).mapToObj(_ -> harness.connect()).toList();
        int logged = harness.journal.flushed.size();
        writers.forEach(each -> each.create(1, "/n" + each.sessionId, "x".repeat(350_000)));
        for (int i = 0; i < 3; i++) {
            harness.millis += 2;
            harness.run();
        }
        assertThat(harness.journal.flushed.size() - logged).isLessThan(writers.size());
        assertThat(harness.waits).containsKey(Wait.COMMIT);
        assertThatTheNeighbourReads();
        harness.pass(2);
        writers.forEach(each -> assertThat(each.errors()).containsExactly(ErrorCode.OK));
    }

    private static void logIn(PeerHarness.Client client, String user) {
        client.request(
                -4,
                OpCode.AUTH,
                out -> out.writeInt(0).writeString("digest").writeString(user + ":password"));
    }

    @Test
    void aUsualLoginSucceedsWhileIdentitiesFillTheirMemory() {
        Account identities = harness.peer.budget().of(MemoryKind.IDENTITIES);
        identities.add(identities.max());
        IntStream.range(0, 10).forEach(i -> logIn(writer, "u".repeat(1000) + i));
        assertThat(harness.limits).containsExactly(Limit.IDENTITIES);
        logIn(neighbour, "ann");
        assertThat(neighbour.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void connectedClientsAreServedWhileConnectionsFillTheirMemory() {
        PeerHarness.Client last = harness.connect();
        while (harness.limits.isEmpty()) {
            assertThat(harness.used(MemoryKind.CONNECTIONS)).isLessThan(16L << 20);
            harness.new Client().connect(0, new byte[16]);
            harness.sync();
        }
        assertThat(harness.limits).containsExactly(Limit.CONNECTIONS);
        writer.create(1, "/a", "");
        assertThat(answer()).isEqualTo(ErrorCode.OK);
        last.connection.onClosed();
        assertThat(harness.connect().sessionId).isNotZero();
    }

    @Test
    void tooManyIdentitiesAreRefused() {
        for (int i = 0; i < 2500; i++) {
            logIn(writer, "u".repeat(1000) + i);
        }
        assertThat(writer.errors())
                .hasSizeBetween(300, 400)
                .endsWith(ErrorCode.OK, ErrorCode.AUTHFAILED);
        assertThat(writer.transport.closed).isTrue();
    }

    @Test
    void sessionsWithoutConnectionsAreLimitedAndOldOnesMayReturn() {
        for (int i = 0; i < 20_000 && harness.limits.isEmpty(); i++) {
            PeerHarness.Client client = harness.new Client();
            client.connect(0, new byte[16]);
            harness.pass(1);
            client.connection.onClosed();
        }
        assertThat(harness.limits).containsExactly(Limit.SESSIONS);
        PeerHarness.Client returning = harness.new Client();
        returning.connect(writer.sessionId, writer.password);
        harness.run();
        assertThat(ConnectResponse.read(returning.frames().getFirst()).sessionId())
                .isEqualTo(writer.sessionId);
    }
}
