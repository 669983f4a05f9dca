package zabra.tools.recovery;

import java.io.IOException;
import java.util.Arrays;
import java.util.Set;
import zabra.protocol.Paths;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;
import zabra.tree.DataTree;
import zabra.tree.EnsembleId;
import zabra.tree.ZnodeView;

/**
 * What a restore does to the znodes of a server. Ephemerals count only in {@code present}, because
 * all of them end.
 *
 * @param present how many znodes the server has
 * @param discarded those that the restored tree lacks
 * @param changed those that get other data or another ACL
 * @param added the znodes that only the restored tree has
 * @param replaced those whose paths the restored tree has, but from another create
 * @param related whether one transaction has created a znode of both trees
 */
public record ZnodeChanges(
        long present, long discarded, long changed, long added, long replaced, boolean related) {
    /** The servers write these znodes themselves. */
    private static final Set<String> OWN_ZNODES = Set.of("/zookeeper/config", EnsembleId.PATH);

    /** The restored tree has no ephemerals any more. */
    static ZnodeChanges between(SortedTree own, DataTree restored) throws IOException {
        long present = 0;
        long discarded = 0;
        long changed = 0;
        long shared = 0;
        long replaced = 0;
        boolean related = false;
        ZnodeView view = new ZnodeView();
        SortedTree.Cursor znodes = own.read(Paths.ROOT);
        for (SortedTree.Entry entry = znodes.next(); entry != null; entry = znodes.next()) {
            present++;
            ZnodeRecord stat = entry.stat();
            if (!restored.find(entry.path(), view)) {
                discarded += PastTree.OPTIONS.session(stat.ephemeralOwner) == 0 ? 1 : 0;
                continue;
            }
            shared++;
            // No transaction has created the root and the server's own znodes.
            boolean same = view.czxid() == stat.czxid && view.ctime() == stat.ctime;
            related |= same && stat.czxid > 0;
            replaced += same || stat.czxid == 0 ? 0 : 1;
            changed += hasSameContent(entry, view) || OWN_ZNODES.contains(entry.path()) ? 0 : 1;
        }
        return new ZnodeChanges(
                present, discarded, changed, restored.znodeCount() - shared, replaced, related);
    }

    private static boolean hasSameContent(SortedTree.Entry own, ZnodeView restored) {
        int from = restored.dataOffset();
        byte[] data =
                restored.dataLength() < 0
                        ? null
                        : Arrays.copyOfRange(
                                restored.dataArray(), from, from + restored.dataLength());
        return own.acl().equals(restored.acl())
                && Arrays.equals(own.data() == null ? null : own.data().toByteArray(), data);
    }

    /** Whether both trees have znodes, but no transaction has created a znode of both. */
    public boolean isForeign() {
        return !related && discarded + replaced > 0 && added + replaced > 0;
    }
}
