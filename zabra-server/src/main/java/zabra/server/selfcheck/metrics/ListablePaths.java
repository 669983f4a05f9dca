package zabra.server.selfcheck.metrics;

import java.util.List;
import java.util.function.UnaryOperator;
import zabra.peer.Peer;
import zabra.peer.access.ClientAccess;
import zabra.peer.access.Need;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * Cuts paths at the first parent that a caller may not list. It holds the tree lock for one parent
 * at a time. One thread, one report.
 */
final class ListablePaths implements UnaryOperator<String> {
    /** Stands for all names below that parent. */
    private static final String HIDDEN = "***";

    private enum Parent {
        OPEN,
        CLOSED,
        MISSING
    }

    private final Peer peer;
    private final List<Id> identities;
    private final ClientAccess rules;
    private final ZnodeView view = new ZnodeView();

    ListablePaths(Peer peer, List<Id> identities) {
        this.peer = peer;
        this.identities = identities;
        this.rules = peer.access().of(identities);
    }

    @Override
    public String apply(String path) {
        if (rules.isAdministrator() || path.equals(Paths.ROOT)) {
            return path;
        }
        for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
            String parent = end == 0 ? Paths.ROOT : path.substring(0, end);
            Parent found = peer.readTree(tree -> find(tree, parent));
            // A watch may lie far below the last znode. Only the rules apply there.
            if (found == Parent.MISSING && rules.allows(Paths.parent(path), Need.READ)) {
                return path;
            }
            if (found != Parent.OPEN) {
                return Paths.child(parent, HIDDEN);
            }
        }
        return path;
    }

    private Parent find(DataTree tree, String parent) {
        if (tree.isUnloaded() || !rules.allows(parent, Need.READ)) {
            return Parent.CLOSED;
        }
        if (!tree.find(parent, view)) {
            return Parent.MISSING;
        }
        return peer.acls().allows(view.acl(), Acl.READ, identities) ? Parent.OPEN : Parent.CLOSED;
    }
}
