package zabra.tools.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import zabra.protocol.Zxid;
import zabra.tools.history.Verdict.Offer;
import zabra.tools.history.Verdict.Reason;

/** Decides which deletes an undo takes back. It reads no file and no clock. */
public final class Accidents {

    /** Deletes that are further from an accident than this have nothing to do with it. */
    private static final long RELATED_MILLIS = 3_600_000;

    private static final int OFFERS_MAX = 3;

    /** The most runs that an offered command adds, so that the user can still paste it. */
    private static final int WIDER_MAX = 100;

    private final Deletes facts;
    private final NavigableSet<Long> suspectStarts = new TreeSet<>();

    /** The accidents that the user may mean, the oldest first. Each is a list of runs. */
    private final List<List<DeleteRun>> accidents = new ArrayList<>();

    /** Runs near an accident that may be attempts at it, or the work of consumers. */
    private final List<DeleteRun> doubtful = new ArrayList<>();

    private Accidents(Deletes facts) {
        this.facts = facts;
        facts.runs().stream()
                .filter(DeleteRun::isSuspect)
                .forEach(run -> suspectStarts.add(run.firstZxid()));
        group();
        dropOldAccidents();
        dropDistantDoubts();
        dropEarlierSubtrees();
    }

    /** The facts must have been read for this choice, or be those that an offer came from. */
    public static Verdict decide(Deletes facts, Choice choice) {
        return new Accidents(facts).decide(choice);
    }

    /** Accounts for the deletes if all changes of one session are taken back. */
    public static Account ofSession(Deletes facts, long session) {
        return new Accidents(facts)
                .account(
                        facts.runs().stream()
                                .filter(run -> run.changes().session() == session)
                                .toList());
    }

    /** Joins the attempts of a command, and the sessions of a loop. */
    private void group() {
        // Where a consumer is known, a run that looks like its work is never sure to be a repeat.
        Set<DeleteRun.Deleter> consumers = new HashSet<>();
        boolean shortConsumers = false;
        Attempts attempts = null;
        for (DeleteRun run : facts.runs()) {
            boolean repeats = attempts != null && attempts.isContinuedBy(run);
            if (run.isSuspect() && run.deleter().works) {
                // A delete of the application does not separate two attempts.
                accidents.add(List.of(run));
            } else if (run.isSuspect() && !repeats) {
                attempts = new Attempts(facts, run);
                accidents.add(attempts.runs());
            } else if (run.isSuspect()) {
                attempts.add(run);
            } else if (!mayBeAttempt(run)) {
                consumers.add(run.deleter());
            } else if (repeats && !shortConsumers && !consumers.contains(run.deleter())) {
                attempts.add(run);
            } else if (!isUndone(run)) {
                doubtful.add(run);
                consumers.add(run.deleter());
                shortConsumers |= run.deleter().isShort();
            }
        }
        accidents.sort(Comparator.comparingLong(runs -> runs.getLast().firstZxid()));
    }

    /** Attempts follow each other. A consumer goes on while another session begins to delete. */
    private boolean mayBeAttempt(DeleteRun run) {
        Long next = suspectStarts.higher(run.firstZxid());
        return !run.deleter().works && (next == null || next > run.lastZxid());
    }

    private boolean isUndone(DeleteRun run) {
        return facts.undone().containsKey(run.firstZxid());
    }

    /** The newest accident stays even if it is undone, so that a second run means the same one. */
    private void dropOldAccidents() {
        if (accidents.isEmpty()) {
            return;
        }
        List<DeleteRun> newest = accidents.removeLast();
        long horizon =
                Stream.concat(accidents.stream(), Stream.of(newest))
                        .filter(Accidents::tookRoot)
                        .mapToLong(runs -> runs.getFirst().changes().firstMillis() - RELATED_MILLIS)
                        .max()
                        .orElse(Long.MIN_VALUE);
        accidents.removeIf(runs ->
                runs.stream().allMatch(this::isUndone)
                        || (!tookRoot(runs) && runs.getLast().changes().lastMillis() < horizon));
        accidents.add(newest);
    }

    private static boolean tookRoot(List<DeleteRun> runs) {
        return runs.stream().anyMatch(DeleteRun::tookRoot);
    }

