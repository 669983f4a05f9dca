package zabra.simulator.operator;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import zabra.protocol.quorum.Exclusion;
import zabra.recovery.Decision;
import zabra.recovery.Plan;
import zabra.recovery.Refusal;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.Warnings;
import zabra.simulator.world.World;

/**
 * The operator follows the advice of the messages, and then all servers must serve. The messages
 * are the refusals of the commands, the warnings of the servers, and the sections of
 * docs/recovery.md that they name. The operator takes a step only if the message's condition holds.
 *
 * <p>This class repeats the texts by hand, so change it when you change a message.
 */
final class Advice {
    private static final String RESTORED = "all servers serve after a restore and its advice";
    private static final String GONE_BACK = "all servers serve after going back and its advice";

    /** The operator reads the logs after this time. */
    private static final long PATIENCE_MILLIS = 15_000;

    private static final long SERVES_WITHIN_MILLIS = 120_000;

    /** More steps than this for each server mean that the advice goes in a circle. */
    private static final int STEPS_MAX = 3;

    private final World world;
    private final RuleCounts counts;
    private final Terminals terminals;
    private final List<Machine> machines;
    private final Leaders leaders;
    private final Writers writers;
    private final Supplier<Archive> anyBackup;

    /** The warnings of each process, the last one first. */
    private final Map<String, List<String>> logs = new LinkedHashMap<>();

    /** The restores during which, or during whose going back, some servers have served. */
    private final Set<Long> interleaved = new TreeSet<>();

    /**
     * The restores from which the operator has gone back on all servers since its last incident.
     */
    private final Set<Long> goneBackOnAll = new TreeSet<>();

    /** Whether empty voters have ever begun a new ensemble. */
    private boolean begunAnew;

    Advice(
            World world,
            RuleCounts counts,
            Terminals terminals,
            Leaders leaders,
            Writers writers,
            Supplier<Archive> anyBackup) {
        this.world = world;
        this.counts = counts;
        this.terminals = terminals;
        this.machines = terminals.all().stream().map(Terminal::machine).toList();
        this.leaders = leaders;
        this.writers = writers;
        this.anyBackup = anyBackup;
        world.trace().follow(this::read);
    }

    private void read(String process, String line) {
        if (line.startsWith(Warnings.EXCLUDES) || line.startsWith(Warnings.REFUSES)) {
            List<String> log = logs.computeIfAbsent(process, _ -> new ArrayList<>());
            log.remove(line);
            log.addFirst(line);
        }
    }

    /** A server starts although the last restore, or its going back, has not run on all servers. */
    void interleave(long restoreZxid) {
        interleaved.add(restoreZxid);
    }

    void beginAnew() {
        begunAnew = true;
    }

    /** The operator does not look whether the servers serve, and meets the next incident. */
    void ignore(Command command) {
        counts.excused(rule(command));
    }

    private static String rule(Command command) {
        return command instanceof Command.Back ? GONE_BACK : RESTORED;
    }

    /**
     * @param wanted the last command that the operator has typed
     */
    void follow(Command wanted) throws IOException {
        counts.checked(rule(wanted));
        goneBackOnAll.clear();
        for (int left = STEPS_MAX * machines.size(); left > 0; left--) {
            machines.forEach(Machine::start);
            if (serveWithin(PATIENCE_MILLIS)) {
                return;
            }
            if (!takeStep(wanted)) {
                // A refused command has stopped its server.
                machines.forEach(Machine::start);
                if (serveWithin(SERVES_WITHIN_MILLIS)) {
                    return;
                } else if (!takeStep(wanted)) {
                    throw stuck(wanted, "no advice helps");
                }
            }
        }
        throw stuck(wanted, "the advice goes in a circle");
    }

    private boolean serveWithin(long millis) {
        long before = writers.acknowledged();
        return leaders.passUntil(
                () ->
                        writers.acknowledged() > before
                                && machines.stream().allMatch(Machine::isServing),
                millis);
    }

    private Violation stuck(Command wanted, String why) {
        List<String> states =
                waiting().stream()
                        .map(each -> each.machine().name() + " " + warnings(each))
                        .toList();
        return new Violation(rule(wanted), why + " after " + wanted + ". Not serving: " + states);
    }

    private List<Terminal> waiting() {
        return terminals.all().stream().filter(each -> !each.machine().isServing()).toList();
    }

