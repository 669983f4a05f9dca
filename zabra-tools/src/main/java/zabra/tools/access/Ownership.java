package zabra.tools.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import zabra.peer.access.Need;

/**
 * Divides the tree among the applications. A subtree begins where a client changes something, and
 * grows towards the root until it would include znodes that may be a neighbour's.
 */
final class Ownership {
    /** A client that creates or deletes so many children will use other names tomorrow. */
    private static final int ITEMS_MIN = 3;

    private static final int MAKES_ITEM = Need.CREATE.bit() | Need.DELETE.bit();

    private Ownership() {}

    static List<OwnedSubtree> of(UseTree<User> node) {
        List<OwnedSubtree> owned = new ArrayList<>();
        for (UseTree<User> child : node.children.values()) {
            if (!UseTree.isSystem(child.path)) {
                owned.addAll(of(child));
            }
        }
        if (node.isRoot()) {
            WideApplication.join(node, owned);
            return owned;
        }
        Set<User> direct = usersOfAnyChild(node);
        if (!direct.isEmpty()) {
            owned.add(new OwnedSubtree(node, direct));
        }
        Set<User> writers =
                owned.isEmpty()
                        ? UseTree.having(node.here, UseTree.CHANGES)
                        : new LinkedHashSet<>();
        owned.forEach(each -> writers.addAll(each.members()));
        if (writers.isEmpty()) {
            return owned;
        }
        boolean writesTop =
                !Collections.disjoint(writers, UseTree.having(node.here, Need.WRITE.bit()));
        if (isOneApplication(node, owned, writers)
                && (writesTop || hasNoNeighbour(node, owned, writers))) {
            return List.of(new OwnedSubtree(node, writers));
        }
        WideApplication.join(node, owned);
        owned.stream()
                .filter(each -> each.node().equals(node))
                .toList()
                .forEach(each -> each.addTo(owned));
        return owned;
    }

    /** The clients that change children whose names no rule can foresee, as in a queue. */
    private static Set<User> usersOfAnyChild(UseTree<User> node) {
        Set<User> users = UseTree.having(node.below, UseTree.CHANGES);
        if (node.children.values().stream().allMatch(UseTree::isLeaf)) {
            int least = users.isEmpty() ? ITEMS_MIN : 1;
            UseTree.having(node.total, MAKES_ITEM).stream()
                    .filter(user -> node.childrenOf(user, MAKES_ITEM).size() >= least)
                    .forEach(users::add);
        }
        return users;
    }

    /**
     * Applications that only share a lock or a registry each have a subtree that the others lack.
     */
    private static boolean isOneApplication(
            UseTree<User> node, List<OwnedSubtree> owned, Set<User> writers) {
        Set<User> everywhere = new LinkedHashSet<>(writers);
        owned.forEach(each -> everywhere.retainAll(each.members()));
        if (everywhere.equals(writers)) {
            return true;
        }
        if (owned.stream()
                .noneMatch(each -> each.members().equals(writers) && each.isMeetingPlace())) {
            return false;
        }
        List<Set<UseTree<User>>> changed =
                writers.stream()
                        .map(user -> node.childrenOf(user, UseTree.CHANGES))
                        .distinct()
                        .toList();
        return !everywhere.isEmpty()
                || UseTree.having(node.below, Need.READ_SUBTREE.bit()).containsAll(writers)
                || (changed.size() == 1 && changed.getFirst().size() > 1);
    }

    private static boolean hasNoNeighbour(
            UseTree<User> node, List<OwnedSubtree> owned, Set<User> writers) {
        Set<UseTree<User>> tops =
                owned.stream().map(OwnedSubtree::node).collect(Collectors.toSet());
        Collection<UseTree<User>> children = node.children.values();
        // A recursive watch and one lock do not make a client the owner of the other children.
        boolean reachesAll =
                children.stream().filter(child -> child.hasAny(writers, UseTree.CHANGES)).count()
                                > 1
                        || children.stream()
                                .allMatch(child ->
                                        child.znode.isEmpty() || child.hasAny(writers, -1));
        boolean own =
                (reachesAll && node.isFilledBy(writers, tops))
                        || CreationOrder.isMadeFor(node, writers);
        return tops.contains(node)
                || (own
                        && children.stream()
                                .noneMatch(child -> node.isReadByNeighbour(child, writers)));
    }
}
