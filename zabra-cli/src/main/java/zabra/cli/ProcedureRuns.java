package zabra.cli;

import java.util.EnumMap;
import java.util.Map;
import java.util.stream.LongStream;
import zabra.cli.terminal.Report;
import zabra.json.JsonObject;
import zabra.simulator.machine.Tampering;
import zabra.simulator.procedure.Procedure;
import zabra.simulator.procedure.SimulatedComparison;
import zabra.simulator.procedure.Verdict;
import zabra.simulator.procedure.Verdict.Count;
import zabra.simulator.search.ParallelRuns;

/** {@code zabra simulate --procedures}: plays the seeds, and prints the faults and the counts. */
final class ProcedureRuns {
    private static final int PROGRESS_STEP = 1_000;

    private final SimulatedComparison comparison = new SimulatedComparison(Tampering.NONE);
    private final Map<Count, Long> counts = new EnumMap<>(Count.class);
    private final Report report;
    private final long first;
    private final long seeds;
    private final boolean traces;
    private long done;
    private long broken;

    ProcedureRuns(Report report, long first, long seeds, boolean traces) {
        this.report = report;
        this.first = first;
        this.seeds = seeds;
        this.traces = traces;
    }

    /** Returns whether no procedure has a fault. */
    boolean run(int threads) {
        ParallelRuns.run(
                threads,
                LongStream.range(0, seeds).iterator(),
                index -> comparison.play(Procedure.draw(first + index), null),
                this::count);
        StringBuilder text =
                new StringBuilder(
                        "%d procedures from %d: %d broken".formatted(done, first, broken));
        JsonObject sums = new JsonObject();
        for (Count count : Count.values()) {
            long sum = counts.getOrDefault(count, 0L);
            text.append("\n%7d  %s".formatted(sum, count.text()));
            sums.put(count.name(), sum);
        }
        report.result(
                () ->
                        new JsonObject()
                                .put("seeds", done)
                                .put("firstSeed", first)
                                .put("broken", broken)
                                .put("counts", sums),
                text::toString);
        return broken == 0;
    }

    private boolean count(Verdict verdict) {
        long seed = first + done++;
        verdict.counts().forEach((count, value) -> counts.merge(count, value, Long::sum));
        broken += verdict.fault().isPresent() ? 1 : 0;
        if (traces || seeds == 1 || verdict.fault().isPresent()) {
            print(seed, verdict);
        } else if (done % PROGRESS_STEP == 0) {
            report.text().println(done + " of " + seeds + " procedures, " + broken + " broken");
        }
        report.text().flush();
        return true;
    }

    /** Only the first faults are shrunk and shown, because that takes seconds. */
    private void print(long seed, Verdict verdict) {
        String text =
                verdict.fault()
                        .filter(_ -> broken > SimulateCommand.FAILURES_MAX)
                        .map(fault -> fault.kind().text())
                        .orElseGet(() ->
                                comparison.explain(
                                        Procedure.draw(seed),
                                        traces ? report.text()::println : null));
        report.result(
                () ->
                        new JsonObject()
                                .put("seed", seed)
                                .put("good", verdict.fault().isEmpty())
                                .put("text", text),
                () -> "seed " + seed + ": " + text);
    }
}
