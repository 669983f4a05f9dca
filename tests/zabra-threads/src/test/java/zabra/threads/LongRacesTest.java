package zabra.threads;

import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** All races, many times. */
@Tag("soak")
final class LongRacesTest {
    private static final int RUNS = Integer.getInteger("races.runs", 10_000);

    @ParameterizedTest
    @MethodSource("zabra.threads.Races#all")
    void holdsInTheModel(Supplier<Race> races) {
        Interleavings.explore(RUNS, races);
    }

    @ParameterizedTest
    @MethodSource("zabra.threads.Races#withWeakWrites")
    void holdsOnThisProcessor(Supplier<Race> races) {
        Interleavings.stress(RUNS, races);
    }
}
