package zabra.simulator.check;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.tree.acl.DigestAuthProvider;

/** What ACLs mean, for the schemes that simulated clients use: world, auth, digest and ip. */
public final class Permissions {
    /** The user and password of the super user. */
    public static final String SUPER_LOGIN = "super:secret";

    public static final String SUPER_DIGEST = digest(SUPER_LOGIN).id();

    /** All simulated clients have this address. */
    public static final Id ADDRESS = new Id("ip", "127.0.0.1");

    static final Id SUPER = new Id("super", "");

    private Permissions() {}

    /** The identity that {@code user:password} proves. */
    public static Id digest(String login) {
        return new Id("digest", DigestAuthProvider.digest("SHA1", login));
    }

    /** Whether the identities have one of these permissions. */
    static boolean allow(List<Acl> acl, int permissions, List<Id> identities) {
        for (Acl entry : acl) {
            if ((entry.perms() & permissions) != 0
                    && (entry.id().equals(Id.ANYONE) || identities.contains(entry.id()))) {
                return true;
            }
        }
        return identities.contains(SUPER);
    }

    /** The ACL as a server stores it; null if it is invalid. */
    static List<Acl> stored(List<Acl> asked, List<Id> identities) {
        if (asked.equals(Acl.OPEN)) {
            return Acl.OPEN;
        }
        List<Acl> stored = new ArrayList<>();
        for (Acl entry : asked) {
            List<Id> ids =
                    entry.id().scheme().equals("auth")
                            ? identities.stream().filter(Permissions::isDigest).toList()
                            : List.of(entry.id());
            if (ids.isEmpty()) {
                return null;
            }
            ids.forEach(id -> stored.add(new Acl(entry.perms(), id)));
        }
        return stored.isEmpty() ? null : stored.stream().distinct().toList();
    }

    /** The ACL as a client without ADMIN sees it. */
    static List<Acl> masked(List<Acl> acl) {
        return acl.stream()
                .map(entry ->
                        isDigest(entry.id())
                                ? new Acl(
                                        entry.perms(),
                                        new Id("digest", user(entry.id()).id() + ":x"))
                                : entry)
                .toList();
    }

    /** The identity as whoAmI shows it. */
    static Id user(Id id) {
        return isDigest(id) ? new Id("digest", id.id().substring(0, id.id().indexOf(':'))) : id;
    }

    private static boolean isDigest(Id id) {
        return id.scheme().equals("digest");
    }
}
