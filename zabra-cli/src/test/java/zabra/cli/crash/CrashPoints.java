package zabra.cli.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import zabra.cli.crash.DiskTree.Kind;
import zabra.cli.crash.DiskTree.Step;
import zabra.storage.StorageException;

/**
 * Interrupts a job at each of its operations on the disk: it kills the process, cuts the power,
 * fills the disk, and lets the operation fail. These rules must hold afterwards:
 *
 * <ol>
 *   <li>The state is the old one or the new one, or the server says to run the tool again.
 *   <li>No last copy is lost.
 *   <li>A job that has reported success survives a power cut, and so does a started server's state.
 *   <li>A job that says "nothing was changed" has left the old state.
 *   <li>The next run succeeds, and leaves the new state.
 * </ol>
 *
 * <p>It tries fewer faults first, then earlier operations, then smaller losses. So the first
 * failure is the shortest one.
 */
final class CrashPoints {
    /**
     * How far the search goes.
     *
     * @param unsyncedMax up to so many unsynced steps, a power cut loses each of their subsets
     * @param randomCuts further power cuts with random losses and torn writes
     * @param secondRuns how many of the next runs are interrupted at each operation, too
     */
    record Depth(int unsyncedMax, int randomCuts, int secondRuns) {}

    /** A rule is broken. The message has the steps. */
    static final class Broken extends Exception {
        private static final long serialVersionUID = 1;

