package zabra.tree.prepare;

import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.ZnodeRecord;

/**
 * A znode as it will be once all that is prepared is applied. Mutable, reused; only {@link
 * PendingTree} changes one.
 */
final class PendingZnode {
    String path;
    final ZnodeRecord row = new ZnodeRecord();
    List<Acl> acl;
    int childCount;

    /** False for one that is deleted, which the tree does not know yet. */
    boolean exists;

    /**
     * No pending transaction has set the data. The row's bytes are the tree's, and may have moved.
     */
    boolean hasDataInTree;

    /** Of the row as it stands. */
    long digest;

    /** Whether the pending tree holds it, rather than that it shows a znode of the tree. */
    boolean isPending;

    /** The last prepared transaction that changed it. */
    long lastZxid;

    // Both are set while it is pending, so that removing it does not read its path.
    int pathHash;
    int heapBytes;

    /** The length of the data; null counts as 0. */
    int dataLength() {
        return Math.max(0, row.dataLength);
    }

    /** Copies the UTF-8 bytes of the path, into the array that this object has already. */
    void setPath(byte[] utf8, int length) {
        if (row.pathBytes == null || row.pathBytes.length < length) {
            row.pathBytes = new byte[length];
        }
        System.arraycopy(utf8, 0, row.pathBytes, 0, length);
        row.pathLength = length;
    }

    void data(Slice data) {
        row.setData(data);
        hasDataInTree = false;
    }

    /** All but the path, which never changes while it is pending. */
    void copyFrom(PendingZnode other) {
        ZnodeRecord from = other.row;
        row.dataBytes = from.dataBytes;
        row.dataOffset = from.dataOffset;
        row.dataLength = from.dataLength;
        row.setStat(from);
        hasDataInTree = other.hasDataInTree;
        acl = other.acl;
        childCount = other.childCount;
        exists = other.exists;
        digest = other.digest;
        isPending = other.isPending;
        lastZxid = other.lastZxid;
    }
}
