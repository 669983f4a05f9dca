package zabra.tree;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import zabra.protocol.snapshot.ZnodeRecord;

/** Finds the largest subtrees with a limited amount of work. Each directory knows its totals. */
final class LargestSubtrees {
    /** Further children of one parent are not considered. */
    private static final int CHILDREN_MAX = 2_000;

    private static final int PATH_CHARS_MAX = 256;

    /** A link of a chain is an only child with only one child. It would repeat its parent's row. */
    private record Found(int node, SubtreeSize size, boolean linkOfChain) {}

    private final Znodes znodes;
    private final PriorityQueue<Found> candidates;
    private final ZnodeRecord record = new ZnodeRecord();

    LargestSubtrees(Znodes znodes, ToLongFunction<SubtreeSize> measure) {
        this.znodes = znodes;
        candidates =
                new PriorityQueue<>(
                        Comparator.comparingLong(each -> -measure.applyAsLong(each.size())));
    }

    /**
     * Largest first. A subtree is never larger than its parent's, so only the results are opened.
     */
    List<SubtreeSize> below(int root, int count) {
        List<SubtreeSize> largest = new ArrayList<>();
        open(root, "");
        while (largest.size() < count && !candidates.isEmpty()) {
            Found next = candidates.remove();
            if (!next.linkOfChain()) {
                largest.add(next.size());
            }
            open(next.node(), next.size().path());
        }
        return largest;
    }

    private void open(int parent, String path) {
        Directory directory = znodes.directory(parent);
        if (directory == null || path.length() >= PATH_CHARS_MAX) {
            return;
        }
        ChildCursor cursor = new ChildCursor();
        cursor.open(directory);
        for (int seen = 0; seen < CHILDREN_MAX; seen++) {
            int node = cursor.next();
            if (node == Chunks.NONE) {
                return;
            }
            if (path.isEmpty() || znodes.childCount(node) > 0) {
                znodes.unpack(node, record);
                long bytes = Math.max(0, record.dataLength) + znodes.bytesBelow(node);
                candidates.add(
                        new Found(
                                node,
                                new SubtreeSize(
                                        path + "/" + name(node),
                                        1 + znodes.descendants(node),
                                        bytes),
                                !path.isEmpty()
                                        && znodes.childCount(parent) == 1
                                        && znodes.childCount(node) == 1));
            }
        }
    }

    private String name(int node) {
        byte[] packed = znodes.chunks().array(node);
        int at = znodes.chunks().offset(node);
        int from = ZnodePacking.nameFrom(packed, at);
        int length = Math.min(ZnodePacking.nameTo(packed, at) - from, PATH_CHARS_MAX);
        return new String(packed, from, length, StandardCharsets.UTF_8);
    }
}
