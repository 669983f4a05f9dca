package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.PlantedBug;

/**
 * Plants ways around the access rules in copies of the server's sources. The model must find each.
 */
@Tag("slow")
class PlantedLeaksTest {
    private static final String RULES_HOLD = "the access rules hold";

    @TempDir Path directory;

    @Test
    void aMultiOfWhichOnlyTheFirstPartIsCheckedIsFound() throws Exception {
        assertFound("only the first part of a multi is checked", RULES_HOLD);
    }

    @Test
    void aLeaderThatTrustsForwardedWritesIsFound() throws Exception {
        assertFound("a leader trusts forwarded writes", RULES_HOLD);
    }

    @Test
    void eventsOfWatchesFromBeforeTheRulesAreFound() throws Exception {
        assertFound(
                "watches from before the rules get all events",
                "an event has a watch and a change");
    }

    @Tag("soak")
    @Test
    void aReadThatHasWaitedBehindAChangeOfTheRulesIsFound() throws Exception {
        assertFound("a read that has waited is not checked again", RULES_HOLD);
    }

    @Tag("soak")
    @Test
    void missedEventsOfRestoredWatchesAreFound() throws Exception {
        assertFound(
                "restored watches get all missed events",
                "a restored watch reports missed changes");
    }

    private void assertFound(String bug, String rule)
            throws IOException, ReflectiveOperationException {
        assertThat(PlantedBug.named(bug).run(FirstViolation.class, directory)).startsWith(rule);
    }

    /** The first rule that a seed breaks. */
    public static final class FirstViolation implements Supplier<String> {
        @Override
        public String get() {
            for (long seed = 1; seed <= 1_000; seed++) {
                Outcome outcome = new Simulation(SimulationOptions.of(seed).withServers(3)).run();
                if (!outcome.isGood()) {
                    System.out.println("Seed " + seed + " breaks: " + outcome.violation().rule());
                    return outcome.violation().rule();
                }
            }
            return "no seed breaks a rule";
        }
    }
}
