package zabra.simulator.procedure;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import zabra.consensus.quorum.Membership;
import zabra.consensus.quorum.Memberships;
import zabra.consensus.zab.ZabOptions;
import zabra.peer.ensemble.MemberOptions;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.machine.Tampering;
import zabra.simulator.machine.Tuning;
import zabra.simulator.operator.StoredTrees;
import zabra.simulator.search.SmallEnsemble;
import zabra.simulator.world.Dice;
import zabra.simulator.world.VirtualTime;
import zabra.simulator.world.World;
import zabra.storage.SimulatedDisk;
import zabra.storage.Snapshots;
import zabra.storage.TxnLogOptions;

/**
 * Simulated machines with the default timing. Each packet and each sync takes a fixed time, so that
 * luck does not separate the two runs of a procedure.
 */
final class SimulatedDeployment implements Deployment {
    private static final MachineOptions OPTIONS =
            new MachineOptions(
                    2_000,
                    new MachineOptions.Log(
                            new TxnLogOptions(0, 0, true), MachineOptions.WriterLimits.REAL),
                    new MachineOptions.Snapshotting(100_000, Snapshots.Compression.NONE),
                    500,
                    new MachineOptions.Window(500, 8L << 20),
                    MemberOptions.DEFAULT,
                    ZabOptions.COUNTER_MAX,
                    MachineOptions.Memory.PLENTY,
                    500,
                    Tuning.USUAL);

    private static final long STAGING = Procedure.MACHINES + 1;
    private static final int SESSION_MILLIS = 4_000;
    private static final int REPLY_MILLIS = 1_000;

    /** As often as a real server asks whether the other voters run as single servers. */
    private static final long QUESTION_MICROS = 1_000_000;

    private record Volume(SimulatedDisk data, SimulatedDisk log) {
        Volume copy() throws IOException {
            return new Volume(StoredTrees.copy("data", data), StoredTrees.copy("log", log));
        }
    }

    private final SmallEnsemble servers;
    private final VirtualTime time;
    private final long startMicros;
    private final boolean reconfigEnabled;
    private final Map<String, Volume> volumes = new TreeMap<>();

    /** When each starting process will read its files. */
    private final Map<Long, Long> starting = new TreeMap<>();

    /** The machines whose last start was that of a single server. */
    private final Set<Long> single = new TreeSet<>();

    private int clients;

    /**
     * @param sink gets every line of the trace; null for nobody
     */
    SimulatedDeployment(Procedure procedure, Tampering tampering, @Nullable Consumer<String> sink) {
        Membership all = members(LongStream.rangeClosed(1, STAGING).boxed().toList());
        servers = new SmallEnsemble(Dice.fixed(), all, OPTIONS, tampering, sink);
        time = servers.world().time();
        startMicros = procedure.startMillis() * 1_000L;
        reconfigEnabled = procedure.reconfigEnabled();
        // The other rules assume that a quorum keeps its disks.
        servers.checks().judgeNothing();
        askForSingleServers();
    }

    static SimulatedDeployment withZooKeepersRule(
            Procedure procedure, @Nullable Consumer<String> sink) {
        var deployment = new SimulatedDeployment(procedure, new ZooKeepersRule(), sink);
        deployment.servers.machines().forEach(ZooKeepersRule::configure);
        return deployment;
    }

    private static Membership members(List<Long> voters) {
        return Membership.majority(0, voters.stream().map(Ensembles::candidate).toList());
    }

    private Machine machine(long sid) {
        return servers.machines().get((int) sid - 1);
    }

    private void askForSingleServers() {
        time.after(QUESTION_MICROS, this::askForSingleServers);
        Set<Long> withData = new TreeSet<>(single);
        withData.removeIf(sid -> !machine(sid).isServing() || machine(sid).tree().lastZxid() <= 0);
        for (Machine machine : servers.machines()) {
            if (!withData.isEmpty() && state(machine.sid()) == State.IMOK) {
                Set<Long> asked = new TreeSet<>(withData);
                asked.retainAll(machine.member().zab().memberships().current().voters());
                machine.member().singleServers(asked);
            }
        }
    }

    @Override
    public long nowMicros() {
        return time.nowMicros();
    }

    @Override
    public void runUntil(BooleanSupplier condition, long micros) {
        boolean[] late = {micros <= time.nowMicros()};
        if (!late[0]) {
            time.after(micros - time.nowMicros(), () -> late[0] = true);
            boolean _ = servers.runUntil(() -> late[0] || condition.getAsBoolean(), micros);
        }
    }

