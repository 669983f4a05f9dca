package zabra.simulator;

import java.util.List;
import zabra.protocol.quorum.LeaderPreference;
import zabra.simulator.machine.LiveSettings;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Dice;
import zabra.simulator.world.VirtualTime;

/** What operators do during the faults: they reload settings, and their status sends probes. */
final class Reloads {
    private final VirtualTime time;
    private final Dice dice;
    private final List<Machine> machines;
    private boolean stopped;

    Reloads(VirtualTime time, Dice dice, List<Machine> machines) {
        this.time = time;
        this.dice = dice;
        this.machines = machines;
    }

    void start() {
        if (dice.nextBoolean()) {
            repeat(dice.between(500_000L, 10_000_000L), this::reload);
        }
        if (machines.size() > 1 && dice.oneIn(3)) {
            repeat(dice.between(1_000_000L, 10_000_000L), this::probe);
        }
    }

    private void repeat(long restMicrosMax, Runnable action) {
        time.after(
                dice.between(0L, restMicrosMax),
                () -> {
                    if (!stopped) {
                        action.run();
                        repeat(restMicrosMax, action);
                    }
                });
    }

    private void reload() {
        Machine machine = dice.pick(machines);
        if (dice.oneIn(4)) {
            machine.setPreference(dice.pick(List.of(LeaderPreference.values())));
        }
        machine.reload(LiveSettings.draw(dice));
    }

    private void probe() {
        machines.stream()
                .filter(Machine::isLeading)
                .forEach(leader -> {
                    var _ = leader.probeLinks(0);
                });
    }

    /** With {@code member.admit=listed}, a spare server that is no member would never follow. */
    void stop() {
        stopped = true;
        machines.stream()
                .filter(Machine::mayChangeMembers)
                .forEach(machine -> machine.reload(machine.live().admittingAny()));
    }
}
