package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.interop.server.ServerKind;
import zabra.simulator.machine.Tampering;
import zabra.simulator.procedure.Comparison;
import zabra.simulator.procedure.Procedure;
import zabra.simulator.procedure.SimulatedComparison;
import zabra.simulator.procedure.Verdict;
import zabra.simulator.procedure.Verdict.Count;

/** Plays a sample of the simulator's procedures on real servers of Zabra and of ZooKeeper. */
@Tag("soak")
final class RealProceduresTest {
    /** A real server says only after five ticks why it does not serve. */
    private static final Comparison.Patience PATIENCE = new Comparison.Patience(10_000, 40_000);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    static Stream<Long> seeds() {
        return Stream.concat(
                Stream.of(
                        first("3 voters: start all \\(AT_ONCE\\), roll without volumes \\(IMOK\\)"),
                        first("3 voters: start each alone \\(AT_ONCE\\), roll \\(IMOK\\)")),
                LongStream.rangeClosed(1, Integer.getInteger("interop.procedures", 30)).boxed());
    }

    /** The first seed with that title and default settings in which ZooKeeper's rule keeps data. */
    private static long first(String title) {
        SimulatedComparison simulator = new SimulatedComparison(Tampering.NONE);
        for (long seed = 1; ; seed++) {
            Procedure procedure = Procedure.draw(seed);
            if (procedure.title().matches(title) && !procedure.reconfigEnabled()) {
                Verdict verdict = simulator.play(procedure, null);
                if (verdict.count(Count.KEPT_BY_ZOOKEEPER) >= 2 || verdict.fault().isPresent()) {
                    return seed;
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void zabraDoesAsWellAsZooKeeper(long seed) throws IOException {
        Procedure procedure = Procedure.draw(seed);
        try (RealDeployment zabra = deploy(ServerKind.ZABRA, procedure);
                RealDeployment zooKeeper = deploy(ServerKind.REFERENCE, procedure)) {
            Verdict verdict = new Comparison(zabra, zooKeeper, PATIENCE).play(procedure, _ -> {});
            System.out.println("seed " + seed + ", " + procedure.title() + ": " + verdict.counts());
            assertThat(verdict.fault())
                    .as("seed %d in %s: %s", seed, directory, procedure)
                    .isEmpty();
        }
    }

    private RealDeployment deploy(ServerKind kind, Procedure procedure) throws IOException {
        return new RealDeployment(
                directory.resolve(kind.name()), kind, procedure.reconfigEnabled());
    }
}
