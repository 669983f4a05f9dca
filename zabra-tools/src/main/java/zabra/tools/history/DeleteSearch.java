package zabra.tools.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.protocol.Paths;
import zabra.protocol.txn.LoggedTxn;

/**
 * Collects the {@link Deletes} of a subtree. It reads the log twice: first for the application's
 * {@link Habits}, and then for the runs. One thread, and one use.
 */
public final class DeleteSearch {
    /** The most runs, and the most sums, that are kept. */
    private static final int KEPT_MAX = 10_000;

    private final String root;
    private final Moment since;
    private final Moment until;
    private final Set<Long> ids;
    private final int keptMax;
    private final Habits habits;

    /**
     * Those of the whole tree. Other subtrees must not push out what {@code habits} has learned.
     */
    private final Habits allHabits = new Habits(Paths.ROOT);

    private final DeleteRuns runs;
    private final PriorityQueue<DeleteRun> kept =
            new PriorityQueue<>(
                    Comparator.comparing(DeleteRun::tookRoot)
                            .thenComparing(DeleteRun::isSuspect)
                            .thenComparingLong(DeleteRun::lastZxid));
    private final Map<Long, DeleteRun> named = new HashMap<>();
    private final SequencedMap<Long, ChangeRun> sums = new LinkedHashMap<>(16, 0.75f, true);
    private long unnamed;
    private long droppedMillis = Long.MIN_VALUE;
    private Point first;
    private Point last;

    /** Searches between two moments, and keeps what the choice names. */
    public DeleteSearch(String root, Moment since, Moment until, Choice choice) {
        this(root, since, until, choice, KEPT_MAX);
    }

    DeleteSearch(String root, Moment since, Moment until, Choice choice, int keptMax) {
        this.keptMax = keptMax;
        this.root = root;
        this.since = since;
        this.until = until;
        ids = Set.copyOf(choice.ids());
        habits = new Habits(root);
        runs = new DeleteRuns(root, until, habits, allHabits, this::keep);
    }

    /** Fails if the files have no transaction between the moments. */
    public Deletes read(
            Source source, Scratch room, Consumer<String> warnings, Consumer<String> progress)
            throws IOException {
        Habits.learn(source.histories().getFirst().files(), List.of(habits, allHabits));
        new LogWalk(
                        txn -> {
                            habits.learn(txn);
                            allHabits.learn(txn);
                            return true;
                        },
                        warnings,
                        progress)
                .run(source, LogFilter.BEGINNING);
        new LogWalk(this::visit, _ -> runs.gap(), progress)
                .warningOfLateBeginning(warnings)
                .run(source, since);
        runs.finish();
        if (first == null) {
            throw new MissingLogException(LogSearch.nothingBetween(source, since, until));
        }
        List<DeleteRun> all = runsOfInterest();
        // The only accident is taken back in any case, which saves a pass over the files.
        boolean plain =
                all.isEmpty() || (all.size() == 1 && all.getFirst().isSuspect() && ids.isEmpty());
        long oldest = Mistake.oldestZxid(source);
        return new Deletes(
                root,
                first,
                last,
                runs.total(),
                all,
                plain ? Map.of() : new Losses(source, root, progress).undone(all, oldest, room),
                new Deletes.Rest(
                        List.copyOf(sums.values()), unnamed, runs.automatic(), droppedMillis),
                oldest,
                habits::isOrdinary);
    }

    private boolean visit(LoggedTxn txn) {
        if (!until.includes(txn)) {
            return false;
        }
        if (first == null && since.includes(txn)) {
            runs.beginOnPurpose();
        }
        if (first != null || !since.isAfter(txn)) {
            last = Point.of(txn);
            first = first == null ? last : first;
            runs.visit(txn);
        }
        return true;
    }

    private void keep(DeleteRun run) {
        long session = run.changes().session();
        if (ids.contains(session) || ids.contains(run.firstZxid())) {
            named.merge(ids.contains(session) ? session : run.firstZxid(), run, DeleteRun::join);
        } else if (run.isSuspect() || !run.deleter().works) {
            kept.add(run);
        } else {
            sumUp(run);
        }
        if (kept.size() > keptMax) {
            DeleteRun dropped = kept.remove();
            if (dropped.isSuspect() || dropped.deleter().isShort()) {
                droppedMillis = Math.max(droppedMillis, dropped.changes().lastMillis());
            }
            sumUp(dropped);
        }
    }

    private void sumUp(DeleteRun run) {
        sums.merge(run.changes().session(), run.changes(), ChangeRun::plus);
        if (sums.size() > keptMax) {
            unnamed += sums.pollFirstEntry().getValue().count();
        }
    }

    /** Only the end of the log tells which sessions were short, and which made a suspect. */
    private List<DeleteRun> runsOfInterest() {
        Set<DeleteRun.Deleter> culprits =
                Stream.concat(kept.stream(), named.values().stream())
                        .filter(DeleteRun::isSuspect)
                        .map(DeleteRun::deleter)
                        .filter(deleter -> !deleter.works)
                        .collect(Collectors.toSet());
        List<DeleteRun> all = new ArrayList<>(named.values());
        for (DeleteRun run : kept) {
            if (run.isSuspect() || run.deleter().isShort() || culprits.contains(run.deleter())) {
                all.add(run);
            } else {
                sumUp(run);
            }
        }
        all.sort(Comparator.comparingLong(DeleteRun::firstZxid));
        return all;
    }
}
