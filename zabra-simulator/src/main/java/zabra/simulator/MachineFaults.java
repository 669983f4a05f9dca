package zabra.simulator;

import java.util.List;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.ServerThread;
import zabra.simulator.world.Dice;
import zabra.simulator.world.VirtualTime;

/** The faults that hinder a part of a running server: a thread, a clock, or the data disk. */
final class MachineFaults {
    private static final List<ServerThread> THREADS = List.of(ServerThread.values());
    private static final long YEAR_MILLIS = 365L * 24 * 3_600_000;

    private final VirtualTime time;
    private final Dice dice;
    private final List<Machine> machines;
    private final long restMicrosMax;
    private boolean stopped;

    MachineFaults(VirtualTime time, Dice dice, List<Machine> machines) {
        this.time = time;
        this.dice = dice;
        this.machines = machines;
        this.restMicrosMax = dice.between(300_000L, 6_000_000L);
    }

    /** Some seeds have none of these faults, so that long calm stretches occur, too. */
    void start() {
        if (!dice.oneIn(5)) {
            rest();
        }
    }

    void stop() {
        stopped = true;
    }

    private void rest() {
        time.after(dice.between(0L, restMicrosMax), this::strike);
    }

    private void strike() {
        if (stopped) {
            return;
        }
        rest();
        Machine any = dice.pick(machines);
        Machine machine = dice.oneIn(3) ? Nemesis.leaderOr(any, machines) : any;
        switch (dice.between(0, 13)) {
            case 0, 1, 2, 3, 4 -> stall(machine);
            case 5 -> {
                // A thread that stalls while it helps also keeps the replica's turn.
                stall(machine);
                machine.occupyReplica(stallMicros());
            }
            case 6, 7 -> machine.freeze(dice.between(0, 200), stallMicros());
            case 8, 9 -> machine.overload(dice.between(100_000L, 5_000_000L));
            case 10 -> {
                long most = dice.oneIn(4) ? YEAR_MILLIS : 60_000;
                machine.moveWallClock(dice.between(-most, most));
            }
            case 11 -> machine.slowDataDisk(dice.between(100_000L, 10_000_000L));
            default -> machine.hangDataDisk(dice.between(500_000L, 10_000_000L));
        }
    }

    private void stall(Machine machine) {
        machine.stall(dice.pick(THREADS), dice.oneIn(3) ? 0 : dice.between(1, 12), stallMicros());
    }

    private long stallMicros() {
        return dice.between(1_000L, dice.pick(List.of(20_000L, 500_000L, 2_000_000L, 8_000_000L)));
    }
}
