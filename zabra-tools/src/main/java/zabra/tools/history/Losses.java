package zabra.tools.history;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import zabra.protocol.Slice;
import zabra.tools.text.TreeOrder;

/**
 * Tells which runs of deletes are undone. Any other run took a znode that nobody has created again,
 * or data that its znode has not had since: an application may write its defaults there. Only the
 * files decide, never the names of znodes: a delete of an unknown znode is not undone.
 */
record Losses(Source source, String root, Consumer<String> progress) {
    /** What the files show of a znode. {@code data} is empty if the znode has none. */
    private record Znode(boolean ephemeral, boolean numbered, Slice data) {
        Znode {
            data = data == null ? Slice.of(new byte[0]) : data;
        }

        boolean replaces(Znode deleted) {
            return !ephemeral
                    && !numbered
                    && deleted != null
                    && (deleted.data.length() == 0 || deleted.data.equals(data));
        }
    }

    /**
     * The runs that are undone: see {@link Deletes#undone}.
     *
     * @param runs the oldest must come first
     * @param oldestZxid no snapshot has the data from before this transaction
     */
    Map<Long, Long> undone(List<DeleteRun> runs, long oldestZxid, Scratch room) throws IOException {
        long first = runs.getFirst().firstZxid();
        Map<Long, Long> undone = new HashMap<>();
        try (SortedChanges changes = new SortedChanges(root, room)) {
            if (changes.load(source, first, progress).isPresent()) {
                return undone;
            }
            runs.forEach(run -> undone.put(run.firstZxid(), 0L));
            try (SortedTree tree = treeBefore(Math.max(first, oldestZxid), room)) {
                followAll(
                        new Selection(
                                runs.stream()
                                        .map(run -> Selection.Part.of(run.changes()))
                                        .toList()),
                        changes.read(),
                        tree == null ? () -> null : tree.read(root),
                        undone);
            }
        }
        return undone;
    }

    /** Returns null if the files give no such tree. Only the znodes in the log count then. */
    private SortedTree treeBefore(long zxid, Scratch room) {
        Moment before = new Moment(Moment.Kind.BEFORE_ZXID, zxid);
        try {
            return source.sortedTreeAt(before, new Replay(true, progress, _ -> {}), room).tree();
        } catch (IOException e) {
            return null;
        }
    }

    /** Removes the runs that still lack a znode from {@code undone}, and dates the others. */
    private static void followAll(
            Selection runs,
            SortedChanges.Cursor changes,
            SortedTree.Cursor znodes,
            Map<Long, Long> undone)
            throws IOException {
        SortedTree.Entry znode = znodes.next();
        for (SortedChanges.Entry change = changes.next(); change != null; ) {
            String path = change.path();
            while (znode != null && TreeOrder.compare(znode.path(), path) < 0) {
                znode = znodes.next();
            }
            // The tree can be newer than the first change.
            Znode known =
                    znode != null && znode.path().equals(path) && znode.stat().mzxid < change.zxid()
                            ? new Znode(isSession(znode.stat().ephemeralOwner), false, znode.data())
                            : null;
            Map<Long, Znode> taken = new HashMap<>();
            for (; change != null && change.path().equals(path); change = changes.next()) {
                known = follow(change, known, runs, taken, undone);
            }
            taken.keySet().forEach(undone::remove);
        }
    }

    /**
     * Updates what each run has taken from one path. Returns the znode after the change. A znode is
     * null if it is unknown.
     */
    private static Znode follow(
            SortedChanges.Entry change,
            Znode before,
            Selection runs,
            Map<Long, Znode> taken,
            Map<Long, Long> undone) {
        Znode after =
                switch (change.kind()) {
                    case DELETE -> null;
                    case CREATE ->
                            new Znode(isSession(change.number()), change.numbered(), change.data());
                    case SET ->
                            new Znode(
                                    before != null && before.ephemeral(),
                                    before != null && before.numbered(),
                                    change.data());
                    case ACL, NEW_CHILD -> before;
                };
        if (after != null) {
            for (long run : List.copyOf(taken.keySet())) {
                if (after.replaces(taken.get(run))) {
                    taken.remove(run);
                    undone.computeIfPresent(run, (_, zxid) -> Math.max(zxid, change.zxid()));
                }
            }
        } else if (change.kind() == SortedChanges.Kind.DELETE
                && (before == null || !before.ephemeral())) {
            runs.partOf(change)
                    .filter(run -> !taken.containsKey(run.firstZxid()))
                    .ifPresent(run -> taken.put(run.firstZxid(), before));
        }
        return after;
    }

    private static boolean isSession(long ephemeralOwner) {
        return PastTree.OPTIONS.session(ephemeralOwner) != 0;
    }
}
