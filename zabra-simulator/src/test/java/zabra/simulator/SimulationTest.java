package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.bench.canary.Guarantee;
import zabra.peer.ensemble.RareBranch;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.client.InnocentClient;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.machine.Tampering;

class SimulationTest {
    /** In how many seeds of this test each branch was taken. */
    private final Map<RareBranch, Integer> reached = new ConcurrentSkipListMap<>();

    /** The sum of all seeds of this test. */
    private final RuleCounts counts = new RuleCounts();

    @Tag("slow")
    @Test
    void aServerAloneHoldsItsPromises() {
        hold(1, 100, options -> options.withServers(1));
        assertThat(reached).containsKey(RareBranch.DISK_BEHIND);
    }

    @Tag("slow")
    @Test
    void threeServersHoldTheirPromises() {
        hold(1, 200, options -> options.withServers(3));
        assertThat(reached)
                .containsKeys(
                        RareBranch.TRUNCATION,
                        RareBranch.TRUNCATION_WITH_RELOAD,
                        RareBranch.SNAPSHOT_SYNC,
                        RareBranch.DISK_BEHIND,
                        RareBranch.READ_ONLY_UNTIL_ESTABLISHED);
    }

    /** With observers in some seeds, and weights in groups. */
    @Tag("slow")
    @Test
    void fiveServersHoldTheirPromises() {
        hold(1, 60, options -> options.withServers(5));
    }

    /**
     * In these seeds a session rightly outlives two timeouts: a limit delays its requests, or the
     * leader has no room to propose.
     */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(longs = {1_312_816, 1_314_040, 1_316_932, 1_317_428})
    void aSessionMayLiveLongerWhileRequestsWait(long seed) {
        hold(seed, 1, options -> options);
    }

    /** In these seeds, greedy clients fill the memory beside a cache. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(longs = {60, 95, 134, 251, 298, 349})
    void anInnocentClientIsServedBesideGreedyOnes(long seed) {
        hold(seed, 1, options -> options);
        assertThat(counts.byRule()).containsKey(InnocentClient.RULE);
    }

    @Tag("slow")
    @Test
    void recipesHoldTheirPromises() {
        hold(1, 50, options -> options.withRecipes(true).withFaultyMillis(10_000));
    }

    @Tag("slow")
    @Test
    void theCanaryAccusesNoCorrectServers() {
        hold(1, 12, options -> options.withCanary(true).withFaultyMillis(15_000));
        assertThat(counts.byRule())
                .containsKeys(
                        Stream.of(Guarantee.values()).map(Guarantee::text).toArray(String[]::new));
    }

    @Tag("soak")
    @Test
    void theCanaryAccusesNoCorrectServersInManySeeds() {
        hold(1, Integer.getInteger("simulation.seeds", 500), options -> options.withCanary(true));
    }

    @Tag("slow")
    @Test
    void oneSeedGivesOneTraceWithRecipes() {
        SimulationOptions options = SimulationOptions.of(3).withRecipes(true);
        assertThat(new Simulation(options).run().traceHash())
                .isEqualTo(new Simulation(options).run().traceHash());
    }

    @Tag("soak")
    @Test
    void manySeedsHoldAndReachEveryRareBranch() {
        int seeds = Integer.getInteger("branches.seeds", 3_000);
        hold(1_000, seeds, options -> options);
        hold(1, seeds / 3, options -> options.withTampering(new ShortEpochs()));

        hold(1, 100, options -> options.withLostDisks(true));
        assertThat(reached).containsOnlyKeys(RareBranch.values());
        assertThat(counts.mostlyExcused()).as(counts.table()).isEmpty();
    }

    @Tag("soak")
    @Test
    void manySeedsHoldWithRecipesAndWithDamagedFiles() {
        int seeds = Integer.getInteger("simulation.seeds", 300);
        hold(1_000, seeds, options -> options.withRecipes(true));
        hold(1_000, seeds, options -> options.withDamagedFiles(true));
        assertThat(counts.mostlyExcused()).as(counts.table()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void oneSeedGivesOneTrace(int servers) {
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        Outcome one =
                new Simulation(SimulationOptions.of(3).withServers(servers).withTrace(first::add))
                        .run();
        Outcome two =
                new Simulation(SimulationOptions.of(3).withServers(servers).withTrace(second::add))
                        .run();
        assertThat(second).isEqualTo(first).isNotEmpty();
        assertThat(two.traceHash()).isEqualTo(one.traceHash());
        assertThat(two.steps()).isEqualTo(one.steps());
    }

    @Test
    void anotherSeedGivesAnotherTrace() {
        assertThat(new Simulation(SimulationOptions.of(4).withServers(1)).run().traceHash())
                .isNotEqualTo(
                        new Simulation(SimulationOptions.of(5).withServers(1)).run().traceHash());
    }

    /** So that a net without fish does not look like a clean pond. */
    @Test
    void muchHappens() {
        long answered = 0;
        long starts = 0;
        for (long seed = 1; seed <= 20; seed++) {
            Outcome all = new Simulation(SimulationOptions.of(seed).withServers(1)).run();
            answered += all.answered();
            starts += all.starts();
        }
        assertThat(answered).isGreaterThan(5_000);
        assertThat(starts).isGreaterThan(100);
    }

    /** Epochs end all the time, disks are slow, and a learner that lags gets a snapshot. */
    private static final class ShortEpochs implements Tampering {
        /** Each epoch renews all session timeouts. With fewer zxids, sessions expire too slowly. */
        private static final int EPOCH_LENGTH = 20;

        @Override
        public MachineOptions options(MachineOptions drawn) {
            return new MachineOptions(
                    drawn.tickMillis(),
                    drawn.log(),
                    drawn.snapshots(),
                    3 * drawn.syncMicrosMax(),
                    new MachineOptions.Window(2, 0),
                    drawn.clients(),
                    EPOCH_LENGTH,
                    drawn.memory(),
                    drawn.failoverMillis(),
                    drawn.tuning());
        }
    }

    /** Runs the seeds in parallel. None may break a rule. */
    private void hold(long from, int seeds, UnaryOperator<SimulationOptions> mix) {
        LongStream.range(from, from + seeds)
                .parallel()
                .forEach(seed -> {
                    Outcome outcome = new Simulation(mix.apply(SimulationOptions.of(seed))).run();
                    String tampering = outcome.options().tampering().getClass().getSimpleName();
                    assertThat(outcome.isGood()).as("%s %s", tampering, outcome.report()).isTrue();
                    outcome.coverage()
                            .branches()
                            .forEach(branch -> reached.merge(branch, 1, Integer::sum));
                    synchronized (counts) {
                        counts.add(outcome.coverage().counts());
                    }
                });
        System.out.println(seeds + " seeds hold. Seeds for each rare branch so far: " + reached);
    }
}
