package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.PlantedBug;
import zabra.simulator.machine.Tampering;

/** Plants a bug in the source of the log writer that real servers run. */
@Tag("slow")
final class PlantedWriterBugsTest {

    @Test
    void reportingDurableBeforeTheSyncIsFound(@TempDir Path directory) throws Exception {
        PlantedBug swapped = PlantedBug.named("the writer reports durable before the sync");
        assertThat(swapped.run(Search.class, directory)).isEqualTo("found");
    }

    /** Fails unless the bug is found on a single server, and in an ensemble. */
    public static final class Search implements Supplier<String> {
        @Override
        public String get() {
            new BugSearch(Tampering.NONE, 1, 50).by("what was synced comes back");
            new BugSearch(Tampering.NONE, 3, 50).by("history stays", "acknowledged means durable");
            return "found";
        }
    }
}
