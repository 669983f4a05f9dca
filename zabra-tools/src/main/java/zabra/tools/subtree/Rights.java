package zabra.tools.subtree;

import java.security.Security;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.export.Node;
import zabra.client.ClientException;
import zabra.client.Identity;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.tools.connect.Credential;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.IpAuthProvider;

/**
 * Tells what an ACL allows a session, and makes the ACLs that a znode has only during a merge. Only
 * the server enforces an ACL: a wrong answer about the session can stop a merge, but gives no
 * access.
 */
final class Rights {
    private static final int CHILDREN = Acl.CREATE | Acl.DELETE;

    /** The permissions of the entry that opens a znode. A later run recognizes it by them. */
    private static final int TEMPORARY = CHILDREN | Acl.ADMIN;

    /** Whoever may change an ACL can also get the right to read. */
    private static final int SEE = Acl.READ | Acl.ADMIN;

    /** Allows nothing. A later run recognizes a narrowed ACL by this entry. */
    private static final Acl NARROWED = new Acl(0, new Id(IpAuthProvider.SCHEME, "0.0.0.0"));

    private static final Id OWN_LOGINS = new Id("auth", "");

    private static final Pattern HASH = Pattern.compile(":[^:]+");

    private static final Set<String> SUPER = Set.of("super");
    private static final Set<String> LOGINS = Set.of("digest", "sasl", "x509");

    /** Empty if the server does not say. The writes are then simply tried. */
    private final List<Identity> identities;

    /** The session's digest identities, with each algorithm that a server may use. */
    private final Set<String> digests = new HashSet<>();

    private Rights(List<Identity> identities, List<Credential> logins) {
        this.identities = identities;
        for (Credential login : logins) {
            if (login.scheme().equals(DigestAuthProvider.SCHEME)) {
                for (String algorithm : Security.getAlgorithms("MessageDigest")) {
                    digests.add(DigestAuthProvider.digest(algorithm, login.secret()));
                }
            }
        }
    }

    /**
     * No other request may be in flight: ZooKeeper before 3.7 closes the connection.
     *
     * @param logins what the client has added with {@code addAuth}
     */
    static Rights of(ZabraClient client, List<Credential> logins) throws InterruptedException {
        try {
            return new Rights(client.whoAmI().await(), logins);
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
        return new Rights(List.of(), logins);
    }

    boolean mayWriteChildren(List<Acl> acl) {
        return (granted(acl) & CHILDREN) == CHILDREN;
    }

    boolean isReadOnly(List<Acl> acl) {
        return !mayWriteChildren(acl) && (granted(acl) & Acl.READ) != 0;
    }

    boolean mayDoAll(List<Acl> acl) {
        return granted(acl) == Acl.ALL;
    }

    private int granted(List<Acl> acl) {
        if (identities.isEmpty() || has(SUPER)) {
            return Acl.ALL;
        }
        int granted = 0;
        for (Acl entry : acl) {
            if (isMeant(entry.id())) {
                granted |= entry.perms();
            }
        }
        return granted;
    }

    private boolean isMeant(Id id) {
        return id.equals(Id.ANYONE)
                || (id.equals(OWN_LOGINS) && has(LOGINS))
                || isOwnDigest(id)
                || identities.stream().anyMatch(own -> matches(own, id));
    }

    private static boolean matches(Identity own, Id id) {
        return own.scheme().equals(id.scheme())
                && switch (id.scheme()) {
                    // The server hides the hashes from a session that may not change the ACL.
                    case DigestAuthProvider.SCHEME -> id.id().equals(own.user() + ":x");
                    case IpAuthProvider.SCHEME -> new IpAuthProvider().matches(own.user(), id.id());
                    default -> id.id().equals(own.user());
                };
    }

    private boolean has(Set<String> schemes) {
        return identities.stream().anyMatch(own -> schemes.contains(own.scheme()));
    }

    /** The logins of this session, or else its address. */
    private Id own() {
        return identities.isEmpty() || has(LOGINS)
                ? OWN_LOGINS
                : new Id(identities.getFirst().scheme(), identities.getFirst().user());
    }

    /** Adds an entry with which this session can write the children. */
    List<Acl> opened(List<Acl> acl) {
        List<Acl> opened = new ArrayList<>(acl);
        opened.add(new Acl(TEMPORARY, own()));
        return opened;
    }

    /** Whether {@code acl} may hide a znode from somebody who can see it with {@code other}. */
    static boolean hidesMore(List<Acl> acl, List<Acl> other) {
        Map<Id, Integer> given = permissions(acl);
        return permissions(other).entrySet().stream()
                .anyMatch(entry ->
                        (entry.getValue() & SEE) != 0
                                && (givenTo(entry.getKey(), given) & SEE) == 0);
    }

    /**
     * Allows only what both ACLs allow, and everything to this session. Other clients can share the
     * address of a session without a login, so that address gets no entry unless {@code wanted}
     * shows it the znode.
     */
    List<Acl> narrowed(List<Acl> present, List<Acl> wanted) {
        Map<Id, Integer> before = permissions(present);
        Map<Id, Integer> after = permissions(wanted);
        Set<Acl> narrowed = new LinkedHashSet<>();
        Stream.concat(wanted.stream(), present.stream())
                .map(Acl::id)
                .map(id -> new Acl(givenTo(id, before) & givenTo(id, after), id))
                .filter(entry -> entry.perms() != 0)
                .forEach(narrowed::add);
        if (!has(SUPER) && (has(LOGINS) || (granted(wanted) & SEE) != 0)) {
            narrowed.add(new Acl(Acl.ALL, own()));
        }
        narrowed.add(NARROWED);
        return List.copyOf(narrowed);
    }

    private static Map<Id, Integer> permissions(List<Acl> acl) {
        // An empty ACL allows everything.
        return (acl.isEmpty() ? Acl.OPEN : acl)
                .stream().collect(Collectors.toMap(Acl::id, Acl::perms, (one, two) -> one | two));
    }

    private static int givenTo(Id id, Map<Id, Integer> permissions) {
        return permissions.getOrDefault(id, 0) | permissions.getOrDefault(Id.ANYONE, 0);
    }

    /**
     * An ACL without password hashes that allows this session the same, and is just as valid. It
     * may allow other sessions more, so no znode must get this ACL.
     */
    List<Acl> withoutHashes(List<Acl> acl) {
        return acl.stream().map(entry -> new Acl(entry.perms(), withoutHash(entry.id()))).toList();
    }

    private Id withoutHash(Id id) {
        // The server would put this session's hashes in the place of its logins.
        if (isOwnDigest(id) || (id.equals(OWN_LOGINS) && !digests.isEmpty())) {
            return Id.ANYONE;
        }
        return id.scheme().equals(DigestAuthProvider.SCHEME)
                ? new Id(id.scheme(), HASH.matcher(id.id()).replaceAll(":x"))
                : id;
    }

    private boolean isOwnDigest(Id id) {
        return id.scheme().equals(DigestAuthProvider.SCHEME) && digests.contains(id.id());
    }

    /** Whether an interrupted merge has left this ACL. */
    static boolean isNarrowed(List<Acl> acl) {
        return acl.contains(NARROWED);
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
