package zabra.tree;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;

/**
 * Copies a few thousand znodes of a tree, with their stats and ancestors, but without data or
 * access. It prefers those that tell one history from another: the children of the root, and znodes
 * that were created or changed in the last epoch. Only the {@link EnsembleId} keeps its data.
 */
final class TreeSample {
    private static final int EACH_KIND = 1000;
    private static final int ZNODES_MAX = 8000;
    private static final int PATH_BYTES_MAX = 256;

    /** No table has this key, so the loader gives the znode an ACL that allows nothing. */
    private static final int NO_ACL = 0;

    private final TreeState state;
    private final StateVisitor loader;
    private final Set<String> copied = new HashSet<>();
    private final ZnodeRecord copy = new ZnodeRecord();

    TreeSample(TreeState state, StateVisitor loader) {
        this.state = state;
        this.loader = loader;
    }

    void copy(long lastEpoch, boolean hasId) {
        if (hasId) {
            copy(EnsembleId.PATH);
        }
        TreeWalk walk =
                new TreeWalk(state.store.znodes, state.store.names.rootRef(), new byte[0], 0);
        ZnodeRecord znode = new ZnodeRecord();
        int[] counts = new int[4];
        while (copied.size() < ZNODES_MAX && walk.next()) {
            walk.read(znode);
            if (znode.pathLength <= PATH_BYTES_MAX
                    && counts[kind(znode, lastEpoch)]++ < EACH_KIND) {
                copy(znode.path());
            }
        }
        loader.end();
    }

    private static int kind(ZnodeRecord znode, long lastEpoch) {
        if (Zxid.epoch(znode.mzxid) == lastEpoch) {
            return Zxid.epoch(znode.czxid) == lastEpoch ? 0 : 1;
        }
        for (int i = 1; i < znode.pathLength; i++) {
            if (znode.pathBytes[znode.pathOffset + i] == '/') {
                return 2;
            }
        }
        return 3;
    }

    private void copy(String path) {
        if (!copied.add(path)) {
            return;
        }
        if (!path.isEmpty()) {
            copy(path.substring(0, path.lastIndexOf('/')));
        }
        state.read(path, copy);
        copy.pathBytes = path.getBytes(StandardCharsets.UTF_8);
        copy.pathLength = copy.pathBytes.length;
        if (!path.equals(EnsembleId.PATH)) {
            copy.setData(null);
        }
        copy.aclKey = NO_ACL;
        loader.znode(copy);
    }
}
