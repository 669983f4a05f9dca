package zabra.peer.access;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import zabra.protocol.Paths;

/**
 * The paths that one client has used. What is too deep, too long or too wide counts for the subtree
 * of an ancestor. Any thread may call {@link #has}; the other methods need the lock of the {@link
 * UseRecord}.
 */
final class UsedPaths {
    /** The precision of the time of the last use. */
    static final long STEP_MILLIS = 10_000;

    private static final int DEPTH_MAX = 6;
    private static final int PATH_BYTES_MAX = 400;

    /** Applications and their instances differ in the first two levels. */
    private static final int UPPER_CHILDREN_MAX = 1_024;

    private static final int CHILDREN_MAX = 64;
    private static final int NODE_BYTES = 200;

    private static final class Node {
        final Children<Node> children = new Children<>();
        final String path;
        final int depth;
        volatile int here;
        volatile int below;
        volatile long last;

        /** Whether {@link #below} stands for all descendants. */
        volatile boolean merged;

        Node(String path, int depth) {
            this.path = path;
            this.depth = depth;
            merged = depth == DEPTH_MAX;
        }

        long bytes() {
            return NODE_BYTES + 3L * path.length();
        }
    }

    private final Node root = new Node(Paths.ROOT, 0);
    private long bytes;

    /** The memory of all nodes but the root. */
    long bytes() {
        return bytes;
    }

    private static int start(byte[] path, int from, int end) {
        return end - from == 1 && path[from] == '/' ? end : from;
    }

    /** Whether the need is recorded at this path, and recently enough. */
    boolean has(byte[] path, int from, int end, int need, boolean below, long nowMillis) {
        Node node = root;
        int at = start(path, from, end);
        while (at < end && !node.merged) {
            int next = Children.nameEnd(path, at + 1, end);
            if (next - from > PATH_BYTES_MAX) {
                break;
            }
            node = node.children.get(path, at + 1, next);
            if (node == null) {
                return false;
            }
            at = next;
        }
        return ((below || at < end ? node.below : node.here) & need) != 0
                && nowMillis - node.last < STEP_MILLIS;
    }

    /**
     * Records needs at a valid path.
     *
     * @return whether more than the time has changed
     */
    boolean add(String text, int here, int below, long millis) {
        byte[] path = text.getBytes(StandardCharsets.UTF_8);
        Node node = root;
        int at = start(path, 0, path.length);
        while (at < path.length && !node.merged) {
            int next = Children.nameEnd(path, at + 1, path.length);
            if (next > PATH_BYTES_MAX) {
                break;
            }
            Node child = node.children.get(path, at + 1, next);
            if (child == null) {
                if (node.children.size() == (node.depth < 2 ? UPPER_CHILDREN_MAX : CHILDREN_MAX)) {
                    merge(node);
                    break;
                }
                child = new Node(new String(path, 0, next, StandardCharsets.UTF_8), node.depth + 1);
                node.children.add(path, at + 1, next, child);
                bytes += child.bytes();
            }
            node = child;
            at = next;
        }
        return at < path.length
                ? note(node, 0, here | below, millis)
                : note(node, here, below, millis);
    }

    private static boolean note(Node node, int here, int below, long millis) {
        int oldHere = node.here;
        int oldBelow = node.below;
        node.here = oldHere | here;
        node.below = oldBelow | below;
        node.last = Math.max(node.last, millis);
        return node.here != oldHere || node.below != oldBelow;
    }

    private void merge(Node node) {
        for (Node child : node.children.all()) {
            merge(child);
            note(node, 0, child.here | child.below, child.last);
            bytes -= child.bytes();
        }
        node.merged = true;
        node.children.clear();
    }

    /** Merges the deepest level into its parents. */
    void mergeDeepest() {
        List<Node> nodes = nodes();
        int deepest = nodes.getLast().depth;
        nodes.stream()
                .filter(node -> node.depth == deepest - 1 && node.children.size() > 0)
                .forEach(this::merge);
    }

    /** Level by level. */
    private List<Node> nodes() {
        List<Node> nodes = new ArrayList<>(List.of(root));
        for (int i = 0; i < nodes.size(); i++) {
            nodes.addAll(nodes.get(i).children.all());
        }
        return nodes;
    }

    void addAll(UsedPaths other) {
        for (Node node : other.nodes()) {
            if ((node.here | node.below) != 0) {
                add(node.path, node.here, node.below, node.last);
            }
        }
    }

    List<UseRecord.Use> uses() {
        return nodes().stream()
                .filter(node -> (node.here | node.below) != 0)
                .sorted(Comparator.comparing(node -> node.path))
                .map(node ->
                        new UseRecord.Use(
                                node.path,
                                Need.words(node.here),
                                Need.words(node.below),
                                node.last))
                .toList();
    }
}
