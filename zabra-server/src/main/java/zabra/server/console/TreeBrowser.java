package zabra.server.console;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import zabra.json.JsonObject;
import zabra.peer.access.AccessControl;
import zabra.peer.access.ClientAccess;
import zabra.peer.access.Need;
import zabra.peer.access.StoredAccess;
import zabra.peer.exchange.TreeLock;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.protocol.Stat;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;
import zabra.tree.acl.Acls;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.IdentityMistakes;

/**
 * Lists and searches children for the console. The client protocol can only return all children at
 * once, so this class reads the tree itself. It checks the ACL and the access rules as {@code
 * getChildren} does, and holds the tree lock for one slice of children at a time. Thread-safe.
 */
public final class TreeBrowser {
    private final DataTree tree;
    private final TreeLock lock;
    private final Acls acls;
    private final AccessControl access;

    public TreeBrowser(DataTree tree, TreeLock lock, Acls acls, AccessControl access) {
        this.access = access;
        this.tree = tree;
        this.lock = lock;
        this.acls = acls;
    }

    /**
     * One page of children. Only one listing or search runs at a time, so they use at most one
     * core.
     */
    synchronized JsonObject list(String path, NameFilter filter, String after, List<Id> identities)
            throws ApiException {
        access.of(identities).tried(path, Need.READ);
        ChildPage page = new ChildPage(filter, after);
        ZnodeView view = new ZnodeView();
        if (!visit(path, view, identities, page, () -> false)) {
            throw ApiException.of(ErrorCode.NONODE);
        }
        return new JsonObject()
                .put("matches", page.matches())
                .put("before", page.before())
                .put("complete", true)
                .put("unreadable", 0)
                .put(
                        "rows",
                        page.names().stream()
                                .map(name -> row(path, name, view, identities))
                                .toList());
    }

    /** The page of children that has this name near its middle. */
    synchronized JsonObject listAround(String path, String name, List<Id> identities)
            throws ApiException {
        PageStart start = new PageStart(name);
        visit(path, new ZnodeView(), identities, start, () -> false);
        return list(path, new NameFilter(""), start.after(), identities);
    }

    /** The first znodes at any depth whose names match. Their names are relative to the path. */
    synchronized JsonObject search(String path, NameFilter filter, List<Id> identities) {
        access.of(identities).tried(path, Need.READ);
        NameSearch search = new NameSearch(path, filter);
        ZnodeView view = new ZnodeView();
        int unreadable = 0;
        for (String parent = search.nextParent(); parent != null; parent = search.nextParent()) {
            // The znode of the access rules is closed also in a rehearsal, and has no data below.
            if (!visit(parent, view, identities, search.childrenOf(parent), search::isFull)
                    && !parent.equals(StoredAccess.PATH)) {
                unreadable++;
            }
        }
        int prefix = Paths.child(path, "").length();
        List<JsonObject> rows =
                search.found().stream()
                        .map(found -> row(path, found.substring(prefix), view, identities))
                        .toList();
        return new JsonObject()
                .put("matches", rows.size())
                .put("before", 0)
                .put("complete", search.isComplete())
                .put("unreadable", unreadable)
                .put("rows", rows);
    }

    /** The next znodes to delete at or below a path: see {@link DeleteBatch}. */
    synchronized List<String> nextToDelete(
            String path, List<Id> identities, ConfirmedZnodes confirmed) throws ApiException {
        return new DeleteBatch(childrenFor(identities), confirmed::isGone).of(path);
    }

    /** Fails unless the user can delete this znode and its whole subtree here. */
    synchronized void checkDelete(String path, List<Id> identities, ConfirmedZnodes confirmed)
            throws ApiException {
        new DeleteCheck(tree, lock, acls, access.of(identities), identities, confirmed)
                .subtree(path);
    }

    /** The last transaction in the tree. */
    long zxid() {
        return lock.read(tree::lastZxid);
    }

    ConfirmedZnodes confirmedAt(long zxid) {
        return new ConfirmedZnodes(tree, lock, zxid);
    }

