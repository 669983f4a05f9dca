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
import org.junit.jupiter.params.provider.CsvSource;
import zabra.simulator.check.RuleCounts;

/** Runs the simulated operator, also with bugs that are planted in copies of the rules. */
@Tag("slow")
final class OperatorTest {
    private static final Path RULES =
            Path.of("../zabra-recovery/src/main/java/zabra/recovery/Rules.java");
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
        hold(SEEDS);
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
        ChangedSource planted =
                new ChangedSource(RULES)
                        .replace(
                                "return Zxid.of(epoch, 1 +",
                                "return Zxid.of(Zxid.epoch(lastZxid), 1 +");
        assertFound(planted, LOSS + "|takes effect");
    }

    /** Release 0.3.0 did so: a server that had served the restored tree got a higher epoch. */
    @Test
    @Tag("soak")
    void findsThatGoingBackLetsAShorterLogWin() throws Exception {
        String current = "(hasJoined ? epochs.accepted() : saved.currentEpoch())";
        ChangedSource planted =
                new ChangedSource(RULES)
                        .replace(
                                "long oldEpoch = saved.currentEpoch();",
                                "long oldEpoch = !isExact ? "
                                        + current
                                        + " : saved.currentEpoch();")
                        .replace("restored + EPOCH_STEP + 1", "restored + EPOCH_STEP");
        assertFound(planted, LOSS);
    }

    /** Release 0.4.0 did so: a server that had missed an election excluded the old data. */
    @Test
    @Tag("soak")
    void findsThatAnInferredModeShutsAServerOut() throws Exception {
        ChangedSource planted =
                new ChangedSource(RULES)
                        .replace("isExact(mark, saved, data)", "restored <= saved.currentEpoch()");
        assertFound(planted, "after going back and its advice: no advice helps");
    }

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    one restored server leads the others; Optional.of(newerThanReplaced); Optional.empty()
                    going back forgets its promises; Math.max(epochs.accepted(), data.acceptedEpoch()); saved.acceptedEpoch()
                    a server excludes the new leader; restored + EPOCH_STEP + 1; restored + EPOCH_STEP + 2
                    a server without its old data votes; new Exclusion(NO_DATA,; new Exclusion(EMPTY,
                    """)
    void findsABugInTheRules(String bug, String right, String wrong) throws Exception {
        assertFound(new ChangedSource(RULES).replace(right, wrong), "");
    }

    private void assertFound(ChangedSource planted, String rule) throws Exception {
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
