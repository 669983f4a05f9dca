package zabra.tools.data;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import zabra.peer.access.AccessControl;
import zabra.peer.access.StoredAccess;
import zabra.peer.access.TreeRules;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.MarshallingException;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.LastWrite;
import zabra.storage.LogCursor;
import zabra.storage.SnapshotReader;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.tree.EnsembleId;

/** Follows the servers' own znodes through a snapshot and the log, without building the tree. */
public final class TreeSearch extends EmptyVisitor {

    /**
     * @param ensembleId see {@link EnsembleId#named}
     * @param hasZnodes whether the snapshot has a znode of a client, or the log creates one
     */
    public record Found(TreeRules rules, long ensembleId, boolean hasZnodes) {}

    private TreeRules rules = TreeRules.NONE;
    private long ensembleId;
    private boolean hasZnodes;
    private boolean ephemeral;

    private TreeSearch() {}

    /**
     * The facts at the end of the files; empty if damage hides them. Damage must not prevent a
     * restore.
     */
    public static Optional<Found> in(StoredHistory files, LastWrite end) throws IOException {
        if (end.damaged()) {
            return Optional.empty();
        }
        for (StoredHistory.DataFile snapshot : files.snapshots()) {
            try {
                return new TreeSearch().read(files, snapshot, end.zxid());
            } catch (IOException | StorageException | MarshallingException e) {
                // An older snapshot may be intact.
            }
        }
        return Optional.empty();
    }

    private Optional<Found> read(StoredHistory files, StoredHistory.DataFile snapshot, long end)
            throws IOException {
        SnapshotReader.read(files.snapshotDisk(), snapshot.name(), this);
        long reached = snapshot.zxid();
        try (LogCursor cursor = files.after(reached)) {
            while (reached < end && cursor.next()) {
                LoggedTxn logged = cursor.txn();
                apply(logged.txn(), logged.timeMillis());
                follow(logged.txn());
                reached = cursor.zxid();
            }
        }
        return reached < end
                ? Optional.empty()
                : Optional.of(new Found(ephemeral ? TreeRules.NONE : rules, ensembleId, hasZnodes));
    }

    @Override
    public void znode(ZnodeRecord znode) {
        hasZnodes = hasZnodes || (znode.pathLength > 0 && !Paths.isIn(znode.path(), "/zookeeper"));
        if (znode.pathLength == EnsembleId.PATH.length()
                && znode.path().equals(EnsembleId.PATH)
                && znode.dataLength > 0) {
            Slice data = new Slice(znode.dataBytes, znode.dataOffset, znode.dataLength);
            ensembleId = EnsembleId.named(data, znode.version);
        }
        if (znode.pathLength == StoredAccess.PATH.length()
                && znode.path().equals(StoredAccess.PATH)) {
            long owner = znode.ephemeralOwner;
            ephemeral =
                    owner != 0
                            && owner != EphemeralOwner.CONTAINER
                            && !EphemeralOwner.isTtl(owner, true);
            if (znode.dataLength > 0) {
                rules =
                        TreeRules.of(
                                Arrays.copyOfRange(
                                        znode.dataBytes,
                                        znode.dataOffset,
                                        znode.dataOffset + znode.dataLength),
                                znode.mtime);
            }
        }
    }

    private void follow(Txn txn) {
        if (txn instanceof Txn.Multi multi && !multi.isFailed()) {
            multi.parts().forEach(this::follow);
        } else if (txn instanceof Txn.SetData write) {
            if (write.path().equals(EnsembleId.PATH)) {
                ensembleId = EnsembleId.named(write.data(), write.version());
            }
        } else if (txn instanceof Txn.WithData) {
            hasZnodes = true;
        }
    }

    private void apply(Txn txn, long timeMillis) {
        if (!AccessControl.isChangedBy(txn)) {
            return;
        }
        switch (txn) {
            case Txn.Multi multi -> {
                if (!multi.isFailed()) {
                    multi.parts().forEach(part -> apply(part, timeMillis));
                }
            }
            case Txn.WithData write -> {
                if (!(write instanceof Txn.SetData)) {
                    ephemeral = write instanceof Txn.Create create && create.ephemeral();
                }
                rules =
                        TreeRules.of(
                                write.data() == null ? null : write.data().toByteArray(),
                                timeMillis);
            }
            case Txn.Delete _,
                    Txn.SetAcl _,
                    Txn.Check _,
                    Txn.CreateSession _,
                    Txn.CloseSession _,
                    Txn.Failed _ ->
                    rules = TreeRules.NONE;
        }
    }
}
