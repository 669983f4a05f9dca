package zabra.tools.history;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import zabra.protocol.Paths;
import zabra.protocol.snapshot.DelegatingVisitor;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.protocol.snapshot.ZnodeRecord;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.server.data.history.Change;
import zabra.storage.SnapshotReader;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;

/**
 * Learns which znodes of a subtree an application deletes in its ordinary work: ephemerals,
 * sequential znodes, those that it creates and deletes again and again, and all below these.
 *
 * <p>It compares the shapes of paths, in which {@code #} stands for each word that looks like a
 * number or an id: {@code /jobs/job-17} is like {@code /jobs/job-18}. It keeps only a hash of each
 * shape, so that one pass over a path gives the shapes of all its ancestors.
 */
public final class Habits {
    private static final int SEQUENCE_DIGITS = 10;

    /** An accident and its undo are one turn. */
    private static final int TURNS_MIN = 3;

    /** One accident gets no more turns from the creates that go on beside it. */
    private static final long TURN_MILLIS = 60_000;

    /** The shape that was not used for the longest time is forgotten. It then counts as lasting. */
    private static final int SHAPES_MAX = 50_000;

    private static final int HEX_LENGTH_MIN = 4;

    private static final class Shape {
        private boolean ephemeral;

        /** Whether a delete has begun a turn, which the next create ends. */
        private boolean deletedLast;

        private long nextTurnMillis = Long.MIN_VALUE;

        /** The first and the newest path since the last turn. Their deletes begin the next. */
        private String firstCreated;

        private String lastCreated;

        /** How often a create has followed a delete. */
        private int turns;

        void deleted(String path, long timeMillis) {
            if (timeMillis >= nextTurnMillis
                    || path.equals(firstCreated)
                    || path.equals(lastCreated)) {
                deletedLast = true;
                nextTurnMillis = timeMillis + TURN_MILLIS;
            }
        }

        void created(String path) {
            if (deletedLast) {
                deletedLast = false;
                turns = Math.min(TURNS_MIN, turns + 1);
                firstCreated = path;
            }
            lastCreated = path;
        }
    }

    private final String root;
    private final Map<Long, Shape> shapes =
            new LinkedHashMap<>(16, 0.75f, true) {
                @Override
                protected boolean removeEldestEntry(Map.Entry<Long, Shape> eldest) {
                    return size() > SHAPES_MAX;
                }
            };

    Habits(String root) {
        this.root = root;
    }

    /** Learns the ephemerals that are older than the log. */
    static void learn(StoredHistory files, List<Habits> learners) throws IOException {
        List<StoredHistory.DataFile> snapshots = files.snapshots();
        if (snapshots.isEmpty()) {
            return;
        }
        try {
            SnapshotReader.read(
                    files.snapshotDisk(),
                    snapshots.getLast().name(),
                    new DelegatingVisitor(new EmptyVisitor()) {
                        @Override
                        public void znode(ZnodeRecord znode) {
                            if (PastTree.OPTIONS.session(znode.ephemeralOwner) != 0) {
                                learners.stream()
                                        .filter(habits -> habits.isBelowRoot(znode.path()))
                                        .forEach(habits ->
                                                habits.add(znode.path()).ephemeral = true);
                            }
                        }
                    });
        } catch (StorageException e) {
            // Their deletes then count as possible accidents, and the user chooses.
        }
    }

    void learn(LoggedTxn txn) {
        for (Change change : Change.of(txn)) {
            if (!isBelowRoot(change.path())) {
                continue;
            }
            if (change.kind() == Change.Kind.DELETE) {
                add(change.path()).deleted(change.path(), txn.timeMillis());
            } else if (change.part() instanceof Txn.Create create && create.ephemeral()) {
                add(change.path()).ephemeral = true;
            } else if (change.kind() == Change.Kind.CREATE && !shapes.isEmpty()) {
                Shape shape = shapes.get(shape(change.path()));
                if (shape != null) {
                    shape.created(change.path());
                }
            }
        }
    }

    private Shape add(String path) {
        return shapes.computeIfAbsent(shape(path), _ -> new Shape());
    }

    private boolean isBelowRoot(String path) {
        return path.length() > root.length() && Paths.isIn(path, root);
    }

    /** Whether the application itself deletes such znodes. Never true for the root. */
    public boolean isOrdinary(String path) {
        if (looksEphemeral(path)) {
            return true;
        }
        if (!isBelowRoot(path)) {
            return false;
        }
        for (Descent each = new Descent(path); each.next(); ) {
            if (each.end > root.length()) {
                Shape shape = shapes.get(each.shape);
                if (isSequential(path, each.end) || (shape != null && shape.turns == TURNS_MIN)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A guess from the shape of the path. It says nothing certain about one znode. */
    boolean looksEphemeral(String path) {
        Shape shape = shapes.get(shape(path));
        return shape != null && shape.ephemeral;
    }

    /** The highest sequential znode at or above a path, and below the root; empty without one. */
    String entry(String path) {
        if (isBelowRoot(path)) {
            for (int end = root.length() + 1; end <= path.length(); end++) {
                if ((end == path.length() || path.charAt(end) == '/') && isSequential(path, end)) {
                    return path.substring(0, end);
                }
            }
        }
        return "";
    }

    /**
     * Whether the name ends like a sequence number. One that begins with 1 is more often a time.
     */
    public static boolean isSequential(String path) {
        return isSequential(path, path.length());
    }

    private static boolean isSequential(String path, int end) {
        int start = end - SEQUENCE_DIGITS;
        if (start <= 0 || path.charAt(start) != '0') {
            return false;
        }
        int digit = start;
        while (digit < end && isDigit(path.charAt(digit))) {
            digit++;
        }
        return digit == end;
    }

    /** The number of a sequential znode. */
    static long number(String path) {
        return Long.parseLong(path.substring(path.length() - SEQUENCE_DIGITS));
    }

    private static boolean isDigit(int letter) {
        return letter >= '0' && letter <= '9';
    }

    private static long shape(String path) {
        Descent descent = new Descent(path);
        long shape = 0;
        while (descent.next()) {
            shape = descent.shape;
        }
        return shape;
    }

    /** Goes through the ancestors of a path from the top, and ends with the path itself. */
    private static final class Descent {
        private final String path;

        /** The length of the present ancestor's path. */
        private int end;

        /** The hash of the present ancestor's shape. */
        private long shape;

        Descent(String path) {
            this.path = path;
        }

        boolean next() {
            if (end == path.length()) {
                return false;
            }
            do {
                shape = hash(shape, path.charAt(end++));
                addWord();
            } while (end < path.length() && path.charAt(end) != '/');
            return true;
        }

        private void addWord() {
            int start = end;
            long withWord = shape;
            boolean hasDigit = false;
            boolean isHex = true;
            for (; end < path.length() && Character.isLetterOrDigit(path.charAt(end)); end++) {
                char letter = path.charAt(end);
                hasDigit |= isDigit(letter);
                isHex &= Character.digit(letter, 16) >= 0;
                withWord = hash(withWord, letter);
            }
            boolean isId = hasDigit || (isHex && end - start >= HEX_LENGTH_MIN);
            shape = isId ? hash(shape, '#') : withWord;
        }

        private static long hash(long before, char letter) {
            return Long.rotateLeft((before ^ letter) * 0x9E3779B97F4A7C15L, 29);
        }
    }
}