    /** The lengths that the hash of a digest identity can have on this server. */
    Set<Integer> hashBytes() {
        return acls.provider(DigestAuthProvider.SCHEME) instanceof DigestAuthProvider digest
                ? Set.of(digest.hashBytes())
                : IdentityMistakes.ANY_HASH_BYTES;
    }

    ChildSource childrenFor(List<Id> identities) {
        return (parent, visitor, enough) ->
                visit(parent, new ZnodeView(), identities, visitor, enough);
    }

    /**
     * Whether the user could still read a znode with this ACL, and change the ACL. True for an
     * invalid one, which the server refuses.
     */
    boolean keepsAccess(List<Acl> acl, List<Id> identities) {
        List<Acl> stored = acls.normalize(acl, identities);
        return stored == null
                || (acls.allows(stored, Acl.READ, identities)
                        && acls.allows(stored, Acl.ADMIN, identities));
    }

    public boolean showsMembers(List<Id> identities) {
        return isReadable("/zookeeper/config", identities);
    }

    boolean isReadable(String path, List<Id> identities) {
        return read(path, Need.READ, new ZnodeView(), identities, () -> true).isPresent();
    }

    /**
     * The last transaction in the tree. Fails if the rules, or the ACL of a znode that exists, do
     * not let the user read and write this path then.
     */
    long zxidForHistory(String path, List<Id> identities) throws ApiException {
        access.of(identities).tried(path, Need.READ);
        return lock.read(() ->
                        showsHistory(path, identities)
                                ? Optional.of(tree.lastZxid())
                                : Optional.<Long>empty())
                .orElseThrow(() ->
                        new ApiException(
                                403,
                                ErrorCode.NOAUTH.name(),
                                "The history is only for users who may read and write this"
                                        + " znode."));
    }

    private boolean showsHistory(String path, List<Id> identities) {
        ZnodeView view = new ZnodeView();
        ClientAccess rules = access.of(identities);
        return !tree.isUnloaded()
                && (!tree.find(path, view)
                        || HistoryPiece.showsHistory(acls, view.acl(), identities))
                && rules.allows(path, Need.READ)
                && rules.allows(path, Need.WRITE);
    }

    Acls acls() {
        return acls;
    }

    /** Returns false if the znode is gone, or the user may not read it. */
    @SuppressWarnings("ThreadPriorityCheck") // Health pages share the carrier threads.
    private boolean visit(
            String path,
            ZnodeView view,
            List<Id> identities,
            ZnodeView.ChildVisitor visitor,
            BooleanSupplier enough) {
        Optional<Long> next = Optional.of(0L);
        while (next.isPresent() && next.get() >= 0 && !enough.getAsBoolean()) {
            long cursor = next.get();
            next = read(path, Need.READ, view, identities, () -> view.childSlice(cursor, visitor));

            Thread.yield();
        }
        return next.isPresent();
    }

    /** Has only the name if the user may not read the child. */
    private JsonObject row(String parent, String name, ZnodeView view, List<Id> identities) {
        JsonObject row = new JsonObject().put("name", name);
        String path = Paths.child(parent, name);
        if (path.equals(LimitText.PATH)) {
            // The peer protects this znode, whatever its ACL says.
            return row;
        }
        return read(
                        path,
                        Need.STAT,
                        view,
                        identities,
                        () -> {
                            Stat stat = view.stat();
                            return row.put("children", stat.numChildren())
                                    .put("bytes", stat.dataLength())
                                    .put("ephemeral", stat.ephemeralOwner() != 0);
                        })
                .orElse(row);
    }

    private <T> Optional<T> read(
            String path, Need need, ZnodeView view, List<Id> identities, Supplier<T> reader) {
        return lock.read(() ->
                !tree.isUnloaded()
                                && tree.find(path, view)
                                && acls.allows(view.acl(), Acl.READ, identities)
                                && access.of(identities).allows(path, need)
                        ? Optional.of(reader.get())
                        : Optional.empty());
    }
}
