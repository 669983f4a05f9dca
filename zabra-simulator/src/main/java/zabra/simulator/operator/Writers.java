package zabra.simulator.operator;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import zabra.protocol.Paths;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Dice;
import zabra.simulator.world.World;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/** Clients that keep creating znodes on any server that serves, each with a new name. */
final class Writers {
    private static final int SESSION_MILLIS = 4_000;

    private final World world;
    private final Checks checks;
    private final Dice dice;
    private final List<Machine> machines;
    private final OnlyPlannedLosses rule;
    private final long pauseMicrosMax;
    private final Map<Machine, ScriptedClient> clients = new LinkedHashMap<>();
    private final List<Operation> open = new ArrayList<>();
    private int names;
    private long acknowledged;

    Writers(World world, Checks checks, List<Machine> machines, OnlyPlannedLosses rule) {
        this.world = world;
        this.checks = checks;
        this.dice = world.dice().named("writers");
        this.machines = machines;
        this.rule = rule;
        pauseMicrosMax = dice.between(50_000L, 400_000L);
    }

    /** The writes that a tree has. */
    static Set<String> in(DataTree tree) {
        Set<String> writes = new TreeSet<>();
        ZnodeView root = new ZnodeView();
        if (tree.find(Paths.ROOT, root)) {
            tree.children(
                    root,
                    (bytes, offset, length) ->
                            writes.add(
                                    "/"
                                            + new String(
                                                    bytes,
                                                    offset,
                                                    length,
                                                    StandardCharsets.UTF_8)));
        }
        writes.remove("/zookeeper");
        return writes;
    }

    void start() {
        world.time().after(dice.between(1_000L, pauseMicrosMax), this::start);
        collect();
        Machine machine = dice.pick(machines);
        ScriptedClient client = clients.get(machine);
        if (client != null && client.isConnected()) {
            open.add(client.create("/w" + ++names));
            return;
        }
        if (client != null) {
            client.walkAway();
            clients.remove(machine);
        }
        if (machine.isServing()) {
            String name = "w" + ++names;
            clients.put(
                    machine,
                    new ScriptedClient(name, world, checks, machine.name(), SESSION_MILLIS));
        }
    }

    /** Tells the rule of all replies so far. */
    void collect() {
        for (Operation write : open) {
            if (write.isOk()) {
                acknowledged++;
                rule.acknowledged(write.path());
            }
        }
        open.removeIf(write -> !write.isOpen());
    }

    /** A later reply to these writes may belong to a tree that is no longer served. */
    void forgetOpen() {
        collect();
        open.clear();
    }

    long acknowledged() {
        return acknowledged;
    }
}
