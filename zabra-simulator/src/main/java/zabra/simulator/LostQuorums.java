package zabra.simulator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import zabra.consensus.zab.handover.DiskLag;
import zabra.consensus.zab.handover.LinkProbes;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Operation;
import zabra.simulator.check.Violation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;
import zabra.simulator.world.World;

/**
 * The last faults of a seed with the fast failover. The random clients have left, and all servers
 * serve. So only these faults can delay a write or end a session, and the bounds can be tight. No
 * bound depends on {@code syncLimit} or {@code initLimit}.
 */
final class LostQuorums {
    static final String WRITES = "a healthy quorum waits for no limit";
    static final String SESSIONS = "a client that keeps trying outlives a lost quorum";
    static final String PROBES = "a loss that the probes call safe stops no writes";

    private static final long FOR_EVER_MICROS = 3_600_000_000L;

    /** The longest silence that a server excuses, and one more failover timeout to act. */
    private static final int TIMEOUTS = DiskLag.HANGING_TIMEOUTS + 1;

    /** For a start, a connection that fails, an election, a synchronization and the client. */
    private static final long WORK_MILLIS = 4_000;

    private static final long CONNECT_MILLIS = 10_000;
    private static final long PROBES_MILLIS = 60_000;
    private static final long STEP_MILLIS = 20;

    private final World world;
    private final Network network;
    private final Dice dice;
    private final Checks checks;
    private final List<Machine> machines;
    private final MachineOptions options;
    private final LongConsumer pass;

    /**
     * @param pass lets that many milliseconds pass
     */
    LostQuorums(
            World world,
            Checks checks,
            List<Machine> machines,
            MachineOptions options,
            LongConsumer pass) {
        this.world = world;
        this.network = world.network();
        this.dice = world.dice().named("lost quorums");
        this.checks = checks;
        this.machines = machines;
        this.options = options;
        this.pass = pass;
    }

    /** Checks one of the rules. Some machines may be down when this returns. */
    void check() {
        Pauses.awaitRest(world.time(), machines, pass, options.limitsMillis());
        switch (dice.between(0, 3)) {
            case 0 -> keepSession();
            case 1 -> trustProbes();
            default -> writeWithAnyQuorum();
        }
    }

    // ---- writes

    /** Harms any servers, and then heals only one quorum. */
    private void writeWithAnyQuorum() {
        List<Machine> quorum = Ensembles.someQuorum(machines, dice);
        Writer writer = new Writer(quorum);
        if (!checks.counts().checkUnless(!writer.prepare(), WRITES)) {
            return;
        }
        List<Machine> victims = new ArrayList<>(machines);
        victims.removeIf(each -> quorum.contains(each) || dice.oneIn(4));
        for (int left = dice.between(1, 3); left > 0; left--) {
            victims.add(dice.between(0, victims.size()), dice.pick(quorum));
        }
        for (Machine victim : victims) {
            harm(victim);
            writer.send();
            pass.accept(dice.pick(List.of(0L, dice.between(1L, 30L), dice.between(30L, 3_000L))));
        }
        for (Machine each : quorum) {
            quorum.forEach(other -> network.mend(each.name(), other.name()));
            each.heal();
            each.start();
        }
        awaitWrite(WRITES, quorum, writer);
    }

    private void harm(Machine machine) {
        switch (dice.between(0, 7)) {
            case 0 -> machine.kill();
            case 1 -> machine.crash();
            case 2, 3 -> machine.pause(FOR_EVER_MICROS);
            case 4 -> isolate(machine);
            case 5 -> machine.hangDisk(FOR_EVER_MICROS);
            case 6 -> swallowConnection(machine);
            default -> {
                machine.kill();
                machine.start();
            }
        }
    }

    private void isolate(Machine machine) {
        for (Machine other : Ensembles.without(machines, machine)) {
            network.cut(machine.name(), other.name());
            network.cut(other.name(), machine.name());
        }
    }

    private void swallowConnection(Machine machine) {
        List<Socket> sockets =
                network.sockets().stream()
                        .filter(each -> each.owner().host().equals(machine.name()))
                        .filter(each -> each.remoteHost().startsWith("s"))
                        .toList();
        // A connection that dies unnoticed during a join still lasts for initLimit.
        if (!sockets.isEmpty()
                && machines.stream().allMatch(each -> !each.isUp() || each.isServing())) {
            dice.pick(sockets).swallow();
        }
    }

