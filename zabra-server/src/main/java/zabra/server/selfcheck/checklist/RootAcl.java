package zabra.server.selfcheck.checklist;

import java.util.List;
import java.util.function.Predicate;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.tree.acl.DigestAuthProvider;

/** Finds the identities to which the ACL of the root gives all permissions. */
public final class RootAcl {
    private static final int NAMES_MAX = 5;

    private RootAcl() {}

    /** The first names of the wanted identities to which this ACL gives all permissions. */
    public static List<String> owners(List<Acl> root, Predicate<Id> wanted) {
        return root.stream()
                .map(Acl::id)
                .filter(id -> !id.equals(Id.ANYONE))
                .distinct()
                .filter(id -> hasAll(root, id))
                .filter(wanted)
                .limit(NAMES_MAX)
                .map(RootAcl::name)
                .toList();
    }

    private static boolean hasAll(List<Acl> root, Id id) {
        int perms =
                root.stream()
                        .filter(entry -> entry.id().equals(id))
                        .mapToInt(Acl::perms)
                        .reduce(0, (some, more) -> some | more);
        return (perms & Acl.ALL) == Acl.ALL;
    }

    /** Without the hash of a password. */
    private static String name(Id id) {
        boolean digest = id.scheme().equals(DigestAuthProvider.SCHEME);
        return id.scheme() + ":" + (digest ? id.id().split(":", 2)[0] : id.id());
    }
}
