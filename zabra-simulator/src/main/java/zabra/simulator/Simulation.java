package zabra.simulator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.simulator.application.Applications;
import zabra.simulator.application.CanaryProcess;
import zabra.simulator.application.SimulatedCanary;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Violation;
import zabra.simulator.client.SimulatedClient;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.machine.UnansweredSessionsEnd;
import zabra.simulator.machine.WritesGoOn;
import zabra.simulator.operator.Operator;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Network;
import zabra.simulator.world.Trace;
import zabra.simulator.world.VirtualTime;
import zabra.simulator.world.World;
import zabra.storage.StoredHistory;
import zabra.tree.DataTree;

/**
 * One run: servers and clients, faults for a while, then none; all in the calling thread, all from
 * one seed.
 */
public final class Simulation {
    /** Within this time after the last fault clients are served again, and a write goes through. */
    private static final long SERVES_WITHIN_MILLIS = 60_000;

    /** Within this time after the last request all servers have the same state. */
    private static final long SETTLES_WITHIN_MILLIS = 60_000;

    /** A trial lasts at most two seconds, and the leader looks at it once a second. */
    private static final long TRIAL_ENDS_WITHIN_MILLIS = 5_000;

    /** More events than any run has: something turns without end. */
    private static final long STEPS_MAX = 20_000_000;

    private static final String AGREE = "healed servers agree";

    private static final List<Integer> SIZES = List.of(1, 3, 3, 3, 4, 5, 5, 6);

    private static final List<List<String>> LINEARIZABLE =
            List.of(List.of(), List.of("/tree"), List.of("/tree/a", "/members"), List.of("/"));

    private final SimulationOptions options;
    private final MachineOptions machineOptions;
    private final boolean changes;
    private final VirtualTime time = new VirtualTime();
    private final Trace trace;
    private final Checks checks;
    private final List<Machine> machines = new ArrayList<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final Nemesis nemesis;
    private final DiskLoss diskLoss;
    private final RecurringStalls stalls;

    /** Null unless these are the only faults of the seed. */
    private final Pauses pauses;

    /** Null for a single server, and if changes of the members or the settings harm clients. */
    private final HarmlessFaults harmless;

    /** Null unless the options ask for recipes. */
    private final Applications applications;

    /** Null unless the options ask for one. */
    private final Operator operator;

    /** Null unless the options ask for it. */
    private SimulatedCanary canary;

    /** Null unless the seed has greedy clients instead of faults. */
    private final Greed greed;

    /** Replies to the clients of the operator, or of {@link #greed}. */
    private long answeredToOthers;

    /** Null for a single server, and without the fast failover. */
    private final RecoveryTimes recoveryTimes;

    /** Null in the same cases. */
    private final LostQuorums lostQuorums;

