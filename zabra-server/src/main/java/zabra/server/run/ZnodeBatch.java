package zabra.server.run;

import java.util.function.Consumer;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.tree.ZnodeDigest;

/** A batch of znodes copied from a snapshot, with their digests. One thread at a time. */
final class ZnodeBatch {
    private static final int COUNT_MAX = 512;
    private static final int BYTES_MAX = 256 << 10;

    private final ZnodeRecord[] records = new ZnodeRecord[COUNT_MAX];
    private final ZnodeDigest digester = new ZnodeDigest();
    private byte[] bytes = new byte[BYTES_MAX];
    private int count;
    private int end;

    ZnodeBatch() {
        for (int i = 0; i < COUNT_MAX; i++) {
            records[i] = new ZnodeRecord();
        }
    }

    /** Copies a znode; returns false if the batch is full. */
    boolean add(ZnodeRecord znode) {
        int dataLength = Math.max(0, znode.dataLength);
        int length = znode.pathLength + dataLength;
        if (count == COUNT_MAX || (count > 0 && length > bytes.length - end)) {
            return false;
        }
        if (length > bytes.length) {
            bytes = new byte[length];
        }
        ZnodeRecord copy = records[count++];
        copy.setStat(znode);
        copy.aclKey = znode.aclKey;
        copy.digest = digester.of(znode);
        copy.pathBytes = bytes;
        copy.pathOffset = end;
        copy.pathLength = znode.pathLength;
        System.arraycopy(znode.pathBytes, znode.pathOffset, bytes, end, znode.pathLength);
        end += znode.pathLength;
        copy.dataBytes = bytes;
        copy.dataOffset = end;
        copy.dataLength = znode.dataLength;
        if (dataLength > 0) {
            System.arraycopy(znode.dataBytes, znode.dataOffset, bytes, end, dataLength);
        }
        end += dataLength;
        return true;
    }

    /** How much memory paths and data take. */
    int bytes() {
        return bytes.length;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Visits the znodes in order, and clears the batch. */
    void drain(Consumer<ZnodeRecord> visitor) {
        for (int i = 0; i < count; i++) {
            visitor.accept(records[i]);
        }
        clear();
    }

    /** Clears the batch, and drops a buffer that grew for a large znode. */
    void clear() {
        count = 0;
        end = 0;
        if (bytes.length > BYTES_MAX) {
            bytes = new byte[BYTES_MAX];
        }
    }
}