        Broken(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** A disk, and the story of how it came about. */
    private record Past(List<Step> steps, String story, int runs) {
        Past then(List<Step> all, String event) {
            return new Past(all, story + "\n  " + event, runs);
        }

        DiskTree mount() {
            return SimulatedFiles.mount(DiskTree.after(steps));
        }
    }

    /** The end of a run; {@code failure} is null after a success. */
    private record Outcome(Past past, String failure) {}

    private interface Check {
        void run() throws IOException;
    }

    private final Job job;
    private final Depth depth;
    private final Set<String> newStates = new HashSet<>();
    private final Set<String> interruptedDisks = new HashSet<>();
    private final Set<String> finishedDisks = new HashSet<>();
    private final List<Past> interrupted = new ArrayList<>();
    private String oldState;
    private String result;
    private int faults;

    CrashPoints(Job job, Depth depth) {
        this.job = job;
        this.depth = depth;
    }

    /** Returns what it has tried. */
    String search() throws IOException, Broken {
        DiskTree prepared = SimulatedFiles.mount(new DiskTree());
        job.prepare();
        prepared.cutPower(Set.of());
        Past start = new Past(prepared.steps(), "", 0);
        learnStates(start);

        int points = interrupt(start);
        List<Past> firstRuns = List.copyOf(interrupted);
        SplittableRandom random = new SplittableRandom(1);
        int[] sample =
                random.ints(0, firstRuns.size())
                        .distinct()
                        .limit(Math.min(depth.secondRuns(), firstRuns.size()))
                        .sorted()
                        .toArray();
        for (int index : sample) {
            interrupt(firstRuns.get(index));
        }
        return "%d crash points, %d faults, %d different disks, %d second runs interrupted"
                .formatted(points, faults, interrupted.size(), sample.length);
    }

    private void learnStates(Past start) throws IOException, Broken {
        start.mount();
        oldState = job.state();
        String oldResult = job.result();
        Past past = start;
        // A search has up to three runs.
        for (int run = 0; run < (job.changesEachTime() ? 3 : 1); run++) {
            past = runToEnd(past);
            past.mount();
            result = job.result();
            newStates.add(job.state());
        }
        if (newStates.contains(oldState) && result.equals(oldResult)) {
            throw new Broken("the job changes nothing", null);
        }
    }

    /** Tries each fault at each operation of the next run, and returns their number. */
    private int interrupt(Past before) throws IOException, Broken {
        Past whole = runToEnd(before);
        checkSuccess(whole);
        int first = before.steps().size();
        int points = whole.steps().size() - first;
        for (int point = 1; point <= points; point++) {
            List<Step> done = whole.steps().subList(0, first + point);
            String event = "run %d ends after %s".formatted(whole.runs(), describe(done, first));
            checkStopped(new Past(done, before.story(), whole.runs()).then(done, event));
        }
        for (int point = 0; point < points; point++) {
            checkFailure(before, point, true);
            checkFailure(before, point, false);
        }
        return points;
    }

    private static String describe(List<Step> done, int first) {
        int shown = Math.max(first, done.size() - 4);
        return (done.size() - first)
                + " operations. The last are:"
                + done.subList(shown, done.size()).stream()
                        .map(step -> "\n    " + step.text())
                        .collect(Collectors.joining());
    }

    /**
     * @param staysFull whether later operations that need space fail, too
     */
    private void checkFailure(Past before, int point, boolean staysFull)
            throws IOException, Broken {
        List<String> operations = new ArrayList<>();
        Outcome outcome =
                run(
                        before,
                        (kind, text) -> {
                            operations.add(text);
                            int number = operations.size() - 1;
                            return number == point
                                    ? !staysFull || kind != Kind.FREES_SPACE
                                    : number > point && staysFull && kind == Kind.TAKES_SPACE;
                        });
        Past past =
                outcome.past()
                        .then(
                                outcome.past().steps(),
                                "in run %d the disk %s at operation %d, %s. The job says: %s"
                                        .formatted(
                                                outcome.past().runs(),
                                                staysFull ? "is full" : "fails once",
                                                point + 1,
                                                operations.get(point),
                                                outcome.failure() == null
                                                        ? "done"
                                                        : outcome.failure()));
        if (outcome.failure() == null) {
            faults++;
            checkSuccess(past);
            return;
        }
        if (before.runs() == 0 && outcome.failure().contains("othing was changed")) {
            past.mount();
            check(past, () -> require(job.state().equals(oldState), "the state has changed"));
        }
        checkStopped(past);
    }

    /** The process has ended early. The power may fail afterwards. */
    private void checkStopped(Past past) throws IOException, Broken {
        if (checkInterrupted(past)) {
            for (Past cut : powerCuts(past)) {
                checkInterrupted(cut);
            }
        }
    }

    /** Returns false if this disk was checked before. */
    private boolean checkInterrupted(Past past) throws IOException, Broken {
        faults++;
        DiskTree tree = past.mount();
        if (!interruptedDisks.add(tree.fingerprint())) {
            return false;
        }
        interrupted.add(past);
        check(past, job::checkCopies);
        check(past, () -> checkState(tree));
        Past served = past.then(tree.steps(), "a server starts, and the power fails");
        checkSuccess(runToEnd(past));
        if (depth.secondRuns() > 0 && job.startsServer()) {
            checkSuccess(runToEnd(served));
        }
        return true;
    }

    private void checkState(DiskTree tree) throws IOException {
        String state;
        try {
            state = job.state();
        } catch (IOException refusal) {
            if (String.valueOf(refusal.getMessage()).contains("run it again")) {
                return;
            }
            throw refusal;
        }
        require(
                state.equals(oldState)
                        || newStates.contains(state)
                        || job.statesBetween().contains(state),
                "a third state: " + state + "\nold: " + oldState + "\nnew: " + newStates);
        if (job.startsServer()) {
            tree.cutPower(Set.copyOf(tree.unsynced()));
            String later;
            try {
                later = job.state();
            } catch (IOException | StorageException e) {
                later = e.getMessage();
            }
            require(
                    later.equals(state),
                    "a server starts with " + state + "\nand after a power cut finds: " + later);
        }
    }

    private void checkSuccess(Past past) throws IOException, Broken {
        if (checkFinished(past)) {
            for (Past cut : powerCuts(past)) {
                checkFinished(cut);
            }
        }
    }

    /** Returns false if this disk was checked before. */
    private boolean checkFinished(Past past) throws IOException, Broken {
        if (!finishedDisks.add(past.mount().fingerprint())) {
            return false;
        }
        check(
                past,
                () -> {
                    job.checkCopies();
                    String left = job.result();
                    String state = job.state();
                    require(newStates.contains(state), "not the new state: " + state);
                    require(left.equals(result), "unfinished: " + left + "\nexpected: " + result);
                });
        return true;
    }

    /** The smallest loss comes first. */
    private List<Past> powerCuts(Past past) {
        List<Integer> unsynced = DiskTree.after(past.steps()).unsynced();
        List<Past> cuts = new ArrayList<>();
        if (unsynced.isEmpty()) {
            return cuts;
        }
        for (Set<Integer> lost : losses(unsynced)) {
            cuts.add(cut(past, lost, 0));
        }
        SplittableRandom random = new SplittableRandom(past.steps().size());
        for (int i = 0; i < depth.randomCuts(); i++) {
            Set<Integer> lost = new HashSet<>(unsynced);
            lost.removeIf(_ -> random.nextBoolean());
            cuts.add(cut(past, lost, random.nextLong() | 1));
        }
        return cuts;
    }

    /** With too many steps for all subsets: none, each alone, all but each, and all. */
    private List<Set<Integer>> losses(List<Integer> unsynced) {
        Set<Set<Integer>> losses = new LinkedHashSet<>(List.of(Set.of(), Set.copyOf(unsynced)));
        for (int step : unsynced) {
            Set<Integer> others = new HashSet<>(unsynced);
            others.remove(step);
            losses.addAll(List.of(Set.of(step), others));
        }
        if (unsynced.size() <= depth.unsyncedMax()) {
            for (int bits = 0; bits < 1 << unsynced.size(); bits++) {
                Set<Integer> lost = new HashSet<>();
                for (int i = 0; i < unsynced.size(); i++) {
                    if ((bits >> i & 1) != 0) {
                        lost.add(unsynced.get(i));
                    }
                }
                losses.add(lost);
            }
        }
        return losses.stream().sorted(Comparator.comparingInt(Set::size)).toList();
    }

    private static Past cut(Past past, Set<Integer> lost, long tearSeed) {
        List<Step> steps = new ArrayList<>(past.steps());
        steps.add(DiskTree.powerCut(lost, tearSeed));
        return past.then(
                steps,
                "the power fails, and the disk "
                        + (tearSeed == 0 ? "loses:" : "loses or tears:")
                        + (lost.isEmpty() ? " nothing" : "")
                        + lost.stream()
                                .sorted()
                                .map(step -> "\n    " + steps.get(step).text())
                                .collect(Collectors.joining()));
    }

    private Past runToEnd(Past before) throws Broken {
        Outcome outcome = run(before, (_, _) -> false);
        Past past = outcome.past();
        if (outcome.failure() != null) {
            throw broken(past, "run " + past.runs() + " fails: " + outcome.failure(), null);
        }
        return past.then(past.steps(), "run " + past.runs() + " succeeds");
    }

    private Outcome run(Past before, DiskTree.Fault fault) throws Broken {
        DiskTree tree = before.mount();
        tree.setFault(fault);
        String failure = null;
        try {
            job.run(before.runs());
        } catch (IOException | UncheckedIOException | StorageException e) {
            failure = String.valueOf(e.getMessage());
        } catch (RuntimeException e) {
            throw broken(before, "the next run ends with " + e, e);
        }
        return new Outcome(new Past(tree.steps(), before.story(), before.runs() + 1), failure);
    }

    private static void check(Past past, Check check) throws Broken {
        try {
            check.run();
        } catch (IOException | StorageException e) {
            throw broken(past, e.getMessage(), e);
        }
    }

    static void require(boolean holds, String problem) throws IOException {
        if (!holds) {
            throw new IOException(problem);
        }
    }

    private static Broken broken(Past past, String problem, Throwable cause) {
        return new Broken(problem + "\nThe steps:" + past.story(), cause);
    }
}
