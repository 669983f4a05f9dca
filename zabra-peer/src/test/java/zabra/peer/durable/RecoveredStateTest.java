package zabra.peer.durable;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.SimulatedDisk;
import zabra.storage.Snapshots;
import zabra.storage.TxnLog;
import zabra.storage.TxnLogOptions;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;
import zabra.tree.TreeOptions;

/** A state that was sent while it changed, and the digests of what follows it. */
final class RecoveredStateTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final DataTree truth = new DataTree(TreeOptions.DEFAULT);
    private final TxnLog log = new TxnLog(disk, new TxnLogOptions(4096, 0, true));

    private static LoggedTxn apply(DataTree tree, int zxid) {
        Txn txn =
                new Txn.Create(
                        OpCode.CREATE,
                        "/n" + zxid,
                        Slice.of(new byte[] {1}),
                        Acl.OPEN,
                        false,
                        zxid);
        tree.apply(new LoggedTxn(7, 1, zxid, 1000, txn), TreeListener.NONE);
        return new LoggedTxn(7, 1, zxid, 1000, txn, true, tree.digest());
    }

    private void write(LoggedTxn txn) throws IOException {
        JuteWriter out = new JuteWriter();
        txn.write(out);
        log.append(txn.zxid(), Slice.of(out.toByteArray()));
        log.sync();
    }

    /** Installs the state of 3 that holds what 5 made, too, and logs 4 to 7 behind it. */
    private void receive(boolean exact) throws IOException {
        DataTree ahead = new DataTree(TreeOptions.DEFAULT);
        for (int zxid : new int[] {1, 2, 3, 5}) {
            apply(ahead, zxid);
        }
        DataTree blurred = new DataTree(TreeOptions.DEFAULT);
        ahead.image().accept(blurred.load(3));
        new Snapshots(disk, disk, Snapshots.Compression.NONE)
                .install(blurred.image(), exact, _ -> {});
        for (int zxid = 1; zxid <= 7; zxid++) {
            LoggedTxn txn = apply(truth, zxid);
            if (zxid > 3) {
                write(txn);
            }
        }
    }

    private long mismatches() throws IOException {
        DataTree tree = new DataTree(TreeOptions.DEFAULT);
        RecoveredState state = new RecoveredState(tree, true);
        new Recovery(disk, disk, RecoveryOptions.DEFAULT).recover(state);
        assertThat(tree.digest()).isEqualTo(truth.digest());
        return state.finish();
    }

    @Test
    void aStateThatIsNotExactRaisesNoAlarmWhenItIsReplayed() throws IOException {
        receive(false);
        assertThat(mismatches()).isZero();
    }

    @Test
    void oneThatClaimsToBeExactDoes() throws IOException {
        receive(true);
        assertThat(mismatches()).isPositive();
    }

    /** Recovers a snapshot with the digest of 3 that has the znode of 4, as ZooKeeper may write. */
    private long mismatchesOfSnapshotThatIsAhead(int lastLogged) {
        DataTree ahead = new DataTree(TreeOptions.DEFAULT);
        List<LoggedTxn> txns =
                IntStream.rangeClosed(1, 4).mapToObj(zxid -> apply(ahead, zxid)).toList();
        RecoveredState state = new RecoveredState(new DataTree(TreeOptions.DEFAULT), true, _ -> {});
        ahead.image().accept(state.snapshot(3));
        state.snapshotDigest(3, 2, txns.get(2).digest());
        txns.subList(3, lastLogged).forEach(state::txn);
        return state.finish();
    }

    @Test
    void aSnapshotThatIsAheadOfItsDigestIsRightIfTheNextTransactionAgrees() {
        assertThat(mismatchesOfSnapshotThatIsAhead(4)).isZero();
        assertThat(mismatchesOfSnapshotThatIsAhead(3)).isEqualTo(1);
    }

    @Test
    void whatIsWrongBehindAStateThatIsNotExactIsFound() throws IOException {
        receive(false);
        LoggedTxn last = apply(truth, 8);
        write(new LoggedTxn(7, 1, last.zxid(), 1000, last.txn(), true, last.digest() + 1));
        assertThat(mismatches()).isEqualTo(1);
    }

    @Test
    void onlyTheFirstMismatchRaisesAnAlarmAndAllAreCounted() {
        List<String> alarms = new ArrayList<>();
        RecoveredState state =
                new RecoveredState(new DataTree(TreeOptions.DEFAULT), true, alarms::add);
        apply(truth, 1);
        new DataTree(TreeOptions.DEFAULT).image().accept(state.snapshot(1));
        state.snapshotDigest(1, 2, truth.digest());
        state.txn(apply(truth, 2));
        state.txn(apply(truth, 3));
        state.passedOver("snapshot.9 is damaged");
        assertThat(state.finish()).isEqualTo(3);
        assertThat(alarms)
                .singleElement()
                .asString()
                .startsWith("Digest mismatch at 0x1: the snapshot says");
        assertThat(state.damagedSnapshots()).isOne();
    }

    @Test
    void digestsCountOnlyOnceOneHasMatched() {
        DataTree ahead = new DataTree(TreeOptions.DEFAULT);
        apply(ahead, 3);
        RecoveredState state = new RecoveredState(new DataTree(TreeOptions.DEFAULT), true, _ -> {});
        ahead.image().accept(state.snapshot(0));
        IntStream.rangeClosed(1, 4).forEach(zxid -> state.txn(apply(truth, zxid)));
        assertThat(state.finish()).isZero();
    }

    /** The tree counts each entry of an ACL, although here they are one object. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deletedZnodesAreFreedDuringTheReplayIfTheHeapIsHalfFull(boolean halfFull) {
        int entries = halfFull ? (int) (Runtime.getRuntime().maxMemory() * 0.6 / (1 << 20)) : 1;
        Acl large = new Acl(1, new Id("digest", "x".repeat(1 << 20)));
        List<Txn> txns = new ArrayList<>();
        txns.add(
                new Txn.Create(
                        OpCode.CREATE, "/a", null, Collections.nCopies(entries, large), false, -1));
        Slice data = Slice.of(new byte[2_000]);
        for (int i = 0; i < 27_000; i++) {
            txns.add(new Txn.Create(OpCode.CREATE, "/n" + i, data, Acl.OPEN, false, -1));
        }
        IntStream.range(0, 27_000)
                .filter(i -> i % 6 == 0)
                .forEach(i -> txns.add(new Txn.Delete(OpCode.DELETE, "/n" + i)));

        RecoveredState state = new RecoveredState(truth, false);
        long most = 0;
        for (Txn txn : txns) {
            state.txn(new LoggedTxn(7, 1, truth.lastZxid() + 1, 1000, txn));
            most = Math.max(most, truth.garbageBytes());
        }
        assertThat(most).isGreaterThan(7 << 20);
        assertThat(most <= 8 << 20).as("%d bytes", most).isEqualTo(halfFull);
    }
}
