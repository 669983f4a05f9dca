package zabra.tools.access;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An application that uses many children of one znode. Its members have different roles, and need
 * some of the children only when they start or take over.
 */
final class WideApplication {
    private static final int CHILDREN_MIN = 5;
    private static final int COMMON_CHILDREN_MIN = 3;
    private static final int CANDIDATES_MAX = 20;

    private final UseTree<User> parent;
    private final List<OwnedSubtree> owned;

    /** The member that uses the most children. */
    private final User busiest;

    private final Set<User> members = new LinkedHashSet<>();

    private WideApplication(UseTree<User> parent, List<OwnedSubtree> owned, User busiest) {
        this.parent = parent;
        this.owned = owned;
        this.busiest = busiest;
    }

    /** Replaces the owned subtrees of each such application by wider ones. */
    static void join(UseTree<User> parent, List<OwnedSubtree> owned) {
        List<User> candidates =
                UseTree.having(parent.total, UseTree.EPHEMERAL).stream()
                        .filter(user -> parent.childrenOf(user, -1).size() >= CHILDREN_MIN)
                        .sorted(
                                Comparator.comparingInt(
                                                (User user) -> -parent.childrenOf(user, -1).size())
                                        .thenComparing(User::identity))
                        .toList();
        Set<User> left = UseTree.having(parent.total, UseTree.CHANGES);
        int tried = 0;
        for (User user : candidates) {
            if (left.contains(user) && tried++ < CANDIDATES_MAX) {
                WideApplication application = new WideApplication(parent, owned, user);
                left.stream().filter(application::isMember).forEach(application.members::add);
                left.removeAll(application.members);
                application.takeSubtrees();
            }
        }
    }

    private boolean isMember(User user) {
        Set<UseTree<User>> changed = parent.childrenOf(user, UseTree.CHANGES);
        Set<UseTree<User>> common = parent.childrenOf(user, -1);
        common.removeIf(child -> !child.has(busiest, -1));
        boolean peer =
                (common.size() >= COMMON_CHILDREN_MIN || isOnlyWaiting(user, changed))
                        && (common.containsAll(changed)
                                || common.stream().anyMatch(UseTree::isEphemeral))
                        && owned.stream()
                                .anyMatch(each ->
                                        each.members().contains(user)
                                                && each.members().contains(busiest));
        boolean worker =
                !parent.isRoot()
                        && common.size() > 1
                        && parent.has(user, UseTree.EPHEMERAL)
                        && changed.stream().allMatch(child -> child.has(busiest, UseTree.WATCHES));
        return user.equals(busiest) || peer || worker;
    }

    /** At the root, the busiest client may be a machine that also runs this user's application. */
    private boolean isOnlyWaiting(User user, Set<UseTree<User>> changed) {
        return parent.has(user, UseTree.EPHEMERAL)
                && changed.stream()
                        .allMatch(child ->
                                child.has(busiest, UseTree.EPHEMERAL)
                                        && (!parent.isRoot() || child.isEphemeral()));
    }

    private void takeSubtrees() {
        List<UseTree<User>> own =
                parent.children.values().stream()
                        .filter(child ->
                                child.hasAny(members, -1)
                                        && isFree(child)
                                        && !isSecondProgram(child))
                        .toList();
        List<UseTree<User>> changed =
                own.stream().filter(child -> child.hasAny(members, UseTree.CHANGES)).toList();
        boolean ownsParent =
                owned.stream()
                        .anyMatch(each ->
                                each.node().equals(parent)
                                        && !Collections.disjoint(each.members(), members));
        if (!ownsParent && changed.size() < 2) {
            return;
        }
        if (ownsParent
                || (!parent.isRoot()
                        && parent.isListed()
                        && 2 * own.size() > parent.children.size()
                        && parent.children.values().stream().allMatch(this::isFree))) {
            new OwnedSubtree(parent, members).addTo(owned);
            return;
        }
        String name = new OwnedSubtree(changed.getFirst(), members).application();
        Stream<UseTree<User>> unused =
                own.size() < CHILDREN_MIN
                        ? Stream.of()
                        : CreationOrder.createdWith(own, parent, this::isFree).stream();
        Stream.concat(own.stream(), unused)
                .forEach(child -> new OwnedSubtree(child, members, name).addTo(owned));
    }

    /** Whether no other application has a claim to this child. */
    private boolean isFree(UseTree<User> child) {
        return !UseTree.isSystem(child.path)
                && members.containsAll(UseTree.having(child.total, UseTree.CHANGES))
                && !parent.isReadByNeighbour(child, members);
    }

    /** Whether another program seems to use this child from the machine of one member. */
    private boolean isSecondProgram(UseTree<User> child) {
        return parent.isRoot()
                && !child.isEphemeral()
                && child.hasAny(members, UseTree.EPHEMERAL)
                && members.size() > 1
                && members.stream().filter(member -> child.has(member, -1)).count() == 1;
    }
}
