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
 * number or an id: {@code /jobs/job-17} is like {@code /jobs/job-18}.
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
    private final Map<String, Shape> shapes =
            new LinkedHashMap<>(16, 0.75f, true) {
                @Override
                protected boolean removeEldestEntry(Map.Entry<String, Shape> eldest) {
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
        for (String each = path; isBelowRoot(each); each = Paths.parent(each)) {
            Shape shape = shapes.get(shape(each));
            if (isSequential(each) || (shape != null && shape.turns == TURNS_MIN)) {
                return true;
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
        String entry = "";
        for (String each = path; isBelowRoot(each); each = Paths.parent(each)) {
            entry = isSequential(each) ? each : entry;
        }
        return entry;
    }

    /**
     * Whether the name ends like a sequence number. One that begins with 1 is more often a time.
     */
    public static boolean isSequential(String path) {
        int start = path.length() - SEQUENCE_DIGITS;
        return start > 0
                && path.charAt(start) == '0'
                && path.substring(start).chars().allMatch(Habits::isDigit);
    }

    /** The number of a sequential znode. */
    static long number(String path) {
        return Long.parseLong(path.substring(path.length() - SEQUENCE_DIGITS));
    }

    private static boolean isDigit(int letter) {
        return letter >= '0' && letter <= '9';
    }

    private static String shape(String path) {
        StringBuilder shape = new StringBuilder(path.length());
        int start = 0;
        boolean hasDigit = false;
        boolean isHex = true;
        for (int i = 0; i <= path.length(); i++) {
            char letter = i < path.length() ? path.charAt(i) : '/';
            if (Character.isLetterOrDigit(letter)) {
                hasDigit |= isDigit(letter);
                isHex &= Character.digit(letter, 16) >= 0;
                continue;
            }
            if (hasDigit || (isHex && i - start >= HEX_LENGTH_MIN)) {
                shape.append('#');
            } else {
                shape.append(path, start, i);
            }
            shape.append(letter);
            start = i + 1;
            hasDigit = false;
            isHex = true;
        }
        return shape.toString();
    }
}