    private void awaitWrite(String rule, List<Machine> quorum, Writer writer) {
        world.trace().line("simulation", "checks with " + names(quorum) + ": " + rule);
        long begin = world.time().nowMillis();
        long timeoutMillis = options.failoverMillis();
        // Each server outside the quorum may be elected once, although its disk hangs.
        long rounds = Math.max(1, machines.stream().filter(Machine::hasHangingLog).count());
        writer.forget();
        while (!writer.hasWritten()) {
            for (Machine each : quorum) {
                if (each.tree() != null) {
                    timeoutMillis = Math.max(timeoutMillis, each.member().failoverTimeoutMillis());
                }
            }
            long waited = world.time().nowMillis() - begin;
            if (waited > rounds * TIMEOUTS * timeoutMillis + options.tickMillis() + WORK_MILLIS) {
                // A single such server must leave when the rest of the quorum asks for it.
                if (quorum.stream().filter(each -> awaitsUnknownServer(each, quorum)).count()
                        < Math.min(2, quorum.size())) {
                    throw new Violation(
                            rule, names(quorum) + " took no write for " + waited + " ms");
                }
                checks.counts().excused(rule);
                break;
            }
            writer.send();
            pass.accept(STEP_MILLIS);
        }
        writer.walkAway();
    }

    /**
     * A server that has not served since its start cannot know whether the elected server runs
     * ZooKeeper, which may be silent for initLimit while it prepares its epoch.
     */
    private static boolean awaitsUnknownServer(Machine machine, List<Machine> quorum) {
        long elected = machine.member().view().leader();
        return machine.member().failoverTimeoutMillis() == 0
                && elected >= 0
                && quorum.stream().noneMatch(each -> each.sid() == elected);
    }

    /**
     * One client at each server of a quorum. A server outside that quorum may lead, and need not
     * reach all of them.
     */
    private final class Writer {
        private final Map<ScriptedClient, Operation> lastWrites = new LinkedHashMap<>();
        private final List<ScriptedClient> clients;

        Writer(List<Machine> servers) {
            clients =
                    servers.stream()
                            .map(Machine::name)
                            .map(name ->
                                    new ScriptedClient(
                                            "at-" + name, world, checks, name, sessionMillis()))
                            .toList();
        }

        /** Returns false if a limit of the random clients refuses the sessions. */
        boolean prepare() {
            return liftRestrictions(clients.getFirst())
                    && holdsWithin(
                            CONNECT_MILLIS,
                            () -> clients.stream().allMatch(ScriptedClient::isConnected));
        }

        void send() {
            for (ScriptedClient client : clients) {
                Operation last = lastWrites.get(client);
                if (client.isConnected() && (last == null || !last.isOpen())) {
                    lastWrites.put(client, client.set("/"));
                }
            }
        }

        /** Only a write from now on counts. */
        void forget() {
            lastWrites.clear();
        }

        boolean hasWritten() {
            return lastWrites.values().stream().anyMatch(Operation::isOk);
        }

        void walkAway() {
            clients.forEach(ScriptedClient::walkAway);
        }
    }

    private int sessionMillis() {
        return 20 * options.tickMillis();
    }

    private boolean liftRestrictions(ScriptedClient client) {
        if (!holdsWithin(CONNECT_MILLIS, client::isConnected)) {
            client.walkAway();
            return false;
        }
        List<Operation> lifting = client.liftRestrictions();
        return holdsWithin(PROBES_MILLIS, () -> lifting.stream().noneMatch(Operation::isOpen));
    }

    // ---- sessions

