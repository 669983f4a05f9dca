package zabra.tools.access;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.reports.AccessReports;
import zabra.admin.review.ZnodeTree;
import zabra.peer.access.Need;
import zabra.peer.access.UseRecord;
import zabra.protocol.Acl;
import zabra.protocol.Paths;

/**
 * The recorded uses of several users at one path, and below it. Values are sets of {@link Need}s.
 */
final class UseTree<U> {
    static final int EPHEMERAL = Need.CREATE_EPHEMERAL.bit();
    static final int WATCHES = Need.WATCH.bit() | Need.READ_SUBTREE.bit();
    static final int CHANGES =
            Need.in(-1).stream()
                    .filter(need -> need.permission() != Acl.READ)
                    .mapToInt(Need::bit)
                    .sum();

    /** Each listing is a request to a server. */
    private static final int LISTINGS_MAX = 2_000;

    private static final int LOADED_MAX = 100_000;

    final String path;
    final NavigableMap<String, UseTree<U>> children = new TreeMap<>();

    /** On this znode. */
    final Map<U, Integer> here = new LinkedHashMap<>();

    /** On descendants that the record does not name. */
    final Map<U, Integer> below = new LinkedHashMap<>();

    /** Anywhere in the subtree. */
    final Map<U, Integer> total = new LinkedHashMap<>();

    /** Each user's last use anywhere in the subtree. */
    final Map<U, Long> last = new LinkedHashMap<>();

    /** The last use that may have been one of any descendant; 0 for none. */
    long lastBelow;

    /** Empty unless {@link #load} has found the znode. */
    Optional<AccessReports.Child> znode = Optional.empty();

    private boolean listed;

    UseTree(String path) {
        this.path = path;
    }

    /** Call it on the root. */
    void add(U user, UseRecord.Use use) {
        if (!Paths.isValid(use.path())) {
            return;
        }
        int onZnode = Need.of(use.here());
        int onDescendants = Need.of(use.below());
        UseTree<U> node = this;
        for (String name : use.path().split("/", -1)) {
            if (!name.isEmpty()) {
                String childPath = Paths.child(node.path, name);
                node = node.children.computeIfAbsent(name, _ -> new UseTree<>(childPath));
            }
            add(node.total, user, onZnode | onDescendants);
            node.last.merge(user, use.last(), Math::max);
        }
        add(node.here, user, onZnode);
        add(node.below, user, onDescendants);
        node.lastBelow = Math.max(node.lastBelow, onDescendants == 0 ? 0 : use.last());
    }

    private static <U> void add(Map<U, Integer> needs, U user, int more) {
        if (more != 0) {
            needs.merge(user, more, (some, others) -> some | others);
        }
    }

    long lastOfAll() {
        return last.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /** Adds the existing children of each used znode, level by level. Call it on the root. */
    void load(ZnodeTree tree) throws IOException {
        Deque<UseTree<U>> queue = new ArrayDeque<>(List.of(this));
        int loaded = 0;
        for (int listings = 0;
                listings < LISTINGS_MAX && loaded < LOADED_MAX && !queue.isEmpty();
                listings++) {
            UseTree<U> node = queue.remove();
            AccessReports.Children found = tree.children(node.path);
            node.listed = found.more() == 0;
            loaded += found.children().size();
            for (AccessReports.Child child : found.children()) {
                node.children.computeIfAbsent(
                                        child.name(),
                                        name -> new UseTree<>(Paths.child(node.path, name)))
                                .znode =
                        Optional.of(child);
            }
            for (UseTree<U> child : node.children.values()) {
                if (child.znode.map(each -> each.znodes() == 1).orElse(node.listed)) {
                    child.nodes().forEach(each -> each.listed = true);
                } else if (!child.total.isEmpty()) {
                    queue.add(child);
                }
            }
        }
    }

    /** Whether no application can own this znode. */
    static boolean isSystem(String path) {
        return path.equals(Paths.ROOT) || path.equals("/zookeeper");
    }

    boolean isRoot() {
        return path.equals(Paths.ROOT);
    }

    /** Whether {@link #children} has all children that exist. */
    boolean isListed() {
        return listed;
    }

    /** Whether anybody changes something in the subtree. */
    boolean isChanged() {
        return hasAny(total.keySet(), CHANGES);
    }

    boolean isLeaf() {
        return listed && children.isEmpty() && below.isEmpty();
    }

    boolean isEphemeral() {
        return znode.flatMap(AccessReports.Child::details)
                        .map(AccessReports.Details::ephemeral)
                        .orElse(false)
                || !having(here, EPHEMERAL).isEmpty();
    }

    /** Servers do not say which children of a very wide znode are ephemeral. */
    boolean mayBeEphemeral() {
        return isEphemeral()
                || znode.filter(each -> each.details().isEmpty() && each.znodes() == 1).isPresent();
    }

    /** This node and all below it. */
    Stream<UseTree<U>> nodes() {
        return Stream.concat(Stream.of(this), children.values().stream().flatMap(UseTree::nodes));
    }

    /** Call it on the root, for a path that the tree has. */
    UseTree<U> find(String wanted) {
        return wanted.equals(Paths.ROOT)
                ? this
                : Objects.requireNonNull(
                        find(Paths.parent(wanted)).children.get(Paths.name(wanted)));
    }

    /** The needs that are recorded for exactly this path. */
    int at(U user) {
        return here.getOrDefault(user, 0) | below.getOrDefault(user, 0);
    }

    /** Whether the user has one of these needs in the subtree. */
    boolean has(U user, int needs) {
        return (total.getOrDefault(user, 0) & needs) != 0;
    }

    boolean hasAny(Set<U> users, int needs) {
        return users.size() < total.size()
                ? users.stream().anyMatch(user -> has(user, needs))
                : having(total, needs).stream().anyMatch(users::contains);
    }

    /** The users with one of these needs, in a new set. */
    static <U> Set<U> having(Map<U, Integer> users, int needs) {
        return users.entrySet().stream()
                .filter(each -> (each.getValue() & needs) != 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The children in which the user has one of these needs, in a new set. */
    Set<UseTree<U>> childrenOf(U user, int needs) {
        return children.values().stream()
                .filter(child -> child.has(user, needs))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Whether the users use every existing znode below this one, outside the given subtrees. */
    boolean isFilledBy(Set<U> users, Set<UseTree<U>> except) {
        return except.contains(this)
                || !Collections.disjoint(below.keySet(), users)
                || (listed
                        && children.values().stream()
                                .allMatch(child ->
                                        except.contains(child)
                                                || (child.hasAny(users, -1)
                                                        ? child.isFilledBy(users, except)
                                                        : child.znode.isEmpty())));
    }

    /** Whether a child has a user who stays out of all children that the members change. */
    boolean isReadByNeighbour(UseTree<U> child, Set<U> members) {
        return !child.hasAny(members, CHANGES)
                && child.total.keySet().stream()
                        .filter(user -> !members.contains(user))
                        .anyMatch(user ->
                                childrenOf(user, -1).stream()
                                        .noneMatch(used -> used.hasAny(members, CHANGES)));
    }
}
