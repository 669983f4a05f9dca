package zabra.simulator.operator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Zxid;
import zabra.recovery.Decision;
import zabra.recovery.Plan;
import zabra.recovery.Refusal;
import zabra.recovery.Request.EpochChoice;
import zabra.recovery.Rules;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Violation;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Dice;
import zabra.simulator.world.World;
import zabra.storage.StorageException;

/**
 * Meets a few incidents while clients write. The operator is tired: it leaves servers out, stops
 * and starts them in any order, repeats a command, is interrupted, and takes the wrong backup.
 */
public final class Operator {
    private static final long SERVES_WITHIN_MILLIS = 120_000;

    private final World world;
    private final Checks checks;
    private final Dice dice;
    private final List<Machine> machines;
    private final Supplier<Runnable> faults;
    private final OnlyPlannedLosses rule;
    private final List<Terminal> terminals;
    private final Writers writers;
    private final Leaders leaders;
    private final List<Archive> archives = new ArrayList<>();
    private final List<Command> typed = new ArrayList<>();

    /** Undoes the last restore that a server has accepted; null for none. */
    private Command.@Nullable Back back;

    /** Whether a restore has met a server that did not serve. Going back returns to that state. */
    private boolean oneStayedOut;

    private Instant clock = Instant.parse("2026-06-01T00:00:00Z");

    /**
     * @param faults starts the usual faults, and returns what ends them
     */
    public Operator(World world, Checks checks, List<Machine> machines, Supplier<Runnable> faults) {
        this.world = world;
        this.checks = checks;
        this.dice = world.dice().named("operator");
        this.machines = machines;
        this.faults = faults;
        rule = new OnlyPlannedLosses(checks.counts());
        terminals =
                machines.stream().map(each -> new Terminal(each, rule, checks.counts())).toList();
        writers = new Writers(world, checks, machines, rule);
        leaders = new Leaders(world, machines, rule, writers, checks.counts());
    }

