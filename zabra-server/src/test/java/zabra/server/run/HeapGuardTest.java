package zabra.server.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class HeapGuardTest {
    private final List<Boolean> told = new CopyOnWriteArrayList<>();
    private final HeapGuard guard = new HeapGuard(told::add, () -> 0);

    @Test
    void tellsOnceThatItIsFullAndOnceThatThereIsRoom() {
        guard.left(99, 100, false);
        guard.left(91, 100, true);
        assertThat(told).isEmpty();
        guard.left(92, 100, true);
        guard.left(99, 100, true);
        guard.left(88, 100, true);
        assertThat(told).containsExactly(true);
        guard.left(87, 100, true);
        guard.left(20, 100, true);
        assertThat(told).containsExactly(true, false);
    }

    /** Names and pools as JDK 25 has them. */
    @Test
    void takesNoGarbageForWhatIsInUse() {
        expect(Set.of("Eden Space", "Tenured Gen"), "MarkSweepCompact", true);
        expect(Set.of("ZGC Young Generation", "ZGC Old Generation"), "ZGC Major Cycles", true);
        expect(Set.of("ZGC Young Generation", "ZGC Old Generation"), "ZGC Major Pauses", false);
        expect(Set.of("ZGC Young Generation", "ZGC Old Generation"), "ZGC Minor Cycles", false);
        expect(Set.of("Shenandoah"), "Shenandoah Cycles", true);
        expect(Set.of("Shenandoah"), "Shenandoah Pauses", false);
        HeapGuard serial = new HeapGuard(told::add, () -> 0, Set.of("Eden Space", "Tenured Gen"));
        assertThat(serial.tellsWhatIsInUse("Copy", List.of("Eden Space"))).isFalse();
        HeapGuard g1 = new HeapGuard(told::add, () -> 0, Set.of("G1 Eden Space", "G1 Old Gen"));
        assertThat(g1.tellsWhatIsInUse("G1 Concurrent GC", List.of("G1 Old Gen"))).isFalse();
    }

    private void expect(Set<String> pools, String collection, boolean counts) {
        assertThat(
                        new HeapGuard(told::add, () -> 0, pools)
                                .tellsWhatIsInUse(collection, List.copyOf(pools)))
                .as(collection)
                .isEqualTo(counts);
    }

    @Test
    void hearsOfCollections() {
        guard.left(99, 100, true);
        try (guard) {
            guard.start();
            while (told.size() < 2) {
                System.gc();
            }
        }
        assertThat(told).containsExactly(true, false);
    }
}
