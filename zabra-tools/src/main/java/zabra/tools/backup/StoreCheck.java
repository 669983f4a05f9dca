package zabra.tools.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import zabra.admin.reports.ServerFacts;
import zabra.storage.FailureText;
import zabra.tools.keys.BackupKeys;

/**
 * Finds out whether a restore would take a store without a question. It lists the store, and sorts
 * the directories into histories as a restore does. It does not read all objects. Thread-safe.
 */
public final class StoreCheck {

    private static final Duration PAUSE = Duration.ofSeconds(30);

    /** The keys that a restore would get now. */
    public interface Keys {
        BackupKeys read() throws IOException;
    }

    private record Verdict(String problem, Instant began, Optional<Instant> oldest) {}

    private final ObjectStore objects;
    private final Keys keys;
    private final InstantSource clock;
    private final Executor background;
    private final Consumer<String> notes;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile Optional<Verdict> last = Optional.empty();

    /** The directories that were last found to be one history. To compare them needs downloads. */
    private List<Object> compared = List.of();

    /** The oldest moment in the last listing from which the store has each transaction. */
    private Optional<Instant> oldest = Optional.empty();

    public StoreCheck(
            ObjectStore objects,
            Keys keys,
            InstantSource clock,
            Executor background,
            Consumer<String> notes) {
        this.objects = objects;
        this.keys = keys;
        this.clock = clock;
        this.background = background;
        this.notes = notes;
    }

    /**
     * Begins a check if one is due, and returns the last verdict.
     *
     * @param stored the last transaction that the backup has copied
     */
    public Optional<ServerFacts.Store> poll(long stored) {
        if (last.filter(known -> age(known).abs().compareTo(PAUSE) < 0).isEmpty()
                && running.compareAndSet(false, true)) {
            background.execute(() -> run(stored));
        }
        return last.map(known ->
                new ServerFacts.Store(
                        known.problem.isEmpty(),
                        age(known).abs().toMillis(),
                        known.oldest.map(
                                time -> Duration.between(time, clock.instant()).toMillis())));
    }

    private Duration age(Verdict verdict) {
        return Duration.between(verdict.began, clock.instant());
    }

    private void run(long stored) {
        try {
            Instant began = clock.instant();
            // Another backup may merge or delete objects during a listing.
            String problem = problem(stored).isEmpty() ? "" : problem(stored);
            if (!problem.equals(last.map(Verdict::problem).orElse(""))) {
                notes.accept(
                        problem.isEmpty()
                                ? "A restore would take the store again"
                                : "A restore would not take the store: " + problem);
            }
            last = Optional.of(new Verdict(problem, began, oldest));
        } finally {
            running.set(false);
        }
    }

    private String problem(long stored) {
        try {
            PieceStore store = new PieceStore(objects, keys.read());
            List<Series> all = Series.list(store, "");
            requireOneHistory(store, all);
            long end = all.stream().mapToLong(Series::lastZxid).max().orElse(0);
            oldest = oldestMoment(all, end);
            return ContinuousBackup.reaches(end, stored)
                            && all.stream()
                                    .anyMatch(one ->
                                            one.lastZxid() == end
                                                    && one.firstUsableSnapshot().isPresent()
                                                    && one.lostEnd().isEmpty())
                    ? ""
                    : "objects are missing. If no backup copies a new snapshot, restart the"
                            + " backups";
        } catch (IOException | RuntimeException e) {
            return FailureText.of(e);
        }
    }

    /** Follows the series back from the end, as long as each one reaches the next. */
    private static Optional<Instant> oldestMoment(List<Series> all, long end) {
        Optional<Instant> oldest = Optional.empty();
        long reached = end;
        for (Series one :
                all.stream()
                        .sorted(Comparator.comparingLong(Series::lastZxid).reversed())
                        .toList()) {
            Optional<Piece> first = one.firstUsableSnapshot();
            if (first.isPresent() && one.lastZxid() >= reached) {
                Instant upload = Instant.ofEpochMilli(first.get().timeMillis());
                oldest = oldest.filter(upload::isAfter).or(() -> Optional.of(upload));
                reached = Math.min(reached, first.get().zxid());
            }
        }
        return oldest;
    }

    private void requireOneHistory(PieceStore store, List<Series> all) throws IOException {
        List<Object> directories =
                all.stream()
                        .<Object>map(one ->
                                List.of(
                                        one.name(),
                                        one.isWhole(),
                                        one.isUnlisted(),
                                        one.lastLog().isPresent(),
                                        one.firstZxid(),
                                        Set.copyOf(one.differsFrom()),
                                        store.keys().opens(one.keyId())))
                        .toList();
        if (directories.equals(compared)) {
            return;
        }
        Histories found = Histories.of(store, all);
        if (found.all().size() > 1) {
            throw new IOException(
                    "it has "
                            + found.all().size()
                            + " histories. 'zabra backups' lists them. Move the directories of the"
                            + " wrong ones away");
        }
        if (!found.unknown().isEmpty()) {
            throw new IOException(
                    found.problem(found.unknown().getFirst())
                            + ". Let this user read the whole store");
        }
        compared = directories;
    }
}
