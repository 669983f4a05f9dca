package zabra.server.console;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import zabra.peer.access.ClientAccess;
import zabra.peer.access.Need;
import zabra.peer.exchange.TreeLock;
import zabra.peer.load.Accounting;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;
import zabra.tree.acl.Acls;

/**
 * Finds out whether a user may list and delete each znode of a subtree, by the ACLs and the access
 * rules, and has confirmed its delete. It holds the tree lock for one slice of children at a time,
 * and keeps one slice for each level.
 */
record DeleteCheck(
        DataTree tree,
        TreeLock lock,
        Acls acls,
        ClientAccess rules,
        List<Id> identities,
        ConfirmedZnodes confirmed) {

    private record Child(String name, boolean isParent) {}

    /**
     * @param next the cursor of the next slice; negative after the last one
     */
    private record Slice(List<Acl> acl, List<Child> children, long next) {}

    void subtree(String top) throws ApiException {
        checkDelete(top, allows(slice(Paths.parent(top), 0), Acl.DELETE));
        below(top, 0);
    }

    @SuppressWarnings("ThreadPriorityCheck") // Health pages share the carrier threads.
    private void below(String parent, int depth) throws ApiException {
        DeleteBatch.checkDepth(parent, depth);
        for (long cursor = 0; cursor >= 0; ) {
            Slice slice = slice(parent, cursor);
            if (!allows(slice, Acl.READ) || !rules.allows(parent, Need.READ)) {
                throw refusal("list", parent);
            }
            boolean deletes = allows(slice, Acl.DELETE);
            for (Child child : slice.children) {
                String path = Paths.child(parent, child.name);
                checkDelete(path, deletes);
                confirmed.check(path);
                if (child.isParent) {
                    below(path, depth + 1);
                }
            }
            cursor = slice.next;
            Thread.yield();
        }
    }

    /** A znode that another client has deleted meanwhile is no obstacle. */
    private Slice slice(String parent, long cursor) {
        ZnodeView view = new ZnodeView();
        List<Child> children = new ArrayList<>();
        ZnodeView.ChildVisitor collect =
                (utf8, from, to, isParent) ->
                        children.add(
                                new Child(
                                        new String(utf8, from, to - from, StandardCharsets.UTF_8),
                                        isParent));
        return lock.read(() ->
                !tree.isUnloaded() && tree.find(parent, view)
                        ? new Slice(view.acl(), children, view.childSlice(cursor, collect))
                        : new Slice(Acl.OPEN, children, -1));
    }

    private boolean allows(Slice slice, int permission) {
        return acls.allows(slice.acl, permission, identities);
    }

    private void checkDelete(String path, boolean parentAllows) throws ApiException {
        if (!parentAllows || !rules.allows(path, Need.DELETE)) {
            throw refusal("delete", path);
        }
    }

    private static ApiException refusal(String verb, String path) {
        return new ApiException(
                403,
                "NOAUTH",
                "You may not "
                        + verb
                        + " "
                        + Printable.line(Accounting.cut(path))
                        + ", so the delete has not begun.");
    }
}
