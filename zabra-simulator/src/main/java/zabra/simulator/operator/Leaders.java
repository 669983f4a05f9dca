package zabra.simulator.operator;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.World;

/** Lets time pass, and checks the tree of each server that begins to lead. */
final class Leaders {
    private static final String RULE = "a restore on a quorum takes effect";
    private static final long STEPS_MAX = 20_000_000;

    private final RuleCounts counts;

    private final World world;
    private final List<Machine> machines;
    private final OnlyPlannedLosses rule;
    private final Writers writers;

    /** The number of the process of each machine that leads. */
    private final Map<Machine, Integer> leading = new LinkedHashMap<>();

    /** The tree that the next leader must have; null if the election decides. */
    private @Nullable Set<String> expected;

    Leaders(
            World world,
            List<Machine> machines,
            OnlyPlannedLosses rule,
            Writers writers,
            RuleCounts counts) {
        this.counts = counts;
        this.world = world;
        this.machines = machines;
        this.rule = rule;
        this.writers = writers;
    }

    void expect(@Nullable Set<String> tree) {
        expected = tree;
    }

    void pass(long millis) {
        boolean _ = passUntil(() -> false, millis);
    }

    /** Returns false if the condition does not hold within that time. */
    boolean passUntil(BooleanSupplier condition, long millis) {
        long end = world.time().nowMillis() + millis;
        while (world.time().nowMillis() < end && !condition.getAsBoolean()) {
            if (!world.time().step() || world.time().steps() > STEPS_MAX) {
                throw new Violation("work ends", "after " + world.time().steps() + " events");
            }
            machines.forEach(this::watch);
        }
        return condition.getAsBoolean();
    }

    private void watch(Machine machine) {
        boolean leads = machines.size() == 1 ? machine.isServing() : machine.isLeading();
        if (!leads) {
            leading.remove(machine);
            return;
        }
        if (Integer.valueOf(machine.starts()).equals(leading.put(machine, machine.starts()))) {
            return;
        }
        writers.forgetOpen();
        Set<String> tree = Writers.in(machine.tree());
        rule.served(machine.name(), tree);
        if (expected != null) {
            counts.checked(RULE);
        }
        if (expected != null && !rule.areSame(tree, expected)) {
            throw new Violation(RULE, machine.name() + " serves " + tree);
        }
        expected = null;
    }
}