    private List<String> warnings(Terminal terminal) {
        Machine machine = terminal.machine();
        return List.copyOf(logs.getOrDefault(machine.name() + "#" + machine.starts(), List.of()));
    }

    /** Returns whether the step has changed the files of a server. */
    private boolean takeStep(Command wanted) throws IOException {
        for (Terminal terminal : waiting()) {
            for (String warning : warnings(terminal)) {
                int sid = Integer.parseInt(warning.substring(warning.lastIndexOf(' ') + 1));
                Terminal named = terminals.all().get(sid - 1);
                world.trace()
                        .line(
                                "operator",
                                "reads that " + terminal.machine().name() + " " + warning);
                if (warning.startsWith(Warnings.EXCLUDES)
                        ? onExcluded(terminal, named, wanted)
                        : onRefused(terminal, named, wanted)) {
                    return true;
                }
            }
        }
        return onNoQuorum(wanted);
    }

    // ---- the warnings of the servers

    /** "Stop server 2, and run the same zabra restore there." */
    private boolean onExcluded(Terminal server, Terminal excluded, Command wanted)
            throws IOException {
        Command command = server.lastCommand().orElseThrow();
        if (command instanceof Command.Back
                && !command.equals(wanted)
                && excluded.machine().isServing()) {
            // "If a quorum serves the tree that you want."
            return moveFilesAway(server);
        }
        // "If this server's restore was a mistake, go back here."
        if (!(command instanceof Command.Back) && !command.equals(wanted) && goBackAlone(server)) {
            return true;
        }
        // "If this server had already joined the restored servers."
        if (command instanceof Command.Exact && hadJoinedRestored(server, command)) {
            return giveUp(server);
        }
        if (runLate(excluded, command)) {
            return true;
        }
        // "Server 2 has already gone back." The manual names three causes for this release.
        boolean servedBetween =
                command instanceof Command.Back back
                        && interleaved.contains(back.zxid())
                        && (back.ofExact() || excluded.hasServedSinceCommand());
        boolean waitedBefore =
                command instanceof Command.Back
                        && server.data().exclusion().flatMap(Exclusion::earlier).isPresent();
        return (servedBetween || waitedBefore || begunAnew) && giveUp(server);
    }

    /** Whether the command has replaced a tree that others began to serve after that command. */
    private boolean hadJoinedRestored(Terminal server, Command command) throws IOException {
        long replaced = server.data().exclusion().orElseThrow().after().epoch();
        for (Terminal other : terminals.all()) {
            if (other.lastCommand().equals(Optional.of(command))
                    && other.hasServedSinceCommand()
                    && other.data().exclusion().orElseThrow().after().epoch() < replaced) {
                return true;
            }
        }
        return false;
    }

    /** "Leader 1 lacks data that this server has." */
    private boolean onRefused(Terminal server, Terminal leader, Command wanted) throws IOException {
        long lastZxid = server.data().lastZxid();
        if (server.data().mark().filter(mark -> mark.isLast(lastZxid)).isPresent()) {
            // "Decide which tree you want."
            Command own = server.lastCommand().orElseThrow();
            return (own.equals(wanted) && restoreAgain(server, own)) || goBackAlone(server);
        }
        Optional<Command> others = leader.lastCommand();
        if (others.isPresent() && runLate(server, others.get())) {
            return true;
        }
        // "If this server has already run that command."
        return giveUp(server);
    }

    private boolean goBackAlone(Terminal server) throws IOException {
        boolean ofExact = server.lastCommand().orElseThrow() instanceof Command.Exact;
        return run(
                server,
                new Command.Back(server.data().mark().orElseThrow().zxid(), ofExact, false));
    }

    /** "Let this server copy the leader's tree. If no quorum serves, go on with all servers." */
    private boolean giveUp(Terminal server) throws IOException {
        return machines.stream().anyMatch(Machine::isLeading)
                ? moveFilesAway(server)
                : restoreOneServer();
    }

    private boolean moveFilesAway(Terminal server) throws IOException {
        terminals.stop(server.machine());
        world.trace().line("operator", "moves the files of " + server.machine().name() + " away");
        server.loseDisk();
        return true;
    }

    /** "It does not vote: it has no data or no log, or waits after a restore." */
    private boolean onNoQuorum(Command wanted) throws IOException {
        List<Machine> withData = new ArrayList<>();
        for (Terminal terminal : terminals.all()) {
            if (terminal.data().hasSnapshot()) {
                withData.add(terminal.machine());
            }
        }
        if (Machine.areFirstQuorum(withData)) {
            return false;
        }
        // "Run this on all other servers."
        for (Terminal terminal : terminals.all()) {
            if (runLate(terminal, wanted)) {
                return true;
            }
        }
        return restoreOneServer();
    }

