package zabra.tools.access;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import zabra.protocol.Paths;

/**
 * A subtree in which the members of one application may do everything.
 *
 * @param application a path that is equal for the subtrees of one block
 */
record OwnedSubtree(UseTree<User> node, Set<User> members, String application) {
    OwnedSubtree(UseTree<User> node, Set<User> members) {
        this(node, members, "/" + node.path.split("/", 3)[1]);
    }

    /** Whether all members have an ephemeral here, as in an election or a list of members. */
    boolean isMeetingPlace() {
        return members.stream().allMatch(member -> node.has(member, UseTree.EPHEMERAL));
    }

    /** Adds this subtree to a list, and takes its members out of the subtrees inside it. */
    void addTo(List<OwnedSubtree> all) {
        all.replaceAll(
                other -> Paths.isIn(other.node.path, node.path) ? other.without(members) : other);
        all.removeIf(other -> other.members.isEmpty());
        all.add(this);
    }

    private OwnedSubtree without(Set<User> users) {
        Set<User> left = new LinkedHashSet<>(members);
        left.removeAll(users);
        return new OwnedSubtree(node, left, application);
    }
}
