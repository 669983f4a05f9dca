package zabra.simulator.operator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import zabra.consensus.zab.Autocreate;
import zabra.recovery.Decision;
import zabra.recovery.Plan;
import zabra.recovery.Refusal;
import zabra.recovery.Request.EpochChoice;
import zabra.simulator.check.Check;
import zabra.simulator.check.Checks;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Dice;
import zabra.simulator.world.World;

/**
 * Meets a few incidents while clients write. The operator is tired: it leaves servers out, stops
 * and starts them in any order, repeats a command, is interrupted, and takes the wrong backup.
 */
public final class Operator {
    private static final long SERVES_WITHIN_MILLIS = 120_000;

    private final RuleCounts counts;
    private final Dice dice;
    private final List<Machine> machines;
    private final Supplier<Runnable> faults;
    private final Terminals terminals;
    private final Advice advice;
    private final Writers writers;
    private final Leaders leaders;
    private final List<Archive> archives = new ArrayList<>();
    private final List<Command> typed = new ArrayList<>();

    /**
     * @param faults starts the usual faults, and returns what ends them
     */
    public Operator(World world, Checks checks, List<Machine> machines, Supplier<Runnable> faults) {
        this.dice = world.dice().named("operator");
        this.machines = machines;
        this.faults = faults;
        counts = checks.counts();
        OnlyPlannedLosses rule = new OnlyPlannedLosses(counts);
        writers = new Writers(world, checks, machines, rule);
        leaders = new Leaders(world, machines, rule, writers, counts);
        List<Terminal> all =
                machines.stream().map(each -> new Terminal(each, rule, counts)).toList();
        terminals = new Terminals(world, checks, all, writers, leaders);
        advice = new Advice(world, counts, terminals, leaders, writers, this::anyArchive);
        checks.add(
                new Check() {
                    @Override
                    public boolean outlivesLostDisks() {
                        return true;
                    }

                    @Override
                    public void beginsEmpty() {
                        rule.restored(Set.of());
                        advice.beginAnew();
                    }
                });
    }

    /** Returns how many writes were acknowledged. */
    public long run() {
        machines.forEach(Machine::start);
        writers.start();
        awaitWrite("a new ensemble serves");
        // Except with false, voters whose disks are all empty begin a new ensemble.
        Autocreate autocreate = dice.named("autocreate").pick(List.of(Autocreate.values()));
        machines.forEach(machine -> machine.setAutocreate(autocreate));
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
        dice.pick(terminals.all()).backup().ifPresent(archives::add);
        leaders.pass(dice.between(0, 2_000));
        heal.run();
        leaders.pass(dice.between(0, 2_000));
        if (dice.oneIn(2)) {
            machines.stream().filter(Machine::isLeading).forEach(Machine::crash);
            leaders.pass(dice.between(0, 2_000));
            machines.forEach(Machine::start);
        }
        if (dice.oneIn(20)) {
            dice.pick(terminals.all()).deleteSavedCopies();
        }
    }

    private void incident() throws IOException {
        terminals.passWallTime(Duration.ofMinutes(dice.between(0, 600)));
        int kind = dice.between(0, 9);
        Terminal first = dice.pick(terminals.all());
        Optional<Command.Back> back = terminals.back();
        if (back.isPresent() && dice.oneIn(2)) {
            everywhere(back.get());
        } else if (!typed.isEmpty() && kind == 0) {
            everywhere(dice.pick(typed));
        } else if (kind == 1 && machines.size() > 1) {
            loseAllDisks(first);
        } else if (kind == 2 && machines.size() > 2) {
            loseQuorum(first);
        } else if (kind == 3 || kind == 5) {
            everywhere(new Command.Exact(kind == 3 ? anyArchive() : backupWithoutLeader(first)));
        } else if (kind == 4) {
            Archive archive = anyArchive();
            everywhere(
                    new Command.NewEpoch(
                            archive,
                            archive.lastZxid(),
                            new EpochChoice.Derived(),
                            Optional.empty()));
        } else {
            Optional<Archive> own = kind > 6 ? first.backup() : Optional.empty();
            Archive archive = own.isPresent() ? own.get() : anyArchive();
            followPlan(first, archive, dice.pick(archive.moments()));
        }
    }

