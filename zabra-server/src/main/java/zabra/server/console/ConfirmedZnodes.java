package zabra.server.console;

import zabra.peer.exchange.TreeLock;
import zabra.protocol.EphemeralOwner;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * Says which znodes a confirmed delete may take: those that the user has seen counted, and newer
 * locks with their parents. Thread-safe.
 *
 * @param zxid the last transaction before the count
 */
record ConfirmedZnodes(DataTree tree, TreeLock lock, long zxid) {
    private enum Kind {
        COUNTED,
        LOCK,
        OTHER,
        GONE
    }

    /** Returns whether the count has this znode. Fails if the delete may not take the znode. */
    boolean check(String path) throws ApiException {
        Kind kind = kindOf(path);
        if (kind == Kind.OTHER) {
            throw new ApiException(
                    409, "GROWN", "Another client has added znodes. Check the new count.");
        }
        return kind == Kind.COUNTED;
    }

    boolean isGone(String path) {
        return kindOf(path) == Kind.GONE;
    }

    private Kind kindOf(String path) {
        ZnodeView view = new ZnodeView();
        return lock.read(() -> {
            if (tree.isUnloaded() || !tree.find(path, view)) {
                return Kind.GONE;
            }
            if (view.czxid() <= zxid) {
                return Kind.COUNTED;
            }
            // A recipe creates the parents of its lock again, without data.
            boolean isParent =
                    view.ephemeralOwner() == EphemeralOwner.CONTAINER
                            || (view.dataLength() <= 0 && view.storedCversion() > 0);
            return view.isEphemeral() || isParent ? Kind.LOCK : Kind.OTHER;
        });
    }
}