    /** Returns how many writes were acknowledged. */
    public long run() {
        machines.forEach(Machine::start);
        writers.start();
        awaitWrite("a new ensemble serves");
        try {
            for (int left = dice.between(1, 4); left > 0; left--) {
                work();
                incident();
            }
            work();
            if (machines.size() > 2 && dice.oneIn(8)) {
                rescue();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return writers.acknowledged();
    }

    /** Ordinary days, with backups and faults. Afterwards all servers run. */
    private void work() throws IOException {
        Runnable heal = dice.oneIn(2) ? faults.get() : () -> machines.forEach(Machine::start);
        leaders.pass(dice.between(500, 4_000));
        backup(dice.pick(terminals)).ifPresent(archives::add);
        leaders.pass(dice.between(0, 2_000));
        heal.run();
        leaders.pass(dice.between(0, 2_000));
        if (dice.oneIn(2)) {
            machines.stream().filter(Machine::isLeading).forEach(Machine::crash);
            leaders.pass(dice.between(0, 2_000));
            machines.forEach(Machine::start);
        }
        if (dice.oneIn(20)) {
            dice.pick(terminals).deleteSavedCopies();
        }
    }

    private static Optional<Archive> backup(Terminal terminal) throws IOException {
        try {
            return Optional.of(terminal.backup()).filter(archive -> archive.lastZxid() > 0);
        } catch (StorageException noData) {
            return Optional.empty();
        }
    }

    private void incident() throws IOException {
        clock = clock.plus(Duration.ofMinutes(dice.between(0, 600)));
        int kind = dice.between(0, 9);
        Terminal first = dice.pick(terminals);
        if (back != null && dice.oneIn(2)) {
            everywhere(back);
        } else if (!typed.isEmpty() && kind == 0) {
            everywhere(dice.pick(typed));
        } else if (kind == 1 && machines.size() > 1) {
            loseAllDisks(first);
        } else if (kind == 2 && machines.size() > 2) {
            loseQuorum(first);
        } else if (kind == 3) {
            everywhere(new Command.Exact(anyArchive()));
        } else if (kind == 4) {
            Archive archive = anyArchive();
            everywhere(
                    new Command.NewEpoch(archive, archive.lastZxid(), new EpochChoice.Derived()));
        } else {
            Optional<Archive> own = kind > 6 ? backup(first) : Optional.empty();
            Archive archive = own.isPresent() ? own.get() : anyArchive();
            followPlan(first, archive, dice.pick(archive.moments()));
        }
    }

    private Archive anyArchive() throws IOException {
        return archives.isEmpty() || dice.oneIn(5)
                ? Archive.ofOtherCluster(dice)
                : dice.pick(archives);
    }

    private void loseAllDisks(Terminal first) throws IOException {
        machines.forEach(Machine::crash);
        for (Terminal terminal : terminals) {
            terminal.loseDisk();
        }
        Archive archive = anyArchive();
        followPlan(first, archive, archive.lastZxid());
    }

    private void loseQuorum(Terminal survivor) throws IOException {
        Optional<Archive> archive = loseAllBut(survivor);
        if (archive.isPresent()) {
            followPlan(survivor, archive.get(), archive.get().lastZxid());
        }
    }

    /** Returns the survivor's backup. If the survivor has no data, no disk is lost. */
    private Optional<Archive> loseAllBut(Terminal survivor) throws IOException {
        machines.forEach(Machine::crash);
        Optional<Archive> archive = backup(survivor);
        for (Terminal terminal : terminals) {
            if (archive.isPresent() && terminal != survivor) {
                terminal.loseDisk();
            }
        }
        return archive;
    }

    private void rescue() throws IOException {
        Terminal survivor = dice.pick(terminals);
        if (!survivor.machine().self().isParticipant() || loseAllBut(survivor).isEmpty()) {
            return;
        }
        for (int runs = dice.between(1, 2); runs > 0; runs--) {
            type(survivor, new Command.Rescue());
        }
        leaders.expect(survivor.writes());
        startInAnyOrder();
        survivor.machine().start();
        awaitWrite("a rescued server serves");
    }

    private void followPlan(Terminal first, Archive archive, long moment) throws IOException {
        Command plan = new Command.NewEpoch(archive, moment, new EpochChoice.Planned(clock));
        if (first.decide(plan) instanceof Plan(Plan.Content.Tree(long zxid), _, _, _)) {
            leaders.pass(dice.between(0, 1_000));
            var epoch = new EpochChoice.OfPlan(Zxid.epoch(zxid), Rules.treeHash(zxid));
            everywhere(new Command.NewEpoch(archive, moment, epoch));
        }
    }

    // ---- one command on all servers

    private void everywhere(Command command) throws IOException {
        typed.add(command);
        oneStayedOut |= !(command instanceof Command.Back) && typed.size() > 1 && !allServe();
        boolean oneAtATime = dice.oneIn(4);
        boolean forgets = dice.oneIn(2);
        for (Terminal terminal : oneAtATime ? List.<Terminal>of() : shuffled()) {
            stop(terminal.machine());
        }
        List<Machine> changed = new ArrayList<>();
        for (Terminal terminal : shuffled()) {
            // An interrupted command changes nothing, so the operator may as well have forgotten
            // it.
            if (!forgets || !dice.oneIn(3)) {
                stop(terminal.machine());
                if (typeAndRepeat(terminal, command)) {
                    changed.add(terminal.machine());
                }
            }
            if (oneAtATime) {
                terminal.machine().start();
                leaders.pass(dice.between(0, 2_000));
            }
        }
        if (!oneAtATime && command instanceof Command.NewEpoch restore && wins(changed)) {
            leaders.expect(Writers.in(restore.archive().treeAt(restore.moment())));
        }
        startInAnyOrder();
        // A server with an exact restore may have copied the data of one that was left out.
        if (oneAtATime || (command instanceof Command.Exact && changed.size() < machines.size())) {
            return;
        }
        for (Terminal terminal : shuffled()) {
            if (!changed.contains(terminal.machine()) && dice.oneIn(2)) {
                stop(terminal.machine());
                if (typeAndRepeat(terminal, command)) {
                    changed.add(terminal.machine());
                }
                terminal.machine().start();
            }
        }
        // An exact restore may have had no effect. Going back then separates the servers.
        boolean separates =
                command instanceof Command.Back
                        && typed.stream()
                                .anyMatch(each ->
                                        each instanceof Command.Back undo && undo.ofExact());
        if (changed.size() == machines.size() && !separates && haveOneHistory()) {
            machines.forEach(Machine::start);
            awaitWrite("servers that have all run " + command + " serve");
            if (!(command instanceof Command.Back) || !oneStayedOut) {
                await("each of them serves", this::allServe);
            }
        }
    }

    /** Whether the restored servers are a quorum, and no other server has a later restore. */
    private boolean wins(List<Machine> changed) throws IOException {
        for (Terminal terminal : terminals) {
            boolean hasOtherRestore = terminal.data().mark().isPresent();
            if (!changed.contains(terminal.machine()) && hasOtherRestore) {
                return false;
            }
        }
        return Machine.areFirstQuorum(changed);
    }

    /**
     * Whether a quorum has data, and the newest data contains that of the others. A server that
     * stayed out before a restore also stays out after going back.
     */
    private boolean haveOneHistory() throws IOException {
        List<Machine> withData = new ArrayList<>();
        Set<String> all = new TreeSet<>();
        Terminal newest = terminals.getFirst();
        for (Terminal terminal : terminals) {
            if (terminal.data().hasSnapshot()) {
                withData.add(terminal.machine());
                all.addAll(terminal.writes());
            }
            newest = terminal.data().lastZxid() > newest.data().lastZxid() ? terminal : newest;
        }
        return Machine.areFirstQuorum(withData) && newest.writes().containsAll(all);
    }

    private boolean typeAndRepeat(Terminal terminal, Command command) throws IOException {
        Decision decision = type(terminal, command);
        if (command instanceof Command.Back(long zxid, boolean exact, _)
                && decision instanceof Refusal.NoWayBack
                && !dice.oneIn(4)) {
            decision = type(terminal, new Command.Back(zxid, exact, true));
        }
        if (dice.oneIn(5)) {
            type(terminal, command);
        }
        return decision instanceof Plan;
    }

    private Decision type(Terminal terminal, Command command) throws IOException {
        writers.forgetOpen();
        Decision decision = terminal.decide(command);
        world.trace().line(terminal.machine().name(), "runs " + command + ": " + decision);
        if (decision instanceof Plan plan) {
            leaders.expect(null);
            checks.disksLost(List.of(terminal.machine().name()));
            terminal.apply(command, plan);
            if (!(command instanceof Command.Back) && plan.mark().isPresent()) {
                back =
                        new Command.Back(
                                plan.mark().get().zxid(), command instanceof Command.Exact, false);
            }
        }
        return decision;
    }

    private void stop(Machine machine) {
        if (!machine.isUp()) {
            return;
        }
        switch (dice.between(0, 3)) {
            case 0 -> machine.crash();
            case 1 -> machine.kill();
            default -> machine.stop();
        }
        boolean _ = leaders.passUntil(() -> !machine.isUp(), SERVES_WITHIN_MILLIS);
        leaders.pass(dice.between(0, 1_500));
    }

    /** Some servers stay down until the next day of work. */
    private void startInAnyOrder() {
        for (Terminal terminal : shuffled()) {
            if (!dice.oneIn(5)) {
                terminal.machine().start();
                leaders.pass(dice.oneIn(2) ? 0 : dice.between(0, 3_000));
            }
        }
    }

    private List<Terminal> shuffled() {
        List<Terminal> order = new ArrayList<>(terminals);
        Collections.shuffle(order, dice);
        return order;
    }

    private boolean allServe() {
        return machines.stream().allMatch(Machine::isServing);
    }

    private void awaitWrite(String promise) {
        long before = writers.acknowledged();
        await(promise, () -> writers.acknowledged() > before);
    }

    private void await(String promise, BooleanSupplier condition) {
        if (!leaders.passUntil(condition, SERVES_WITHIN_MILLIS)) {
            throw new Violation("an ensemble serves after a recovery", "not so: " + promise);
        }
    }
}
