package zabra.tools.history;

import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;

/** What a part of a history did to one path. The updates of all parts add up to the znode. */
final class ZnodeUpdate {
    private static final int CREATED = 1;
    private static final int DELETED = 2;
    private static final int DATA = 4;
    private static final int ACL = 8;

    /** The heap that the objects of one update take in a map, without path and data. */
    private static final int OVERHEAD_BYTES = 300;

    final String path;
    final ZnodeRecord row = new ZnodeRecord();
    private int effects;

    /** Creates of children whose transactions do not give the new cversion. */
    private int uncounted;

    private ZnodeUpdate(String path, int effects) {
        this.path = path;
        this.effects = effects;
        row.setData(null);
    }

    static ZnodeUpdate created(String path, ZnodeRecord stat, Slice data, long aclKey) {
        ZnodeUpdate update = new ZnodeUpdate(path, CREATED);
        update.row.setStat(stat);
        update.row.aclKey = aclKey;
        update.copy(data);
        return update;
    }

    static ZnodeUpdate deleted(String path) {
        return new ZnodeUpdate(path, DELETED);
    }

    static ZnodeUpdate ofData(Txn.SetData set, LoggedTxn txn) {
        ZnodeUpdate update = new ZnodeUpdate(set.path(), DATA);
        update.copy(set.data());
        update.row.version = set.version();
        update.row.mzxid = txn.zxid();
        update.row.mtime = txn.timeMillis();
        return update;
    }

    static ZnodeUpdate ofAcl(Txn.SetAcl set, long aclKey) {
        ZnodeUpdate update = new ZnodeUpdate(set.path(), ACL);
        update.row.aclKey = aclKey;
        update.row.aversion = set.version();
        return update;
    }

    /** {@code cversion} is the new one, or -1 for one more, or 0 after a delete. */
    static ZnodeUpdate ofParent(String child, int cversion, long zxid) {
        ZnodeUpdate update = new ZnodeUpdate(Paths.parent(child), 0);
        update.uncounted = cversion == -1 ? 1 : 0;
        update.row.cversion = Math.max(0, cversion);
        // Servers leave the parent as it is if its cversion would overflow.
        update.row.pzxid = cversion < -1 ? 0 : zxid;
        return update;
    }

    private void copy(Slice data) {
        row.setData(data == null ? null : Slice.of(data.toByteArray()));
    }

    /**
     * Adds a later update, and returns the sum. A fuzzy snapshot may contain that update already.
     */
    ZnodeUpdate then(ZnodeUpdate later) {
        if (later.has(CREATED | DELETED)) {
            return later;
        }
        if (later.has(DATA)) {
            row.setData(dataOf(later.row));
            row.version = later.row.version;
            row.mzxid = later.row.mzxid;
            row.mtime = later.row.mtime;
        }
        if (later.has(ACL)) {
            row.aclKey = later.row.aclKey;
            row.aversion = later.row.aversion;
        }
        row.cversion = Math.max(row.cversion + later.uncounted, later.row.cversion);
        row.pzxid = Math.max(row.pzxid, later.row.pzxid);
        uncounted += later.uncounted;
        effects |= later.effects;
        return this;
    }

    private boolean has(int effect) {
        return (effects & effect) != 0;
    }

    boolean exists() {
        return has(CREATED);
    }

    static Slice dataOf(ZnodeRecord row) {
        return row.dataLength < 0 ? null : new Slice(row.dataBytes, row.dataOffset, row.dataLength);
    }

    long heapBytes() {
        return OVERHEAD_BYTES + 2L * path.length() + row.dataLength;
    }

    void write(JuteWriter out) {
        out.writeString(path).writeInt(effects).writeInt(uncounted).writeBuffer(row.dataBytes);
        out.writeLong(row.aclKey).writeLong(row.ephemeralOwner);
        out.writeLong(row.czxid).writeLong(row.mzxid).writeLong(row.pzxid);
        out.writeLong(row.ctime).writeLong(row.mtime);
        out.writeInt(row.version).writeInt(row.cversion).writeInt(row.aversion);
    }

    static ZnodeUpdate read(JuteReader in) {
        ZnodeUpdate update = new ZnodeUpdate(in.readString(), in.readInt());
        update.uncounted = in.readInt();
        byte[] data = in.readBuffer();
        ZnodeRecord row = update.row;
        row.setData(data == null ? null : Slice.of(data));
        row.aclKey = in.readLong();
        row.ephemeralOwner = in.readLong();
        row.czxid = in.readLong();
        row.mzxid = in.readLong();
        row.pzxid = in.readLong();
        row.ctime = in.readLong();
        row.mtime = in.readLong();
        row.version = in.readInt();
        row.cversion = in.readInt();
        row.aversion = in.readInt();
        return update;
    }
}