    /** The clock of this deployment stands still anyway. */
    @Override
    public void whileFrozen(long sid, Runnable wait) {
        wait.run();
    }

    @Override
    public void start(long sid, List<Long> voters) {
        machine(sid).configure(voters.isEmpty() ? null : members(voters), reconfigEnabled);
        single.remove(sid);
        if (voters.isEmpty()) {
            single.add(sid);
        }
        long due = time.nowMicros() + startMicros;
        starting.put(sid, due);
        time.after(
                startMicros,
                () -> {
                    if (starting.remove(sid, due)) {
                        machine(sid).start();
                    }
                });
    }

    @Override
    public void stop(long sid) {
        starting.remove(sid);
        machine(sid).stop();
    }

    @Override
    public void kill(long sid) {
        starting.remove(sid);
        machine(sid).kill();
    }

    @Override
    public void wipe(long sid) {
        machine(sid).loseDisk();
    }

    @Override
    public void copy(long sid, String volume) throws IOException {
        volumes.put(volume, new Volume(machine(sid).disk(), machine(sid).logDisk()).copy());
    }

    @Override
    public void stage(long sid, String volume) throws IOException {
        wipe(STAGING);
        Machine staging = machine(STAGING);
        staging.configure(members(List.of(STAGING)), false);
        World shared = servers.world();
        // Each plan must draw another id.
        World world =
                new World(time, shared.trace(), shared.dice().named(volume), shared.network());
        if (StoredTrees.restore(world, servers.checks(), machine(sid), staging)) {
            staging.start();
            if (!servers.runUntil(staging::isServing, 10 * REPLY_MILLIS)
                    || !connect(STAGING).orElseThrow().create(Step.Stage.WRITE)) {
                throw new IllegalStateException("the restored copy does not serve");
            }
            staging.kill();
            copy(STAGING, volume);
        }
    }

    @Override
    public void mount(long sid, String volume) throws IOException {
        Volume original = volumes.get(volume);
        if (original != null) {
            Volume copy = original.copy();
            machine(sid).replaceFiles(copy.data, copy.log);
        }
    }

    @Override
    public Optional<Client> connect(long sid) {
        ScriptedClient client = servers.client("c" + ++clients, "s" + sid, SESSION_MILLIS);
        if (servers.runUntil(client::isConnected, REPLY_MILLIS)) {
            return Optional.of(new Session(client));
        }
        client.walkAway();
        return Optional.empty();
    }

    private final class Session implements Client {
        private final ScriptedClient client;

        Session(ScriptedClient client) {
            this.client = client;
        }

        @Override
        public boolean create(String path) {
            boolean acknowledged = client.isConnected() && succeeds(client.create(path));
            leave();
            return acknowledged;
        }

        private boolean succeeds(Operation operation) {
            return servers.runUntil(() -> !operation.isOpen(), REPLY_MILLIS) && operation.isOk();
        }

        @Override
        public void reconfigure(List<Long> voters) {
            if (client.isConnected()) {
                Operation _ =
                        client.reconfigure(
                                voters.stream()
                                        .map(sid ->
                                                "server." + sid + "=" + Ensembles.candidate(sid))
                                        .collect(Collectors.joining(",")));
            }
            time.after(REPLY_MILLIS * 1_000L, this::leave);
        }

        @Override
        public void leave() {
            client.walkAway();
        }
    }

    @Override
    public State state(long sid) {
        Machine machine = machine(sid);
        if (machine.tree() != null) {
            return machine.isServing() ? State.SERVING : State.IMOK;
        }
        return machine.isUp() || starting.containsKey(sid) ? State.STARTING : State.DOWN;
    }

    @Override
    public Set<String> writes(long sid) throws IOException {
        return StoredTrees.writes(machine(sid));
    }

    @Override
    public Excuse excuse(long sid) {
        Machine machine = machine(sid);
        if (single.contains(sid)) {
            return new Excuse(List.of(), false, Set.of(), Set.of());
        }
        Memberships known = machine.member().zab().memberships();
        return new Excuse(
                Stream.concat(Stream.of(known.current()), known.proposed().stream())
                        .<Set<Long>>map(Membership::voters)
                        .toList(),
                machine.notices().abstains(),
                machine.notices().awaited(),
                machine.notices().foreign());
    }
}
