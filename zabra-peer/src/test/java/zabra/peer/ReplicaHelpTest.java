package zabra.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.replica.Replica;
import zabra.peer.replica.ReplicaHost;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;

/** Who does the work of a replica whose thread sleeps. */
class ReplicaHelpTest {
    private static final int EPHEMERAL = 1;

    private final PeerHarness harness = new PeerHarness();
    private final Replica replica = harness.peer.replica();
    private final List<Integer> done = new ArrayList<>();
    private final Host host = new Host();

    private static final class Host implements ReplicaHost {
        private boolean mayHelp = true;
        private int wakeUps;
        private int helps;
        private Throwable bug;

        @Override
        public void wakeUp() {
            wakeUps++;
        }

        @Override
        public boolean mayHelp() {
            return mayHelp;
        }

        @Override
        public void helped() {
            helps++;
        }

        @Override
        public void failed(Throwable cause) {
            bug = cause;
        }
    }

    ReplicaHelpTest() {
        replica.runBy(host);
        harness.run();
    }

    private void sleep() {
        assertThat(replica.maySleep()).isPositive();
    }

    private void enqueue(int count) {
        for (int i = 0; i < count; i++) {
            int number = i;
            replica.enqueue(new ReplicaMessage.Task(() -> done.add(number)));
        }
        replica.help();
    }

    @Test
    void littleIsDoneByWhoBringsIt() {
        sleep();
        enqueue(2);
        assertThat(done).containsExactly(0, 1);
        assertThat(host.wakeUps).isZero();
        assertThat(host.helps).isOne();
        assertThat(replica.awake()).as("the turn is given back").isTrue();
    }

    @Test
    void muchIsLeftToTheThread() {
        sleep();
        enqueue(100);
        assertThat(done).isEmpty();
        assertThat(host.wakeUps).isEqualTo(1);
    }

    @Test
    void aSmallWriteNeedsNoReplicaThread() {
        PeerHarness.Client client = harness.connect();
        sleep();
        host.wakeUps = 0;
        client.create(1, "/a", "small");
        replica.durable(harness.journal.last());
        assertThat(harness.peer.tree().lastZxid()).isEqualTo(harness.journal.last());
        assertThat(host.wakeUps).isZero();
    }

    @Test
    void aLargeWriteIsLeftToTheReplicaThreadAndKeepsItsPlace() {
        PeerHarness.Client client = harness.connect();
        long before = harness.journal.last();
        sleep();
        host.wakeUps = 0;
        client.create(1, "/a", "x".repeat(20_000));
        client.setData(2, "/a", "small");
        assertThat(harness.journal.last()).isEqualTo(before);
        assertThat(host.wakeUps).isPositive();

        workAndSleep();
        replica.durable(before + 2);
        assertThat(harness.peer.tree().lastZxid()).isEqualTo(before);
        assertThat(host.wakeUps).isOne();

        workAndSleep();
        assertThat(client.errors()).containsExactly(ErrorCode.OK, ErrorCode.OK);
    }

    @Test
    void manyWatchesOfAClosedConnectionAreRemovedByTheReplicaThread() {
        PeerHarness.Client client = harness.connect();
        for (int xid = 1; xid <= 500; xid++) {
            String path = "/" + "a".repeat(1000) + xid;
            client.request(xid, OpCode.EXISTS, out -> out.writeString(path).writeBoolean(true));
        }
        harness.pass(2);
        long bytes = harness.peer.watches().heapBytes();
        sleep();
        client.connection.onClosed();
        replica.help();
        assertThat(harness.peer.watches().heapBytes()).isEqualTo(bytes);

        workAndSleep();
        assertThat(harness.peer.watches().heapBytes()).isLessThan(bytes / 2);
    }

    @Test
    void aSessionWithManyEphemeralsIsClosedByTheReplicaThread() {
        PeerHarness.Client client = harness.connect();
        for (int xid = 1; xid <= 301; xid++) {
            client.request(xid, OpCode.CREATE, PeerHarness.createBody("/" + xid, "", EPHEMERAL));
        }
        harness.pass(0);
        long before = harness.journal.last();
        sleep();
        client.request(302, OpCode.CLOSE_SESSION, _ -> {});
        assertThat(harness.journal.last()).isEqualTo(before);

        workAndSleep();
        replica.durable(harness.journal.last());
        assertThat(harness.peer.tree().ephemeralCount()).isEqualTo(301);

        workAndSleep();
        assertThat(harness.peer.tree().ephemeralCount()).isZero();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aHelpingThreadDoesNotWaitForTheTreeLock() {
        PeerHarness.Client client = harness.connect();
        sleep();
        client.create(1, "/a", "small");
        host.wakeUps = 0;
        long stamp = harness.peer.treeLock().readLock();
        replica.durable(harness.journal.last());
        harness.peer.treeLock().unlockRead(stamp);
        assertThat(host.wakeUps).isOne();

        workAndSleep();
        assertThat(client.errors()).containsExactly(ErrorCode.OK);
    }

    @Test
    void aListBehindAWriteIsLeftToTheReplicaThread() {
        PeerHarness.Client client = harness.connect();
        sleep();
        client.create(1, "/a", "small");
        client.request(2, OpCode.GET_CHILDREN, out -> out.writeString("/").writeBoolean(false));
        replica.durable(harness.journal.last());
        harness.lane.onWakeUp();
        assertThat(client.xids()).containsExactly(1);

        workAndSleep();
        assertThat(client.xids()).containsExactly(2);
    }

    private void workAndSleep() {
        assertThat(replica.awake()).isTrue();
        harness.run();
        sleep();
        host.wakeUps = 0;
    }

    @Test
    void whoMayNotHelpWakesTheThread() {
        host.mayHelp = false;
        sleep();
        enqueue(1);
        assertThat(done).isEmpty();
        assertThat(host.wakeUps).isEqualTo(1);
    }

    @Test
    void whileTheThreadIsAtItNobodyElseIs() {
        enqueue(1);
        assertThat(done).isEmpty();
        assertThat(replica.maySleep()).as("it looks once more").isZero();
        replica.work();
        assertThat(done).containsExactly(0);
    }

    @Test
    void whatComesWhileSomebodyHelpsIsNotForgotten() {
        sleep();
        replica.enqueue(
                new ReplicaMessage.Task(() -> {
                    assertThat(replica.awake()).as("the thread must wait").isFalse();
                    enqueue(100);
                }));
        replica.help();
        assertThat(done).hasSize(100);
        assertThat(replica.awake()).isTrue();
    }

    /** A host that is told ends the process; until it has, a broken replica must do nothing. */
    @Test
    void afterABugNobodyWorks() {
        sleep();
        IllegalStateException bug = new IllegalStateException("planted");
        replica.enqueue(
                new ReplicaMessage.Task(() -> {
                    throw bug;
                }));
        assertThatThrownBy(replica::help).isSameAs(bug);
        assertThat(host.bug).isSameAs(bug);
        enqueue(1);
        assertThat(done).isEmpty();
        assertThat(replica.awake()).isFalse();
    }
}
