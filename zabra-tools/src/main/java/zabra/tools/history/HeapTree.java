package zabra.tools.history;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.tree.DataTree;
import zabra.tree.TreeTooLargeException;
import zabra.tree.ZnodeView;

/**
 * A past tree that fits into the heap as the tree of a server. A read sorts only the children that
 * it visits. One thread.
 */
final class HeapTree implements SortedTree, ReplayTarget<SortedTree> {
    /** The heap that a read needs for each name, if all znodes are siblings. */
    private static final int NAME_BYTES = 64;

    private record Siblings(String parent, Iterator<String> names) {}

    private final InHeap replay = new InHeap();
    private final DataTree tree = replay.tree();
    private final long heapBytesMax;

    /** The replay fails with a {@link TreeTooLargeException} if the tree needs more heap. */
    HeapTree(long heapBytesMax) {
        this.heapBytesMax = heapBytesMax;
    }

    @Override
    public StateVisitor load(long zxid) {
        return tree.load(zxid, heapBytesMax);
    }

    @Override
    public boolean apply(LoggedTxn txn) {
        boolean changed = replay.apply(txn);
        requireRoom();
        return changed;
    }

    private void requireRoom() {
        while (tree.heapBytes() + (long) NAME_BYTES * tree.znodeCount() > heapBytesMax) {
            if (!tree.compact()) {
                throw new TreeTooLargeException(heapBytesMax);
            }
        }
    }

    @Override
    public long digest() {
        return tree.digest();
    }

    @Override
    public SortedTree tree() {
        requireRoom();
        return this;
    }

    @Override
    public Cursor read(String root) {
        return new Walk(root);
    }

    @Override
    public void close() {}

    private final class Walk implements Cursor {
        private final String root;
        private final ZnodeView view = new ZnodeView();
        private final Deque<Siblings> open = new ArrayDeque<>();
        private boolean begun;

        /** The last znode, until its children are listed or skipped; otherwise null. */
        private String unlisted;

        Walk(String root) {
            this.root = root;
        }

        @Override
        public Entry next() {
            if (!begun) {
                begun = true;
                return visit(Paths.ROOT);
            }
            if (unlisted != null) {
                open.push(new Siblings(unlisted, wantedChildren(unlisted).iterator()));
                unlisted = null;
            }
            while (!open.isEmpty() && !open.peek().names().hasNext()) {
                open.pop();
            }
            return open.isEmpty()
                    ? null
                    : visit(Paths.child(open.peek().parent(), open.peek().names().next()));
        }

        @Override
        public void skipDescendants() {
            unlisted = null;
        }

        /**
         * Needs the parent in {@link #view}. Above the root, only the child towards the root
         * counts.
         */
        private List<String> wantedChildren(String parent) {
            if (!Paths.isIn(parent, root)) {
                int from = Paths.child(parent, "").length();
                int to = root.indexOf('/', from);
                return List.of(root.substring(from, to < 0 ? root.length() : to));
            }
            List<String> names = new ArrayList<>(view.childCount());
            tree.children(
                    view,
                    (utf8, offset, length) ->
                            names.add(new String(utf8, offset, length, StandardCharsets.UTF_8)));
            names.sort(null);
            return names;
        }

        /** Returns null if the root or its ancestor does not exist. */
        private Entry visit(String path) {
            if (!tree.find(path, view)) {
                return null;
            }
            unlisted = view.childCount() == 0 ? null : path;
            ZnodeRecord stat = new ZnodeRecord();
            view.copyStatTo(stat);
            int length = view.dataLength();
            Slice data = length < 0 ? null : new Slice(view.dataArray(), view.dataOffset(), length);
            return new Entry(path, data, view.acl(), stat);
        }
    }
}