    /** "The quorum is lost for good", or "All disks are lost" if no server has data. */
    private boolean restoreOneServer() throws IOException {
        world.trace().line("operator", "restores the tree of one server");
        terminals.stopAll();
        List<Archive> survivors = new ArrayList<>();
        for (Terminal terminal : terminals.all()) {
            terminal.backup().ifPresent(survivors::add);
        }
        return restoreNewest(survivors.isEmpty() ? List.of(anyBackup.get()) : survivors);
    }

    // ---- the refusals of the commands

    /** The operator repeats no restore that it knows to have run. Going back says what it finds. */
    private boolean runLate(Terminal terminal, Command command) throws IOException {
        boolean hasRun = terminal.lastCommand().equals(Optional.of(command));
        return (!hasRun || command instanceof Command.Back) && run(terminal, command);
    }

    private boolean run(Terminal terminal, Command command) throws IOException {
        Decision decision = terminals.type(terminal, command);
        return switch (decision) {
            case Plan _ -> true;
            // "Let --plan print the command", and "make a new plan here".
            case Refusal.EpochTooLow _, Refusal.PlanOutOfDate _ -> restoreAgain(terminal, command);
            case Refusal.NoWayBack(long zxid, _, boolean isMember) ->
                    isMember
                            && (canQuorumGoBack(zxid)
                                    ? goBackOnAll((Command.Back) command)
                                    : restoreSavedCopy());
            case Refusal.RestoreTooOld _ -> restoreSavedCopy();
            // "Start it as it is", or no advice.
            case Refusal.NotRestored _,
                    Refusal.OtherRestore _,
                    Refusal.AlreadyBack _,
                    Refusal.OtherTree _,
                    Refusal.EmptySource _,
                    Refusal.EpochTooHigh _ ->
                    false;
        };
    }

    /** "Otherwise stop all servers, and go back on the others." */
    private boolean goBackOnAll(Command.Back command) throws IOException {
        if (!goneBackOnAll.add(command.zxid())) {
            // The server has since copied a tree from servers that had all gone back.
            return false;
        }
        terminals.stopAll();
        for (Terminal terminal : terminals.shuffled()) {
            if (terminals.type(terminal, command) instanceof Refusal.NoWayBack) {
                terminals.type(terminal, command.withReplace());
            }
        }
        return true;
    }

    private boolean canQuorumGoBack(long zxid) throws IOException {
        List<Machine> able = new ArrayList<>();
        for (Terminal terminal : terminals.all()) {
            if (terminal.hasDataFromBefore(zxid)) {
                able.add(terminal.machine());
            }
        }
        return Machine.areFirstQuorum(able);
    }

    // ---- a new plan

    private boolean restoreAgain(Terminal first, Command command) throws IOException {
        return switch (command) {
            case Command.Exact(Archive archive) -> restore(first, archive, archive.lastZxid());
            case Command.NewEpoch(Archive archive, long moment, _, _) ->
                    restore(first, archive, moment);
            case Command.Back _, Command.Rescue _ -> false;
        };
    }

    private boolean restoreSavedCopy() throws IOException {
        world.trace().line("operator", "restores a saved copy");
        List<Archive> copies = new ArrayList<>();
        for (Terminal terminal : terminals.all()) {
            terminal.lastWayBack().ifPresent(copies::add);
        }
        return restoreNewest(copies);
    }

    private boolean restoreNewest(List<Archive> sources) throws IOException {
        Optional<Archive> newest =
                sources.stream().max(Comparator.comparingLong(Archive::lastZxid));
        return newest.isPresent()
                && restore(terminals.all().getFirst(), newest.get(), newest.get().lastZxid());
    }

    /** "Run the plan", without a mistake. */
    private boolean restore(Terminal first, Archive archive, long moment) throws IOException {
        terminals.stopAll();
        Command.NewEpoch command = terminals.plan(first, archive, moment).orElseThrow();
        for (Terminal terminal : terminals.shuffled()) {
            if (terminals.type(terminal, command) instanceof Refusal.PlanOutOfDate) {
                // "Make a new plan here."
                return terminal != first && restore(terminal, archive, moment);
            }
        }
        leaders.expect(Writers.in(archive.treeAt(moment)));
        return true;
    }
}
