package zabra.server.selfcheck.capacity;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Paths;
import zabra.tree.DataTree;
import zabra.tree.Ranked;
import zabra.tree.ZnodeMeasure;
import zabra.tree.prepare.PrepareOptions;

/** Compares a tree with its limits, for a server and for {@code zabra check}. */
public final class TreeCapacity {
    /** The default of {@code jute.maxbuffer} in a client. A server cannot know the real value. */
    private static final int CLIENT_BUFFER_BYTES = 0xfffff;

    /** The header, the number of names and the stat in a reply to getChildren2. */
    private static final int REPLY_BYTES = 16 + 4 + 68;

    private TreeCapacity() {}

    /**
     * The znodes and sessions that are nearest to each limit. The tree must not change meanwhile.
     */
    public static List<Usage> measure(DataTree tree, long requestBytesMax, PrepareOptions options) {
        List<Usage> all = new ArrayList<>();
        for (ZnodeMeasure measure : ZnodeMeasure.values()) {
            for (Ranked<String> znode : tree.largestZnodes(measure, Usage.LISTED_MAX)) {
                all.add(usage(measure, znode.key(), znode.amount(), requestBytesMax));
            }
        }
        if (options.closeSessionPaths()) {
            for (Ranked<Long> owner : tree.largestEphemeralOwners(Usage.LISTED_MAX)) {
                all.add(
                        new Usage(
                                CapacityKind.SESSION_EPHEMERALS,
                                Usage.session(owner.key()),
                                owner.amount(),
                                options.txnBytesMax()));
            }
        }
        return all;
    }

    private static Usage usage(
            ZnodeMeasure measure, String path, long amount, long requestBytesMax) {
        return switch (measure) {
            case DATA_BYTES -> new Usage(CapacityKind.ZNODE_SIZE, path, amount, requestBytesMax);
            case CHILD_LIST_BYTES ->
                    new Usage(
                            CapacityKind.CHILD_LIST,
                            path,
                            REPLY_BYTES + amount,
                            CLIENT_BUFFER_BYTES);
            case SEQUENCE_COUNTER ->
                    new Usage(CapacityKind.SEQUENCE_COUNTER, path, amount, Integer.MAX_VALUE);
        };
    }

    /** The use of the stored part of the memory budget. */
    public static Usage memory(long storedBytes, long storedBytesMax) {
        return new Usage(CapacityKind.TREE_MEMORY, Paths.ROOT, storedBytes, storedBytesMax);
    }
}