    /** Without an accident, the newest short sessions may be a loop that stayed in a queue. */
    private void dropDistantDoubts() {
        if (doubtful.isEmpty()) {
            return;
        }
        DeleteRun first =
                accidents.isEmpty() ? doubtful.getLast() : accidents.getFirst().getFirst();
        DeleteRun last = accidents.isEmpty() ? first : accidents.getLast().getLast();
        doubtful.removeIf(run ->
                run.changes().lastMillis() < first.changes().firstMillis() - RELATED_MILLIS
                        || run.changes().firstMillis()
                                > last.changes().lastMillis() + RELATED_MILLIS
                        || (last.tookRoot() && run.firstZxid() > last.lastZxid()));
    }

    /** A user who names one delete of the root does not mean the subtree of an earlier one. */
    private void dropEarlierSubtrees() {
        if (facts.runs().stream().noneMatch(DeleteRun::meant)) {
            return;
        }
        long earlier =
                facts.runs().stream()
                        .filter(run -> run.tookRoot() && !run.meant())
                        .mapToLong(DeleteRun::lastZxid)
                        .max()
                        .orElse(0);
        accidents.removeIf(runs -> runs.getLast().lastZxid() <= earlier);
        doubtful.removeIf(run -> run.lastZxid() <= earlier);
    }

    private Verdict decide(Choice choice) {
        List<DeleteRun> sure = accidents.stream().flatMap(List::stream).toList();
        List<DeleteRun> candidates = inOrder(sure, doubtful);
        boolean open = choice.equals(Choice.NONE);
        if (candidates.isEmpty() && choice.ids().isEmpty()) {
            return new Verdict.NoAccident(account(candidates));
        }
        boolean incomplete =
                !candidates.isEmpty()
                        && facts.rest().droppedMillis()
                                > candidates.getFirst().changes().firstMillis() - RELATED_MILLIS;
        if (incomplete && (open || choice.all())) {
            return new Verdict.Unsure(Reason.TOO_MANY_RUNS, account(candidates), List.of());
        }
        if (open && (accidents.size() > 1 || !doubtful.isEmpty())) {
            return new Verdict.Unsure(
                    accidents.size() > 1 ? Reason.SEVERAL_ACCIDENTS : Reason.ATTEMPTS_OR_CONSUMERS,
                    account(candidates),
                    offers(sure, candidates));
        }
        Set<Long> ids = Set.copyOf(choice.ids());
        Set<Long> unknown = new LinkedHashSet<>(choice.ids());
        List<DeleteRun> named = new ArrayList<>();
        for (DeleteRun run : facts.runs()) {
            if (ids.contains(run.firstZxid()) || ids.contains(run.changes().session())) {
                named.add(run);
                unknown.remove(run.firstZxid());
                unknown.remove(run.changes().session());
            }
        }
        if (!unknown.isEmpty()) {
            return new Verdict.UnknownId(unknown.iterator().next());
        }
        boolean all = open || choice.all();
        return sure(inOrder(named, all ? candidates : List.of()), new Choice(all, choice.ids()));
    }

    private static List<DeleteRun> inOrder(List<DeleteRun> some, List<DeleteRun> more) {
        return Stream.concat(some.stream(), more.stream())
                .distinct()
                .sorted(Comparator.comparingLong(DeleteRun::firstZxid))
                .toList();
    }

    private List<Offer> offers(List<DeleteRun> sure, List<DeleteRun> candidates) {
        List<List<DeleteRun>> parts =
                new ArrayList<>(
                        accidents.subList(
                                Math.max(0, accidents.size() - OFFERS_MAX), accidents.size()));
        if (accidents.size() > 1 && !doubtful.isEmpty()) {
            parts.add(sure);
        }
        List<Offer> offers = new ArrayList<>();
        for (List<DeleteRun> runs : parts) {
            Choice choice = new Choice(false, runs.stream().map(DeleteRun::firstZxid).toList());
            offers.add(new Offer(choice, changes(runs), false));
        }
        offers.add(
                new Offer(new Choice(true, List.of()), changes(candidates), !doubtful.isEmpty()));
        return offers;
    }

