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
 * Tells which runs of deletes are not undone. Such a run took a znode that nobody has created
 * again, or data that its znode has not had since: an application may write its defaults there.
 */
record Losses(Source source, String root, Habits habits, Consumer<String> progress) {
    /** The runs that are not undone. The oldest run must come first. */
    Set<DeleteRun> of(List<DeleteRun> runs, Scratch room) throws IOException {
        long first = runs.getFirst().changes().first().zxid();
        try (SortedChanges changes = new SortedChanges(root, room)) {
            if (changes.load(source, first, progress).isPresent()) {
                return Set.copyOf(runs);
            }
            try (SortedTree tree = treeBefore(first, room)) {
                return of(runs, changes.read(), tree == null ? () -> null : tree.read(root));
            }
        }
    }

    /** Returns null if no snapshot is that old. Only the data in the log counts then. */
    private SortedTree treeBefore(long zxid, Scratch room) {
        Moment before = new Moment(Moment.Kind.BEFORE_ZXID, zxid);
        try {
            return source.sortedTreeAt(before, new Replay(true, progress, _ -> {}), room).tree();
        } catch (IOException e) {
            return null;
        }
    }

    private Set<DeleteRun> of(
            List<DeleteRun> runs, SortedChanges.Cursor changes, SortedTree.Cursor znodes)
            throws IOException {
        Set<DeleteRun> missed = new HashSet<>();
        SortedTree.Entry znode = znodes.next();
        for (SortedChanges.Entry change = changes.next(); change != null; ) {
            String path = change.path();
            while (znode != null && TreeOrder.compare(znode.path(), path) < 0) {
                znode = znodes.next();
            }
            Slice data = znode != null && znode.path().equals(path) ? znode.data() : null;
            Map<DeleteRun, Slice> taken = new HashMap<>();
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
            SortedChanges.Entry change,
            Slice data,
            List<DeleteRun> runs,
            Map<DeleteRun, Slice> taken) {
        return switch (change.kind()) {
            case DELETE -> {
                runs.stream()
                        .filter(run -> Selection.Part.of(run.changes()).includes(change))
                        .forEach(run -> taken.putIfAbsent(run, data));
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
