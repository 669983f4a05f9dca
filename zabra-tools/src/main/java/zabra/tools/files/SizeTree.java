package zabra.tools.files;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import zabra.json.JsonFormat;
import zabra.json.JsonObject;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;

/**
 * Counts the znodes and bytes below each znode of a snapshot. A subtree is not always contiguous in
 * the file, so this keeps about 100 bytes for every znode.
 */
public final class SizeTree extends EmptyVisitor {
    /** One znode; the sums are of all below it. */
    private static final class Node {
        final String name;
        final Node parent;
        final int bytes;
        final List<Node> children = new ArrayList<>();
        long descendants;
        long sum;

        Node(String name, Node parent, int bytes) {
            this.name = name;
            this.parent = parent;
            this.bytes = bytes;
            sum = bytes;
        }
    }

    private final Map<String, Node> byPath = new HashMap<>();

    @Override
    public void znode(ZnodeRecord record) {
        String path = record.path();
        int slash = path.lastIndexOf('/');
        Node parent = slash < 0 ? null : byPath.get(path.substring(0, slash));
        Node node = new Node(path.substring(slash + 1), parent, Math.max(0, record.dataLength));
        byPath.put(path, node);
        if (parent != null) {
            parent.children.add(node);
        }
        for (Node above = parent; above != null; above = above.parent) {
            above.descendants++;
            above.sum += node.bytes;
        }
    }

    /** The bytes of a subtree, and the number of znodes below its root. */
    public record Size(long bytes, long descendants) {}

    /** All znodes by path, those of the root's level first; the root's path is empty. */
    public List<SortedMap<String, Size>> levels() {
        List<SortedMap<String, Size>> levels = new ArrayList<>();
        Map<String, Node> level = Map.of("", byPath.get(""));
        while (!level.isEmpty()) {
            SortedMap<String, Size> sizes = new TreeMap<>();
            Map<String, Node> next = new HashMap<>();
            level.forEach((path, node) -> {
                sizes.put(path, new Size(node.sum, node.descendants));
                node.children.forEach(child -> next.put(path + "/" + child.name, child));
            });
            levels.add(sizes);
            level = next;
        }
        return levels;
    }

    /** A znode that is still to be printed, and how deep it is. */
    private record Step(Node node, String path, int depth) {}

    /**
     * Each znode with children, down from {@code from}.
     *
     * @param levels how many, the first included
     * @throws IOException where there is no such znode
     */
    public void writeSummary(String from, int levels, PrintWriter out) throws IOException {
        summarize(
                from,
                levels,
                step -> {
                    String indent = "--".repeat(step.depth());
                    out.println(indent + " " + step.path());
                    out.println(indent + "   children: " + step.node().descendants);
                    out.println(indent + "   data: " + step.node().sum);
                });
        out.println();
    }

    /** The same as one JSON object for each znode. */
    public void writeSummaryJson(String from, int levels, PrintWriter out) throws IOException {
        summarize(
                from,
                levels,
                step ->
                        out.println(
                                new JsonObject()
                                        .put("path", step.path())
                                        .put("descendants", step.node().descendants)
                                        .put("bytes", step.node().sum)));
    }

    private void summarize(String from, int levels, Consumer<Step> print) throws IOException {
        Node top = byPath.get("/".equals(from) ? "" : from);
        if (top == null) {
            throw new IOException("there is no znode " + from + " in this snapshot");
        }
        Deque<Step> next = new ArrayDeque<>(List.of(new Step(top, from, 0)));
        while (!next.isEmpty()) {
            Step step = next.pop();
            Node node = step.node();
            print.accept(step);
            if (step.depth() + 1 < levels) {
                String prefix = node == byPath.get("") ? "" : step.path();
                for (Node child : node.children.reversed()) {
                    if (!child.children.isEmpty()) {
                        next.push(new Step(child, prefix + "/" + child.name, step.depth() + 1));
                    }
                }
            }
        }
    }

    /** The format that {@code ncdu -f} reads: a directory is a list that begins with itself. */
    public void writeNcdu(PrintWriter out) {
        Object root = ncdu(byPath.get(""), "/");
        out.println(JsonFormat.COMPACT.write(List.of(1, 0, Map.of("progname", "zabra"), root)));
    }

    private static Object ncdu(Node node, String name) {
        JsonObject own =
                new JsonObject()
                        .put("name", name)
                        .put("asize", node.bytes)
                        .put("dsize", node.bytes);
        Stream<Object> children = node.children.stream().map(child -> ncdu(child, child.name));
        return node.children.isEmpty() ? own : Stream.concat(Stream.of(own), children);
    }
}
