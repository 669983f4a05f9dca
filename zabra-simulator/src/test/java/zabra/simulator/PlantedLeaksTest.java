package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plants ways around the access rules in copies of the server's sources. The model must find each.
 */
@Tag("slow")
class PlantedLeaksTest {
    private static final Path PEER = Path.of("../zabra-peer/src/main/java/zabra/peer");
    private static final String RULES_HOLD = "the access rules hold";

    @TempDir Path directory;

    @Test
    void aMultiOfWhichOnlyTheFirstPartIsCheckedIsFound() throws Exception {
        assertFound(
                "access/RequestNeeds.java",
                "part < request.parts()",
                "part < Math.min(1, request.parts())",
                RULES_HOLD);
    }

    @Test
    void aLeaderThatTrustsForwardedWritesIsFound() throws Exception {
        assertFound(
                "replica/Proposer.java",
                "if (!access.allows(request))",
                "if (request instanceof zabra.peer.exchange.ClientRequest &&"
                        + " !access.allows(request))",
                RULES_HOLD);
    }

    @Test
    void eventsOfWatchesFromBeforeTheRulesAreFound() throws Exception {
        assertFound(
                "Peer.java",
                "eventGate::passes",
                "zabra.tree.watch.EventFilter.ALL",
                "an event has a watch and a change");
    }

    @Tag("soak")
    @Test
    void aReadThatHasWaitedBehindAChangeOfTheRulesIsFound() throws Exception {
        assertFound("replica/Responder.java", "!access.allows(request)", "false", RULES_HOLD);
    }

    @Tag("soak")
    @Test
    void missedEventsOfRestoredWatchesAreFound() throws Exception {
        assertFound(
                "read/ReadExecutor.java",
                "eventGate.passes(watcher, type, path)",
                "true",
                "a restored watch reports missed changes");
    }

    private void assertFound(String file, String right, String wrong, String rule)
            throws IOException, ReflectiveOperationException {
        ChangedSource leak = new ChangedSource(PEER.resolve(file)).replace(right, wrong);
        assertThat(leak.run(FirstViolation.class, directory)).startsWith(rule);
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
