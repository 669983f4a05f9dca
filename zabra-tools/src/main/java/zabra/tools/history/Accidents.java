package zabra.tools.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.protocol.Zxid;

/** The deletes inside a subtree that may be accidents, and the user's choice among them. */
public final class Accidents {
    private static final int OTHERS_MAX = 5;

    private final AccidentSearch search;
    private final String root;
    private final List<DeleteRun> candidates;

    private Accidents(AccidentSearch search, String root, List<DeleteRun> candidates) {
        this.search = search;
        this.root = root;
        this.candidates = candidates;
    }

    /**
     * Where to search.
     *
     * @param zxids the first transactions of the runs that the user has chosen; empty for a search
     */
    public record Query(String root, Moment since, Moment until, Set<Long> zxids) {}

    public static Accidents find(
            Source source,
            Query query,
            Scratch room,
            Consumer<String> warnings,
            Consumer<String> progress)
            throws IOException {
        AccidentSearch search = new AccidentSearch(source, query.root(), progress);
        search.run(query.since(), query.until(), query.zxids(), warnings);
        if (search.first().isEmpty()) {
            throw new IOException(LogSearch.nothingBetween(source, query.since(), query.until()));
        }
        Accidents found =
                new Accidents(
                        search,
                        query.root(),
                        query.zxids().isEmpty() ? search.candidates(room) : search.named());
        for (long zxid : query.zxids()) {
            if (found.candidates().stream().noneMatch(run -> run.first().zxid() == zxid)) {
                throw new IOException(
                        "no run of deletes at or below "
                                + query.root()
                                + " begins at "
                                + Zxid.toString(zxid)
                                + ". "
                                + found.searched()
                                + " Without --accident the command lists the runs");
            }
        }
        return found;
    }

    /** Says what was searched, so that the result cannot mislead. */
    public String searched() {
        return "Searched " + search.first().orElseThrow() + " to " + search.last() + ".";
    }

    /** The oldest comes first. */
    public List<ChangeRun> candidates() {
        return changes(candidates);
    }

    /** Whether there were too many suspects to keep, and the candidates may be among those. */
    public boolean isIncomplete() {
        return search.suspectCount() > AccidentSearch.SUSPECTS_MAX
                && search.named().isEmpty()
                && candidates.contains(
                        search.suspects().stream()
                                .filter(run -> !run.tookRoot())
                                .findFirst()
                                .orElse(candidates.getFirst()));
    }

    /** The largest runs that look like the application's own work. */
    public List<ChangeRun> ordinary() {
        return changes(search.ordinary());
    }

    private static List<ChangeRun> changes(List<DeleteRun> runs) {
        return runs.stream().map(DeleteRun::changes).toList();
    }

    /** Takes all candidates together. Fails if the files may lack the beginning of one. */
    public Mistake mistake() throws IOException {
        List<String> doubts = new ArrayList<>();
        for (DeleteRun run : candidates) {
            if (run.mayBeCut()) {
                throw Mistake.tooShort(
                        "the log lacks the time directly before "
                                + run.changes().first()
                                + ", so "
                                + session(run)
                                + " may have begun to delete earlier",
                        run.changes().first().zxid());
            }
            addDoubts(run, doubts);
        }
        if (search.named().isEmpty()) {
            search.attemptBefore(candidates().getFirst())
                    .ifPresent(run -> doubts.add(attempt(run)));
        }
        List<DeleteRun> others = new ArrayList<>(search.suspects().reversed());
        others.removeAll(candidates);
        others = new ArrayList<>(others.subList(0, Math.min(OTHERS_MAX, others.size())));
        search.ordinary().stream()
                .filter(run -> run.changes().count() > 1 && !candidates.contains(run))
                .limit(1)
                .forEach(others::add);
        return new Mistake(
                new Selection(candidates().stream().map(Selection.Part::of).toList()),
                candidates(),
                changes(others),
                doubts.stream().distinct().toList(),
                search.habits()::isOrdinary);
    }

    private String attempt(DeleteRun run) {
        return "%s deleted %d znodes until %s, and then ended. They stay deleted, because that looks like a consumer. If it was a first attempt, run the command again with --accident %s"
                .formatted(
                        session(run),
                        run.changes().count(),
                        run.changes().last(),
                        Stream.concat(Stream.of(run), candidates.stream())
                                .map(each -> Zxid.toString(each.changes().first().zxid()))
                                .collect(Collectors.joining(",")));
    }

    private static String session(DeleteRun run) {
        return "session " + Zxid.toString(run.changes().session());
    }

    private void addDoubts(DeleteRun run, List<String> doubts) {
        DeleteRuns.Writer writer = run.writer();
        long left =
                writer.deletes
                        - candidates.stream()
                                .filter(each -> each.changes().session() == run.changes().session())
                                .mapToLong(each -> each.changes().count())
                                .sum();
        if (run.outside() > 0) {
            doubts.add(
                    "%s also deleted znodes outside %s: %d. They stay deleted. To get them back, give a higher path"
                            .formatted(session(run), root, run.outside()));
        }
        if (left > 0) {
            doubts.add(
                    "%s made more deletes at or below %s before or after this run: %d. Those znodes stay deleted. --session takes back all that it did"
                            .formatted(session(run), root, left));
        }
        if (run.ordinary() > 0 && (writer.works || left > 0)) {
            doubts.add(
                    "%s may belong to the application, and %d of these deletes look like its ordinary work. Check the plan. --since and --until narrow the run"
                            .formatted(session(run), run.ordinary()));
        }
        long rest = search.last().timeMillis().orElseThrow() - run.changes().lastMillis();
        if (!run.tookRoot() && !writer.closed && rest < ChangeRun.PAUSE_MILLIS) {
            doubts.add(
                    session(run)
                            + " is still open where the search ends, so it may have gone on"
                            + " deleting");
        }
    }
}
