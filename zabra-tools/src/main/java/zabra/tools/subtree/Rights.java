package zabra.tools.subtree;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import zabra.admin.export.Node;
import zabra.client.ClientException;
import zabra.client.Identity;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;

/**
 * Tells which ACLs let a session write children, and opens a read-only znode for that session. Only
 * the server enforces an ACL: a wrong answer here can stop a merge, but gives no access.
 */
final class Rights {
    private static final int CHILDREN = Acl.CREATE | Acl.DELETE;

    /** The permissions of the entry that opens a znode. A later run recognizes it by them. */
    private static final int TEMPORARY = CHILDREN | Acl.ADMIN;

    private static final Set<String> LOGINS = Set.of("digest", "sasl", "x509");

    /** Empty if the server does not say. The writes are then simply tried. */
    private final List<Identity> identities;

    private Rights(List<Identity> identities) {
        this.identities = identities;
    }

    /** No other request may be in flight: ZooKeeper before 3.7 closes the connection. */
    static Rights of(ZabraClient client) throws InterruptedException {
        try {
            return new Rights(client.whoAmI().await());
        } catch (ClientException e) {
            if (e.code() != ErrorCode.UNIMPLEMENTED && e.code() != ErrorCode.CONNECTIONLOSS) {
                throw e;
            }
        }
        try {
            client.sync("/").await();
        } catch (ClientException e) {
            // The next request waits for the new connection, and reports a lasting failure.
        }
        return new Rights(List.of());
    }

    boolean mayWriteChildren(List<Acl> acl) {
        return (granted(acl) & CHILDREN) == CHILDREN;
    }

    boolean isReadOnly(List<Acl> acl) {
        return !mayWriteChildren(acl) && (granted(acl) & Acl.READ) != 0;
    }

    private int granted(List<Acl> acl) {
        if (identities.isEmpty() || has(Set.of("super"))) {
            return Acl.ALL;
        }
        int granted = 0;
        for (Acl entry : acl) {
            if (entry.id().equals(Id.ANYONE)
                    || identities.stream().anyMatch(own -> matches(own, entry.id()))) {
                granted |= entry.perms();
            }
        }
        return granted;
    }

    private static boolean matches(Identity own, Id id) {
        return own.scheme().equals(id.scheme())
                && (id.scheme().equals("digest")
                        ? id.id().startsWith(own.user() + ":")
                        : id.id().equals(own.user()));
    }

    private boolean has(Set<String> schemes) {
        return identities.stream().anyMatch(own -> schemes.contains(own.scheme()));
    }

    /** Adds an entry for the logins of this session, or else for its address. */
    List<Acl> opened(List<Acl> acl) {
        Identity first = identities.getFirst();
        Id own = has(LOGINS) ? new Id("auth", "") : new Id(first.scheme(), first.user());
        List<Acl> opened = new ArrayList<>(acl);
        opened.add(new Acl(TEMPORARY, own));
        return opened;
    }

    /** Whether an interrupted merge has created the live znode, and has not set its ACL yet. */
    static boolean isStillOpen(Node live, Node wanted) {
        return live.revision().aversion() == 0
                && live.acl().size() > wanted.acl().size()
                && live.acl().containsAll(wanted.acl())
                && live.acl().stream()
                        .allMatch(entry ->
                                entry.perms() == TEMPORARY || wanted.acl().contains(entry));
    }
}
