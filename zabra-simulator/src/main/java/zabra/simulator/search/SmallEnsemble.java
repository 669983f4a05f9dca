package zabra.simulator.search;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import zabra.consensus.quorum.Membership;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Violation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.machine.Tampering;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Network;
import zabra.simulator.world.Trace;
import zabra.simulator.world.VirtualTime;
import zabra.simulator.world.World;

/** A few simulated servers under all rules of the simulator. The caller causes the faults. */
public final class SmallEnsemble {
    /** More events than any wait has: something turns without end. */
    private static final long STEPS_MAX = 5_000_000;

    private static final Membership VOTERS =
            Membership.majority(0, Stream.of(1L, 2L, 3L).map(Ensembles::candidate).toList());

    private final VirtualTime time = new VirtualTime();
    private final List<Machine> machines = new ArrayList<>();
    private final Checks checks;
    private final World world;
    private final MachineOptions options;
    private final Tampering tampering;
    private final Membership members;

    /** With three voters. */
    public SmallEnsemble(
            Dice dice, MachineOptions options, Tampering tampering, Consumer<String> sink) {
        this(dice, VOTERS, options, tampering, sink);
    }

    /**
     * Starts no server yet.
     *
     * @param members numbered from 1
     * @param sink gets every line of the trace; null for nobody
     */
    public SmallEnsemble(
            Dice dice,
            Membership members,
            MachineOptions options,
            Tampering tampering,
            Consumer<String> sink) {
        Trace trace = new Trace(time, sink);
        this.world = new World(time, trace, dice, new Network(time, dice, trace, 100, 500));
        this.options = options;
        this.tampering = tampering;
        this.members = members;
        int servers = members.members().size();
        List<String> names =
                IntStream.rangeClosed(1, servers + 1).mapToObj(sid -> "s" + sid).toList();
        this.checks = new Checks(members, names, options.failoverMillis() > 0);
        for (int i = 0; i < servers; i++) {
            add(members);
        }
    }

    private Machine add(Membership known) {
        var place = new MachineOptions.Place(machines.size() + 1L, known, true);
        machines.add(new Machine(place, world, options, checks, tampering));
        return machines.getLast();
    }

    /** Adds the machine of one more server, which follows the leader without a vote. */
    public Machine addLearner() {
        return add(Ensembles.with(members, Ensembles.candidate(machines.size() + 1L)));
    }

    public List<Machine> machines() {
        return machines;
    }

    public World world() {
        return world;
    }

    public Checks checks() {
        return checks;
    }

    /** A new client that dials that server. */
    public ScriptedClient client(String name, String server, int sessionMillis) {
        return new ScriptedClient(name, world, checks, server, sessionMillis);
    }

    public void run(long millis) {
        boolean _ = runUntil(() -> false, millis);
    }

    /** Returns false if the condition does not hold within that time. */
    public boolean runUntil(BooleanSupplier condition, long millis) {
        if (condition.getAsBoolean()) {
            return true;
        }
        boolean[] late = new boolean[1];
        time.after(millis * 1_000, () -> late[0] = true);
        for (long steps = 0; steps < STEPS_MAX; steps++) {
            boolean _ = time.step();
            if (condition.getAsBoolean()) {
                return true;
            } else if (late[0]) {
                return false;
            }
        }
        throw new Violation("work ends", "more than " + STEPS_MAX + " events");
    }
}
