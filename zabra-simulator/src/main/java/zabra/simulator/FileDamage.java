package zabra.simulator;

import java.util.List;
import java.util.function.LongConsumer;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Dice;

/**
 * Damages the files of stopped servers, beside the usual faults. The damaged servers are never a
 * quorum, so every rule must hold.
 */
final class FileDamage {
    private static final long PAUSE_MILLIS_MAX = 3_000;

    /** More than the last batch of a log usually has. */
    private static final int END_BYTES = 1_500;

    private final Dice dice;
    private final List<Machine> machines;

    /** The only machine whose bits flip anywhere; null if each is damaged and repaired in turn. */
    private final Machine decaying;

    private final boolean onlyDirectories;

    /**
     * @param onlyDirectories whether no bit flips, and members only lose one directory of two
     */
    FileDamage(Dice dice, List<Machine> machines, boolean onlyDirectories) {
        this.dice = dice;
        this.machines = machines;
        this.onlyDirectories = onlyDirectories;
        boolean decays = !onlyDirectories && (machines.size() == 1 || dice.oneIn(2));
        this.decaying = decays ? dice.pick(machines) : null;
    }

    /**
     * @param runUntil lets the time pass up to that millisecond
     */
    void run(long faultyMillis, LongConsumer runUntil) {
        for (long at = 0; at < faultyMillis; at += dice.between(1L, PAUSE_MILLIS_MAX)) {
            runUntil.accept(at);
            Machine machine = decaying == null ? dice.pick(machines) : decaying;
            if (machine.isUp() && !machine.corruption().awaitsRepair() && isBearable(machine)) {
                damage(machine);
                machine.start();
                if (dice.oneIn(2)) {
                    machine.crashAtDisk(dice.between(0, 60), dice.nextBoolean());
                }
            }
        }
    }

    /** A machine that is a quorum refuses flipped bits, and the operator restores them. */
    private boolean isBearable(Machine machine) {
        return machine.mayLoseData(machines)
                || (decaying != null && Machine.areFirstQuorum(List.of(machine)));
    }

    private void damage(Machine machine) {
        String prefix = dice.oneIn(4) ? "snapshot." : "log.";
        if (decaying != null) {
            flipBit(machine, prefix);
        } else if (onlyDirectories || dice.oneIn(4)) {
            loseDirectory(machine);
        } else if (dice.oneIn(4)) {
            machine.replaceDisk();
        } else {
            machine.crash();
            machine.corruption().damage(prefix);
        }
    }

    private void loseDirectory(Machine machine) {
        if (!machine.hasTwoDirectories()) {
            machine.crash();
        } else if (dice.oneIn(4)) {
            machine.loseDataDirectory();
        } else {
            machine.exchangeLogVolume();
        }
    }

    private void flipBit(Machine machine, String prefix) {
        if (dice.oneIn(3)) {
            machine.kill();
        } else {
            machine.crash();
        }
        if (dice.oneIn(2)) {
            machine.corruption().flipBit(prefix, 0, dice.between(0, dice.between(0, END_BYTES)));
        } else {
            machine.corruption().flipBit(prefix, dice.between(0, 3), dice.between(0, 1 << 20));
        }
    }
}
