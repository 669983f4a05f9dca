package zabra.tools.files;

import java.io.PrintWriter;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.tools.files.SizeTree.Size;

/** Prints the size differences of two snapshots level by level, as ZooKeeper's tool does. */
public final class SizeDifference {
    private final long bytes;
    private final long nodes;
    private final PrintWriter out;

    /**
     * @param bytes a subtree is printed if it differs by more bytes than this
     * @param nodes a subtree is also printed if it differs by more znodes than this
     */
    public SizeDifference(long bytes, long nodes, PrintWriter out) {
        this.bytes = bytes;
        this.nodes = nodes;
        this.out = out;
    }

    public void print(List<SortedMap<String, Size>> left, List<SortedMap<String, Size>> right) {
        count(left);
        count(right);
        out.println(
                "Printing analysis for nodes difference larger than "
                        + bytes
                        + " bytes or node count difference larger than "
                        + nodes
                        + ".");
        for (int depth = 0; depth < Math.max(left.size(), right.size()); depth++) {
            out.println("Analysis for depth " + depth);
            compare(level(left, depth), level(right, depth));
        }
        out.println("All layers compared.");
    }

    private void count(List<SortedMap<String, Size>> levels) {
        Size root = levels.getFirst().get("");
        out.println("Node count: " + (root.descendants() + 1));
        out.println("Total size: " + root.bytes());
        out.println("Max depth: " + levels.size());
        for (int depth = 0; depth < levels.size(); depth++) {
            out.println("Count of nodes at depth " + depth + ": " + levels.get(depth).size());
        }
        out.println();
    }

    private static SortedMap<String, Size> level(List<SortedMap<String, Size>> levels, int depth) {
        return depth < levels.size() ? levels.get(depth) : new TreeMap<>();
    }

    private void compare(SortedMap<String, Size> left, SortedMap<String, Size> right) {
        SortedSet<String> paths = new TreeSet<>(left.keySet());
        paths.addAll(right.keySet());
        for (String path : paths) {
            Size one = left.get(path);
            Size other = right.get(path);
            if (one == null || other == null) {
                Size only = one == null ? other : one;
                if (matters(only.bytes(), only.descendants())) {
                    out.println(
                            "Node %s found only in %s tree. Descendant size: %d. Descendant count: %d"
                                    .formatted(
                                            path,
                                            one == null ? "right" : "left",
                                            only.bytes(),
                                            only.descendants()));
                }
                continue;
            }
            long more = other.bytes() - one.bytes();
            long moreNodes = other.descendants() - one.descendants();
            if (matters(Math.abs(more), Math.abs(moreNodes))) {
                out.println(
                        "Node %s found in both trees. Delta: %d bytes, %d descendants"
                                .formatted(path, more, moreNodes));
            }
        }
    }

    private boolean matters(long size, long count) {
        return size > bytes || count > nodes;
    }
}