    public Simulation(SimulationOptions options) {
        this.options = options;
        Dice dice = new Dice(options.seed());
        trace = new Trace(time, options.trace());
        Dice shape = dice.named("shape");
        World world = new World(time, trace, dice, network(dice.named("network"), shape));
        boolean greedy = Greed.isChosen(options);
        MachineOptions wanted = drawMachines(shape, greedy);
        int servers = options.servers() == 0 ? shape.pick(SIZES) : options.servers();
        Membership membership = servers == 1 ? null : Ensembles.draw(servers, shape);
        if (membership != null) {
            trace.line("simulation", membership.text().replace('\n', ' '));
        }
        changes =
                membership != null
                        && shape.oneIn(4)
                        && !(greedy || options.damagesFiles())
                        && !(options.hasOperator() || options.runsCanary());
        int spare = changes ? shape.between(1, 3) : 0;
        List<Integer> sids = IntStream.rangeClosed(1, servers + spare).boxed().toList();
        List<String> names = sids.stream().map(sid -> "s" + sid).toList();
        List<Member> candidates =
                changes ? sids.stream().map(Ensembles::candidate).toList() : List.of();
        // In some seeds, this server has no fast failover, and may join like ZooKeeper.
        int slow = greedy ? Integer.MAX_VALUE : dice.named("older").between(1, 8 * servers);
        boolean fast = servers > 1 && wanted.failoverMillis() > 0 && slow > names.size();
        machineOptions = wanted.withTiming(fast);
        checks = checks(dice, membership, names, fast);
        for (int sid : sids) {
            Membership known =
                    sid <= servers
                            ? membership
                            : Ensembles.with(membership, candidates.get(sid - 1));
            var place = new MachineOptions.Place(sid, known, changes);
            MachineOptions own = sid == slow ? machineOptions.withoutFailover() : machineOptions;
            machines.add(new Machine(place, world, own, checks, options.tampering()));
        }
        addZooKeeperInSomeSeeds(dice, slow);
        slowReadsInSomeSeeds(dice.named("files"));
        pauses =
                Pauses.areChosen(options, machineOptions) && !changes
                        ? new Pauses(world, checks, machines, machineOptions)
                        : null;
        harmless = harmless(world, machineOptions, fast);
        greed = greedy ? new Greed(world, checks, machines, machineOptions, this::runFor) : null;
        if (greed == null) {
            addClients(world, shape, names, candidates, machineOptions.tickMillis());
        }
        applications = options.runsRecipes() ? applications(world, names, machineOptions) : null;
        operator = options.hasOperator() ? operator(world) : null;
        if (operator == null && canary == null) {
            WritesGoOn.watch(world, checks, machines);
            UnansweredSessionsEnd.watch(world, checks, machines);
        }
        List<String> clientNames = clientNames();
        nemesis = new Nemesis(world, dice, machines, clientNames);
        Dice loss = dice.named("loss");
        Nemesis afterLoss = new Nemesis(world, loss, machines, clientNames);
        diskLoss = new DiskLoss(loss, checks, machines, clients, afterLoss);
        stalls = new RecurringStalls(world, checks, machines, machineOptions);
        recoveryTimes =
                fast
                        ? new RecoveryTimes(
                                world, checks.counts(), machines, machineOptions, this::runFor)
                        : null;
        lostQuorums =
                fast
                        ? new LostQuorums(world, checks, machines, machineOptions, this::runFor)
                        : null;
    }

    private MachineOptions drawMachines(Dice shape, boolean greedy) {
        MachineOptions drawn = options.tampering().options(MachineOptions.draw(shape));
        if (greedy) {
            return drawn.forGreed();
        }
        return options.usesLibrary() ? drawn.withEphemerals() : drawn;
    }

    private Applications applications(World world, List<String> servers, MachineOptions drawn) {
        return new Applications(
                world, checks.history(), servers, drawn.tickMillis(), checks.counts());
    }

    private HarmlessFaults harmless(World world, MachineOptions drawn, boolean leases) {
        return machines.size() > 1 && !changes && drawn.keepsClients()
                ? new HarmlessFaults(world, checks, machines, drawn, leases, this::runFor)
                : null;
    }

    private Operator operator(World world) {
        Dice dice = world.dice().named("days");
        return new Operator(
                world,
                checks,
                machines,
                () -> {
                    Nemesis faults =
                            new Nemesis(world, new Dice(dice.nextLong()), machines, List.of("w"));
                    faults.start();
                    return faults::stop;
                });
    }

    private Checks checks(Dice dice, Membership membership, List<String> names, boolean leases) {
        Checks made = new Checks(membership, names, leases, dice.named("reads").pick(LINEARIZABLE));
        if (dice.named("login").oneIn(4) && !options.usesLibrary()) {
            made.requireLogin();
        }
        if (options.runsCanary()) {
            made.judgeNothing();
        }
        return made;
    }

    private void addZooKeeperInSomeSeeds(Dice dice, int slow) {
        if (dice.named("id").oneIn(3)) {
            machines.forEach(Machine::writeNoId);
        }
        if (slow <= machines.size() && dice.named("zookeeper").oneIn(2)) {
            machines.get(slow - 1).joinLikeOldZooKeeper();
        }
    }

