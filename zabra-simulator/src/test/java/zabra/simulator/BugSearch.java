package zabra.simulator;

import static org.assertj.core.api.Assertions.fail;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import zabra.bench.canary.Guarantee;
import zabra.simulator.machine.Tampering;

/** Looks for a planted bug in so many seeds from {@code first} on, if they are {@code relevant}. */
record BugSearch(
        Tampering bug, int servers, long first, int seeds, Predicate<Simulation> relevant) {
    /** The canary sees less than the rules do, so it may need more seeds. */
    private static final int CANARY_SEEDS_MIN = 30;

    BugSearch(Tampering bug, int servers, int seeds, Predicate<Simulation> relevant) {
        this(bug, servers, 1, seeds, relevant);
    }

    BugSearch(Tampering bug, int servers, int seeds) {
        this(bug, servers, seeds, _ -> true);
    }

    /** Saves time for a bug that few seeds show. */
    BugSearch from(long seed) {
        return new BugSearch(bug, servers, seed, seeds, relevant);
    }

    /**
     * Fails unless a seed breaks one of these rules. A seed that breaks another rule does not
     * count, and does not end the search: which one comes first changes with every new fault.
     */
    BugSearch by(String... rules) {
        search(false, seeds, rules);
        return this;
    }

    /** The same, but the canary is the only judge. */
    void byTheCanary(Guarantee... guarantees) {
        search(
                true,
                Math.max(seeds, CANARY_SEEDS_MIN),
                Stream.of(guarantees).map(Guarantee::text).toArray(String[]::new));
    }

    private void search(boolean canary, int count, String... rules) {
        Map<Long, String> others = new TreeMap<>();
        for (long seed = first; seed < first + count; seed++) {
            SimulationOptions options =
                    SimulationOptions.of(seed)
                            .withServers(servers)
                            .withTampering(bug)
                            .withCanary(canary);
            Simulation simulation = new Simulation(options);
            if (!relevant.test(simulation)) {
                continue;
            }
            Outcome outcome = simulation.run();
            if (!outcome.isGood()) {
                if (List.of(rules).contains(outcome.violation().rule())) {
                    return;
                }
                others.put(seed, outcome.violation().rule());
            }
            if (bug instanceof TamperedLinks tampered) {
                tampered.forgetLinks();
            }
        }
        fail("None of %d seeds breaks %s. Other broken rules: %s", count, List.of(rules), others);
    }
}
