package zabra.tree.acl;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import zabra.protocol.Acl;
import zabra.protocol.Id;

/** The rules of access: checking lists, and making them well-formed. Immutable, thread-safe. */
public final class Acls {
    /** The identity that passes every check. It has no provider: no ACL entry can hold it. */
    public static final Id SUPER = new Id("super", "");

    /** The scheme of the system user who runs the server. No login can prove it. */
    public static final String LOCAL_SCHEME = "local";

    private static final String WORLD = Id.ANYONE.scheme();
    private static final String AUTH = "auth";

    /**
     * {@code auth} entries times identities. No transaction of the default size has room for more.
     */
    private static final int EXPANDED_MAX = 100_000;

    /** With more entries and more identities than this, comparing each with each is too slow. */
    private static final int FEW = 16;

    /** Admits only the super user. */
    private static final List<Acl> NOBODY = List.of(new Acl(0, Id.ANYONE));

    private final Map<String, AuthProvider> providers = new HashMap<>();
    private final boolean skip;

    /**
     * @param providers one per scheme; {@code world}, {@code auth} and {@code super} have none
     * @param skip every check passes ({@code zookeeper.skipACL=yes})
     */
    public Acls(Collection<? extends AuthProvider> providers, boolean skip) {
        for (AuthProvider provider : providers) {
            this.providers.put(provider.scheme(), provider);
        }
        this.skip = skip;
    }

    /** The same rules with the checks switched on, whatever {@code skipACL} says. */
    public Acls enforced() {
        return new Acls(providers.values(), false);
    }

    /** Whether the identities have every permission without entries for {@code world:anyone}. */
    public boolean allowsAllByName(List<Acl> acl, List<Id> identities) {
        List<Acl> named = acl.stream().filter(entry -> !entry.id().equals(Id.ANYONE)).toList();
        for (int bit = 1; bit <= Acl.ALL; bit <<= 1) {
            if (!allows(named.isEmpty() ? NOBODY : named, bit, identities)) {
                return false;
            }
        }
        return true;
    }

    /** The provider of a scheme, or null. */
    public AuthProvider provider(String scheme) {
        return providers.get(scheme);
    }

    /**
     * Whether one of {@code identities} has one of the {@code perms} bits. An empty list gives
     * everything to everybody; so does {@code super} to who has it.
     */
    @SuppressWarnings("ReferenceEquality") // Most znodes share this one list.
    public boolean allows(List<Acl> acl, int perms, List<Id> identities) {
        if (skip || acl == null || acl == Acl.OPEN || acl.isEmpty()) {
            return true;
        }
        return isGranted(
                acl,
                perms,
                acl.size() > FEW && identities.size() > FEW
                        ? relevant(acl, perms, identities)
                        : identities);
    }

    /**
     * The identities, but of the many digests that a client can add only one that has the
     * permission.
     */
    private static List<Id> relevant(List<Acl> acl, int perms, List<Id> identities) {
        List<Id> relevant = new ArrayList<>();
        Set<String> digests = new HashSet<>();
        for (Id identity : identities) {
            if (identity.scheme().equals(DigestAuthProvider.SCHEME)) {
                digests.add(identity.id());
            } else {
                relevant.add(identity);
            }
        }
        acl.stream()
                .filter(entry -> (entry.perms() & perms) != 0)
                .map(Acl::id)
                .filter(id ->
                        id.scheme().equals(DigestAuthProvider.SCHEME) && digests.contains(id.id()))
                .findFirst()
                .ifPresent(relevant::add);
        return relevant;
    }

    private boolean isGranted(List<Acl> acl, int perms, List<Id> identities) {
        for (int i = 0; i < acl.size(); i++) {
            Acl entry = acl.get(i);
            if ((entry.perms() & perms) != 0 && isMeant(entry.id(), identities)) {
                return true;
            }
        }
        return isSuper(identities);
    }

    private boolean isMeant(Id entry, List<Id> identities) {
        if (entry.scheme().equals(WORLD)) {
            return Id.ANYONE.id().equals(entry.id());
        }
        AuthProvider provider = providers.get(entry.scheme());
        if (provider == null) {
            return false;
        }
        for (int i = 0; i < identities.size(); i++) {
            Id identity = identities.get(i);
            if (identity.scheme().equals(entry.scheme())
                    && provider.matches(identity.id(), entry.id())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSuper(List<Id> identities) {
        for (int i = 0; i < identities.size(); i++) {
            if (identities.get(i).scheme().equals(SUPER.scheme())) {
                return true;
            }
        }
        return false;
    }

    /**
     * The list to store for what a client asked: exact duplicates dropped (the first stays), then
     * {@code auth} entries expanded, with their permissions, to the identities that may stand in
     * lists (what they expand to may double another entry). Null where it is not well-formed
     * (INVALIDACL): null or empty, an {@code auth} that expands to nothing or to too much, an
     * unknown scheme, or an id its scheme cannot have. Immutable.
     */
    public List<Acl> normalize(List<Acl> asked, List<Id> identities) {
        if (Acl.OPEN.equals(asked)) {
            return Acl.OPEN;
        }
        if (asked == null || asked.isEmpty()) {
            return null;
        }
        List<Acl> result = new ArrayList<>(asked.size());
        Collection<Acl> distinct = asked.size() == 1 ? asked : new LinkedHashSet<>(asked);
        for (Acl entry : distinct) {
            if (AUTH.equals(entry.id().scheme())) {
                if (!expand(entry.perms(), identities, result) || result.size() > EXPANDED_MAX) {
                    return null;
                }
            } else if (isWellFormed(entry.id())) {
                result.add(entry);
            } else {
                return null;
            }
        }
        return List.copyOf(result);
    }

    private boolean expand(int perms, List<Id> identities, List<Acl> result) {
        int before = result.size();
        for (Id identity : identities) {
            AuthProvider provider = providers.get(identity.scheme());
            if (provider != null
                    && provider.isAuthenticating()
                    && !X509AuthProvider.isSharedSubject(identity, identities)) {
                result.add(new Acl(perms, identity));
            }
        }
        return result.size() > before;
    }

    private boolean isWellFormed(Id id) {
        if (WORLD.equals(id.scheme())) {
            return Id.ANYONE.id().equals(id.id());
        }
        AuthProvider provider = providers.get(id.scheme());
        return provider != null && provider.isValid(id.id());
    }

    /** What whoAmI lists: scheme and user of each identity. */
    public List<Id> whoAmI(List<Id> identities) {
        List<Id> users = new ArrayList<>(identities.size());
        for (Id identity : identities) {
            AuthProvider provider = providers.get(identity.scheme());
            users.add(
                    provider == null
                            ? identity
                            : new Id(identity.scheme(), provider.userName(identity.id())));
        }
        return users;
    }

    /** What getACL shows to one without ADMIN: digest hashes masked. */
    public List<Acl> masked(List<Acl> acl) {
        List<Acl> shown = new ArrayList<>(acl.size());
        for (Acl entry : acl) {
            Id id = entry.id();
            shown.add(
                    DigestAuthProvider.SCHEME.equals(id.scheme())
                            ? new Acl(
                                    entry.perms(),
                                    new Id(id.scheme(), DigestAuthProvider.user(id.id()) + ":x"))
                            : entry);
        }
        return shown;
    }
}
