package zabra.simulator.operator;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Zxid;
import zabra.recovery.Decision;
import zabra.recovery.NewId;
import zabra.recovery.Plan;
import zabra.recovery.Request.EpochChoice;
import zabra.recovery.Rules;
import zabra.simulator.check.Checks;
import zabra.simulator.machine.Machine;
import zabra.simulator.world.Dice;
import zabra.simulator.world.World;
import zabra.tree.EnsembleId;

/** The terminals of all servers. The operator stops the servers here, and types commands. */
final class Terminals {
    private static final long STOPS_WITHIN_MILLIS = 120_000;

    private final World world;
    private final Checks checks;
    private final Dice dice;
    private final List<Terminal> all;
    private final Writers writers;
    private final Leaders leaders;

    /** Undoes the last restore that a server has accepted; null for none. */
    private Command.@Nullable Back back;

    private int plans;
    private Instant clock = Instant.parse("2026-06-01T00:00:00Z");

    Terminals(World world, Checks checks, List<Terminal> all, Writers writers, Leaders leaders) {
        this.world = world;
        this.checks = checks;
        this.dice = world.dice().named("terminals");
        this.all = all;
        this.writers = writers;
        this.leaders = leaders;
    }

    List<Terminal> all() {
        return all;
    }

    List<Terminal> shuffled() {
        List<Terminal> order = new ArrayList<>(all);
        Collections.shuffle(order, dice);
        return order;
    }

    /** The command that undoes the last restore. */
    Optional<Command.Back> back() {
        return Optional.ofNullable(back);
    }

    /** Only plans read this clock. */
    void passWallTime(Duration time) {
        clock = clock.plus(time);
    }

    /** The command that {@code --plan} prints on that server; empty if it refuses. */
    Optional<Command.NewEpoch> plan(Terminal terminal, Archive archive, long moment)
            throws IOException {
        long source = EnsembleId.named(archive.treeAt(moment));
        var id =
                Optional.of(
                        NewId.planned(
                                source,
                                terminal.ensembleId(),
                                dice.named("id " + ++plans)::nextLong));
        Command plan = new Command.NewEpoch(archive, moment, new EpochChoice.Planned(clock), id);
        if (terminal.decide(plan) instanceof Plan(Plan.Content.Tree(long zxid), _, _, _)) {
            var epoch = new EpochChoice.OfPlan(Zxid.epoch(zxid), Rules.treeHash(zxid));
            return Optional.of(new Command.NewEpoch(archive, moment, epoch, id));
        }
        return Optional.empty();
    }

    /** Stops the server, and runs the command there. */
    Decision type(Terminal terminal, Command command) throws IOException {
        stop(terminal.machine());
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

    void stopAll() {
        shuffled().forEach(terminal -> stop(terminal.machine()));
    }

    void stop(Machine machine) {
        if (!machine.isUp()) {
            return;
        }
        switch (dice.between(0, 3)) {
            case 0 -> machine.crash();
            case 1 -> machine.kill();
            default -> machine.stop();
        }
        boolean _ = leaders.passUntil(() -> !machine.isUp(), STOPS_WITHIN_MILLIS);
        leaders.pass(dice.between(0, 1_500));
    }
}