    private Archive anyArchive() {
        try {
            return archives.isEmpty() || dice.oneIn(5)
                    ? Archive.ofOtherCluster(dice)
                    : dice.pick(archives);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The leader fails and stays down, so it misses an election that the archive may show. */
    private Archive backupWithoutLeader(Terminal terminal) throws IOException {
        machines.stream().filter(Machine::isLeading).forEach(Machine::crash);
        leaders.pass(dice.between(1_000, 5_000));
        Optional<Archive> own = terminal.backup();
        return own.isPresent() ? own.get() : anyArchive();
    }

    private void loseAllDisks(Terminal first) throws IOException {
        machines.forEach(Machine::crash);
        for (Terminal terminal : terminals.all()) {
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
        Optional<Archive> archive = survivor.backup();
        for (Terminal terminal : terminals.all()) {
            if (archive.isPresent() && terminal != survivor) {
                terminal.loseDisk();
            }
        }
        return archive;
    }

    private void rescue() throws IOException {
        Terminal survivor = dice.pick(terminals.all());
        if (!survivor.machine().self().isParticipant() || loseAllBut(survivor).isEmpty()) {
            return;
        }
        for (int runs = dice.between(1, 2); runs > 0; runs--) {
            terminals.type(survivor, new Command.Rescue());
        }
        leaders.expect(survivor.writes());
        startInAnyOrder();
        survivor.machine().start();
        awaitWrite("a rescued server serves");
    }

    private void followPlan(Terminal first, Archive archive, long moment) throws IOException {
        Optional<Command.NewEpoch> command = terminals.plan(first, archive, moment);
        if (command.isPresent()) {
            leaders.pass(dice.between(0, 1_000));
            everywhere(command.get());
        }
    }

    // ---- one command on all servers

    private void everywhere(Command command) throws IOException {
        typed.add(command);
        boolean oneAtATime = dice.oneIn(4);
        List<Machine> changed = typeOnEach(command, oneAtATime);
        if (oneAtATime || changed.size() < machines.size()) {
            Optional<Command.Back> undo =
                    command instanceof Command.Back back ? Optional.of(back) : terminals.back();
            undo.ifPresent(back -> advice.interleave(back.zxid()));
        }
        boolean isBack = command instanceof Command.Back;
        if (!isBack && !changed.isEmpty() && dice.oneIn(5)) {
            // The operator sees its mistake at once.
            everywhere(terminals.back().orElseThrow());
            return;
        }
        if (!oneAtATime && command instanceof Command.NewEpoch restore && wins(changed)) {
            leaders.expect(Writers.in(restore.archive().treeAt(restore.moment())));
        } else if (!oneAtATime
                && command instanceof Command.Exact(Archive archive)
                && wins(changed)) {
            leaders.expect(Writers.in(archive.treeAt(archive.lastZxid())));
        }
        startInAnyOrder();
        for (Terminal terminal : terminals.shuffled()) {
            if (!changed.contains(terminal.machine()) && dice.oneIn(3)) {
                typeAndRepeat(terminal, command);
                terminal.machine().start();
            }
        }
        // Later commands must also meet servers that an earlier one has left in disorder.
        if (!isBack && dice.oneIn(3)) {
            advice.ignore(command);
        } else {
            advice.follow(command);
        }
    }

    /** Returns the servers whose files the command has replaced. */
    private List<Machine> typeOnEach(Command command, boolean oneAtATime) throws IOException {
        boolean forgets = dice.oneIn(2);
        if (!oneAtATime) {
            terminals.stopAll();
        }
        List<Machine> changed = new ArrayList<>();
        for (Terminal terminal : terminals.shuffled()) {
            // An interrupted command changes nothing, so the operator may as well have forgotten
            // it.
            if ((!forgets || !dice.oneIn(3)) && typeAndRepeat(terminal, command)) {
                changed.add(terminal.machine());
            }
            if (oneAtATime) {
                terminal.machine().start();
                leaders.pass(dice.between(0, 2_000));
            }
        }
        return changed;
    }

    /** Whether the restored servers are a quorum, and no other server has a later restore. */
    private boolean wins(List<Machine> changed) throws IOException {
        for (Terminal terminal : terminals.all()) {
            boolean hasOtherRestore = terminal.data().mark().isPresent();
            if (!changed.contains(terminal.machine()) && hasOtherRestore) {
                return false;
            }
        }
        return Machine.areFirstQuorum(changed);
    }

    private boolean typeAndRepeat(Terminal terminal, Command command) throws IOException {
        Decision decision = terminals.type(terminal, command);
        if (command instanceof Command.Back back
                && decision instanceof Refusal.NoWayBack
                && !dice.oneIn(4)) {
            decision = terminals.type(terminal, back.withReplace());
        }
        if (dice.oneIn(5)) {
            terminals.type(terminal, command);
        }
        return decision instanceof Plan;
    }

    /** Some servers stay down until the next day of work. */
    private void startInAnyOrder() {
        for (Terminal terminal : terminals.shuffled()) {
            if (!dice.oneIn(5)) {
                terminal.machine().start();
                leaders.pass(dice.oneIn(2) ? 0 : dice.between(0, 3_000));
            }
        }
    }

    private void awaitWrite(String rule) {
        counts.checked(rule);
        long before = writers.acknowledged();
        if (!leaders.passUntil(() -> writers.acknowledged() > before, SERVES_WITHIN_MILLIS)) {
            throw new Violation(rule, "no write within " + SERVES_WITHIN_MILLIS + " ms");
        }
    }
}
