package zabra.simulator;

import java.util.List;
import java.util.function.LongConsumer;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Dice;

/**
 * Damages the logs or all snapshots of one server after the other, beside the usual faults. Only
 * one is damaged at a time, so every rule must hold.
 */
final class FileDamage {
    private static final long PAUSE_MILLIS_MAX = 3_000;

    private FileDamage() {}

    /**
     * @param runUntil lets the time pass up to that millisecond
     */
    static void run(Dice dice, List<Machine> machines, long faultyMillis, LongConsumer runUntil) {
        for (long at = 0; at < faultyMillis; at += dice.between(1L, PAUSE_MILLIS_MAX)) {
            runUntil.accept(at);
            Machine machine = dice.pick(machines);
            if (machine.isUp() && machines.stream().noneMatch(Machine::isDamaged)) {
                machine.crash();
                machine.damage(dice.oneIn(4) ? "snapshot." : "log.");
                machine.start();
                if (dice.oneIn(2)) {
                    machine.crashAtDisk(dice.between(0, 60), dice.nextBoolean());
                }
            }
        }
    }
}
