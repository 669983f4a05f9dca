package zabra.simulator;

import java.util.List;
import java.util.function.LongConsumer;
import zabra.simulator.check.Check;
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
    private static final int TICKS_MAX = 4;

    private static final long SERVES_WITHIN_MILLIS = 60_000;

    /** After all servers serve again, they need this time to renew their leases. */
    private static final long REST_MILLIS_MIN = 1_000;

    private final VirtualTime time;
    private final Dice dice;
    private final Checks checks;
    private final List<Machine> machines;
    private final MachineOptions options;
    private Check rule;

    Pauses(World world, Checks checks, List<Machine> machines, MachineOptions options) {
        this.time = world.time();
        this.dice = world.dice().named("pauses");
        this.checks = checks;
        this.machines = machines;
        this.options = options;
    }

    /** Whether the seed has these faults only. */
    static boolean areChosen(SimulationOptions options, MachineOptions machines) {
        return new Dice(options.seed()).named("only pauses").oneIn(6)
                && machines.keepsClients()
                && !options.tampering().losesMessages()
                && !(options.losesDisks() || options.damagesFiles() || options.usesLibrary());
    }

    /**
     * Pauses servers until that time.
     *
     * @param pass lets that many milliseconds pass
     */
    void run(long untilMillis, LongConsumer pass) {
        // ZooKeeper's leader pings only twice in a tick.
        int ticks = Math.min(TICKS_MAX, options.tuning().timers().syncLimit() - 1);
        long longest = dice.between(options.tickMillis(), ticks * options.tickMillis());
        machines.forEach(Machine::calm);
        recover(pass);
        rule = new PausesDisconnectNobody(longest, checks.counts());
        checks.add(rule);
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

    /** Other faults follow, which may disconnect clients. */
    void end() {
        checks.remove(rule);
    }

    private void recover(LongConsumer pass) {
        awaitRest(time, machines, pass, options.limitsMillis());
        checks.undisturbed(time.nowMicros());
    }

    /** Runs until all servers have served for a while. */
    static void awaitRest(
            VirtualTime time, List<Machine> machines, LongConsumer pass, long limitsMillis) {
        long deadline = time.nowMillis() + SERVES_WITHIN_MILLIS + limitsMillis;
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
