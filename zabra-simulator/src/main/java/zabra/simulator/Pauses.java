package zabra.simulator;

import java.util.List;
import java.util.function.LongConsumer;
import zabra.consensus.zab.ZabOptions;
import zabra.simulator.check.Checks;
import zabra.simulator.check.PausesDisconnectNobody;
import zabra.simulator.check.Violation;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.world.Dice;
import zabra.simulator.world.VirtualTime;
import zabra.simulator.world.World;

/**
 * The faults of a run that has only pauses which ZooKeeper sits out. One server at a time stands
 * still, has a busy replica, or has a hanging log, for less than {@code syncLimit}.
 */
final class Pauses {
    /** {@code syncLimit} is five ticks, and ZooKeeper's leader pings only twice in a tick. */
    private static final int TICKS_MAX = 4;

    private static final long SERVES_WITHIN_MILLIS = 60_000;

    /** After all servers serve again, they need this time to renew their leases. */
    private static final long REST_MILLIS_MIN = 1_000;

    private final VirtualTime time;
    private final Dice dice;
    private final Checks checks;
    private final List<Machine> machines;
    private final int tickMillis;

    Pauses(World world, Checks checks, List<Machine> machines, int tickMillis) {
        this.time = world.time();
        this.dice = world.dice().named("pauses");
        this.checks = checks;
        this.machines = machines;
        this.tickMillis = tickMillis;
    }

    /** Whether the seed has these faults only. A real epoch does not end within one pause. */
    static boolean areChosen(SimulationOptions options, MachineOptions machines) {
        return new Dice(options.seed()).named("only pauses").oneIn(6)
                && machines.lastCounter() == ZabOptions.COUNTER_MAX
                && !(options.losesDisks() || options.damagesFiles() || options.runsRecipes());
    }

    /**
     * Pauses servers until that time.
     *
     * @param pass lets that many milliseconds pass
     */
    void run(long untilMillis, LongConsumer pass) {
        long longest = dice.between(tickMillis, TICKS_MAX * tickMillis);
        machines.forEach(Machine::calm);
        recover(pass);
        checks.add(new PausesDisconnectNobody(longest, checks.counts()));
        while (time.nowMillis() < untilMillis) {
            long millis = dice.oneIn(2) ? longest : dice.between(1L, longest);
            Machine any = dice.pick(machines);
            Machine machine = dice.oneIn(3) ? any : Nemesis.leaderOr(any, machines);
            checks.undisturbed(Long.MAX_VALUE);
            switch (dice.between(0, 3)) {
                case 0 -> machine.hangDisk(millis * 1000);
                case 1 -> machine.occupyReplica(millis * 1000);
                default -> machine.pause(millis * 1000);
            }
            pass.accept(millis);
            recover(pass);
            pass.accept(dice.between(0L, 4_000L));
        }
    }

    private void recover(LongConsumer pass) {
        awaitRest(time, machines, pass);
        checks.undisturbed(time.nowMicros());
    }

    /** Runs until all servers have served for a while. */
    static void awaitRest(VirtualTime time, List<Machine> machines, LongConsumer pass) {
        long deadline = time.nowMillis() + SERVES_WITHIN_MILLIS;
        for (long since = time.nowMillis(); time.nowMillis() < since + REST_MILLIS_MIN; ) {
            pass.accept(100);
            if (!machines.stream().allMatch(Machine::isServing)) {
                since = time.nowMillis();
            }
            if (time.nowMillis() > deadline) {
                throw new Violation("healed servers serve", "not all do after the last fault");
            }
        }
    }
}
