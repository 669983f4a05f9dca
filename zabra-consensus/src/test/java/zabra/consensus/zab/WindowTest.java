package zabra.consensus.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.Txn;

final class WindowTest {
    private static Proposal txn(long zxid, int length) {
        return new Proposal(zxid, new byte[length]);
    }

    private static Window of(int count) {
        Window window = new Window(0, 3, 100, Long.MAX_VALUE);
        for (int zxid = 1; zxid <= count; zxid++) {
            window.add(txn(zxid, 50));
        }
        return window;
    }

    @Test
    void keepsWhatIsNotSettledWhateverTheLimits() {
        Window window = of(200);
        window.trim(0);
        assertThat(window.size()).isEqualTo(200);
        assertThat(window.floor()).isZero();
        window.trim(190);
        assertThat(window.floor()).isEqualTo(190);
        window.trim(200);
        assertThat(window.size()).isEqualTo(3);
        assertThat(window.get(0).zxid()).isEqualTo(198);
        assertThat(window.last()).isEqualTo(200);
    }

    @Test
    void keepsMoreThanTheCountWhileTheyAreSmall() {
        Window window = new Window(0, 3, 100, Long.MAX_VALUE);
        for (int zxid = 1; zxid <= 20; zxid++) {
            window.add(txn(zxid, 10));
        }
        window.trim(20);
        assertThat(window.size()).isEqualTo(10);
    }

    @Test
    void findsByZxid() {
        Window window = of(5);
        window.add(txn(Zxid.of(2, 1), 1));
        assertThat(window.countUpTo(0)).isZero();
        assertThat(window.countUpTo(3)).isEqualTo(3);
        assertThat(window.lastUpTo(Zxid.of(1, 7))).isEqualTo(5);
        assertThat(window.lastUpTo(Long.MAX_VALUE)).isEqualTo(Zxid.of(2, 1));
    }

    @Test
    void refusesWhatDoesNotFollow() {
        Window window = of(2);
        for (long zxid : new long[] {2, 4, Zxid.of(1, 2), Zxid.of(1, 0)}) {
            assertThatIllegalStateException().isThrownBy(() -> window.add(txn(zxid, 1)));
        }
    }

    /** Guards against ZOOKEEPER-3526 and ZOOKEEPER-4352. */
    @Test
    void truncatesWithinAndBeyond() {
        Window window = of(5);
        window.truncate(3);
        assertThat(window.last()).isEqualTo(3);
        window.add(txn(4, 1));
        Window young = new Window(7, 3, 100, Long.MAX_VALUE);
        young.add(txn(8, 1));
        young.truncate(2);
        assertThat(young.floor()).isEqualTo(2);
        assertThat(young.size()).isZero();
    }

    @Test
    void keepsFewerThanTheCountIfTheyTakeTooMuchHeap() {
        Window window = new Window(0, 500, 100, 3_500_000);
        for (int zxid = 1; zxid <= 20; zxid++) {
            window.add(txn(zxid, 900_000));
        }
        window.trim(20);
        assertThat(window.size()).isEqualTo(3);
    }

    @Test
    void listsEntriesInOrder() {
        assertThat(of(5).list(1, 4)).extracting(Proposal::zxid).containsExactly(2L, 3L, 4L);
    }

    @Test
    void aTruncationFreesTheMemoryOfWhatItRemoves() {
        Window window = new Window(0, 3, 100, Long.MAX_VALUE);
        for (int zxid = 1; zxid <= 3; zxid++) {
            window.add(txn(zxid, 100 * zxid));
        }
        window.truncate(1);
        assertThat(window.heapBytes()).isEqualTo(txn(1, 100).heapBytes());
        assertThat(window.last()).isEqualTo(1);
    }

    @Test
    void theEndOfThePreviousEpochIsKnownUntilATruncationReachesIt() {
        Window window = of(2);
        window.add(txn(Zxid.of(1, 1), 50));
        window.add(txn(Zxid.of(1, 2), 50));
        window.truncate(Zxid.of(1, 1));
        assertThat(window.previousEnd()).isEqualTo(2);
        window.truncate(2);
        assertThat(window.previousEnd()).isEqualTo(-1);
    }

    @Test
    void theChecksumIsThatOfTheLastChange() {
        Txn failed = Txn.Failed.of(ErrorCode.NONODE);
        Proposal change = Recorder.logged(1, new Txn.Delete(OpCode.DELETE, "/a"));
        Window window = new Window(0, 3, 100, Long.MAX_VALUE);
        window.add(change);
        window.add(Recorder.logged(2, failed));
        assertThat(window.checksum(2)).contains(Recorder.checksum(change));

        window.reset(0);
        window.add(Recorder.logged(1, failed));
        assertThat(window.checksum(1)).isEmpty();
    }
}
