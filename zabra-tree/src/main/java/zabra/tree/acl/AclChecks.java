package zabra.tree.acl;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import zabra.protocol.Acl;
import zabra.protocol.Id;

/**
 * Remembers the results of long checks, so that a request with many parts checks each ACL once. One
 * thread.
 */
public final class AclChecks {
    /** A check of no more comparisons than this is repeated. */
    private static final int COMPARISONS_MAX = 16;

    /** By ACL and permissions; null until a check is long. */
    private IdentityHashMap<List<Acl>, Map<Integer, Boolean>> results;

    private List<Id> asking;
    private long comparisons;

    /** The most work that one check takes. */
    public static long comparisons(List<Acl> acl, List<Id> identities) {
        return acl == null ? 0 : (long) acl.size() * Math.max(1, identities.size());
    }

    /** As {@link Acls#allows}. The rules must be the same in all calls. */
    @SuppressWarnings("ReferenceEquality") // Comparing the contents would take as long as a check.
    public boolean allows(Acls rules, List<Acl> acl, int perms, List<Id> identities) {
        if (acl == Acl.OPEN) {
            return true;
        }
        long work = comparisons(acl, identities);
        comparisons += work;
        if (work <= COMPARISONS_MAX) {
            return rules.allows(acl, perms, identities);
        }
        if (identities != asking) {
            results = new IdentityHashMap<>(2);
            asking = identities;
        }
        return results.computeIfAbsent(acl, _ -> new HashMap<>(2))
                .computeIfAbsent(perms, _ -> rules.allows(acl, perms, identities));
    }

    /** An upper limit for the work of all checks so far. */
    public long comparisons() {
        return comparisons;
    }

    /** Call it between requests, so that no ACL stays in the heap. */
    public void forget() {
        if (asking != null) {
            results = null;
            asking = null;
        }
    }
}