    private Verdict sure(List<DeleteRun> taken, Choice choice) {
        for (DeleteRun run : taken) {
            if (run.mayBeCut()) {
                return new Verdict.CutOff(run.changes());
            }
        }
        Mistake mistake =
                new Mistake(
                        new Selection(changes(taken).stream().map(Selection.Part::of).toList()),
                        changes(taken),
                        doubts(taken),
                        facts.isOrdinary());
        List<DeleteRun> more =
                left(taken).reversed().stream()
                        .filter(run -> run.isSuspect() && !isUndone(run))
                        .filter(run -> !run.mayBeCut() && run.firstZxid() >= facts.oldestZxid())
                        .limit(WIDER_MAX)
                        .toList();
        Choice wider =
                new Choice(
                        choice.all(),
                        Stream.concat(
                                        choice.ids().stream(),
                                        more.stream().map(DeleteRun::firstZxid))
                                .toList());
        return new Verdict.Sure(
                account(taken),
                mistake,
                choice,
                more.isEmpty() ? null : new Offer(wider, changes(more), false));
    }

    private SequencedSet<DeleteRun> left(List<DeleteRun> taken) {
        SequencedSet<DeleteRun> left = new LinkedHashSet<>(facts.runs());
        taken.forEach(left::remove);
        return left;
    }

    private Account account(List<DeleteRun> taken) {
        List<ChangeRun> unusual = new ArrayList<>();
        Map<Long, ChangeRun> sums = new LinkedHashMap<>();
        facts.rest().sums().forEach(sum -> sums.put(sum.session(), sum));
        long needless = facts.rest().automatic();
        for (DeleteRun run : left(taken)) {
            if (isUndone(run)) {
                needless += run.changes().count();
            } else if (run.isSuspect()) {
                unusual.add(run.changes());
            } else {
                sums.merge(run.changes().session(), run.changes(), ChangeRun::plus);
            }
        }
        return new Account(
                facts.total(),
                changes(taken),
                unusual.reversed(),
                sums.values().stream()
                        .sorted(Comparator.comparingLong(ChangeRun::count).reversed())
                        .toList(),
                facts.rest().unnamed(),
                needless);
    }

    private static List<ChangeRun> changes(List<DeleteRun> runs) {
        return runs.stream().map(DeleteRun::changes).toList();
    }

    /** Why the runs may be more or less than the accident. */
    private List<String> doubts(List<DeleteRun> taken) {
        Set<String> doubts = new LinkedHashSet<>();
        DeleteRun first = taken.getFirst();
        if (first.deleter().isShort()
                && !LogWalk.isFirstOfEnsemble(facts.first().zxid())
                && first.changes().firstMillis() - facts.first().timeMillis().orElseThrow()
                        < Attempts.REPEAT_MILLIS) {
            doubts.add(
                    "the search begins less than a minute before the accident, so it may have"
                        + " missed earlier attempts. If the files begin there, give a backup with"
                        + " --from");
        }
        long outside = taken.stream().mapToLong(DeleteRun::outside).sum();
        if (outside > 0) {
            doubts.add(
                    "the accident also deleted znodes outside %s: %d, not counting what looks like the application's work. They stay deleted. To get them back, give a higher path"
                            .formatted(facts.root(), outside));
        }
        for (DeleteRun run : taken) {
            ChangeRun changes = run.changes();
            String session = "session " + Zxid.toString(changes.session());
            boolean lasted = changes.lastMillis() - changes.firstMillis() > Attempts.REPEAT_MILLIS;
            if (run.ordinary() > 0
                    && (run.deleter().works || (lasted && !run.deleter().isShort()))) {
                doubts.add(
                        "%s may belong to the application, and %d of these deletes look like its ordinary work. Check the plan. --since and --until narrow the run"
                                .formatted(session, run.ordinary()));
            }
            long rest = facts.last().timeMillis().orElseThrow() - changes.lastMillis();
            if (!run.tookRoot() && !run.deleter().closed && rest < ChangeRun.PAUSE_MILLIS) {
                doubts.add(
                        session
                                + " is still open where the search ends, so it may have gone on"
                                + " deleting");
            }
        }
        return List.copyOf(doubts);
    }
}
