package zabra.tools.access;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.peer.access.Need;
import zabra.protocol.Acl;
import zabra.protocol.Paths;

/**
 * Chooses the grants that cover each user's recorded needs. An application gets its whole subtree,
 * because the record lacks what it does only rarely. A parent that several applications share is
 * not given to any of them.
 */
final class Placement<U> {
    private static final int CHANGES = Acl.WRITE | Acl.CREATE | Acl.DELETE;

    /** A writer that uses so many children of a znode counts as the owner of that znode. */
    private static final int OWNER_CHILDREN_MIN = 3;

    /**
     * One line of a block, and its evidence.
     *
     * @param seen the recorded {@link Need}s
     */
    record Grant(int permissions, int seen, long last) {
        Grant plus(Grant more) {
            return new Grant(
                    permissions | more.permissions, seen | more.seen, Math.max(last, more.last));
        }
    }

    /** The grants of one user, by path. */
    record Grants(SortedMap<String, Grant> subtrees, SortedMap<String, Grant> znodes) {
        Grants() {
            this(new TreeMap<>(), new TreeMap<>());
        }

        void addAll(Grants more) {
            more.subtrees.forEach((path, grant) -> subtrees.merge(path, grant, Grant::plus));
            more.znodes.forEach((path, grant) -> znodes.merge(path, grant, Grant::plus));
        }
    }

    private final UseTree<U> root;
    private final Map<UseTree<U>, Boolean> shared = new LinkedHashMap<>();

    private Placement(UseTree<U> root) {
        this.root = root;
    }

    static <U> Map<U, Grants> of(UseTree<U> root) {
        Placement<U> placement = new Placement<>(root);
        Map<U, Grants> all = new LinkedHashMap<>();
        for (U user : root.total.keySet()) {
            placement.place(root, user, 0, all.computeIfAbsent(user, _ -> new Grants()));
        }
        return all;
    }

    /**
     * @param inherited the permissions that grants on ancestors give
     * @return the permissions of the new grants
     */
    private int place(UseTree<U> node, U user, int inherited, Grants grants) {
        int total = node.total.getOrDefault(user, 0);
        if ((Need.permissions(total) & ~inherited) == 0) {
            return 0;
        }
        boolean system = node.path.equals(Paths.ROOT) || node.path.equals("/zookeeper");
        int needs =
                system || isShared(node) || isOnlyAParent(node) || isVisitor(node, user)
                        ? node.below.getOrDefault(user, 0)
                        : total;
        int given = system ? Need.permissions(needs) : round(Need.permissions(needs));
        long last = node.last.getOrDefault(user, 0L);
        if ((given & ~inherited) != 0) {
            grants.subtrees.put(node.path, new Grant(given, needs, last));
        }
        int deeper = 0;
        for (UseTree<U> child : node.children.values()) {
            deeper |= place(child, user, inherited | given, grants);
        }
        int left = 0;
        for (Need need : Need.in(node.here.getOrDefault(user, 0) & ~Need.allowedAbove(deeper))) {
            left |= (need.permission() & (inherited | given)) == 0 ? need.bit() : 0;
        }
        if (left != 0) {
            grants.znodes.put(node.path, new Grant(Need.permissions(left), left, last));
        }
        return given | deeper | Need.permissions(left);
    }

    /** A client that changes a subtree in one way will also change it in the others. */
    private static int round(int permissions) {
        if (permissions == 0) {
            return 0;
        }
        return permissions | Acl.READ | ((permissions & CHANGES) == 0 ? 0 : CHANGES);
    }

    /** Whether the user only looks at this znode, or at the top of a subtree that others use. */
    private boolean isVisitor(UseTree<U> node, U user) {
        if (node.below.containsKey(user) || !childrenOf(node, user, -1).isEmpty()) {
            return false;
        }
        return !node.children.isEmpty()
                || !node.below.isEmpty()
                || node.here.getOrDefault(user, 0) == Need.STAT.bit();
    }

    /** Whether all use is in one child, which looks like the top of an application. */
    private boolean isOnlyAParent(UseTree<U> node) {
        int onTheWay = Need.allowedAbove(Acl.ALL);
        return node.children.size() == 1
                && node.below.isEmpty()
                && node.here.values().stream().allMatch(needs -> (needs & ~onTheWay) == 0)
                && node.children.firstEntry().getValue().children.size() >= OWNER_CHILDREN_MIN;
    }

    /** The children in which the user needs one of these permissions. */
    private Set<String> childrenOf(UseTree<U> node, U user, int permissions) {
        Set<String> names = new TreeSet<>();
        node.children.forEach((name, child) -> {
            Integer needs = child.total.get(user);
            if (needs != null && (Need.permissions(needs) & permissions) != 0) {
                names.add(name);
            }
        });
        return names;
    }

    /**
     * Whether the children belong to several applications. A reader of two applications does not
     * join them. A client that writes nowhere is an application if no other one is in its children.
     */
    private boolean isShared(UseTree<U> node) {
        return shared.computeIfAbsent(node, _ -> applications(node).size() > 1);
    }

    private List<Set<String>> applications(UseTree<U> node) {
        List<Set<String>> written = new ArrayList<>();
        List<Set<String>> readers = new ArrayList<>();
        boolean owned = false;
        for (U user : node.total.keySet()) {
            Set<String> used = childrenOf(node, user, -1);
            Set<String> changed = childrenOf(node, user, CHANGES | Acl.ADMIN);
            if (!changed.isEmpty()) {
                owned |= used.size() >= OWNER_CHILDREN_MIN;
                join(written, used.size() >= OWNER_CHILDREN_MIN ? used : changed);
            } else if (!used.isEmpty()
                    && Need.permissions(root.total.getOrDefault(user, 0)) == Acl.READ) {
                readers.add(used);
            }
        }
        List<Set<String>> onlyRead = new ArrayList<>();
        for (Set<String> used : readers) {
            if (!owned && written.stream().allMatch(group -> Collections.disjoint(group, used))) {
                join(onlyRead, used);
            }
        }
        written.addAll(onlyRead);
        return written;
    }

    private static void join(List<Set<String>> groups, Set<String> names) {
        Set<String> joined = new TreeSet<>(names);
        groups.removeIf(group -> {
            boolean overlaps = !Collections.disjoint(group, names);
            if (overlaps) {
                joined.addAll(group);
            }
            return overlaps;
        });
        groups.add(joined);
    }
}
