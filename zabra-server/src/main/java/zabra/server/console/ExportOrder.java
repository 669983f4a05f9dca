package zabra.server.console;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import zabra.admin.export.Node;
import zabra.protocol.HeapBytes;
import zabra.protocol.Paths;
import zabra.tree.ZnodeView;

/**
 * The paths that an export has still to read. Each znode comes before its descendants, and siblings
 * are sorted. The memory is bounded. Not thread-safe.
 */
final class ExportOrder {
    private static final int WAITING_BYTES_MAX = 4 << 20;

    /**
     * A znode to read.
     *
     * @param listed false if its children are unknown, because it was gone or protected
     */
    record Next(String path, boolean listed) {}

    private record Waiting(String path, boolean hasChildren) {}

    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long bytes;

    ExportOrder(String root) {
        waiting.add(new Waiting(root, true));
        bytes = HeapBytes.of(root);
    }

    boolean hasNext() {
        return !waiting.isEmpty();
    }

    /** The path that {@link #next} will give. */
    String peek() {
        return waiting.getFirst().path();
    }

    /** Takes a znode, and lets its children come next. */
    Next next(ChildSource source) throws ApiException {
        Waiting znode = waiting.removeFirst();
        bytes -= HeapBytes.of(znode.path());
        return new Next(znode.path(), !znode.hasChildren() || descend(znode.path(), source));
    }

    /** Returns false if it could not list all children. */
    private boolean descend(String parent, ChildSource source) throws ApiException {
        List<Waiting> children = new ArrayList<>();
        ZnodeView.ChildVisitor collect =
                (utf8, from, to, hasChildren) -> {
                    if (isFull()) {
                        return;
                    }
                    String path =
                            Paths.child(
                                    parent,
                                    new String(utf8, from, to - from, StandardCharsets.UTF_8));
                    if (!Node.isSystem(path)) {
                        children.add(new Waiting(path, hasChildren));
                        bytes += HeapBytes.of(path);
                    }
                };
        boolean listed = source.visit(parent, collect, this::isFull);
        if (isFull()) {
            throw ApiException.invalid(
                    "It has too many children for the console. Use zabra export.");
        }
        children.sort(Comparator.comparing(Waiting::path));
        children.reversed().forEach(waiting::addFirst);
        return listed;
    }

    private boolean isFull() {
        return bytes > WAITING_BYTES_MAX;
    }
}
