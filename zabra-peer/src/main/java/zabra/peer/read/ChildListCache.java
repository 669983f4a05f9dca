package zabra.peer.read;

import java.util.Arrays;
import zabra.protocol.JuteWriter;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * A cache for long lists of children that are requested repeatedly and do not change. It keeps the
 * names as replies contain them, because copying is much faster than collecting them.
 *
 * <p>A list is found by the path, the parent's pzxid and the number of children. These are
 * sufficient. A reader never sees a part of a transaction, and transactions come in the order of
 * their zxids. A delete sets the parent's pzxid to its own zxid, which no earlier list had, and so
 * does the creation of a new parent. Between two such changes each create makes the list longer. An
 * exception is a pzxid that is ahead of the tree's last transaction, as in a fuzzy snapshot: such
 * lists are not kept. If the tree is replaced, its {@linkplain DataTree#incarnation incarnation}
 * differs.
 *
 * <p>The number of lists and their size are limited. A list that was not requested for a while is
 * removed. Nothing else makes room, because clients that request many lists in turns would then
 * replace each list before it is used. One lane's thread, while it holds the read side of the tree
 * lock.
 */
public final class ChildListCache {
    /** Shorter lists are collected as fast as they are found here. */
    public static final int CHILDREN_MIN = 32;

    static final int LISTS_MAX = 16;
    static final int BYTES_MAX = 1 << 20;
    static final long IDLE_MILLIS = 5_000;

    private static final int SEEN = 64;

    private final Listed[] lists = new Listed[LISTS_MAX];

    /** Fingerprints of lists that were requested once. Several lists share a position. */
    private final long[] seen = new long[SEEN];

    private int count;
    private int bytes;
    private long nowMillis;
    private long sweptMillis;

    private static final class Listed {
        private final byte[] path;
        private final long incarnation;
        private final long pzxid;
        private final int children;
        private final byte[] encoded;
        private long usedMillis;

        Listed(byte[] path, DataTree tree, ZnodeView view, byte[] encoded, long usedMillis) {
            this.path = path;
            this.incarnation = tree.incarnation();
            this.pzxid = view.pzxid();
            this.children = view.childCount();
            this.encoded = encoded;
            this.usedMillis = usedMillis;
        }

        boolean isOf(byte[] utf8, int offset, int length) {
            return Arrays.equals(path, 0, path.length, utf8, offset, offset + length);
        }

        boolean isCurrent(DataTree tree, ZnodeView view) {
            return pzxid == view.pzxid()
                    && children == view.childCount()
                    && incarnation == tree.incarnation();
        }

        int size() {
            return path.length + encoded.length;
        }
    }

    /**
     * Appends the count and the names of the children of the znode in {@code view}, which was found
     * in {@code tree} by that path.
     */
    void write(DataTree tree, ZnodeView view, byte[] utf8, int offset, int length, JuteWriter out) {
        if (view.childCount() < CHILDREN_MIN || view.pzxid() > tree.lastZxid()) {
            collect(tree, view, out);
            return;
        }
        byte[] kept = find(tree, view, utf8, offset, length);
        if (kept != null) {
            out.writeBytes(kept, 0, kept.length);
            return;
        }
        int mark = out.position();
        collect(tree, view, out);
        int encoded = out.position() - mark;
        if (hasRoomFor(length + encoded) && isAskedAgain(tree, view, utf8, offset, length)) {
            byte[] path = Arrays.copyOfRange(utf8, offset, offset + length);
            byte[] names = Arrays.copyOfRange(out.array(), mark, mark + encoded);
            lists[count++] = new Listed(path, tree, view, names, nowMillis);
            bytes += length + encoded;
        }
    }

    /** Like {@link #write}, without the cache. */
    static void collect(DataTree tree, ZnodeView view, JuteWriter out) {
        out.writeInt(view.childCount());
        tree.children(view, out::writeBuffer);
    }

    private byte[] find(DataTree tree, ZnodeView view, byte[] utf8, int offset, int length) {
        for (int i = 0; i < count; i++) {
            Listed list = lists[i];
            if (list.isOf(utf8, offset, length)) {
                if (list.isCurrent(tree, view)) {
                    list.usedMillis = nowMillis;
                    return list.encoded;
                }
                remove(i);
                return null;
            }
        }
        return null;
    }

    private boolean hasRoomFor(int more) {
        return count < LISTS_MAX && more <= BYTES_MAX - bytes;
    }

    /**
     * Whether this list was requested before. If two lists are confused, this only costs a copy.
     */
    private boolean isAskedAgain(
            DataTree tree, ZnodeView view, byte[] utf8, int offset, int length) {
        long print = tree.incarnation() + 31L * view.childCount();
        for (int i = offset; i < offset + length; i++) {
            print = 31 * print + utf8[i];
        }
        print = (print ^ view.pzxid()) * 0x9E3779B97F4A7C15L;
        int place = (int) (print >>> 58);
        boolean again = seen[place] == print;
        seen[place] = again ? 0 : print;
        return again;
    }

    private void remove(int index) {
        bytes -= lists[index].size();
        lists[index] = lists[--count];
        lists[count] = null;
    }

    /** Sets the time, and removes lists that were not requested for a while. */
    public void at(long millis) {
        nowMillis = millis;
        if (count != 0 && millis - sweptMillis >= IDLE_MILLIS / 4) {
            sweptMillis = millis;
            for (int i = count - 1; i >= 0; i--) {
                if (millis - lists[i].usedMillis >= IDLE_MILLIS) {
                    remove(i);
                }
            }
        }
    }

    /** The number of lists. */
    int count() {
        return count;
    }

    /** The size of their paths and names. */
    int bytes() {
        return bytes;
    }
}
