package zabra.simulator.machine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.txn.LoggedTxn;
import zabra.storage.Disk;
import zabra.storage.Recovery;
import zabra.storage.RecoveryOptions;
import zabra.storage.TrialDisk;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;

/**
 * The tree in a server's files. Reading it changes nothing.
 *
 * @param moments the zxids of the snapshot and of the replayed transactions, in order
 */
public record StoredTree(DataTree tree, List<Long> moments) {
    /** The tree with which a server would start on these files. */
    public static DataTree in(Disk snapshots, Disk logs) throws IOException {
        return until(Long.MAX_VALUE, snapshots, logs).tree;
    }

    /** Leaves out the transactions after this zxid. */
    public static StoredTree until(long last, Disk snapshots, Disk logs) throws IOException {
        StoredTree found = new StoredTree(new DataTree(MachineOptions.TREE), new ArrayList<>());
        try (TrialDisk trialSnapshots = new TrialDisk(snapshots);
                TrialDisk trialLogs = new TrialDisk(logs)) {
            Disk logDisk = snapshots.equals(logs) ? trialSnapshots : trialLogs;
            new Recovery(trialSnapshots, logDisk, RecoveryOptions.DEFAULT)
                    .recover(new Replay(found, last));
        }
        return found;
    }

    private record Replay(StoredTree found, long last) implements Recovery.Target {
        @Override
        public StateVisitor snapshot(long zxid) {
            found.moments.add(zxid);
            return found.tree.load(zxid);
        }

        @Override
        public void snapshotDigest(long zxid, int version, long digest) {}

        @Override
        public void txn(LoggedTxn txn) {
            if (txn.zxid() <= last) {
                found.moments.add(txn.zxid());
                found.tree.apply(txn, TreeListener.NONE);
            }
        }
    }
}
