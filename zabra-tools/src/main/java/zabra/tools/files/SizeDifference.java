package zabra.tools.files;

import java.io.PrintWriter;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import zabra.json.JsonObject;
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
            compare(level(left, depth), level(right, depth), each -> out.println(each.text()));
        }
        out.println("All layers compared.");
    }

    /** Prints one JSON object for each difference. */
    public void printJson(List<SortedMap<String, Size>> left, List<SortedMap<String, Size>> right) {
        for (int depth = 0; depth < Math.max(left.size(), right.size()); depth++) {
            compare(level(left, depth), level(right, depth), each -> out.println(each.json()));
        }
    }

    /**
     * @param in left, right or both
     * @param bytes with both, how many more the right snapshot has; so too the descendants
     */
    private record Difference(String path, String in, long bytes, long descendants) {
        String text() {
            return in.equals("both")
                    ? "Node %s found in both trees. Delta: %d bytes, %d descendants"
                            .formatted(path, bytes, descendants)
                    : "Node %s found only in %s tree. Descendant size: %d. Descendant count: %d"
                            .formatted(path, in, bytes, descendants);
        }

        JsonObject json() {
            return new JsonObject()
                    .put("path", path.isEmpty() ? "/" : path)
                    .put("in", in)
                    .put("bytes", bytes)
                    .put("descendants", descendants);
        }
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

    private void compare(
            SortedMap<String, Size> left,
            SortedMap<String, Size> right,
            Consumer<Difference> print) {
        SortedSet<String> paths = new TreeSet<>(left.keySet());
        paths.addAll(right.keySet());
        for (String path : paths) {
            Size one = left.get(path);
            Size other = right.get(path);
            Difference found =
                    one == null
                            ? new Difference(path, "right", other.bytes(), other.descendants())
                            : other == null
                                    ? new Difference(path, "left", one.bytes(), one.descendants())
                                    : new Difference(
                                            path,
                                            "both",
                                            other.bytes() - one.bytes(),
                                            other.descendants() - one.descendants());
            if (Math.abs(found.bytes()) > bytes || Math.abs(found.descendants()) > nodes) {
                print.accept(found);
            }
        }
    }
}
