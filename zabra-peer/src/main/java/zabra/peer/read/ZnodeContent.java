package zabra.peer.read;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import zabra.peer.output.ReplyPieces;
import zabra.protocol.JuteWriter;
import zabra.protocol.Slice;
import zabra.tree.ChildGroup;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * Writes the data or the children of a znode into a reply, from a cache if they are large. The
 * znode is the one in the view of the scratch, and has the given path. The caller holds either side
 * of the tree lock.
 */
final class ZnodeContent {
    /** The pieces of smaller groups would take more heap than their names. */
    private static final int CACHED_GROUP_MIN = 64;

    /**
     * The server changes its own znodes without a transaction, so their stats do not identify their
     * data.
     */
    private static final String OWN_ZNODES = "/zookeeper/";

    /** The key includes the incarnation, because a replaced tree can reuse the same zxids. */
    private record DataKey(long incarnation, Slice path, long mzxid, int version) {}

    private final DataTree tree;

    ZnodeContent(DataTree tree) {
        this.tree = tree;
    }

    void writeData(byte[] path, int offset, int length, ReadBuffers scratch, JuteWriter out) {
        ZnodeView view = scratch.view;
        ReplyPieces pieces = scratch.pieces;
        if (pieces.isLong(view.dataLength())
                && !new String(path, offset, length, StandardCharsets.UTF_8)
                        .startsWith(OWN_ZNODES)) {
            Slice copy = Slice.of(Arrays.copyOfRange(path, offset, offset + length));
            pieces.writeCached(
                    out,
                    new DataKey(tree.incarnation(), copy, view.mzxid(), view.version()),
                    length,
                    () -> copyData(view, pieces, out));
        } else {
            copyData(view, pieces, out);
        }
    }

    private static void copyData(ZnodeView view, ReplyPieces pieces, JuteWriter out) {
        if (view.dataLength() < 0) {
            out.writeInt(-1);
        } else {
            pieces.writeBuffer(out, view.dataArray(), view.dataOffset(), view.dataLength());
        }
    }

    void writeChildren(byte[] path, int offset, int length, ReadBuffers scratch, JuteWriter out) {
        ZnodeView view = scratch.view;
        ReplyPieces pieces = scratch.pieces;
        long bytes = ReplySizes.ofChildren(view);
        List<ChildGroup> groups = pieces.isLong(bytes) ? view.childGroups() : List.of();
        // After many deletes, most groups are too small for their cache.
        boolean whole =
                groups.isEmpty() || view.childCount() < 2L * CACHED_GROUP_MIN * groups.size();
        if (whole && scratch.names != null && bytes <= ChildListCache.BYTES_MAX) {
            scratch.names.write(tree, view, path, offset, length, out);
            return;
        }
        out.writeInt(view.childCount());
        DataTree.NameVisitor copy =
                (name, from, count) -> pieces.writeBuffer(out, name, from, count);
        if (groups.isEmpty()) {
            tree.children(view, copy);
        }
        for (ChildGroup group : groups) {
            if (group.size() < CACHED_GROUP_MIN) {
                group.names(copy);
            } else {
                pieces.writeCached(out, group.key(), 0, () -> group.names(copy));
            }
        }
    }
}
