package zabra.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Violation;
import zabra.simulator.client.GreedyClient;
import zabra.simulator.client.InnocentClient;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.machine.Tampering;
import zabra.simulator.world.Dice;
import zabra.simulator.world.World;

/**
 * A run without faults, in which greedy clients fill the memory budget beside an innocent one.
 * After the greedy clients have gone, new innocent clients must get their znodes and watches.
 */
final class Greed {
    private static final long STEP_MILLIS = 100;
    private static final long READY_WITHIN_MILLIS = 30_000;

    /** The longest session of a greedy client, and the time for which its room stays reserved. */
    private static final int RECOVERY_TICKS = 2 * 8 + 2 + 10;

    private static final int SESSION_TICKS = 20;

    private final World world;
    private final Dice dice;
    private final Checks checks;
    private final List<Machine> machines;
    private final MachineOptions options;
    private final LongConsumer pass;
    private final List<InnocentClient> innocent = new ArrayList<>();
    private final List<GreedyClient> greedy = new ArrayList<>();

    /**
     * @param pass lets that many milliseconds pass
     */
    Greed(
            World world,
            Checks checks,
            List<Machine> machines,
            MachineOptions options,
            LongConsumer pass) {
        this.world = world;
        this.dice = world.dice().named("greed");
        this.checks = checks;
        this.machines = machines;
        this.options = options;
        this.pass = pass;
    }

    /** Whether the seed is such a run. */
    static boolean isChosen(SimulationOptions options) {
        return new Dice(options.seed()).named("only greed").oneIn(32)
                && options.tampering().equals(Tampering.NONE)
                && !(options.losesDisks() || options.damagesFiles() || options.hasOperator())
                && !options.usesLibrary();
    }

    /** Returns the number of answered requests. */
    long run(long greedyMillis) {
        machines.forEach(Machine::calm);
        Pauses.awaitRest(world.time(), machines, pass, options.limitsMillis());
        List<String> servers = machines.stream().map(Machine::name).toList();
        addInnocent(dice.pick(servers), dice.between(20, 200));

        for (int left = dice.between(2, 5); left > 0; left--) {
            greedy.add(new GreedyClient("g" + left, world, checks, servers, options.tickMillis()));
            runFor(dice.between(0L, greedyMillis / 5));
        }
        runFor(greedyMillis);
        long answered = greedy.stream().mapToLong(GreedyClient::answered).sum();
        world.trace().line("simulation", "the greedy clients leave");
        greedy.forEach(GreedyClient::walkAway);
        greedy.clear();

        runFor((long) RECOVERY_TICKS * options.tickMillis());
        servers.forEach(server -> addInnocent(server, 10));
        innocent.forEach(InnocentClient::walkAway);
        return answered + innocent.stream().mapToLong(InnocentClient::answered).sum();
    }

    private void addInnocent(String server, int znodes) {
        int timeoutMillis = SESSION_TICKS * options.tickMillis();
        var client =
                new InnocentClient(
                        "i" + innocent.size(), world, checks, server, timeoutMillis, znodes);
        innocent.add(client);
        if (!runUntil(client::isReady, READY_WITHIN_MILLIS)) {
            throw new Violation(InnocentClient.RULE, "a new client of " + server + " has no cache");
        }
    }

    private void runFor(long millis) {
        runUntil(() -> false, millis);
    }

    private boolean runUntil(BooleanSupplier done, long millisMax) {
        for (long left = millisMax; left > 0 && !done.getAsBoolean(); left -= STEP_MILLIS) {
            innocent.forEach(InnocentClient::step);
            greedy.forEach(GreedyClient::step);
            pass.accept(STEP_MILLIS);
        }
        return done.getAsBoolean();
    }
}
