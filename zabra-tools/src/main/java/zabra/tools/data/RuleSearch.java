package zabra.tools.data;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import zabra.peer.access.AccessControl;
import zabra.peer.access.StoredAccess;
import zabra.peer.access.TreeRules;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.MarshallingException;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.storage.LastWrite;
import zabra.storage.LogCursor;
import zabra.storage.SnapshotReader;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;

/** Follows the access rules through a snapshot and the log, without building the tree. */
public final class RuleSearch extends EmptyVisitor {

    private TreeRules rules = TreeRules.NONE;
    private boolean ephemeral;

    private RuleSearch() {}

    /**
     * The rules at the end of the files; empty if damage hides them. Damage must not prevent a
     * restore.
     */
    public static Optional<TreeRules> in(StoredHistory files, LastWrite end) throws IOException {
        if (end.damaged()) {
            return Optional.empty();
        }
        for (StoredHistory.DataFile snapshot : files.snapshots()) {
            try {
                return new RuleSearch().read(files, snapshot, end.zxid());
            } catch (IOException | StorageException | MarshallingException e) {
                // An older snapshot may be intact.
            }
        }
        return Optional.empty();
    }

    private Optional<TreeRules> read(StoredHistory files, StoredHistory.DataFile snapshot, long end)
            throws IOException {
        SnapshotReader.read(files.snapshotDisk(), snapshot.name(), this);
        long reached = snapshot.zxid();
        try (LogCursor cursor = files.after(reached)) {
            while (reached < end && cursor.next()) {
                LoggedTxn logged = cursor.txn();
                apply(logged.txn(), logged.timeMillis());
                reached = cursor.zxid();
            }
        }
        return reached < end ? Optional.empty() : Optional.of(ephemeral ? TreeRules.NONE : rules);
    }

    @Override
    public void znode(ZnodeRecord znode) {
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
