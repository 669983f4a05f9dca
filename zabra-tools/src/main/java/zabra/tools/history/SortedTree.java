package zabra.tools.history;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.ZnodeRecord;

/** A past tree that may be larger than the heap. It can only be read in tree order. One thread. */
public interface SortedTree extends Closeable {
    /** One znode. The caller must not change {@code stat}. */
    record Entry(String path, Slice data, List<Acl> acl, ZnodeRecord stat) {}

    /** Returns znodes, and then null. */
    interface Cursor {
        Entry next() throws IOException;

        /** Says that the caller needs no descendant of the last znode. They may still come. */
        default void skipDescendants() {}
    }

    /** Reads the ancestors of a path, its znode, and its descendants, as far as they exist. */
    Cursor read(String root) throws IOException;
}
