package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.ensemble.EnsemblePort;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.limits.Wait;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.Txn;
import zabra.tree.prepare.MembershipChanges;
import zabra.tree.prepare.PrepareOptions;
import zabra.tree.prepare.Preparer;
import zabra.tree.watch.WatchMode;
import zabra.tree.watch.Watches;

final class ReplicaMemoryTest {
    private static final int WORKING = BudgetFixture.WORKING_BYTES;
    private static final long HUGE = 1L << 30;

    private final Links links = new Links();
    private BudgetFixture server;
    private Preparer preparer;
    private LongWork longWork;
    private ReplicaMemory memory;

    ReplicaMemoryTest() {
        start(BudgetFixture.LIMITS);
    }

    private void start(MemoryLimits limits) {
        server = new BudgetFixture(limits);
        Sessions sessions =
                new Sessions(server.shared, server.ports, MemberOptions.DEFAULT, 2_000, 1);
        preparer =
                new Preparer(
                        server.tree,
                        sessions,
                        server.shared.acls(),
                        PrepareOptions.DEFAULT,
                        server.ports.events()::sequenceNearEnd,
                        MembershipChanges.NONE);
        longWork = new LongWork(server.shared, server.ports);
        memory =
                new ReplicaMemory(
                        server.shared, preparer, sessions, server.ports, longWork, links, 2_000);
        pass(0);
    }

    /** One turn of the replica and of its lane. */
    private void pass(long millis) {
        server.millis += millis;
        memory.measure(server.millis);
        memory.reclaim(server.millis, List.of(server.lane));
        server.lane.onWakeUp();
    }

    private static Proposal proposal(long bytes) {
        return new Proposal(1, new byte[(int) bytes]);
    }

    private long used(MemoryKind kind) {
        return server.account(kind).used();
    }

    private Set<Wait> waits() {
        pass(2);
        server.waits.clear();
        pass(2);
        return server.waits;
    }

