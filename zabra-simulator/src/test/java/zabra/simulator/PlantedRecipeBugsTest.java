package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.fixtures.PlantedBug;

/**
 * Plants a bug in a copy of the client's source, compiles it, and expects the simulator to find it.
 */
@Tag("soak")
final class PlantedRecipeBugsTest {
    private static final int SEEDS = 3_000;

    @TempDir Path directory;

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    pings extend the lease; before its znode
                    isHeld ignores the clock; before its znode
                    readers ignore writers; one holder|fencing
                    a lost create is forgotten; every lock|no ticket
                    a cache misses deletes between connections; converge
                    an uncertain addition is repeated; counts once
                    waiting requests outlive the session; no future
                    """)
    void isFound(String bug, String rule) throws Exception {
        assertThat(search(bug, 0)).containsPattern(rule);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    an expiry ends a recovering client; client outlives
                    a candidate ends with its session; candidate outlives
                    a candidate keeps the ticket of its old session; before its znode
                    a cache ends with its session; caches converge
                    a member ends with its session; groups converge
                    a write is repeated like a read; takes effect once
                    a stage that has timed out still gets the grant; every lock|no ticket
                    a semaphore admits one more; than permits
                    a leader watch sets no watch; leader watches
                    a member returns with its first data; groups converge
                    createOrSet creates no parents; takes effect once
                    deleteAll leaves grandchildren; takes effect once
                    """)
    void isFoundWithOneServer(String bug, String rule) throws Exception {
        assertThat(search(bug, 1)).containsPattern(rule);
    }

    private String search(String bug, int servers) throws Exception {
        String report = PlantedBug.named(bug).run(Search.class, directory, servers);
        System.out.println(bug + ": " + report);
        return report;
    }

    /** Reports the first seed that breaks a rule. With 0 servers, the seed chooses their number. */
    public record Search(int servers) implements Supplier<String> {
        @Override
        public String get() {
            return LongStream.rangeClosed(1, SEEDS)
                    .mapToObj(seed ->
                            new Simulation(
                                            SimulationOptions.of(seed)
                                                    .withRecipes(true)
                                                    .withServers(servers)
                                                    .withFaultyMillis(10_000))
                                    .run())
                    .filter(outcome -> !outcome.isGood())
                    .map(Outcome::report)
                    .findFirst()
                    .orElse("not found");
        }
    }
}