    private void slowReadsInSomeSeeds(Dice dice) {
        if (dice.oneIn(3)) {
            long nanosPerByte = dice.between(100L, 10_000L);
            machines.forEach(machine -> machine.slowReads(nanosPerByte));
        }
    }

    private void addClients(
            World world,
            Dice shape,
            List<String> servers,
            List<Member> candidates,
            int tickMillis) {
        if (options.runsCanary()) {
            canary = new SimulatedCanary(world, servers, tickMillis, checks.counts());
            return;
        }
        List<String> addresses = servers.stream().map(name -> name + ":client").toList();
        int count = options.runsRecipes() ? 1 : shape.between(1, 6);
        for (int i = 1; i <= count; i++) {
            int ticks = shape.oneIn(3) ? (pauses == null ? 2 : 20) : shape.between(2, 20);
            clients.add(
                    new SimulatedClient(
                            "c" + i,
                            world,
                            checks,
                            addresses,
                            ticks * tickMillis,
                            options.runsRecipes() ? 400_000L : shape.between(2_000L, 400_000L),
                            shape.oneIn(2),
                            candidates));
        }
    }

    private List<String> clientNames() {
        List<String> names =
                new ArrayList<>(applications == null ? List.of() : applications.hosts());
        clients.forEach(client -> names.add(client.name()));
        if (canary != null) {
            names.add(CanaryProcess.HOST);
        }
        return names;
    }

    private Network network(Dice dice, Dice shape) {
        long fastest = shape.between(20L, 500L);
        Network network =
                new Network(time, dice, trace, fastest, fastest + shape.between(50L, 5_000L));
        if (shape.named("acknowledgements").oneIn(2)) {
            network.needAcknowledgements();
        }
        return network;
    }

    List<Machine> machines() {
        return machines;
    }

    /** Whether the clients of this seed change the members. */
    boolean changesMembers() {
        return changes;
    }

    /** Runs to the end, or to the first rule that is broken. */
    public Outcome run() {
        Violation violation = null;
        try {
            live();
        } catch (Violation broken) {
            violation = broken;
            trace.line("simulation", "BROKEN " + broken.getMessage());
        }
        return new Outcome(
                options,
                violation,
                trace.hash(),
                time.steps(),
                time.nowMillis(),
                checks.history().size(),
                clients.stream().mapToLong(SimulatedClient::answered).sum()
                        + answeredToOthers
                        + (canary == null ? 0 : canary.answered())
                        + (applications == null ? 0 : applications.completed()),
                machines.stream().mapToLong(Machine::starts).sum(),
                new Outcome.Coverage(checks.branches().keySet(), checks.counts()),
                trace.tail());
    }

    private void live() {
        if (operator != null) {
            answeredToOthers = operator.run();
            return;
        }
        machines.forEach(Machine::start);
        if (greed != null) {
            answeredToOthers = greed.run(options.faultyMillis());
            settle("not after the greedy clients have gone");
            return;
        }
        clients.forEach(client -> client.start(machineOptions.tuning().volumes().valueBytesMax()));
        if (pauses == null) {
            nemesis.start();
        } else {
            pauses.run(options.faultyMillis(), this::runFor);
        }
        if (applications != null) {
            applications.start();
        }
        if (canary != null) {
            canary.start();
            runUntil(options.faultyMillis());
            nemesis.stop();
            canary.finish(this::runFor);
            return;
        }
        if (options.losesDisks() && machines.size() > 1) {
            diskLoss.run(nemesis, options.faultyMillis(), this::runFor);
            return;
        }
        damageFiles();
        runUntil(options.faultyMillis());
        trace.line("simulation", "heals");
        nemesis.stop();
        if (applications != null) {
            clients.forEach(SimulatedClient::walkAway);
            applications.finish(this::runFor);
            return;
        }

        awaitWrites("healed servers serve");
        trace.line("simulation", "serves");
        if (!options.tampering().neverHeals() && pauses == null) {
            Dice dice = new Dice(options.seed()).named("lasting");
            if (harmless != null) {
                harmless.run();
            }
            LastingFault.run(dice, machines, this::awaitWrites);
        }
        clients.forEach(SimulatedClient::dieOrKnock);
        if (!options.tampering().neverHeals()) {
            stalls.runUntil(() -> !checks.history().model().hasOpenSessions(), this::runFor);
        }

        settle("not all sessions end, or states differ");
        if (checks.hasRulesOnTrial()) {
            // A client may have begun the trial just before it left.
            runFor(TRIAL_ENDS_WITHIN_MILLIS);
            settle("not after a trial of access rules");
        }
        machines.forEach(machine -> checks.settled(machine.name(), machine.tree()));
        Map<String, StoredHistory> files = new LinkedHashMap<>();
        machines.forEach(machine -> files.put(machine.name(), machine.storedHistory()));
        checks.searchLogs(files);
        trace.line("simulation", "is settled");
        restartAll();
    }