    @Test
    void measuresAgainAfterSomeTimeOrManyTransactions() {
        links.queuedBytes = 5;
        memory.add(proposal(100));
        memory.remove(proposal(100));
        pass(1);
        assertThat(used(MemoryKind.LINKS)).isZero();
        pass(1);
        assertThat(used(MemoryKind.LINKS)).isEqualTo(5);

        links.queuedBytes = 6;
        memory.add(proposal(WORKING / 64));
        memory.remove(proposal(WORKING / 64));
        pass(0);
        assertThat(used(MemoryKind.LINKS)).isEqualTo(6);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachNewChunkIsMeasuredWhileAnImageIsInUse(boolean hasImage) {
        server.hasImage = hasImage;
        pass(2);
        assertThat(memory.isStale()).isFalse();
        server.create("/a", 600_000);
        assertThat(memory.isStale()).isEqualTo(hasImage);
    }

    @Test
    void twoTreesFitOnlyWhileTheFirstIsSmall() {
        assertThat(memory.hasRoomForAnotherTree()).isTrue();
        for (int i = 0; i < 6; i++) {
            server.create("/n" + i, 600_000);
        }
        assertThat(memory.hasRoomForAnotherTree()).isFalse();
    }

    @Test
    void preparedChangesCountLikeProposals() {
        ClientRequest create =
                server.request(
                        OpCode.CREATE,
                        out -> {
                            Acl.writeList(
                                    out.writeString("/" + "a".repeat(2_000))
                                            .writeBuffer(new byte[0]),
                                    Acl.OPEN);
                            out.writeInt(0);
                        },
                        List.of(),
                        0);
        Proposal small = proposal(500);
        for (int i = 0; i < 10_000 && memory.mayPropose(); i++) {
            memory.add(small);
        }
        memory.remove(small);
        assertThat(memory.mayPropose()).isTrue();
        pass(2);
        long proposed = used(MemoryKind.LOG);

        preparer.prepare(create, 2, 0, false);
        assertThat(memory.mayPropose()).isFalse();
        pass(2);
        assertThat(used(MemoryKind.LOG)).isEqualTo(proposed + preparer.heapBytes());
    }

    @Test
    void theSmallestBudgetAllowsOneProposal() {
        start(BudgetFixture.limits(12 << 20, 2));
        assertThat(memory.mayPropose()).isTrue();
        memory.add(proposal(1));
        assertThat(memory.mayPropose()).isFalse();
    }

    @Test
    void theTreeIsBehindOnlyBeyondWhatALeaderMayPropose() {
        memory.add(proposal(server.account(MemoryKind.LOG).max()));
        assertThat(memory.isTreeBehind()).isFalse();
        memory.add(proposal(BudgetFixture.LIMITS.proposedBytesMax()));
        assertThat(memory.isTreeBehind()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLearnerStopsReadingIfItHasManyTransactionsAndCannotApplyThem(boolean lacksTime) {
        Proposal many = proposal(server.account(MemoryKind.LOG).max());
        memory.add(many);
        assertThat(memory.mayReceive()).isTrue();
        if (lacksTime) {
            longWork.setHelping(true);
            longWork.defersStep(true);
        } else {
            server.account(MemoryKind.EVENTS).set(HUGE);
        }
        pass(2);
        assertThat(memory.mayReceive()).isFalse();
        memory.remove(many);
        assertThat(memory.mayReceive()).isTrue();
    }

    @Test
    void eachWaitIsReportedWithItsCause() {
        memory.setPrimary(true);
        assertThat(waits()).isEmpty();
        links.congested = true;
        assertThat(waits()).containsExactly(Wait.LEARNER);
        assertThat(memory.nextMillis()).isEqualTo(server.millis + 2);
        links.congested = false;
        memory.add(proposal(BudgetFixture.LIMITS.proposedBytesMax()));
        assertThat(waits()).containsExactly(Wait.COMMIT);
        server.account(MemoryKind.EVENTS).set(HUGE);
        assertThat(waits()).containsExactly(Wait.EVENTS);

        server.account(MemoryKind.EVENTS).set(0);
        links.congested = true;
        memory.setPrimary(false);
        assertThat(waits()).isEmpty();
    }

    @Test
    void watchersDelayWritesOnlyIfMemoryIsShortAndMustThenCatchUp() {
        Account events = server.account(MemoryKind.EVENTS);
        long full = events.max();
        events.set(full);
        pass(2);
        assertThat(memory.mayApply()).isTrue();
        server.account(MemoryKind.REPLIES).set(HUGE);
        pass(2);
        assertThat(memory.mayApply()).isFalse();
        assertThat(memory.nextMillis()).isEqualTo(server.millis + 2);

        long target = full - WORKING / 16;
        events.set(target + 1);
        server.hasSlowClients = true;
        pass(ReplicaMemory.EVENTS_WAIT_MILLIS - 100);
        pass(100);
        assertThat(server.told).containsExactly("checked", "events down to " + target);
        events.set(target);
        pass(2);
        assertThat(memory.mayApply()).isTrue();
    }

    @Test
    void slowClientsAreCheckedTenTimesASecond() {
        assertThat(memory.nextMillis()).isEqualTo(Long.MAX_VALUE);
        server.hasSlowClients = true;
        pass(99);
        assertThat(server.told).isEmpty();
        pass(1);
        assertThat(server.told).containsExactly("checked");
        assertThat(memory.nextMillis()).isEqualTo(200);
    }

    @Test
    void aSnapshotThatStopsWritesIsGivenUpAndTheNextGetsTwiceTheTime() {
        server.create("/a", 600_000);
        for (int time :
                List.of(
                        ReplicaMemory.SNAPSHOT_WAIT_MILLIS,
                        2 * ReplicaMemory.SNAPSHOT_WAIT_MILLIS)) {
            server.hasImage = true;
            pass(2);
            assertThat(used(MemoryKind.SNAPSHOT)).isZero();
            for (int i = 0; i < 5; i++) {
                server.tree.image();
                server.apply(
                        new Txn.SetData(OpCode.SET_DATA, "/a", Slice.of(new byte[600_000]), i));
            }
            pass(2);
            assertThat(memory.mayApply()).isTrue();
            server.account(MemoryKind.REPLIES).set(HUGE);
            pass(2);
            assertThat(memory.mayApply()).isFalse();
            pass(time - 2);
            assertThat(server.told).isEmpty();
            pass(2);
            assertThat(server.told).containsExactly("given up for null", "given up for learner");

            server.told.clear();
            server.hasImage = false;
            pass(2);
            assertThat(memory.mayApply()).isTrue();
            server.account(MemoryKind.REPLIES).set(0);
        }
    }

    @Test
    void aFullStoreNeedsSomeRoomBeforeItGrowsAgain() {
        long max = BudgetFixture.LIMITS.storedBytesMax();
        long room = max - server.shared.budget().storedBytes();
        Account connections = server.account(MemoryKind.CONNECTIONS);
        List<Boolean> full = new ArrayList<>();
        for (long free : List.of(max / 50, 0L, max / 50, max / 25)) {
            connections.set(room - free);
            pass(2);
            full.add(memory.isFull());
            assertThat(memory.nextMillis()).isEqualTo(memory.isFull() ? 100 : Long.MAX_VALUE);
        }
        assertThat(full).containsExactly(false, true, true, false);
        assertThat(server.told).containsExactly("full", "room");
    }

    @Test
    void onlyAFullStoreIsCompactedInShortStepsAndNotUnderAnImage() {
        start(BudgetFixture.limits(64 << 20, WORKING));
        int count = 40_000;
        for (int i = 0; i < count; i++) {
            server.create("/n" + i, 100);
        }
        for (int i = 0; i < count; i += 3) {
            server.apply(new Txn.Delete(OpCode.DELETE, "/n" + i));
        }
        long before = server.tree.chunkBytes();
        pass(2);
        assertThat(memory.nextMillis()).isEqualTo(Long.MAX_VALUE);
        server.account(MemoryKind.CONNECTIONS).set(HUGE);
        server.hasImage = true;
        pass(2);
        server.hasImage = false;
        longWork.setHelping(true);
        pass(2);
        assertThat(server.tree.chunkBytes()).isEqualTo(before);

        longWork.setHelping(false);
        pass(2);
        assertThat(memory.nextMillis()).isEqualTo(server.millis + 2);
        for (int i = 0; i < 30; i++) {
            pass(2);
        }
        assertThat(memory.nextMillis()).isEqualTo(100);
        assertThat(server.tree.chunkBytes()).isLessThan(before);
        assertThat(server.shared.treeLock().tryWriteLock()).isNotZero();
    }

    @Test
    void onlyAWatcherOfMissingPathsIsDisconnected() {
        Watches watches = server.shared.watches();
        List<String> paths =
                IntStream.range(0, 20).mapToObj(i -> "/" + "n".repeat(100_000) + i).toList();
        paths.forEach(path -> watches.addData(path, server.handle, WatchMode.STANDARD));
        server.account(MemoryKind.CONNECTIONS).set(HUGE);
        pass(100);
        assertThat(used(MemoryKind.WATCHES)).isEqualTo(watches.heapBytes());
        assertThat(server.told).containsExactly("full");

        paths.forEach(watches::setMissing);
        pass(100);
        assertThat(server.told).contains("disconnected for WATCHER");
    }

    private static final class Links implements EnsemblePort {
        long queuedBytes;
        boolean congested;

        @Override
        public long queuedBytes() {
            return queuedBytes;
        }

        @Override
        public boolean isCongested() {
            return congested;
        }

        @Override
        public void giveUpStates(long idleMillis, Consumer<String> closed) {
            if (idleMillis == 0) {
                closed.accept("learner");
            }
        }

        @Override
        public void sendVote(long sid, Notification notification) {}

        @Override
        public void sendLease(long to, LeaseMessage message) {}

        @Override
        public void dialVoters() {}

        @Override
        public void dialLeader(long sid) {}

        @Override
        public void locate(PeerLink link, long zxid) {}

        @Override
        public void flush() {}
    }
}
