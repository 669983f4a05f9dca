package zabra.simulator;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import zabra.consensus.zab.Role;
import zabra.peer.ensemble.MemberView;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.world.Dice;
import zabra.simulator.world.World;

/**
 * Checks how soon servers serve after one fault, with ordinary disks and networks. The time is
 * simulated.
 */
final class RecoveryTimes {
    private static final String REPLACED = "a silent leader is replaced soon";
    private static final String START = "every server serves soon after a start";

    /** The longest start of a simulated server. */
    private static final long START_MILLIS = 300;

    /** For an election and a synchronization. */
    private static final long JOIN_MILLIS = 1_000;

    /** An elected server waits so many failover timeouts for its quorum. */
    private static final long QUORUM_TIMEOUTS = 3;

    /** While a change of members is half done, voters try a new round every three seconds. */
    private static final long OPEN_CHANGE_MILLIS = 12_000;

    /** A server that some voters cannot reach may be elected a few times before it withdraws. */
    private static final int PARTITION_TICKS = 60;

    /** Longer than syncLimit and initLimit. */
    private static final int STABLE_TICKS = 12;

    private static final long STEP_MILLIS = 20;

    private final World world;
    private final RuleCounts counts;
    private final Dice dice;
    private final List<Machine> machines;
    private final MachineOptions options;
    private final LongConsumer run;

    /**
     * @param run lets that many milliseconds pass
     */
    RecoveryTimes(
            World world,
            RuleCounts counts,
            List<Machine> machines,
            MachineOptions options,
            LongConsumer run) {
        this.world = world;
        this.counts = counts;
        this.dice = world.dice().named("recovery");
        this.machines = machines;
        this.options = options;
        this.run = run;
    }

    /** All machines have just been started. They all run again when this returns. */
    void check() {
        // With ZooKeeper's timing, the winner of a split election votes again after a tick.
        long soon = START_MILLIS + options.tickMillis() + JOIN_MILLIS;
        if (holdsWithin(START, soon, () -> serveTogether(machines))) {
            counts.checked(START);
        } else if (isChangeOfMembersOpen()) {
            counts.excused(START);
            await(
                    "every server serves after a start during a change of members",
                    OPEN_CHANGE_MILLIS,
                    () -> serveTogether(machines));
        } else if (options.failoverMillis() > 0 && isElectionSplit(machines)) {
            counts.excused(START);
            await(
                    "every server serves after a split election",
                    QUORUM_TIMEOUTS * options.failoverMillis(),
                    () -> serveTogether(machines));
        } else {
            throw late(START, soon);
        }
        Machine leader = machines.stream().filter(Machine::isLeading).findFirst().orElseThrow();
        if (dice.oneIn(3)) {
            partition();
        } else {
            silence(leader);
        }
    }

    private boolean isChangeOfMembersOpen() {
        return machines.stream()
                .anyMatch(each ->
                        each.isUp() && each.member().zab().memberships().proposed().isPresent());
    }

    /**
     * Whether an elected server lacks its quorum while a voter elects again. That server cannot
     * give up at once, because its voters do the same if they cannot reach its quorum port.
     */
    static boolean isElectionSplit(List<Machine> machines) {
        List<Machine> running = machines.stream().filter(each -> each.tree() != null).toList();
        List<Machine> elected = running.stream().filter(each -> is(each, Role.LEADING)).toList();
        return machines.stream().noneMatch(Machine::isServing)
                && running.stream().anyMatch(each -> is(each, Role.LOOKING))
                && !elected.isEmpty()
                && elected.stream().noneMatch(leader -> hasQuorum(leader, running));
    }

    private static boolean hasQuorum(Machine leader, List<Machine> running) {
        return Machine.areQuorum(
                running.stream()
                        .filter(each -> !is(each, Role.LOOKING))
                        .filter(each -> each.member().zab().leader() == leader.sid())
                        .toList());
    }

    private static boolean is(Machine machine, Role role) {
        return machine.member().zab().role() == role;
    }

    private void silence(Machine leader) {
        List<Machine> others = Ensembles.without(machines, leader);
        if (!Machine.areQuorum(others)) {
            counts.excused(REPLACED);
            return;
        }
        long timeout =
                others.stream()
                        .mapToLong(each -> each.member().failoverTimeoutMillis())
                        .max()
                        .orElseThrow();
        leader.pause(60_000_000L);
        await(
                REPLACED,
                timeout + JOIN_MILLIS,
                () -> serveTogether(others) && others.stream().anyMatch(Machine::isLeading));
        leader.heal();
        await("a server that returns serves soon", JOIN_MILLIS, () -> serveTogether(machines));
    }

    /** Cuts random directions of all links except those within one quorum. */
    private void partition() {
        List<Machine> quorum = Ensembles.someQuorum(machines, dice);
        for (Machine from : machines) {
            for (Machine to : Ensembles.without(machines, from)) {
                if (!(quorum.contains(from) && quorum.contains(to)) && dice.oneIn(3)) {
                    world.network().cut(from.name(), to.name());
                }
            }
        }
        await(
                "a quorum that can talk gets a stable leader",
                (long) PARTITION_TICKS * options.tickMillis(),
                this::leaderStays);
        world.network().mendAll();
    }

    private boolean leaderStays() {
        Optional<MemberView> before = leaderView();
        if (before.isEmpty()) {
            return false;
        }
        run.accept((long) STABLE_TICKS * options.tickMillis());
        return before.equals(leaderView());
    }

    private Optional<MemberView> leaderView() {
        return machines.stream()
                .filter(Machine::isLeading)
                .map(each -> each.member().view())
                .max(Comparator.comparingLong(MemberView::epoch));
    }

    private static boolean serveTogether(List<Machine> some) {
        return some.stream().allMatch(Machine::isServing)
                && some.stream().map(each -> each.member().view().epoch()).distinct().count() == 1;
    }

    private void await(String rule, long millis, BooleanSupplier condition) {
        counts.checked(rule);
        if (!holdsWithin(rule, millis, condition)) {
            throw late(rule, millis);
        }
    }

    private static Violation late(String rule, long millis) {
        return new Violation(rule, "not within " + millis + " ms");
    }

    private boolean holdsWithin(String rule, long millis, BooleanSupplier condition) {
        world.trace().line("simulation", "checks: " + rule);
        long deadline = world.time().nowMillis() + millis;
        while (!condition.getAsBoolean()) {
            if (world.time().nowMillis() > deadline) {
                return false;
            }
            run.accept(STEP_MILLIS);
        }
        return true;
    }
}
