package zabra.tools.history;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import zabra.protocol.txn.LoggedTxn;

/**
 * Searches a log for the runs of deletes that may be accidents. It reads the log twice: first for
 * the application's {@link Habits}, and then for the runs. One thread.
 */
final class AccidentSearch {
    /** More suspects than this are counted, but not kept. */
    static final int SUSPECTS_MAX = 50;

    private static final int ORDINARY_MAX = 5;

    /** A run that ended this long before a delete of the root is no earlier attempt at it. */
    private static final long RELATED_MILLIS = 3_600_000;

    private static final Comparator<DeleteRun> BY_TIME =
            Comparator.comparingLong(run -> run.changes().first().zxid());
    private static final Comparator<DeleteRun> BY_SIZE =
            Comparator.comparingLong(run -> run.changes().count());

    private final Source source;
    private final String root;
    private final Consumer<String> progress;
    private final Habits habits;
    private final PriorityQueue<DeleteRun> suspects =
            new PriorityQueue<>(
                    Comparator.comparing(DeleteRun::tookRoot)
                            .thenComparingLong(run -> run.changes().last().zxid()));
    private final PriorityQueue<DeleteRun> ordinary = new PriorityQueue<>(BY_SIZE);
    private final List<DeleteRun> named = new ArrayList<>();

    /** The newest ordinary runs that were all that their sessions did in the subtree. */
    private final Deque<DeleteRun> brief = new ArrayDeque<>();

    private long suspectCount;
    private Point first;
    private Point last;

    AccidentSearch(Source source, String root, Consumer<String> progress) {
        this.source = source;
        this.root = root;
        this.progress = progress;
        habits = new Habits(root);
    }

    /**
     * Searches between two moments. The habits come from the whole log.
     *
     * @param zxids the runs that begin at these are kept, also ordinary ones
     */
    void run(Moment since, Moment until, Set<Long> zxids, Consumer<String> warnings)
            throws IOException {
        habits.learn(source.histories().getFirst().files());
        new LogWalk(
                        txn -> {
                            habits.learn(txn);
                            return true;
                        },
                        warnings,
                        progress)
                .run(source, LogFilter.BEGINNING);
        DeleteRuns runs = new DeleteRuns(root, habits, run -> keep(run, zxids));
        new LogWalk(txn -> visit(txn, since, until, runs), _ -> runs.gap(), progress)
                .warningOfLateBeginning(warnings)
                .run(source, since);
        runs.finish();
    }

    private boolean visit(LoggedTxn txn, Moment since, Moment until, DeleteRuns runs) {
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

    private void keep(DeleteRun run, Set<Long> zxids) {
        if (zxids.contains(run.changes().first().zxid())) {
            named.add(run);
        }
        if (!run.isSuspect() && run.changes().count() > 1 && run.isWholeSession()) {
            brief.addFirst(run);
            if (brief.size() > SUSPECTS_MAX) {
                brief.removeLast();
            }
        }
        suspectCount += run.isSuspect() ? 1 : 0;
        PriorityQueue<DeleteRun> kept = run.isSuspect() ? suspects : ordinary;
        kept.add(run);
        if (kept.size() > (run.isSuspect() ? SUSPECTS_MAX : ORDINARY_MAX)) {
            kept.poll();
        }
    }

    Habits habits() {
        return habits;
    }

    /** The first transaction that was searched; empty without any. */
    Optional<Point> first() {
        return Optional.ofNullable(first);
    }

    Point last() {
        return last;
    }

    List<DeleteRun> named() {
        return named.stream().sorted(BY_TIME).toList();
    }

    /** The oldest comes first. */
    List<DeleteRun> suspects() {
        return suspects.stream().sorted(BY_TIME).toList();
    }

    /** The number of suspects, also of those that were not kept. */
    long suspectCount() {
        return suspectCount;
    }

    /** The largest runs that look like the application's own work, the largest first. */
    List<DeleteRun> ordinary() {
        return ordinary.stream().sorted(BY_SIZE.reversed()).toList();
    }

    /** A run that looks ordinary, but may be an earlier attempt that stopped inside a queue. */
    Optional<DeleteRun> attemptBefore(ChangeRun accident) {
        return brief.stream()
                .filter(run -> run.changes().last().zxid() < accident.first().zxid())
                .filter(run -> run.changes().lastMillis() > accident.firstMillis() - RELATED_MILLIS)
                .max(BY_TIME);
    }

    /** The suspects that the user may mean, the oldest first. */
    List<DeleteRun> candidates(Scratch room) throws IOException {
        List<DeleteRun> all = suspects();
        List<DeleteRun> candidates = new ArrayList<>(all);
        all.reversed().stream()
                .filter(DeleteRun::tookRoot)
                .findFirst()
                .ifPresent(main -> candidates.removeIf(run -> !competes(run, main.changes())));
        if (candidates.size() > 1) {
            Set<DeleteRun> missed = new Losses(source, root, habits, progress).of(candidates, room);
            while (candidates.size() > 1 && !missed.contains(candidates.getFirst())) {
                candidates.removeFirst();
            }
        }
        return candidates;
    }

    /** Beside a delete of the root, older runs and single deletes of that time do not count. */
    private static boolean competes(DeleteRun run, ChangeRun main) {
        ChangeRun other = run.changes();
        return run.tookRoot()
                || other.firstMillis() > main.lastMillis() + RELATED_MILLIS
                || (other.count() > 1 && other.lastMillis() > main.firstMillis() - RELATED_MILLIS);
    }
}
