package zabra.tools.history;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import zabra.json.JsonObject;
import zabra.peer.access.TreeRules;
import zabra.protocol.Zxid;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.storage.LogCursor;
import zabra.storage.SnapshotReader;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.tools.backup.NewestChange;
import zabra.tree.DataTree;

/**
 * The result of reading every file of a history, and building its last tree.
 *
 * @param first a restore accepts each moment from this one to the last; null if it accepts none
 * @param last null if the last tree cannot be built
 * @param completeAt when it last had all of its server's transactions, if that is known
 */
public record Verification(
        String name,
        Point first,
        Point last,
        Optional<Instant> completeAt,
        long transactions,
        int znodes,
        TreeRules rules,
        List<String> problems) {
    private static final int ATTEMPTS = 5;

    /** What stays of the last tree, which must leave the heap before the first tree is built. */
    private record End(int znodes, TreeRules rules) {
        End(DataTree tree) {
            this(tree.znodeCount(), TreeRules.of(tree));
        }
    }

    /** Checks each history of a source. No start or backup needs the older series of a server. */
    public static List<Verification> of(Source source, Consumer<String> progress)
            throws IOException {
        List<Verification> results = new ArrayList<>();
        for (History history : source.histories()) {
            results.add(checkDespitePurges(source, history.present(), progress));
        }
        source.unreadable()
                .forEach((name, reason) ->
                        results.add(
                                new Verification(
                                        name,
                                        null,
                                        null,
                                        Optional.empty(),
                                        0,
                                        0,
                                        TreeRules.NONE,
                                        List.of(reason))));
        return results;
    }

    /** A running server may purge a file during the check, which then looks like a lost file. */
    private static Verification checkDespitePurges(
            Source source, History history, Consumer<String> progress) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Set<StoredHistory.DataFile> before = files(history);
            try {
                Verification result = check(source, history, progress);
                if (result.isGood() || files(history).containsAll(before)) {
                    return result;
                }
            } catch (NoSuchFileException e) {
                if (files(history).containsAll(before)) {
                    throw e;
                }
            }
            progress.accept("Old files were purged meanwhile. Starting again");
        }
        throw new IOException(
                history.name()
                        + ": old files were purged during each of "
                        + ATTEMPTS
                        + " attempts. Write an archive with zabra backup, and verify that");
    }

    private static Set<StoredHistory.DataFile> files(History history) throws IOException {
        Set<StoredHistory.DataFile> all = new HashSet<>(history.files().snapshots());
        all.addAll(history.files().logs());
        return all;
    }

    private static Verification check(Source source, History history, Consumer<String> progress)
            throws IOException {
        List<String> problems = new ArrayList<>(source.damagedRecords(history));
        Set<Long> emptyStarts = new HashSet<>();
        NavigableMap<Long, Long> intact = readSnapshots(history, emptyStarts, problems, progress);
        AtomicLong count = new AtomicLong();
        AtomicLong reached = new AtomicLong();
        Replay replay = new Replay(false, progress, _ -> {});
        try {
            NavigableSet<Long> snapshots = history.snapshotZxids();
            if (snapshots.isEmpty()) {
                throw new StorageException("there is no snapshot");
            }
            reached.set(snapshots.first());
            history.walk(
                    reached.get(),
                    txn -> {
                        reached.set(txn.zxid());
                        if (count.incrementAndGet() % 100_000 == 0) {
                            progress.accept("Read " + count + " transactions");
                        }
                        return true;
                    },
                    gap -> {
                        Long next = snapshots.higher(reached.get());
                        if ((reached.get() > 0 && !emptyStarts.contains(reached.get()))
                                || gap.kind() != StorageException.Kind.MISSING
                                || !emptyStarts.contains(next)) {
                            problems.add(gap.getMessage());
                        }
                        intact.headMap(reached.get(), true).clear();
                        reached.set(next == null ? reached.get() : next);
                    });
            Point last = history.find(Moment.END).orElseThrow();
            End end = new End(replay.load(history, last, ReplayTarget.InHeap::new).tree());
            Optional<Instant> completeAt = source.completeAt(history);
            if (completeAt.isEmpty() && last.timeMillis().isPresent()) {
                completeAt = Optional.of(Instant.ofEpochMilli(last.timeMillis().getAsLong()));
            }
            return new Verification(
                    history.name(),
                    first(history, intact, last, replay),
                    last,
                    completeAt,
                    count.get(),
                    end.znodes(),
                    end.rules(),
                    problems);
        } catch (StorageException e) {
            problems.add(e.getMessage());
            return new Verification(
                    history.name(),
                    first(history, intact, null, replay),
                    null,
                    Optional.empty(),
                    count.get(),
                    0,
                    TreeRules.NONE,
                    problems);
        }
    }

    /**
     * The zxid of each intact snapshot, and the last transaction that shows in it.
     *
     * @param emptyStarts gets the snapshots of an empty tree at the start of an epoch. A new
     *     ensemble of ZooKeeper writes such a snapshot, although no transaction precedes it
     */
    private static NavigableMap<Long, Long> readSnapshots(
            History history,
            Set<Long> emptyStarts,
            List<String> problems,
            Consumer<String> progress)
            throws IOException {
        NavigableMap<Long, Long> intact = new TreeMap<>();
        for (StoredHistory.DataFile snapshot : history.files().snapshots()) {
            progress.accept("Reading " + snapshot.name());
            NewestChange newest = new NewestChange(new EmptyVisitor());
            try {
                intact.put(
                        snapshot.zxid(),
                        newest.zxid(
                                SnapshotReader.read(
                                        history.files().snapshotDisk(), snapshot.name(), newest)));
                if (Zxid.counter(snapshot.zxid()) == 0 && newest.isUnchanged()) {
                    emptyStarts.add(snapshot.zxid());
                }
            } catch (StorageException e) {
                problems.add(e.getMessage());
            }
        }
        return intact;
    }

    /** It builds the tree of the first moment, as a restore would. */
    private static Point first(
            History history, NavigableMap<Long, Long> snapshots, Point last, Replay replay)
            throws IOException {
        for (Map.Entry<Long, Long> snapshot : snapshots.entrySet()) {
            try (LogCursor cursor = history.files().after(snapshot.getKey())) {
                Point point = Point.ofSnapshot(snapshot.getKey());
                while (cursor.next()) {
                    point = Point.of(cursor.txn());
                    if (point.zxid() >= snapshot.getValue()) {
                        break;
                    }
                }
                if (!point.equals(last)) {
                    replay.load(history, point, ReplayTarget.InHeap::new);
                }
                return point;
            } catch (StorageException e) {
                // The next snapshot may give an exact tree.
            }
        }
        return last;
    }

    public boolean isGood() {
        return problems.isEmpty();
    }

    public JsonObject json() {
        return new JsonObject()
                .put("source", name)
                .put("good", isGood())
                .put("first", first == null ? null : first.json())
                .put("last", last == null ? null : last.json())
                .put("transactions", transactions)
                .put("znodes", znodes)
                .put("accessRules", last == null ? null : rules.describe())
                .put("problems", problems);
    }

    public String text() {
        return name
                + (isGood()
                        ? " is good."
                        : " is damaged or incomplete: " + String.join("; ", problems) + ".")
                + (last == null
                        ? ""
                        : " It covers "
                                + first
                                + " to "
                                + last
                                + ": "
                                + transactions
                                + " transactions, and "
                                + znodes
                                + " znodes at the end. Access rules: "
                                + rules.describe()
                                + ".");
    }
}
