package zabra.tools.access;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import zabra.peer.access.Need;

/**
 * Finds the clients that may wait for another client's ephemeral znode to go. Such a client changes
 * nothing until it takes over.
 */
final class Standbys {
    /**
     * A client that looks at the ephemerals in a znode, and has none there.
     *
     * @param likely whether it does nothing that sets it apart from the owners of the ephemerals
     */
    record Standby(User user, UseTree<User> place, String watched, boolean likely) {}

    private final UseTree<User> root;
    private final List<Standby> found = new ArrayList<>();

    private Standbys(UseTree<User> root) {
        this.root = root;
    }

    static List<Standby> find(UseTree<User> root) {
        Standbys search = new Standbys(root);
        root.nodes().filter(node -> !UseTree.isSystem(node.path)).forEach(search::visit);
        return search.found;
    }

    private void visit(UseTree<User> node) {
        Set<User> owners = UseTree.having(node.below, UseTree.EPHEMERAL);
        // Only a child of the root is recorded under its own name.
        owners.addAll(UseTree.having(node.here, UseTree.EPHEMERAL));
        if (owners.isEmpty()) {
            return;
        }
        Map<User, UseTree<User>> lookers = new LinkedHashMap<>();
        UseTree.having(node.here, node.isEphemeral() ? -1 : UseTree.WATCHES)
                .forEach(user -> lookers.put(user, node));
        UseTree.having(node.below, Need.READ_SUBTREE.bit())
                .forEach(user -> lookers.put(user, node));
        for (UseTree<User> child : node.children.values()) {
            if (child.mayBeEphemeral()) {
                child.here.keySet().forEach(user -> lookers.putIfAbsent(user, child));
                UseTree.having(child.total, UseTree.WATCHES)
                        .forEach(user -> lookers.put(user, child));
            }
        }
        lookers.keySet().removeAll(owners);
        lookers.forEach((user, watched) ->
                found.add(
                        new Standby(
                                user,
                                node,
                                watched.path,
                                watched.has(user, UseTree.WATCHES) && resembles(user, owners))));
    }

    private boolean resembles(User user, Set<User> owners) {
        return !root.has(user, UseTree.CHANGES & ~Need.CREATE_EMPTY.bit())
                && owners.stream()
                        .anyMatch(owner ->
                                owner.network().isPresent() == user.network().isPresent()
                                        && owner.note().equals(user.note()))
                && root.children.values().stream().allMatch(top -> follows(top, user, owners));
    }

    /** Whether the user goes only where the owners go, and watches only what they read. */
    private static boolean follows(UseTree<User> node, User user, Set<User> owners) {
        if (!node.has(user, -1) || node.isEphemeral()) {
            return true;
        }
        boolean watches = (node.at(user) & UseTree.WATCHES) != 0;
        return owners.stream()
                        .anyMatch(owner ->
                                watches
                                        ? (node.at(owner) & (UseTree.WATCHES | Need.READ.bit()))
                                                != 0
                                        : node.has(owner, -1))
                && node.children.values().stream().allMatch(child -> follows(child, user, owners));
    }
}
