package zabra.simulator.machine;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import zabra.simulator.check.Check;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Operation;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.world.World;

/**
 * While a quorum is healthy, no write waits for longer than five seconds and 20 ticks: its client
 * gets the answer, or loses the connection and can try another server. The other servers may be
 * down, and their disks may hang or be full. The 20 ticks are the longest session timeout, within
 * which a client notices a dead connection.
 *
 * <p>The time does not count while the leader, the client's server or a path is slow. They make
 * progress, so nothing bounds the work that waits for them. For the same reason the time restarts
 * with each reply to an earlier request, which a tenant's limit may delay. Cut paths, blocked ports
 * and restarts are no excuse. A write counts as excused if its time has restarted for a fault.
 */
public final class WritesGoOn implements Check {
    /** Also for those who let clients try until they have written. */
    public static final String RULE = "writes go on while a quorum is healthy";

    private static final long BASE_MILLIS = 5_000;
    private static final int TICKS = 20;
    private static final long LOOK_MICROS = 500_000;

    private record Waiting(Operation write, long sinceMillis) {}

    private final World world;
    private final RuleCounts counts;
    private final List<Machine> machines;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    /** The last reply of each session. */
    private final Map<Long, Long> answeredMillis = new TreeMap<>();

    /** When the writes at each server last had an excuse. */
    private final Map<String, Long> excusedMillis = new TreeMap<>();

    private WritesGoOn(World world, RuleCounts counts, List<Machine> machines) {
        this.world = world;
        this.counts = counts;
        this.machines = machines;
    }

    /** Checks the rule from now on. The list of machines may still grow. */
    public static void watch(World world, Checks checks, List<Machine> machines) {
        WritesGoOn rule = new WritesGoOn(world, checks.counts(), machines);
        checks.add(rule);
        world.time().after(LOOK_MICROS, rule::look);
    }

    private long boundMillis() {
        return BASE_MILLIS + (long) TICKS * machines.getFirst().options().tickMillis();
    }

    @Override
    public void invoked(Operation operation) {
        if (operation.isWrite()) {
            waiting.add(new Waiting(operation, world.time().nowMillis()));
        }
    }

    @Override
    public void completed(Operation operation) {
        answeredMillis.put(operation.session().id(), world.time().nowMillis());
    }

    private void look() {
        world.time().after(LOOK_MICROS, this::look);
        long now = world.time().nowMillis();
        List<Machine> healthy = machines.stream().filter(Machine::isHealthy).toList();
        boolean allExcused =
                !Machine.areQuorum(healthy)
                        || world.network().isSlow()
                        || cannotReplaceHangingDisk(healthy)
                        || machines.stream().anyMatch(each -> each.isSlow() && each.isLeading());
        for (Machine machine : machines) {
            if (allExcused || machine.isSlow()) {
                excusedMillis.put(machine.name(), now);
            }
        }
        for (Waiting each : waiting) {
            long excused = excusedMillis.getOrDefault(each.write.connection().server(), 0L);
            if (each.write.isOpen()) {
                check(each, now - Math.max(excused, progressMillis(each)), healthy);
            } else {
                boolean _ = counts.checkUnless(each.sinceMillis < excused, RULE);
            }
        }
        waiting.removeIf(each -> !each.write.isOpen());
    }

    /**
     * The leader keeps its clients, and two servers that could replace it do not find each other.
     */
    private boolean cannotReplaceHangingDisk(List<Machine> healthy) {
        return machines.stream().anyMatch(each -> each.hasHangingLog() && each.isLeading())
                && healthy.stream().filter(each -> world.network().isStale(each.name())).count()
                        > 1;
    }

    private long progressMillis(Waiting one) {
        return Math.max(one.sinceMillis, answeredMillis.getOrDefault(one.write.session().id(), 0L));
    }

    private void check(Waiting one, long millis, List<Machine> healthy) {
        if (millis > boundMillis()) {
            throw new Violation(
                    RULE,
                    "%s has waited for %d ms, and %s are healthy"
                            .formatted(
                                    one.write,
                                    millis,
                                    healthy.stream().map(Machine::name).toList()));
        }
    }
}
