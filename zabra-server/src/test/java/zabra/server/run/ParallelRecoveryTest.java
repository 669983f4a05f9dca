package zabra.server.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.peer.durable.RecoveredState;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.DelegatingVisitor;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.SimulatedDisk;
import zabra.storage.Snapshots;
import zabra.storage.StorageException;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;

@Tag("slow")
final class ParallelRecoveryTest {
    /** More than one batch, of the snapshots and behind them. */
    private static final int ZNODES = 3_000;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final DataTree truth = new DataTree(TreeOptions.DEFAULT);
    private final DataTree found = new DataTree(TreeOptions.DEFAULT);
    private final RecoveredState state = new RecoveredState(found, true);
    private final Recovery recovery = new Recovery(disk, disk, RecoveryOptions.DEFAULT);

    /** Snapshots after a third and after two thirds, and the whole log. */
    private void write(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        Snapshots snapshots = new Snapshots(disk, disk, Snapshots.Compression.NONE);
        TxnLog log = new TxnLog(disk, new TxnLogOptions(4096, 0, true));
        snapshots.write(truth.image());
        for (int zxid = 1; zxid <= ZNODES; zxid++) {
            byte[] data = new byte[random.nextInt(100) == 0 ? 300_000 : random.nextInt(200)];
            random.nextBytes(data);
            String path = "/" + zxid;
            Slice written = random.nextInt(10) == 0 ? null : Slice.of(data);
            Txn txn = new Txn.Create(OpCode.CREATE, path, written, Acl.READABLE, false, zxid);
            truth.apply(new LoggedTxn(7, 1, zxid, 1000, txn), TreeListener.NONE);
            JuteWriter out = new JuteWriter();
            new LoggedTxn(7, 1, zxid, 1000, txn, true, truth.digest()).write(out);
            log.append(zxid, Slice.of(out.toByteArray()));
            if (zxid == ZNODES / 3 || zxid == ZNODES / 3 * 2) {
                snapshots.write(truth.image());
            }
        }
        log.sync();
    }

    private void expectWhole(long snapshotZxid, Recovery.Recovered recovered) {
        assertThat(recovered)
                .isEqualTo(new Recovery.Recovered(ZNODES, snapshotZxid, ZNODES - snapshotZxid));
        assertThat(found.znodeCount()).isEqualTo(truth.znodeCount());
        assertThat(found.digest()).isEqualTo(truth.digest());
        assertThat(found.lastZxid()).isEqualTo(ZNODES);
        assertThat(state.finish()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theTreeIsAsItWas(long seed) throws IOException {
        write(seed);
        expectWhole(ZNODES / 3 * 2, ParallelRecovery.recover(recovery, state));
        assertThat(state.damagedSnapshots()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anOlderSnapshotTakesThePlaceOfADamagedOne(long seed) throws IOException {
        write(seed);
        String newest = "snapshot." + Integer.toHexString(ZNODES / 3 * 2);
        disk.corrupt(newest, new SplittableRandom(seed).nextLong(disk.size(newest)), 0x10);
        expectWhole(ZNODES / 3, ParallelRecovery.recover(recovery, state));
        assertThat(state.damagedSnapshots()).isOne();
    }

    /** Refuses the newest snapshot at its last znodes, when the reader may be done with it. */
    private class Choosy implements Recovery.Target {
        private int snapshots;

        @Override
        public StateVisitor snapshot(long zxid) {
            StateVisitor real = state.snapshot(zxid);
            return snapshots++ > 0 ? real : new Refusing(real);
        }

        @Override
        public void snapshotDigest(long zxid, int version, long digest) {
            state.snapshotDigest(zxid, version, digest);
        }

        @Override
        public void txn(LoggedTxn txn) {
            state.txn(txn);
        }

        @Override
        public void passedOver(String message) {
            state.passedOver(message);
        }
    }

    private static final class Refusing extends DelegatingVisitor {
        private int znodes;

        Refusing(StateVisitor visitor) {
            super(visitor);
        }

        @Override
        public void znode(ZnodeRecord record) {
            if (znodes++ == ZNODES / 3 * 2) {
                throw new MarshallingException("no parent");
            }
            super.znode(record);
        }
    }

    @Test
    void soItDoesWhereTheTreeRefusesTheNewest() throws IOException {
        write(1);
        expectWhole(ZNODES / 3, ParallelRecovery.recover(recovery, new Choosy()));
        assertThat(state.damagedSnapshots()).isOne();
    }

    @Test
    void whatTheTargetThrowsEndsTheRecovery() throws IOException {
        write(1);
        Recovery.Target broken =
                new Choosy() {
                    @Override
                    public void txn(LoggedTxn txn) {
                        throw new IllegalStateException("a bug");
                    }
                };
        assertThatThrownBy(() -> ParallelRecovery.recover(recovery, broken))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("a bug");
    }

    @Test
    void aDamagedLogIsRefused() throws IOException {
        write(1);
        String last =
                disk.list().stream().filter(name -> name.startsWith("log.")).toList().getLast();
        disk.corrupt(last, disk.size(last) / 3, 0x10);
        assertThatThrownBy(() -> ParallelRecovery.recover(recovery, state))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(last);
    }

    @Test
    void whatCannotBeReadEndsItToo() throws IOException {
        write(1);
        disk.failAfter(0);
        assertThatThrownBy(() -> ParallelRecovery.recover(recovery, state))
                .isInstanceOf(IOException.class);
    }
}
