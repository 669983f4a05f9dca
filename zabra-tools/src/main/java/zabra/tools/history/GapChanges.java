package zabra.tools.history;

import java.io.IOException;
import java.util.function.Consumer;
import zabra.protocol.Slice;
import zabra.tools.history.SortedChanges.Entry;
import zabra.tools.history.SortedChanges.Kind;
import zabra.tools.text.TreeOrder;

/**
 * Finds what has changed in a gap of the log, by comparing the trees before and after the gap. A
 * znode that came and went inside the gap shows only in the sequence number of its parent.
 */
record GapChanges(Source source, String root, Scratch room, Consumer<String> progress) {
    /**
     * Returns false if the gap does not end with a received state.
     *
     * @param last the last transaction before the gap
     * @param next the first transaction after the gap
     */
    boolean find(long last, long next, Consumer<Entry> changes) throws IOException {
        History history = source.histories().getFirst();
        Long state = history.snapshotZxids().lower(next);
        if (state == null || !history.files().isReceived(state)) {
            return false;
        }
        try (SortedTree before = tree(last);
                SortedTree after = tree(state)) {
            SortedTree.Cursor olds = before.read(root);
            SortedTree.Cursor news = after.read(root);
            SortedTree.Entry old = olds.next();
            SortedTree.Entry now = news.next();
            while (old != null || now != null) {
                int order =
                        old == null || now == null
                                ? (old == null ? 1 : -1)
                                : TreeOrder.compare(old.path(), now.path());
                compare(order <= 0 ? old : null, order >= 0 ? now : null, state, changes);
                old = order <= 0 ? olds.next() : old;
                now = order >= 0 ? news.next() : now;
            }
        }
        return true;
    }

    /** A state from ZooKeeper may have later changes, which the log after it then repeats. */
    private SortedTree tree(long zxid) throws IOException {
        return source.sortedTreeAt(
                        new Moment(Moment.Kind.ZXID, zxid),
                        new Replay(true, progress, _ -> {}),
                        new Scratch(room.directory(), room.heapBytes() / 2))
                .tree();
    }

    /** One of the two znodes may be null. */
    private static void compare(
            SortedTree.Entry old, SortedTree.Entry now, long state, Consumer<Entry> changes) {
        boolean same = old != null && now != null && old.stat().czxid == now.stat().czxid;
        if (old != null && !same) {
            changes.accept(entry(old, Kind.DELETE, state, old.stat().ephemeralOwner));
        }
        if (now == null) {
            return;
        }
        if (!same) {
            changes.accept(entry(now, Kind.CREATE, now.stat().czxid, now.stat().ephemeralOwner));
        }
        if (same && old.stat().mzxid != now.stat().mzxid) {
            changes.accept(entry(now, Kind.SET, now.stat().mzxid, 0));
        }
        if (same && old.stat().aversion != now.stat().aversion) {
            changes.accept(entry(now, Kind.ACL, state, now.stat().aversion));
        }
        if (now.stat().cversion != (same ? old.stat().cversion : 0)) {
            changes.accept(entry(now, Kind.NEW_CHILD, state, now.stat().cversion));
        }
    }

    private static Entry entry(SortedTree.Entry znode, Kind kind, long zxid, long number) {
        boolean hasData = kind == Kind.CREATE || kind == Kind.SET;
        return new Entry(
                znode.path(),
                kind,
                Entry.IN_GAP,
                zxid,
                hasData && znode.data() != null ? Slice.of(znode.data().toByteArray()) : null,
                znode.acl(),
                number,
                false);
    }
}
