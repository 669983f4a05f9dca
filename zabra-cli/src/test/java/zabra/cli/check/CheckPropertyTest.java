package zabra.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import zabra.cli.check.Installation.Fault;

/** If the check passes, then the server starts and the same clients get in. */
@Tag("slow")
final class CheckPropertyTest {
    @TempDir Path directory;

    private record Outcome(boolean passes, boolean works, String report) {}

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("check.seeds", 30));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void passesOnlyWhatWorks(long seed) throws Exception {
        Random random = new Random(seed);
        List<Fault> all = List.of(Fault.values());
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        for (long i = 0; i < seed % 3; i++) {
            faults.add(all.get(random.nextInt(all.size())));
        }
        Outcome outcome = run(random, faults);
        assertThat(!outcome.passes || outcome.works).as("%s: %s", faults, outcome).isTrue();
        assertThat(outcome.passes || !faults.isEmpty()).as("a false alarm: %s", outcome).isTrue();
    }

    /** So the property fails for a check that misses any one fault. */
    @ParameterizedTest
    @EnumSource
    void eachFaultDoesHarmAndIsFound(Fault fault) throws Exception {
        Outcome outcome = run(new Random(fault.name().hashCode()), EnumSet.of(fault));
        assertThat(outcome.works).as("works").isFalse();
        assertThat(outcome.passes).as(outcome.report).isFalse();
    }

    private Outcome run(Random random, Set<Fault> faults) throws Exception {
        try (Installation installation = new Installation(directory, random, faults)) {
            List<String> before = installation.admitted();
            assertThat(before).isNotEmpty().doesNotContain("");
            for (Fault fault : faults) {
                installation.plant(fault);
            }
            StringWriter out = new StringWriter();
            int code =
                    new CommandLine(new CheckCommand())
                            .setOut(new PrintWriter(out, true))
                            .execute("--offline", installation.file().toString());
            assertThat(out.toString()).as("a report, not a stack trace").isNotEmpty();
            return new Outcome(code == 0, installation.admitted().equals(before), out.toString());
        }
    }
}