    private void damageFiles() {
        Dice dice = new Dice(options.seed()).named("damage");
        boolean mayLoseDirectories = machines.size() > 1 && !changes && pauses == null;
        if (options.damagesFiles() || (mayLoseDirectories && dice.oneIn(8))) {
            new FileDamage(dice, machines, !options.damagesFiles())
                    .run(options.faultyMillis(), this::runUntil);
        }
    }

    private void awaitWrites(String rule) {
        checks.counts().checked(rule);
        long served = time.nowMillis() + SERVES_WITHIN_MILLIS;
        List<Long> before = clients.stream().map(SimulatedClient::acknowledged).toList();
        while (!haveAllWritten(before)) {
            runFor(100);
            if (time.nowMillis() > served) {
                throw new Violation(rule, "no write for every client: " + clients());
            }
        }
    }

    private boolean haveAllWritten(List<Long> before) {
        for (int i = 0; i < clients.size(); i++) {
            if (clients.get(i).acknowledged() <= before.get(i)) {
                return false;
            }
        }
        return true;
    }

    private String clients() {
        List<String> states = new ArrayList<>();
        clients.forEach(client ->
                states.add(
                        client.name()
                                + (client.isConnected() ? " connected " : " lost ")
                                + client.acknowledged()));
        return String.join(", ", states);
    }

    /** Every session has ended, with its ephemerals, and all servers are in one state. */
    private boolean isSettled() {
        DataTree first = machines.getFirst().tree();
        for (Machine machine : machines) {
            DataTree tree = machine.tree();
            if (tree == null
                    || !machine.isServing()
                    || !tree.sessions().isEmpty()
                    || tree.ephemeralCount() != 0
                    || tree.lastZxid() != checks.history().last()
                    || tree.digest() != first.digest()) {
                return false;
            }
        }
        return true;
    }

    /** What was settled is what comes back from the disks. */
    private void restartAll() {
        if (pauses != null) {
            pauses.end();
        }
        machines.forEach(Machine::calm);
        machines.forEach(Machine::crash);
        machines.forEach(Machine::start);
        if (recoveryTimes != null && !options.tampering().neverHeals()) {
            recoveryTimes.check();
        }
        settle("not after a last restart");
        if (lostQuorums != null && !options.tampering().neverHeals()) {
            lostQuorums.check();
        }
    }

    private void settle(String failure) {
        checks.counts().checked(AGREE);
        long deadline = time.nowMillis() + SETTLES_WITHIN_MILLIS + machineOptions.limitsMillis();
        while (!isSettled()) {
            runFor(100);
            if (time.nowMillis() > deadline) {
                throw new Violation(AGREE, failure);
            }
        }
    }

    private void runFor(long millis) {
        runUntil(time.nowMillis() + millis);
    }

    private void runUntil(long millis) {
        while (time.nowMillis() < millis) {
            if (!time.step()) {
                throw new Violation("servers live", "nothing is left to happen");
            }
            if (applications != null) {
                applications.check();
            }
            if (time.steps() > STEPS_MAX) {
                throw new Violation("work ends", "more than " + STEPS_MAX + " events");
            }
        }
    }
}
