package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.fixtures.PlantedBug;
import zabra.simulator.check.RuleCounts;

/** Runs the simulated operator, also with bugs that are planted in copies of the rules. */
@Tag("slow")
final class OperatorTest {
    private static final int SEEDS = 5_000;
    private static final String LOSS = "disappears only if a plan says so";

    @TempDir Path directory;

    @Test
    void noAcknowledgedWriteDisappearsWithoutAPlan() {
        hold(60);
    }

    @Test
    @Tag("soak")
    void manySeedsPass() {
        hold(Integer.getInteger("simulation.seeds", SEEDS));
    }

    /** No seed may break a rule, and no rule may be excused more often than checked. */
    private static void hold(int seeds) {
        RuleCounts counts = new RuleCounts();
        for (long seed = 1; seed <= seeds; seed++) {
            Outcome outcome = run(seed);
            assertThat(outcome.isGood()).as(outcome.report()).isTrue();
            counts.add(outcome.coverage().counts());
        }
        assertThat(counts.mostlyExcused()).as(counts.table()).isEmpty();
    }

    private static Outcome run(long seed) {
        return new Simulation(SimulationOptions.of(seed).withOperator(true)).run();
    }

    @Test
    @Tag("soak")
    void findsThatTheEpochIsNotRaised() throws Exception {
        assertFound(PlantedBug.named("the epoch is not raised"), LOSS + "|takes effect");
    }

    /** With this bug, a server that has served the restored tree gets a higher epoch. */
    @Test
    @Tag("soak")
    void findsThatGoingBackLetsAShorterLogWin() throws Exception {
        assertFound(PlantedBug.named("going back lets a shorter log win"), LOSS);
    }

    /** With this bug, a server that has missed an election excludes the old data. */
    @Test
    @Tag("soak")
    void findsThatAnInferredModeShutsAServerOut() throws Exception {
        assertFound(
                PlantedBug.named("an inferred mode shuts a server out"),
                "after going back and its advice: no advice helps");
    }

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "one restored server leads the others",
                "going back forgets its promises",
                "a server excludes the new leader",
                "a server without its old data votes"
            })
    void findsABugInTheRules(String bug) throws Exception {
        assertFound(PlantedBug.named(bug), "");
    }

    private void assertFound(PlantedBug planted, String rule) throws Exception {
        String report = planted.run(Search.class, directory, SEEDS, rule);
        System.out.println(report);
        assertThat(report).contains("BROKEN");
    }

    /** Reports the first seed that breaks a rule whose message has this pattern. */
    public record Search(int seeds, String rule) implements Supplier<String> {
        @Override
        public String get() {
            return LongStream.rangeClosed(1, seeds)
                    .mapToObj(OperatorTest::run)
                    .filter(outcome -> !outcome.isGood())
                    .map(Outcome::report)
                    .filter(Pattern.compile(rule).asPredicate())
                    .findFirst()
                    .orElse("not found");
        }
    }
}
