package zabra.tools.access;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import zabra.peer.access.Need;
import zabra.peer.access.UseRecord;
import zabra.protocol.Paths;

/**
 * The recorded uses of several users at one path, and below it. Values are sets of {@link Need}s.
 */
final class UseTree<U> {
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
}
