package zabra.simulator;

import java.util.List;
import java.util.Set;
import zabra.peer.ensemble.RareBranch;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;

/**
 * What came of a simulation.
 *
 * @param options what was simulated
 * @param violation the rule that was broken; null where all held
 * @param traceHash of the whole trace
 * @param steps events that happened
 * @param virtualMillis how long it took the servers
 * @param transactions in history at the end
 * @param answered requests that clients got answers to
 * @param starts of server processes
 * @param coverage what the run has reached
 * @param tail the end of the trace
 */
public record Outcome(
        SimulationOptions options,
        Violation violation,
        long traceHash,
        long steps,
        long virtualMillis,
        int transactions,
        long answered,
        long starts,
        Coverage coverage,
        List<String> tail) {
    /**
     * @param branches the rare branches that servers took
     * @param counts how often each rule was checked and excused
     */
    public record Coverage(Set<RareBranch> branches, RuleCounts counts) {}

    public boolean isGood() {
        return violation == null;
    }

    /** What to say of it: one line, and where a rule was broken what, and how to see it again. */
    public String report() {
        String line =
                "seed %d: %s, %d steps, %d ms, %d transactions, %d answers, %d starts, trace %016x"
                        .formatted(
                                options.seed(),
                                isGood() ? "good" : "BROKEN",
                                steps,
                                virtualMillis,
                                transactions,
                                answered,
                                starts,
                                traceHash);
        return isGood()
                ? line
                : line
                        + "\n  "
                        + violation.getMessage()
                        + (violation.getCause() == null ? "" : "\n  " + violation.getCause())
                        + "\n  to see it again: "
                        + options.command()
                        + " --trace";
    }
}
