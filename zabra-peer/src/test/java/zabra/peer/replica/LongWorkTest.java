package zabra.peer.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.peer.exchange.TreeLock;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerPorts;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

final class LongWorkTest {
    private final BudgetFixture server = new BudgetFixture(BudgetFixture.LIMITS);
    private final LongWork work = new LongWork(server.shared, server.ports);

    /** How many steps fit into a slice if each takes a millisecond. */
    private int steps(boolean mayBeLong) {
        work.beginSlice();
        int steps = 0;
        while (steps < 100 && !work.defersStep(mayBeLong)) {
            server.millis++;
            steps++;
        }
        return steps;
    }

    @Test
    void theClockIsReadAfterEachLongStepAndAfterManyShortOnes() {
        assertThat(steps(true)).isEqualTo(5);
        assertThat(steps(false)).isEqualTo(31);
        work.setHelping(true);
        assertThat(work.isHelping()).isTrue();
        assertThat(steps(false)).isEqualTo(5);
        assertThat(steps(true)).isZero();
    }

    @Test
    void aHelpingThreadLeavesTheEndOfALargeSession() {
        work.setHelping(true);
        Proposal close = proposal(new Txn.CloseSession(List.of()));
        assertThat(work.defers(OpCode.CLOSE_SESSION, BudgetFixture.SESSION, 0, false)).isFalse();
        assertThat(work.defers(close)).isFalse();
        for (int i = 0; i < 400; i++) {
            server.apply(new Txn.Create(OpCode.CREATE, "/e" + i, null, Acl.OPEN, true, -1));
        }
        assertThat(work.defers(OpCode.CLOSE_SESSION, BudgetFixture.SESSION, 0, false)).isTrue();
        assertThat(work.defers(close)).isTrue();
        assertThat(work.defers(OpCode.DELETE, BudgetFixture.SESSION, 0, false)).isFalse();
        assertThat(work.defers(proposal(new Txn.Delete(OpCode.DELETE, "/e1")))).isFalse();
    }

    @Test
    void aHelpingThreadLeavesLongRequestsAndThoseThatCanRemoveASubtree() {
        work.setHelping(true);
        assertThat(work.defers(OpCode.MULTI, 1, 20_000, false)).isTrue();
        assertThat(work.defers(OpCode.MULTI, 1, 100, false)).isFalse();
        assertThat(work.defers(OpCode.MULTI, 1, 100, true)).isTrue();
        assertThat(work.defers(OpCode.REMOVE_RECURSIVE, 1, 100, true)).isTrue();
        assertThat(work.defers(OpCode.CREATE_IF_NOT_EXISTS, 1, 100, true)).isFalse();
    }

    @Test
    void theReplicaThreadGetsTheLockAfterAReader() {
        TreeLock lock = server.shared.treeLock();
        long reader = lock.readLock();
        // The clock is read when the wait begins.
        Clock clock =
                new Clock() {
                    private boolean reading = true;

                    @Override
                    public long wallMillis() {
                        return 0;
                    }

                    @Override
                    public long monotonicMillis() {
                        if (reading) {
                            reading = false;
                            lock.unlockRead(reader);
                        }
                        return 0;
                    }
                };
        PeerPorts ports = new PeerPorts(clock, null, null, null, server.ports.events());
        long stamp = new LongWork(server.shared, ports).lockTree(true);
        assertThat(stamp).isNotZero();
        lock.unlockWrite(stamp);
    }

    private static Proposal proposal(Txn txn) {
        return new Proposal(
                new LoggedTxn(BudgetFixture.SESSION, 1, 1, 0, txn), Slice.of(new byte[40]));
    }
}
