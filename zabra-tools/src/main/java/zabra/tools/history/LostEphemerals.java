package zabra.tools.history;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import zabra.protocol.txn.Txn;
import zabra.tools.text.TreeOrder;

/**
 * Finds the open sessions whose ephemerals another session has deleted. No undo brings those back.
 * It keeps one path for each such session.
 *
 * @param past the tree before the changes
 * @param isMistake whether a delete counts
 */
public record LostEphemerals(
        String root,
        PastTree<SortedTree> past,
        SortedChanges changes,
        Predicate<SortedChanges.Entry> isMistake) {

    /** A session that has not created {@code count} ephemerals again. {@code path} is the first. */
    public record Owner(long session, long count, String path) {}

    /** In the tree order of their first paths. */
    public List<Owner> owners(Source files, Consumer<String> progress) throws IOException {
        Map<Long, Owner> owners = new LinkedHashMap<>();
        SortedTree.Cursor znodes = past.tree().read(root);
        SortedChanges.Cursor cursor = changes.read();
        SortedTree.Entry znode = znodes.next();
        for (SortedChanges.Entry change = cursor.next(); change != null; ) {
            String path = change.path();
            while (znode != null && TreeOrder.compare(znode.path(), path) < 0) {
                znode = znodes.next();
            }
            long owner =
                    znode != null && znode.path().equals(path)
                            ? PastTree.OPTIONS.session(znode.stat().ephemeralOwner)
                            : 0;
            Set<Long> losers = new HashSet<>();
            for (; change != null && change.path().equals(path); change = cursor.next()) {
                owner = follow(change, owner, losers);
            }
            for (long session : losers) {
                owners.merge(
                        session,
                        new Owner(session, 1, path),
                        (old, _) -> new Owner(session, old.count + 1, old.path));
            }
        }
        dropClosed(owners, files, progress);
        return List.copyOf(owners.values());
    }

    /** Returns the owner after the change, or 0. */
    private long follow(SortedChanges.Entry change, long owner, Set<Long> losers) {
        if (change.kind() == SortedChanges.Kind.CREATE) {
            losers.remove(change.session());
            return PastTree.OPTIONS.session(change.number());
        }
        if (change.kind() != SortedChanges.Kind.DELETE) {
            return owner;
        }
        if (owner != 0 && owner != change.session() && isMistake.test(change)) {
            losers.add(owner);
        }
        return 0;
    }

    /** A gap in the log can only make the list too long. */
    private void dropClosed(Map<Long, Owner> owners, Source files, Consumer<String> progress)
            throws IOException {
        if (owners.isEmpty()) {
            return;
        }
        new LogWalk(
                        txn -> {
                            if (txn.txn() instanceof Txn.CloseSession) {
                                owners.remove(txn.sessionId());
                            }
                            return !owners.isEmpty();
                        },
                        _ -> {},
                        progress)
                .run(files, new Moment(Moment.Kind.ZXID, past.point().zxid()));
    }
}
