package zabra.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A server repeats work with {@code PeriodicTask}, so that {@code IdleTasksTest} counts the work.
 */
final class TimersTest {
    private static final String INSTEAD = "use zabra.network.timer.PeriodicTask";

    private static final Set<String> MODULES = Set.of("network", "server");

    private static final List<Bans> TIMERS =
            List.of(
                    Bans.in("", INSTEAD, "scheduleAtFixedRate", "scheduleWithFixedDelay"),
                    Bans.in("java.util.Timer", INSTEAD),
                    Bans.in("java.", INSTEAD, "sleep", "parkNanos", "parkUntil"));

    private static final Set<String> MAY_SLEEP =
            Set.of(
                    "zabra.network.timer.PeriodicTask",
                    // The simulator counts the turns of the replica.
                    "zabra.server.run.ReplicaThread",
                    // They run only if the configuration asks for them.
                    "zabra.server.telemetry.audit.AuditLog",
                    "zabra.server.telemetry.events.PauseMonitor",
                    // They pause during work that ends.
                    "zabra.network.quorum.ServerPort",
                    "zabra.server.console.SearchPace",
                    "zabra.server.data.Scrubber",
                    "zabra.server.run.SnapshotThread",
                    "zabra.server.serving.ensemble.PortRebinder",
                    "zabra.server.serving.start.TakenPorts");

    @Test
    void nothingElseSleepsOrRepeats() {
        assertThat(
                        Zabra.classes().stream()
                                .filter(type -> MODULES.contains(Zabra.module(type)))
                                .filter(type -> Bans.violations(type, TIMERS).findAny().isPresent())
                                .map(Zabra::outerName)
                                .distinct())
                .as(INSTEAD)
                .containsExactlyInAnyOrderElementsOf(MAY_SLEEP);
    }
}
