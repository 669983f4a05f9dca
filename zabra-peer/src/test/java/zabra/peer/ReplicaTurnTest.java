package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.replica.Replica;
import zabra.peer.replica.ReplicaHost;
import zabra.protocol.OpCode;

/** When the replica thread is woken, and what it does by itself in a turn. */
final class ReplicaTurnTest {
    private final PeerHarness harness = new PeerHarness();
    private final Replica replica = harness.peer.replica();
    private final List<String> happened = new ArrayList<>();

    private void runByAHostThatAllowsHelp() {
        replica.runBy(
                new ReplicaHost() {
                    @Override
                    public void wakeUp() {
                        happened.add("woken");
                    }

                    @Override
                    public boolean mayHelp() {
                        return true;
                    }
                });
    }

    private void bringATask() {
        replica.enqueue(new ReplicaMessage.Task(() -> happened.add("done")));
        replica.help();
    }

    private static void watch(PeerHarness.Client client, String path) {
        client.request(1, OpCode.EXISTS, out -> out.writeString(path).writeBoolean(true));
    }

    @Test
    void aThreadThatWorksIsNotWokenAndSaysThatItHadWork() {
        harness.run();
        runByAHostThatAllowsHelp();
        replica.execute(() -> happened.add("done"));
        assertThat(replica.work()).isTrue();
        assertThat(replica.work()).isFalse();
        assertThat(happened).containsExactly("done");
    }

    @Test
    void aTaskWakesTheThreadThatSleeps() {
        runByAHostThatAllowsHelp();
        replica.maySleep();
        replica.execute(() -> happened.add("done"));
        assertThat(happened).containsExactly("woken");
    }

    @Test
    void nobodyHelpsUnlessTheHostAllowsIt() {
        replica.runBy(() -> happened.add("woken"));
        replica.maySleep();
        bringATask();
        assertThat(happened).containsExactly("woken");
    }

    @Test
    void manyDurableTransactionsWakeTheThread() {
        PeerHarness.Client client = harness.connect();
        for (int xid = 1; xid <= 10; xid++) {
            client.create(xid, "/a" + xid, "");
        }
        harness.run();
        runByAHostThatAllowsHelp();
        replica.maySleep();
        replica.durable(harness.journal.last());
        assertThat(happened).containsExactly("woken");
    }

    @Test
    void aHelperWakesTheThreadIfSomethingIsDueBeforeItsSleepEnds() {
        harness.run();
        runByAHostThatAllowsHelp();
        replica.maySleep();
        harness.auditBehind = true;
        harness.millis += 10;
        bringATask();
        assertThat(happened).containsExactly("done", "woken");
    }

    @Test
    void aMemberThatDoesNotLeadSleepsAlsoAfterContainersWereDue() {
        PeerHarness member = new Members(3, MemberOptions.DEFAULT).start(1).harness;
        member.pass(70_000);
        assertThat(member.peer.replica().maySleep()).isGreaterThan(1);
    }

    @Test
    void eachKindOfWorkAdvancesInEachTurnHoweverSlowTheOthersAre() {
        String large = "x".repeat(200_000);
        PeerHarness.Client writer = harness.connect();
        List<PeerHarness.Client> watchers = Stream.generate(harness::connect).limit(3).toList();
        for (PeerHarness.Client watcher : watchers) {
            watch(watcher, "/" + large);
            writer.setData(1, "/", large);
        }
        harness.run();
        long applied = replica.lastZxid();
        long logged = harness.journal.last();
        replica.durable(logged);
        for (PeerHarness.Client watcher : watchers) {
            watcher.connection.onClosed();
            writer.setData(2, "/", large);
        }

        harness.millisPerReading = 10;
        for (int turn = 1; turn <= 3; turn++) {
            replica.work();
            assertThat(harness.journal.last()).isEqualTo(logged + turn);
            assertThat(harness.peer.watches().count()).isEqualTo(3 - turn);
            assertThat(replica.lastZxid()).isEqualTo(applied + turn);
        }
    }

    @Test
    void theTablesOfWatchesShrinkWhenMostWatchesAreGone() {
        PeerHarness.Client client = harness.connect();
        for (int i = 0; i < 20_000; i++) {
            watch(client, "/a" + i);
        }
        client.connection.onClosed();
        harness.run();
        harness.pass(100);
        assertThat(ReachableArrays.totalLength(harness.peer.watches()))
                .as("after the first slices")
                .isGreaterThan(20_000);
        for (int i = 0; i < 20; i++) {
            harness.pass(2);
        }
        assertThat(ReachableArrays.totalLength(harness.peer.watches())).isLessThan(5_000);
    }

    @Test
    void aFullHeapIsReported() {
        assertThat(replica.isFull()).isFalse();
        replica.setHeapFull(true);
        assertThat(replica.isFull()).isTrue();
    }

    @Test
    void operatorsGetTheDigests() {
        PeerHarness.Client client = harness.connect();
        for (int xid = 1; xid <= 128; xid++) {
            client.setData(xid, "/", "");
            harness.sync();
        }
        assertThat(replica.digests().all()).isNotEmpty();
    }

    @Test
    void samplesOfTheLoadAreFreedWithoutNewRequests() {
        PeerHarness.Client client = harness.connect();
        for (int xid = 1; xid <= 200; xid++) {
            client.getData(xid, "/a" + xid, false);
            harness.pass(10);
        }
        long used = harness.peer.accounting().heapBytes();
        harness.pass(1_000_000);
        assertThat(harness.peer.accounting().heapBytes()).isLessThan(used);
    }

    @Test
    void theTreeLockIsFreeAfterTheWatchesOfAConnectionAreRemoved() {
        PeerHarness.Client client = harness.connect();
        client.getData(1, "/", true);
        client.connection.onClosed();
        harness.run();
        assertThat(harness.peer.treeLock().tryWriteLock()).isNotZero();
    }

    @Test
    void aSlowMultiIsRecordedWithItsFirstPath() {
        PeerHarness.Client client = harness.connect();
        PeerHarness.Part create =
                new PeerHarness.Part(OpCode.CREATE, PeerHarness.createBody("/a", "", 0));
        client.request(1, OpCode.MULTI, PeerHarness.multiBody(create));
        harness.run();
        harness.pass(500);
        assertThat(harness.peer.accounting().slow().entries().getFirst().path()).isEqualTo("/a");
    }

    @Test
    void aSilentLocalSessionExpires() {
        Members members = Members.three(new MemberOptions(true, false, false));
        PeerHarness follower = members.follower().harness;
        members.connect(members.follower(), null, 4_000);
        assertThat(follower.peer.replica().sessions().localCount()).isOne();
        members.pass(8_000);
        assertThat(follower.peer.replica().sessions().localCount()).isZero();
    }
}
