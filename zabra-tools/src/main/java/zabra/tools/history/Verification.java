package zabra.tools.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import zabra.json.JsonObject;
import zabra.protocol.snapshot.EmptyVisitor;
import zabra.storage.SnapshotReader;
import zabra.storage.StorageException;
import zabra.storage.StoredHistory;
import zabra.tree.DataTree;

/**
 * The result of reading every file of a history, and building its last tree.
 *
 * @param first null if no tree can be built
 * @param last null if the last tree cannot be built
 */
public record Verification(
        String name,
        Point first,
        Point last,
        long transactions,
        int znodes,
        List<String> problems) {
    /** Checks each history of a source. */
    public static List<Verification> of(Source source, Consumer<String> progress)
            throws IOException {
        List<Verification> results = new ArrayList<>();
        for (History history : source.histories()) {
            results.add(check(history, source.damagedRecords(history), progress));
        }
        return results;
    }

    private static Verification check(
            History history, List<String> known, Consumer<String> progress) throws IOException {
        List<String> problems = new ArrayList<>(known);
        for (StoredHistory.DataFile snapshot : history.files().snapshots()) {
            progress.accept("Reading " + snapshot.name());
            try {
                SnapshotReader.read(
                        history.files().snapshotDisk(), snapshot.name(), new EmptyVisitor());
            } catch (StorageException e) {
                problems.add(e.getMessage());
            }
        }
        AtomicLong count = new AtomicLong();
        Point first = history.first().orElse(null);
        try {
            Long oldest = history.snapshotZxids().ceiling(0L);
            if (oldest == null) {
                throw new StorageException("there is no snapshot");
            }
            history.walk(
                    oldest,
                    _ -> {
                        if (count.incrementAndGet() % 100_000 == 0) {
                            progress.accept("Read " + count + " transactions");
                        }
                        return true;
                    },
                    gap -> problems.add(gap.getMessage()));
            PastTree<DataTree> end =
                    new Replay(false, progress, _ -> {})
                            .load(
                                    history,
                                    history.find(Moment.END).orElseThrow(),
                                    ReplayTarget.InHeap::new);
            return new Verification(
                    history.name(),
                    first,
                    end.point(),
                    count.get(),
                    end.tree().znodeCount(),
                    problems);
        } catch (StorageException e) {
            problems.add(e.getMessage());
            return new Verification(history.name(), first, null, count.get(), 0, problems);
        }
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
                                + " znodes at the end.");
    }
}
