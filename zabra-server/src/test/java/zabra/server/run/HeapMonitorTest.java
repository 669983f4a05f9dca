package zabra.server.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HeapMonitorTest {
    /** The names of collections as JDK 25 has them. */
    @ParameterizedTest
    @CsvSource({
        "MarkSweepCompact, Eden;Tenured, Eden;Tenured, true",
        "Copy, Eden, Eden;Tenured, false",
        "G1 Concurrent GC, Old, Eden;Old, false",
        "ZGC Major Cycles, Young;Old, Young;Old, true",
        "ZGC Major Pauses, Young;Old, Young;Old, false",
        "ZGC Minor Cycles, Young;Old, Young;Old, false",
        "Shenandoah Cycles, Shenandoah, Shenandoah, true",
        "Shenandoah Pauses, Shenandoah, Shenandoah, false"
    })
    void ignoresCollectionsThatLeaveGarbage(
            String name, String pools, String heap, boolean counts) {
        assertThat(
                        HeapMonitor.showsLiveData(
                                name, List.of(pools.split(";", -1)), Set.of(heap.split(";", -1))))
                .isEqualTo(counts);
    }

    @Test
    @Timeout(60)
    void passesOnTheDecisionAfterACollection() throws Exception {
        CompletableFuture<Boolean> full = new CompletableFuture<>();
        try (HeapMonitor monitor =
                new HeapMonitor(
                        (used, max, _, stored) -> used < max && stored.getAsLong() == 7,
                        full::complete,
                        () -> 7)) {
            monitor.start();
            System.gc();
            assertThat(full.get()).isTrue();
            assertThat(monitor.inUseRatio()).isStrictlyBetween(0.0, 1.0);
        }
    }
}
