package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.peer.limits.SharedLimit;

/**
 * The first interleavings of the essential races. {@link LongRacesTest} tries many more, of all.
 */
@Tag("slow")
final class RacesTest {
    private static final int RUNS = 100;

    @ParameterizedTest
    @MethodSource("zabra.threads.Races#essential")
    void holds(Supplier<Race> races) {
        Interleavings.explore(RUNS, races);
    }

    /** If Lincheck could not instrument the classes of a new JDK, all races would hold. */
    @Test
    void threadsAreSwitchedInsideTheProduct() {
        assertThatThrownBy(() -> Interleavings.explore(RUNS, Misuse::new))
                .hasMessageContaining("the sum");
    }

    /** Two threads use an object that is made for one. */
    private static final class Misuse implements Race {
        private final SharedLimit limit = new SharedLimit(1_000);
        private final SharedLimit.Part part = limit.new Part();

        @Override
        public List<Class<?>> classes() {
            return List.of(SharedLimit.class);
        }

        @Override
        public List<Runnable> threads() {
            return List.of(() -> part.add(1), () -> part.add(1));
        }

        @Override
        public void check() {
            part.publish();
            assertThat(limit.used()).as("the sum").isEqualTo(2);
        }
    }
}
