package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import zabra.peer.FakeJournal;
import zabra.peer.PeerOptions;
import zabra.peer.port.SnapshotPort;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;

final class SnapshotScheduleTest {
    private static final int SNAP_COUNT = 100_000;
    private static final int TXN_BYTES = 1_000;
    private static final int REFUSAL_BYTES = 36;

    /** The size limit of the options, in transactions. */
    private static final int TOO_LARGE = (int) ((4L << 30) / TXN_BYTES);

    private final DataTree tree = new DataTree(TreeOptions.DEFAULT, 1);
    private final FakeJournal journal = new FakeJournal();
    private final SlowPort port = new SlowPort();
    private final SnapshotSchedule schedule =
            new SnapshotSchedule(port, PeerOptions.defaults(2_000).replica(), new Random(7));

    private static final class SlowPort implements SnapshotPort {
        private int begun;
        private boolean busy;
        private long replayed;

        @Override
        public long replayedTransactions() {
            return replayed;
        }

        @Override
        public boolean isBusy() {
            return busy;
        }

        @Override
        public void save(StateImage image) {
            busy = true;
            begun++;
        }
    }

    private void log(int count) {
        for (int i = 0; i < count; i++) {
            schedule.applied(TXN_BYTES, false);
        }
    }

    private int begunAt(long millis) {
        schedule.consider(tree, journal, millis);
        return port.begun;
    }

    @Test
    void beginsOneAfterHalfToAllOfTheCount() {
        log(SNAP_COUNT / 2 - 1);
        assertThat(begunAt(0)).isZero();
        log(SNAP_COUNT / 2 + 1);
        assertThat(begunAt(0)).isEqualTo(1);
    }

    /** A start needs as long for this tree as for 100,000 small transactions. */
    private void growTree() {
        Slice data = Slice.of(new byte[1 << 20]);
        for (int zxid = 1; zxid <= 100; zxid++) {
            Txn create = new Txn.Create(OpCode.CREATE, "/" + zxid, data, Acl.OPEN, false, -1);
            tree.apply(new LoggedTxn(1, 0, zxid, 0, create), TreeListener.NONE);
        }
    }

    private SnapshotSchedule scheduleOf(boolean followsTree) {
        ReplicaOptions.Containers containers = ReplicaOptions.of(1, 1).containers();
        return new SnapshotSchedule(
                port, new ReplicaOptions(1, 0, 1_000, followsTree, 0, containers), new Random(7));
    }

    /** How many small transactions come before the first snapshot. */
    private int countUntilSnapshot(SnapshotSchedule tried) {
        int count = 0;
        for (; port.begun == 0; count++) {
            tried.applied(0, false);
            tried.consider(tree, journal, 0);
        }
        return count;
    }

    @Test
    void aLargeTreeWaitsForALongerLogInSeveralFiles() {
        growTree();
        int count = countUntilSnapshot(scheduleOf(true));
        assertThat(count).isBetween(30_000, 62_000);
        assertThat(journal.rolls).isGreaterThanOrEqualTo(count / 1_000);
    }

    @Test
    void aSnapCountOfTheUserHoldsForALargeTree() {
        growTree();
        assertThat(countUntilSnapshot(scheduleOf(false))).isBetween(500, 1_001);
    }

    @Test
    void theLogBeforeARestartCounts() {
        growTree();
        port.replayed = 62_000;
        assertThat(countUntilSnapshot(scheduleOf(true))).isOne();
    }

    private void refuse(int count) {
        for (int i = 0; i < count; i++) {
            schedule.applied(REFUSAL_BYTES, true);
        }
    }

    @Test
    void refusedWritesDoNotCount() {
        refuse(2 * SNAP_COUNT);
        assertThat(begunAt(0)).isZero();
    }

    @Test
    void aLogOfRefusedWritesHasABound() {
        refuse((16 << 20) / REFUSAL_BYTES);
        assertThat(begunAt(0)).isEqualTo(1);
        port.busy = false;
        assertThat(begunAt(1)).isEqualTo(1);
    }

    @Test
    void beginsNoneWhileOneIsBeingWritten() {
        log(SNAP_COUNT);
        assertThat(begunAt(0)).isEqualTo(1);
        log(TOO_LARGE);
        assertThat(begunAt(100_000)).isEqualTo(1);
    }

    @Test
    void restsHalfAsLongAgainAsOneTook() {
        log(SNAP_COUNT);
        assertThat(begunAt(1_000)).isEqualTo(1);
        log(SNAP_COUNT);
        port.busy = false;
        // Half of the two seconds was work: one second of five.
        assertThat(begunAt(3_000)).isEqualTo(1);
        assertThat(begunAt(5_999)).isEqualTo(1);
        assertThat(begunAt(6_000)).isEqualTo(2);
    }

    @Test
    void restsAMinuteAtMost() {
        log(SNAP_COUNT);
        begunAt(0);
        log(SNAP_COUNT);
        port.busy = false;
        assertThat(begunAt(100_000)).isEqualTo(1);
        assertThat(begunAt(159_999)).isEqualTo(1);
        assertThat(begunAt(160_000)).isEqualTo(2);
    }

    @Test
    void doesNotRestAfterAShortOne() {
        log(SNAP_COUNT);
        begunAt(0);
        log(SNAP_COUNT);
        port.busy = false;
        assertThat(begunAt(100)).isEqualTo(2);
    }

    @Test
    void doesNotRestWhereTheLogBecomesTooLarge() {
        log(SNAP_COUNT);
        begunAt(0);
        port.busy = false;
        begunAt(30_000);
        log(TOO_LARGE);
        assertThat(begunAt(30_001)).isEqualTo(2);
    }

    @Test
    void countsAgainFromEachSnapshot() {
        log(SNAP_COUNT);
        begunAt(0);
        port.busy = false;
        assertThat(begunAt(1)).isEqualTo(1);
    }
}
