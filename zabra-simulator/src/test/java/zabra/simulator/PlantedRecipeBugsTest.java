package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Plants a bug in a copy of the client's source, compiles it, and expects the simulator to find it.
 */
@Tag("soak")
final class PlantedRecipeBugsTest {
    private static final Path SOURCES = Path.of("../zabra-client/src/main/java/zabra/client");
    private static final int SEEDS = 3_000;

    @TempDir Path directory;

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    pings extend the lease; session/Lease; void onAnswer(Stamp stamp, long now) {; 'void onAnswer(Stamp stamp, long now) { endMillis = stamp.sentMillis() + timeoutMillis * 5 / 8;'; before its znode
                    isHeld ignores the clock; recipes/Grant; contender.session.machine().leaseNowMillis() < endMillis; true; before its znode
                    readers ignore writers; recipes/Ticket; || other.kind != Kind.READ; ''; one holder|fencing
                    a lost create is forgotten; recipes/Contender; uncertain |= error.isUncertain(); uncertain = false; every lock|no ticket
                    a cache misses deletes between connections; recipes/TreeLoader; toWalk.addAll(znodes.keySet()); ''; converge
                    an uncertain addition is repeated; recipes/Counter; if (error.isUncertain()); if (false); counts once
                    waiting requests outlive the session; session/SessionMachine; requests.failWaiting(ALL, endCode, reason); ''; no future
                    """)
    void isFound(String bug, String file, String right, String wrong, String rule)
            throws Exception {
        assertThat(search(bug, file, right, wrong, 0)).containsPattern(rule);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    an expiry ends a recovering client; ClientSession; !autoRecover || endReason != null; true; client outlives
                    a candidate ends with its session; recipes/Contender; == Ticket.Kind.LEADER && phase; == null && phase; candidate outlives
                    a candidate keeps the ticket of its old session; recipes/Contender; if (outlivesSession()); if (false); before its znode
                    a cache ends with its session; recipes/TreeLoader; return true; return false; caches converge
                    a member ends with its session; recipes/Presence; return !leaving; return false; groups converge
                    a write is repeated like a read; Call; op().isRepeatable(); (op().isRepeatable() || op() == OpCode.SET_DATA); takes effect once
                    a stage that has timed out still gets the grant; recipes/AsyncRequest; !demand.isWanted() && !failed; !demand.isWanted() && false; every lock|no ticket
                    a semaphore admits one more; recipes/Contender; >= claim.permits(); '>= claim.permits() * 3 / 2'; than permits
                    a leader watch sets no watch; recipes/LeaderWatch; children(path, watcher); children(path); leader watches
                    a member returns with its first data; recipes/Presence; data = written; ''; groups converge
                    createOrSet creates no parents; CompoundWrites; create(znode, RETRIES_MAX); create(znode, 0); takes effect once
                    deleteAll leaves grandchildren; CompoundWrites; finishDelete(child, attempt, RETRIES_MAX); attempt; takes effect once
                    """)
    void isFoundWithOneServer(String bug, String file, String right, String wrong, String rule)
            throws Exception {
        assertThat(search(bug, file, right, wrong, 1)).containsPattern(rule);
    }

    private String search(String bug, String file, String right, String wrong, int servers)
            throws Exception {
        String report =
                new ChangedSource(SOURCES.resolve(file + ".java"))
                        .replace(right, wrong)
                        .run(Search.class, directory, servers);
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
