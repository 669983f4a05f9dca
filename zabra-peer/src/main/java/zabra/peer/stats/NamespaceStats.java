package zabra.peer.stats;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import zabra.protocol.Effect.Read;
import zabra.protocol.Effect.Write;
import zabra.protocol.Layout;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * Counts the bytes that were read or written below each child of the root: {@code app} for {@code
 * /app/config}. It keeps at most a hundred short names of existing znodes, so clients cannot fill
 * the memory or the table. Under load it samples, because counting every read would slow reads
 * down. One thread adds, and any thread reads.
 */
public final class NamespaceStats {
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private static final int NAMES_MAX = 100;
    public static final int NAME_BYTES_MAX = 255;

    /** Sampling begins after this many requests. */
    private static final int EXACT = 10_000;

    /** The sampling interval. It is prime, because clients repeat requests in round numbers. */
    private static final int SAMPLE = 17;

    /** The hash table's size: a power of two, with few collisions. */
    private static final int PLACES = 256;

    private static final byte[] OTHERS = "others".getBytes(StandardCharsets.US_ASCII);

    private record Namespace(byte[] name, Distribution bytes) {
        boolean isNamed(byte[] text, int from, int to) {
            return Arrays.equals(name, 0, name.length, text, from, to);
        }
    }

    private final Namespace[] places = new Namespace[PLACES];
    private final Namespace others = new Namespace(OTHERS, new Distribution());

    /** Most requests use the namespace of the previous one. */
    private Namespace last = others;

    private int names;
    private int seen;

    /** The number of requests that the next sample stands for. */
    private int share = 1;

    /** Requests left until the next sample. */
    private int left = 1;

    /**
     * Counts a request.
     *
     * @param record its body, from {@code offset} on; may be malformed
     * @param bytes that were read or written
     * @param tree must be safe for the caller to read
     */
    public void add(OpCode op, byte[] record, int offset, int bytes, DataTree tree) {
        if (--left == 0) {
            add(op, record, offset, bytes, share, tree);
            if (share == 1 && ++seen == EXACT) {
                share = SAMPLE;
            }
            left = share;
        }
    }

    private void add(OpCode op, byte[] record, int offset, int bytes, int times, DataTree tree) {
        int path = offset + before(op);
        if (path < offset || path + Integer.BYTES > record.length) {
            return;
        }
        int length = (int) INT.get(record, path);
        int start = path + Integer.BYTES + 1;
        if (length < 2 || length > record.length - path - Integer.BYTES) {
            return;
        }
        int limit = start + length - 1;
        int end = start;
        while (end < limit && record[end] != '/') {
            end++;
        }
        if (!last.isNamed(record, start, end)) {
            last =
                    end - start > NAME_BYTES_MAX
                            ? others
                            : find(record, start, end, end == limit && mayCreate(op), tree);
        }
        last.bytes().add(bytes, times);
    }

    /** The offset of the first path; negative if ZooKeeper does not count such a request. */
    private static int before(OpCode op) {
        boolean counted = op.effect() instanceof Read read ? isCounted(read) : op.writesZnodes();
        return !counted ? -1 : op.layout() == Layout.PARTS ? MultiHeader.LENGTH : 0;
    }

    private static boolean isCounted(Read read) {
        return switch (read) {
            case DATA, STAT, CHILDREN, ACL, PARTS -> true;
            case DESCENDANT_COUNT,
                    EPHEMERALS,
                    IDENTITIES,
                    ADDS_WATCH,
                    CHECKS_WATCHES,
                    REMOVES_WATCHES,
                    RESTORES_WATCHES ->
                    false;
        };
    }

    private static boolean mayCreate(OpCode op) {
        return op.effect() == Write.CREATES || op.effect() == Write.PARTS;
    }

    private Namespace find(byte[] text, int from, int to, boolean created, DataTree tree) {
        int hash = 0;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + text[i];
        }
        int place = (hash ^ hash >>> 16) & PLACES - 1;
        while (places[place] != null) {
            if (places[place].isNamed(text, from, to)) {
                return places[place];
            }
            place = place + 1 & PLACES - 1;
        }
        if (names == NAMES_MAX
                || !(created || tree.find(text, from - 1, to - from + 1, new ZnodeView()))) {
            return others;
        }
        names++;
        places[place] = new Namespace(Arrays.copyOfRange(text, from, to), new Distribution());
        return places[place];
    }

    /** By name; {@code others} has the rest. */
    public Map<String, Distribution> all() {
        Map<String, Distribution> all = new TreeMap<>();
        if (others.bytes().count() > 0) {
            all.put(new String(OTHERS, StandardCharsets.UTF_8), others.bytes());
        }
        for (Namespace each : places) {
            if (each != null) {
                all.put(new String(each.name(), StandardCharsets.UTF_8), each.bytes());
            }
        }
        return all;
    }

    /** Sets all counters to zero. Any thread. */
    public void requestReset() {
        all().values().forEach(Distribution::requestReset);
    }
}
