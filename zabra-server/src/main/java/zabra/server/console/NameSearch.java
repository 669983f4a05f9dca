package zabra.server.console;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import zabra.protocol.HeapBytes;
import zabra.protocol.Paths;
import zabra.tree.ZnodeView;

/**
 * The state of a search for names in a subtree, level by level. Its work and its memory are
 * bounded.
 */
final class NameSearch {
    private static final int NAMES_MAX = 2_000_000;
    private static final int WAITING_BYTES_MAX = 4 << 20;

    private final NameFilter filter;
    private final Deque<String> waiting = new ArrayDeque<>();
    private final List<String> found = new ArrayList<>();
    private long waitingBytes;
    private long foundBytes;
    private int seen;
    private boolean skipped;

    NameSearch(String root, NameFilter filter) {
        this.filter = filter;
        enqueue(root);
    }

    /** The next znode whose children to visit; null at the end. */
    String nextParent() {
        if (waiting.isEmpty() || isFull()) {
            return null;
        }
        waitingBytes -= HeapBytes.of(waiting.getFirst());
        return waiting.removeFirst();
    }

    ZnodeView.ChildVisitor childrenOf(String parent) {
        return (utf8, from, to, hasChildren) -> {
            boolean matches = !isFull() && filter.matches(utf8, from, to);
            boolean descends = hasChildren && waitingBytes < WAITING_BYTES_MAX;
            skipped |= hasChildren && !descends;
            seen++;
            if (matches || descends) {
                String path =
                        Paths.child(
                                parent, new String(utf8, from, to - from, StandardCharsets.UTF_8));
                if (matches) {
                    found.add(path);
                    foundBytes += path.length();
                }
                if (descends) {
                    enqueue(path);
                }
            }
        };
    }

    private void enqueue(String parent) {
        waiting.add(parent);
        waitingBytes += HeapBytes.of(parent);
    }

    boolean isFull() {
        return found.size() >= ChildPage.NAMES_MAX
                || foundBytes >= ChildPage.BYTES_MAX
                || seen >= NAMES_MAX;
    }

    /** Whether it has looked at every name. */
    boolean isComplete() {
        return !skipped && !isFull();
    }

    List<String> found() {
        return found.stream().sorted().toList();
    }
}
