package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.simulator.machine.Machine;

/**
 * Bounds the work of the replica, the lanes, the log thread and the quorum loop in an idle minute
 * of simulated time. Each wake-up of a thread is an event of the simulation. The server's {@code
 * IdleTasksTest} bounds the periodic tasks.
 */
final class IdleScenariosTest {
    /**
     * Three servers need about 16,800 events, which include packets and cancelled timers. So the
     * bound has no room for a timer that wakes each server three times a second.
     */
    private static final long EVENTS_MAX = 17_200;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anIdleMinuteHasFewEvents(long seed) {
        ScriptedEnsemble ensemble = new ScriptedEnsemble(seed).serving();
        ensemble.machines().forEach(Machine::calm);
        ensemble.machines().forEach(ensemble::connect);
        ensemble.run(10_000);
        long before = ensemble.world().time().steps();
        ensemble.run(60_000);
        assertThat(ensemble.world().time().steps() - before).isLessThanOrEqualTo(EVENTS_MAX);
    }
}
