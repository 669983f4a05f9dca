package zabra.server.data;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import zabra.peer.access.StoredAccess;
import zabra.peer.access.TreeRules;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.tree.acl.DigestAuthProvider;

/** Finds out whether the ACLs let one user read or change every znode. Use it only once. */
public final class AclSearch extends EmptyVisitor {
    /** Its ACL lets nobody write, and the servers keep no client's data in it. */
    private static final String CONFIG = "/zookeeper/config";

    private final BiPredicate<List<Acl>, Integer> allows;
    private final Set<Long> unreadable = new HashSet<>();
    private final Set<Long> limited = new HashSet<>();
    private boolean readsAll = true;
    private boolean changesAll = true;

    /**
     * @param allows whether an ACL gives that user one permission
     */
    public AclSearch(BiPredicate<List<Acl>, Integer> allows) {
        this.allows = allows;
    }

    @Override
    public void acl(long key, List<Acl> acl) {
        if (!allows.test(acl, Acl.READ) || hidesHash(acl)) {
            unreadable.add(key);
        }
        for (int permission = 1; permission <= Acl.ALL; permission <<= 1) {
            if (!allows.test(acl, permission)) {
                limited.add(key);
            }
        }
    }

    /** Only a user with the permission ADMIN may see the password hashes of other users. */
    private boolean hidesHash(List<Acl> acl) {
        return !allows.test(acl, Acl.ADMIN)
                && acl.stream()
                        .map(Acl::id)
                        .filter(id -> id.scheme().equals(DigestAuthProvider.SCHEME))
                        .anyMatch(id -> !isUser(id));
    }

    private boolean isUser(Id id) {
        return allows.test(List.of(new Acl(Acl.READ, id)), Acl.READ);
    }

    @Override
    public void znode(ZnodeRecord record) {
        if ((unreadable.contains(record.aclKey) || limited.contains(record.aclKey))
                && !refusesNothing(record)) {
            readsAll = readsAll && !unreadable.contains(record.aclKey);
            changesAll =
                    changesAll
                            && (!limited.contains(record.aclKey) || record.path().equals(CONFIG));
        }
    }

    /** Whether the znode only serves a record or a rehearsal of access rules. */
    private static boolean refusesNothing(ZnodeRecord record) {
        String path = record.path();
        if (record.dataLength <= 0 || !path.equals(StoredAccess.PATH)) {
            return record.dataLength <= 0 && path.equals(StoredAccess.CHILD);
        }
        Slice data = new Slice(record.dataBytes, record.dataOffset, record.dataLength);
        TreeRules rules = TreeRules.of(data.toByteArray(), record.mtime);
        return !rules.equals(TreeRules.NONE) && !rules.enforces();
    }

    public boolean readsAll() {
        return readsAll;
    }

    /** Whether the user has all permissions on each znode that clients can write. */
    public boolean changesAll() {
        return changesAll;
    }
}
