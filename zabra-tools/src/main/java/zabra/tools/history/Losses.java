package zabra.tools.history;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import zabra.protocol.Slice;
import zabra.tools.text.TreeOrder;

/**
 * Tells which runs of deletes are undone. Any other run took a znode that nobody has created again,
 * or data that its znode has not had since: an application may write its defaults there.
 */
record Losses(Source source, String root, Habits habits, Consumer<String> progress) {
    /**
     * The first zxids of the runs that are undone.
     *
     * @param runs the oldest must come first
     * @param oldestZxid no snapshot has the data from before this transaction
     */
    Set<Long> undone(List<DeleteRun> runs, long oldestZxid, Scratch room) throws IOException {
        long first = runs.getFirst().firstZxid();
        Set<Long> undone = new HashSet<>();
        try (SortedChanges changes = new SortedChanges(root, room)) {
            if (changes.load(source, first, progress).isPresent()) {
                return undone;
            }
            runs.forEach(run -> undone.add(run.firstZxid()));
            try (SortedTree tree = treeBefore(Math.max(first, oldestZxid), room)) {
                undone.removeAll(
                        missed(
                                new Selection(
                                        runs.stream()
                                                .map(run -> Selection.Part.of(run.changes()))
                                                .toList()),
                                changes.read(),
                                tree == null ? () -> null : tree.read(root)));
            }
        }
        return undone;
    }

    /** Returns null if the files give no such tree. Only the data in the log counts then. */
    private SortedTree treeBefore(long zxid, Scratch room) {
        Moment before = new Moment(Moment.Kind.BEFORE_ZXID, zxid);
        try {
            return source.sortedTreeAt(before, new Replay(true, progress, _ -> {}), room).tree();
        } catch (IOException e) {
            return null;
        }
    }

    private Set<Long> missed(Selection runs, SortedChanges.Cursor changes, SortedTree.Cursor znodes)
            throws IOException {
        Set<Long> missed = new HashSet<>();
        SortedTree.Entry znode = znodes.next();
        for (SortedChanges.Entry change = changes.next(); change != null; ) {
            String path = change.path();
            while (znode != null && TreeOrder.compare(znode.path(), path) < 0) {
                znode = znodes.next();
            }
            Slice data = znode != null && znode.path().equals(path) ? znode.data() : null;
            Map<Long, Slice> taken = new HashMap<>();
            for (; change != null && change.path().equals(path); change = changes.next()) {
                data = follow(change, data, runs, taken);
            }
            if (!habits.isEphemeral(path)) {
                missed.addAll(taken.keySet());
            }
        }
        return missed;
    }

    /** Updates what each run has taken from one path. Returns the data after the change. */
    private static Slice follow(
            SortedChanges.Entry change, Slice data, Selection runs, Map<Long, Slice> taken) {
        return switch (change.kind()) {
            case DELETE -> {
                runs.partOf(change).ifPresent(run -> taken.putIfAbsent(run.firstZxid(), data));
                yield null;
            }
            case CREATE, SET -> {
                taken.values()
                        .removeIf(old ->
                                old == null || old.length() == 0 || old.equals(change.data()));
                yield change.data();
            }
            case ACL, NEW_CHILD -> data;
        };
    }
}
