package zabra.tools.access;

import java.util.LinkedHashSet;
import java.util.Set;
import zabra.admin.reports.AccessReports;
import zabra.peer.access.Need;
import zabra.peer.access.Rules;
import zabra.protocol.Acl;

/** Chooses the lines for what one client does outside the subtrees that it owns. */
final class OtherGrants {
    private final User user;
    private final Set<String> owned;
    private final Set<Grant> grants = new LinkedHashSet<>();

    private OtherGrants(User user, Set<String> owned) {
        this.user = user;
        this.owned = owned;
    }

    static Set<Grant> of(UseTree<User> root, User user, Set<String> owned) {
        OtherGrants search = new OtherGrants(user, owned);
        search.place(root, 0);
        if (owned.isEmpty() && search.grants.isEmpty()) {
            // Only a block allows what libraries read.
            return Set.of(new Grant(Rules.READ_BY_LIBRARIES.getFirst(), false, Acl.READ));
        }
        return search.grants;
    }

    /**
     * @param inherited the permissions that lines for ancestors give
     * @return the permissions of the lines in this subtree
     */
    private int place(UseTree<User> node, int inherited) {
        if (owned.contains(node.path)) {
            return Acl.ALL;
        }
        if (!node.has(user, -1)) {
            return 0;
        }
        int given =
                Need.permissions(node.below.getOrDefault(user, 0))
                        | (readsAll(node) ? Acl.READ : 0);
        if ((given & ~inherited) != 0) {
            grants.add(new Grant(node.path, true, given));
        }
        int deeper = 0;
        for (UseTree<User> child : node.children.values()) {
            deeper |= place(child, inherited | given);
        }
        int left =
                Need.permissions(node.here.getOrDefault(user, 0) & ~Need.allowedAbove(deeper))
                        & ~(inherited | given);
        if (watchesRegistry(node)) {
            left |= Acl.CREATE & ~(inherited | given | deeper);
        }
        if (left != 0) {
            grants.add(new Grant(node.path, false, left));
        }
        return given | deeper | left;
    }

    /**
     * Whether the client watches an empty znode with ephemerals. Libraries try to create such a
     * znode at each start.
     */
    private boolean watchesRegistry(UseTree<User> node) {
        return (node.at(user) & UseTree.WATCHES) != 0
                && !UseTree.having(node.below, UseTree.EPHEMERAL).isEmpty()
                && node.znode
                        .flatMap(AccessReports.Child::details)
                        .filter(details -> details.bytes() <= 0)
                        .isPresent();
    }

    /** Whether the client will also read the znodes that appear in this subtree later. */
    private boolean readsAll(UseTree<User> node) {
        int reading = Need.READ.bit() | UseTree.WATCHES;
        if (UseTree.isSystem(node.path) || !node.has(user, reading)) {
            return false;
        }
        if ((node.at(user) & reading) == 0) {
            return !node.isChanged() && node.isFilledBy(Set.of(user), Set.of());
        }
        return node.isFilledBy(Set.of(user), Set.of())
                || (node.isListed()
                        && node.children.values().stream().allMatch(UseTree::isEphemeral));
    }
}
