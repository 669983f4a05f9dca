package zabra.tree;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.EphemeralOwner;
import zabra.protocol.JuteWriter;
import zabra.protocol.Stat;
import zabra.protocol.snapshot.ZnodeRecord;

/**
 * A cursor that shows one znode unpacked; {@link DataTree#find} fills it. Valid until the next
 * change of the tree; reused for the next lookup, which is the faster the nearer it is to this one.
 * Not thread-safe: each reading thread has its own.
 */
public final class ZnodeView {
    private final ZnodeRecord record = new ZnodeRecord();
    private final ChildCursor children = new ChildCursor();

    /** For {@link DataTree#find}, whatever tree it is that the view is used with. */
    final RecentDirectories recent = new RecentDirectories();

    private Znodes znodes;
    private int node;
    private List<Acl> acl;
    private TreeOptions options;

    @SuppressWarnings("ReferenceEquality") // Storing a reference costs more than comparing it.
    void show(Znodes newZnodes, int ref, AclTable acls, TreeOptions newOptions) {
        node = ref;
        newZnodes.unpack(ref, record);
        List<Acl> newAcl = acls.list(record.aclKey);
        if (znodes != newZnodes || acl != newAcl) {
            znodes = newZnodes;
            acl = newAcl;
            options = newOptions;
        }
    }

    /** The children of the znode from the first on; null where it has none. */
    ChildCursor openChildren() {
        Directory directory = znodes.directory(node);
        if (directory == null) {
            return null;
        }
        children.open(directory);
        return children;
    }

    Chunks chunks() {
        return znodes.chunks();
    }

    public long czxid() {
        return record.czxid;
    }

    public long mzxid() {
        return record.mzxid;
    }

    public long pzxid() {
        return record.pzxid;
    }

    public long ctime() {
        return record.ctime;
    }

    public long mtime() {
        return record.mtime;
    }

    public int version() {
        return record.version;
    }

    /** The stored cversion: counts creates only. The wire shows {@code 2 * cversion - children}. */
    public int storedCversion() {
        return record.cversion;
    }

    public int aversion() {
        return record.aversion;
    }

    /** The stored owner, see {@link zabra.protocol.EphemeralOwner}. */
    public long ephemeralOwner() {
        return record.ephemeralOwner;
    }

    public int childCount() {
        return znodes.childCount(node);
    }

    /** The UTF-8 bytes of the names of all children. */
    public long childNameBytes() {
        Directory directory = znodes.directory(node);
        return directory == null ? 0 : directory.nameBytes;
    }

    /**
     * Visits one slice of the children: some hundreds, in no order. The tree may change between two
     * slices. A child that exists all the time is visited exactly once.
     *
     * @param cursor 0 for the first slice, then the result of the call before
     * @return the cursor of the next slice; -1 after the last
     */
    public long childSlice(long cursor, ChildVisitor visitor) {
        Directory directory = znodes.directory(node);
        if (directory == null) {
            return -1;
        }
        for (long slot : directory.slotsAt(cursor)) {
            int child = Slots.ref(slot);
            // After many deletes, the table may also hold the children of earlier slices.
            if (child != Chunks.NONE && Integer.toUnsignedLong(Slots.hash(slot)) >= cursor) {
                byte[] packed = chunks().array(child);
                int at = chunks().offset(child);
                visitor.child(
                        packed,
                        ZnodePacking.nameFrom(packed, at),
                        ZnodePacking.nameTo(packed, at),
                        znodes.childCount(child) > 0);
            }
        }
        long next = directory.hashAfter(cursor);
        return directory.slotsAt(next) == null ? -1 : next;
    }

    /**
     * All children, in the order of {@link DataTree#children}. Empty if they are too few to be
     * divided.
     */
    public List<ChildGroup> childGroups() {
        Directory directory = znodes.directory(node);
        Segment[] segments = directory == null ? null : directory.segments();
        List<ChildGroup> groups = new ArrayList<>();
        for (int i = 0;
                segments != null && i < segments.length;
                i += segments.length >> segments[i].depth) {
            groups.add(new ChildGroup(segments[i], chunks()));
        }
        return groups;
    }

    /**
     * Receives a child, whose name is the range of {@code utf8} from {@code from} to {@code to}.
     */
    public interface ChildVisitor {
        void child(byte[] utf8, int from, int to, boolean hasChildren);
    }

    public List<Acl> acl() {
        return acl;
    }

    /** The array that holds the data from {@link #dataOffset}; not to be written. */
    public byte[] dataArray() {
        return record.dataBytes;
    }

    public int dataOffset() {
        return record.dataOffset;
    }

    /** -1 where the data is null. */
    public int dataLength() {
        return record.dataLength;
    }

    /** Its digest, 0 … 2^32 - 1; 0 where the tree keeps none. */
    public long digest() {
        return znodes.digest(node);
    }

    /** Copies the stat as it is stored. */
    public void copyStatTo(ZnodeRecord target) {
        target.setStat(record);
    }

    /** As clients see it. */
    public Stat stat() {
        return Znodes.stat(record, childCount(), options);
    }

    /** Appends what {@link #stat} is, without making one. */
    public void writeStat(JuteWriter out) {
        Znodes.writeStat(record, childCount(), options, out);
    }

    public boolean isEphemeral() {
        return EphemeralOwner.session(record.ephemeralOwner, options.extendedTypes()) != 0;
    }
}