    /** The leader's followers freeze, while a client tries one server after the other. */
    private void keepSession() {
        int timeoutMillis = dice.between(4, 10) * options.tickMillis();
        Machine leader = leader();
        Machine at = dice.oneIn(2) ? leader : dice.pick(machines);
        ScriptedClient client = new ScriptedClient("last", world, checks, at.name(), timeoutMillis);
        // A local session cannot move to another server, and weights can make the leader a quorum.
        boolean excused =
                options.clients().localSessions()
                        || Machine.areQuorum(List.of(leader))
                        || !liftRestrictions(client);
        if (!checks.counts().checkUnless(excused, SESSIONS)) {
            client.walkAway();
            return;
        }
        long session = client.sessionId();
        long lostMillis = dice.between(timeoutMillis / 4, 4 * timeoutMillis);
        Ensembles.without(machines, leader).forEach(each -> each.pause(lostMillis * 1_000));
        long end = world.time().nowMillis() + lostMillis + timeoutMillis;
        for (int next = machines.indexOf(at) + 1; ; next++) {
            long left = end - world.time().nowMillis();
            if (!holdsWithin(left, () -> !client.isConnected()) || client.sessionId() != session) {
                break;
            }
            // ZooKeeper's Java client pauses, and gives each server its share of the timeout.
            client.leave();
            pass.accept(dice.between(0, timeoutMillis / 8));
            client.moveTo(machines.get(next % machines.size()).name(), timeoutMillis);
            boolean _ = holdsWithin(timeoutMillis / machines.size(), client::isConnected);
            if (left < -PROBES_MILLIS) {
                throw new Violation(SESSIONS, "no server takes the client");
            }
        }
        if (client.sessionId() != session) {
            throw new Violation(
                    SESSIONS,
                    "session 0x%x of %d ms has ended, and the quorum was lost for %d ms"
                            .formatted(session, timeoutMillis, lostMillis));
        }
        client.walkAway();
    }

    // ---- probes

    /** New connections fail unnoticed. The probes then say which voter may fail. */
    private void trustProbes() {
        Machine leader = leader();
        Machine lost = dice.oneIn(4) ? dice.pick(machines) : leader;
        Set<Long> voters = leader.member().zab().memberships().current().voters();
        List<Machine> left =
                Ensembles.without(machines, lost).stream()
                        .filter(each -> voters.contains(each.sid()))
                        .toList();
        if (!Machine.areQuorum(left)) {
            return;
        }
        Writer writer = new Writer(left);
        boolean prepared = writer.prepare();
        // Only a fault between two survivors makes the loss unsafe.
        Machine behind = dice.pick(left);
        List<Machine> others = Ensembles.without(left, behind);
        Machine other = others.isEmpty() || dice.between(1, 5) > 2 ? lost : dice.pick(others);
        boolean reversed = dice.oneIn(4);
        hideFault(reversed ? other : behind, reversed ? behind : other);
        if (!checks.counts().checkUnless(!prepared || !probesAllow(leader, left), PROBES)) {
            writer.walkAway();
            return;
        }
        // That survivor falls behind, so that it cannot lead.
        if (behind != leader) {
            behind.pause(FOR_EVER_MICROS);
            network.cut(leader.name(), behind.name());
            writer.send();
            pass.accept(100);
        }
        lost.kill();
        behind.heal();
        if (lost != leader) {
            network.mend(leader.name(), behind.name());
        }
        awaitWrite(PROBES, left, writer);
    }

    private void hideFault(Machine from, Machine to) {
        if (dice.oneIn(3)) {
            network.blockNewConnections(from.name(), Ensembles.anyPort(to, dice));
        } else {
            network.callFromSecondAddress(from.name(), to.name());
        }
    }

    /** Whether each of these voters has reached both ports of each other one. */
    private boolean probesAllow(Machine leader, List<Machine> left) {
        List<Long> sids = left.stream().map(Machine::sid).toList();
        long begin = world.time().nowMillis();
        List<LinkProbes.State> links = ask(leader, 0);
        while (links.stream().anyMatch(link -> link.runsSince().isPresent())) {
            if (world.time().nowMillis() - begin > PROBES_MILLIS) {
                return false;
            }
            pass.accept(200);
            links = ask(leader, Long.MAX_VALUE);
        }
        long proofs =
                links.stream()
                        .filter(each -> sids.contains(each.link().from()))
                        .filter(each -> sids.contains(each.link().to()))
                        .filter(each -> each.result().orElseThrow().problem().isEmpty())
                        .count();
        return proofs == 2L * sids.size() * (sids.size() - 1);
    }

    private List<LinkProbes.State> ask(Machine leader, long recentMillis) {
        CompletableFuture<List<LinkProbes.State>> states = leader.probeLinks(recentMillis);
        boolean _ = holdsWithin(PROBES_MILLIS, states::isDone);
        return states.getNow(List.of());
    }

    private Machine leader() {
        return Nemesis.leaderOr(machines.getFirst(), machines);
    }

    private static List<String> names(List<Machine> some) {
        return some.stream().map(Machine::name).toList();
    }

    private boolean holdsWithin(long millis, BooleanSupplier condition) {
        long deadline = world.time().nowMillis() + millis;
        while (!condition.getAsBoolean() && world.time().nowMillis() < deadline) {
            pass.accept(STEP_MILLIS);
        }
        return condition.getAsBoolean();
    }
}
