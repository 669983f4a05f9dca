package zabra.tree;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import zabra.protocol.HeapBytes;
import zabra.protocol.Paths;
import zabra.protocol.snapshot.ZnodeRecord;

/**
 * Ranks the znodes by each {@link ZnodeMeasure}. The store reports every change, so nobody has to
 * search the tree. The keys are UTF-8 paths, and the root's is empty.
 */
final class ZnodeRankings {
    static final int DATA_BYTES_MIN = 16 << 10;
    static final int CHILD_LIST_BYTES_MIN = 64 << 10;
    static final int SEQUENCE_COUNTER_MIN = 1 << 20;

    private final Ranking<byte[]> data = ranking(DATA_BYTES_MIN);
    private final Ranking<byte[]> childLists = ranking(CHILD_LIST_BYTES_MIN);
    private final Ranking<byte[]> counters = ranking(SEQUENCE_COUNTER_MIN);

    private static Ranking<byte[]> ranking(int floor) {
        return new Ranking<>(
                floor, Arrays::compareUnsigned, path -> HeapBytes.ofArray(path.length));
    }

    /** The parent already has the child. */
    void added(ZnodeRecord child, Directory parent, int parentLength) {
        change(data, child.pathBytes, child.pathOffset, child.pathLength, 0, child.dataLength);
        counterChanged(child.pathBytes, child.pathOffset, child.pathLength, 0, child.cversion);
        long now = listBytes(parent);
        long before = now - entryBytes(child, parentLength);
        change(childLists, child.pathBytes, child.pathOffset, parentLength, before, now);
    }

    /** The parent has already lost the child. */
    void removed(ZnodeRecord child, Directory parent, int parentLength) {
        change(data, child.pathBytes, child.pathOffset, child.pathLength, child.dataLength, 0);
        counterChanged(child.pathBytes, child.pathOffset, child.pathLength, child.cversion, 0);
        long now = listBytes(parent);
        long before = now + entryBytes(child, parentLength);
        change(childLists, child.pathBytes, child.pathOffset, parentLength, before, now);
    }

    void dataChanged(ZnodeRecord znode, int moreData) {
        int now = Math.max(0, znode.dataLength);
        change(data, znode.pathBytes, znode.pathOffset, znode.pathLength, now - moreData, now);
    }

    /** A counter that has overflowed ranks first. */
    void counterChanged(byte[] path, int from, int length, int before, int after) {
        change(
                counters,
                path,
                from,
                length,
                Integer.toUnsignedLong(before),
                Integer.toUnsignedLong(after));
    }

    private static void change(
            Ranking<byte[]> ranking, byte[] path, int from, int length, long before, long after) {
        if (ranking.moves(before, after)) {
            ranking.move(Arrays.copyOfRange(path, from, from + length), before, after);
        }
    }

    private static long listBytes(Directory parent) {
        return parent.nameBytes + (long) Integer.BYTES * parent.childCount();
    }

    private static int entryBytes(ZnodeRecord child, int parentLength) {
        return Integer.BYTES + child.pathLength - parentLength - 1;
    }

    List<Ranked<String>> first(ZnodeMeasure measure, int count, Namespace names) {
        Ranking<byte[]> ranking =
                switch (measure) {
                    case DATA_BYTES -> data;
                    case CHILD_LIST_BYTES -> childLists;
                    case SEQUENCE_COUNTER -> counters;
                };
        return ranking.first(count, path -> amount(measure, path, names)).stream()
                .map(entry -> new Ranked<>(text(entry.key()), entry.amount()))
                .toList();
    }

    private static long amount(ZnodeMeasure measure, byte[] path, Namespace names) {
        int node = names.find(path, 0, path.length, new RecentDirectories());
        ZnodeRecord znode = new ZnodeRecord();
        names.znodes().unpack(node, znode);
        return switch (measure) {
            case DATA_BYTES -> znode.dataLength;
            case CHILD_LIST_BYTES -> listBytes(names.znodes().directory(node));
            case SEQUENCE_COUNTER -> Integer.toUnsignedLong(znode.cversion);
        };
    }

    private static String text(byte[] path) {
        return path.length == 0 ? Paths.ROOT : new String(path, StandardCharsets.UTF_8);
    }

    long heapBytes() {
        return data.heapBytes() + childLists.heapBytes() + counters.heapBytes();
    }
}
