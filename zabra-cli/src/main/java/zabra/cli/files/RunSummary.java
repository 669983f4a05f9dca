package zabra.cli.files;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import zabra.cli.terminal.Report;
import zabra.server.data.history.Change;
import zabra.server.telemetry.audit.SessionRecord;
import zabra.tools.history.ChangeRun;
import zabra.tools.history.ChangeRuns;
import zabra.tools.history.Clients;

/** Prints the runs of changes that {@code zabra log} has found: all, or only the largest. */
final class RunSummary implements Consumer<Change> {
    private static final int LARGEST_MAX = 5;

    /** A reader sees a shorter run in the lines of its changes. */
    private static final int COUNT_MIN = 10;

    private static final Comparator<ChangeRun> BY_COUNT =
            Comparator.comparingLong(ChangeRun::count);

    private final Clients clients;
    private final Report report;
    private final ChangeRuns runs;
    private final PriorityQueue<ChangeRun> largest = new PriorityQueue<>(BY_COUNT);

    /** With {@code all} each run is a result. Otherwise the largest go to standard error. */
    RunSummary(boolean all, Clients clients, Report report) {
        this.clients = clients;
        this.report = report;
        runs = new ChangeRuns(all ? this::print : this::keep);
    }

    @Override
    public void accept(Change change) {
        runs.accept(change);
    }

    private void print(ChangeRun run) {
        List<SessionRecord> known = clients.of(run.session());
        report.result(() -> run.json(known), () -> run.text(known));
    }

    private void keep(ChangeRun run) {
        if (run.count() >= COUNT_MIN) {
            largest.add(run);
        }
        if (largest.size() > LARGEST_MAX) {
            largest.poll();
        }
    }

    void finish() {
        runs.finish();
        if (!largest.isEmpty()) {
            report.note("The largest runs of changes (--summary prints all):");
        }
        largest.stream()
                .sorted(BY_COUNT.reversed())
                .forEach(run -> report.note("  " + run.text(clients.of(run.session()))));
    }
}
