package zabra.tools.backup;

import zabra.protocol.snapshot.DelegatingVisitor;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.storage.SnapshotReader;

/** Finds the last transaction that shows in a snapshot, while another visitor reads it. */
public final class NewestChange extends DelegatingVisitor {
    private long zxid;

    public NewestChange(StateVisitor visitor) {
        super(visitor);
    }

    @Override
    public void znode(ZnodeRecord znode) {
        long changed = Math.max(znode.mzxid, znode.pzxid);
        // Servers change their own znodes without transactions.
        if (changed > zxid && !znode.path().startsWith("/zookeeper/")) {
            zxid = changed;
        }
        super.znode(znode);
    }

    /** Whether no transaction has changed a znode. */
    public boolean isUnchanged() {
        return zxid == 0;
    }

    public long zxid(SnapshotReader.Summary summary) {
        return Math.max(zxid, Math.max(summary.lastZxid(), summary.digestZxid()));
    }
}
