package zabra.server.console;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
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

    private final Deque<String> waiting = new ArrayDeque<>();
    private long bytes;

    ExportOrder(String root) {
        waiting.add(root);
        bytes = HeapBytes.of(root);
    }

    boolean hasNext() {
        return !waiting.isEmpty();
    }

    String next() {
        bytes -= HeapBytes.of(waiting.getFirst());
        return waiting.removeFirst();
    }

    /** Lets the children of a znode come next. Returns false if it could not list all of them. */
    boolean descend(String parent, ChildSource source) throws ApiException {
        List<String> children = new ArrayList<>();
        ZnodeView.ChildVisitor collect =
                (utf8, from, to, _) -> {
                    if (isFull()) {
                        return;
                    }
                    String path =
                            Paths.child(
                                    parent,
                                    new String(utf8, from, to - from, StandardCharsets.UTF_8));
                    if (!Node.isSystem(path)) {
                        children.add(path);
                        bytes += HeapBytes.of(path);
                    }
                };
        boolean listed = source.visit(parent, collect, this::isFull);
        if (isFull()) {
            throw ApiException.invalid(
                    "It has too many children for the console. Use zabra export.");
        }
        children.sort(null);
        children.reversed().forEach(waiting::addFirst);
        return listed;
    }

    private boolean isFull() {
        return bytes > WAITING_BYTES_MAX;
    }
}
