package zabra.simulator;

import static org.assertj.core.api.Assertions.fail;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.ensemble.RareBranch;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.machine.Tuning;
import zabra.simulator.search.SmallEnsemble;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Network;
import zabra.simulator.world.World;
import zabra.storage.Snapshots;
import zabra.storage.TxnLogOptions;

/**
 * Simulated voters, usually three, whose faults a test chooses. All rules of the simulator are
 * checked. The seed only varies small things, such as the delays of disks and packets.
 */
class ScriptedEnsemble extends TamperedLinks {
    /** The number of transactions in an epoch. */
    static final int EPOCH_LENGTH = 100;

    static final int FAILOVER_MILLIS = 500;

    static final int TICK_MILLIS = 2_000;
    private static final int TIMEOUT_MILLIS = 60_000;

    private final SmallEnsemble servers;
    private final List<QuorumMessage> sent = new ArrayList<>();
    private final Map<Tampered, List<QuorumMessage>> delayed = new LinkedHashMap<>();
    private BiPredicate<Tampered, QuorumMessage> delays = (_, _) -> false;
    private UnaryOperator<QuorumMessage> rewrite = UnaryOperator.identity();
    private Machine leader;
    private int clients;

    ScriptedEnsemble(long seed) {
        this(seed, MemberOptions.DEFAULT);
    }

    ScriptedEnsemble(long seed, MemberOptions sessions) {
        this(seed, sessions, false);
    }

    ScriptedEnsemble(long seed, MemberOptions sessions, boolean shortOfMemory) {
        this(seed, sessions, shortOfMemory, MachineOptions.WriterLimits.REAL);
    }

    ScriptedEnsemble(
            long seed,
            MemberOptions sessions,
            boolean shortOfMemory,
            MachineOptions.WriterLimits writer) {
        this(seed, 3, sessions, shortOfMemory, writer, FAILOVER_MILLIS);
    }

    static ScriptedEnsemble ofVoters(long seed, int voters) {
        return new ScriptedEnsemble(seed, voters, FAILOVER_MILLIS);
    }

    /**
     * @param failoverMillis 0 switches the fast failover off
     */
    ScriptedEnsemble(long seed, int voters, int failoverMillis) {
        this(
                seed,
                voters,
                MemberOptions.DEFAULT,
                false,
                MachineOptions.WriterLimits.REAL,
                failoverMillis);
    }

    private ScriptedEnsemble(
            long seed,
            int voters,
            MemberOptions sessions,
            boolean shortOfMemory,
            MachineOptions.WriterLimits writer,
            int failoverMillis) {
        // A leader keeps two transactions in memory, so a learner that lags far gets a snapshot.
        MachineOptions options =
                new MachineOptions(
                        TICK_MILLIS,
                        new MachineOptions.Log(new TxnLogOptions(0, 0, true), writer),
                        new MachineOptions.Snapshotting(1_000, Snapshots.Compression.NONE),
                        500,
                        new MachineOptions.Window(2, 0),
                        sessions,
                        EPOCH_LENGTH,
                        shortOfMemory ? MachineOptions.Memory.SHORT : MachineOptions.Memory.PLENTY,
                        failoverMillis,
                        Tuning.USUAL);
        Membership members =
                Membership.majority(
                        0,
                        LongStream.rangeClosed(1, voters).mapToObj(Ensembles::candidate).toList());
        servers = new SmallEnsemble(new Dice(seed), members, options, this, null);
        machines().forEach(this::start);
    }

    /** Restarts all servers, so that they require a login. */
    ScriptedEnsemble requiringLogin() {
        killAll();
        servers.checks().requireLogin();
        machines().forEach(this::start);
        return this;
    }

    /** Ends the rules of the simulator, so that a test may plant a loss. */
    ScriptedEnsemble judgingNothing() {
        servers.checks().judgeNothing();
        return this;
    }

    /** Starts server 4, which follows the leader without a vote. */
    Machine addLearner() {
        Machine added = servers.addLearner();
        start(added);
        serving();
        return added;
    }

    void start(Machine... some) {
        for (Machine machine : some) {
            machine.start();
            // A machine may start with a stale name, which is a fault of its own.
            network().moved(machine.name(), 0);
        }
    }

    List<Machine> machines() {
        return servers.machines();
    }

    World world() {
        return servers.world();
    }

    Network network() {
        return world().network();
    }

    /** The server that sent the last NEWLEADER. */
    Machine leader() {
        await("a leader is elected", () -> leader != null);
        return leader;
    }

    Machine follower(int index) {
        return machines().stream().filter(each -> each != leader()).toList().get(index);
    }

    ScriptedClient connect(Machine server) {
        return connect(server, 20 * TICK_MILLIS);
    }

    ScriptedClient connect(Machine server, int sessionMillis) {
        var client = servers.client("c" + ++clients, server.name(), sessionMillis);
        await("the client connects", client::isConnected);
        return client;
    }

    void move(ScriptedClient client, Machine server, int sessionMillis) {
        client.moveTo(server.name(), sessionMillis);
        await("the client returns", client::isConnected);
    }

    Map<RareBranch, Long> branches() {
        return servers.checks().branches();
    }

    /** The text of a change that makes these servers the voters. */
    static String voters(Machine... members) {
        return Stream.of(members)
                .map(member -> "server." + member.sid() + "=" + Ensembles.candidate(member.sid()))
                .collect(Collectors.joining(","));
    }

    /** Nothing passes between these two. */
    void cut(Machine one, Machine other) {
        network().cut(one.name(), other.name());
        network().cut(other.name(), one.name());
    }

    // ---- time

    /** Runs until all servers that are up serve. */
    ScriptedEnsemble serving() {
        await(
                "all running servers serve",
                () -> machines().stream().filter(Machine::isUp).allMatch(Machine::isServing));
        return this;
    }

    /** Runs until the request has succeeded. */
    Operation complete(Operation operation) {
        await(operation.op() + " succeeds", operation::isOk);
        return operation;
    }

    void run(long millis) {
        servers.run(millis);
    }

    void await(String what, BooleanSupplier condition) {
        if (!servers.runUntil(condition, TIMEOUT_MILLIS)) {
            fail("timed out waiting until " + what);
        }
    }

    // ---- messages

    <T extends QuorumMessage> List<T> sent(Class<T> type) {
        return sent.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Delays the next such message from or to the learner, and all behind it on its link. */
    void delay(Machine learner, Class<? extends QuorumMessage> type) {
        delays =
                delays.or((link, message) ->
                        type.isInstance(message)
                                && link.remoteAddress().startsWith(learner.name()));
    }

    /** The links on which messages are delayed stay so. */
    void delayNoOtherLinks() {
        delays = (_, _) -> false;
    }

    /** Delivers the delayed messages, and delays no more. */
    void release() {
        delays = (_, _) -> false;
        delayed.forEach(Tampered::hear);
        delayed.clear();
    }

    /**
     * Breaks the learner's link on which messages are delayed. They are lost, and no other link is
     * delayed.
     */
    void breakDelayedLink(Machine learner) {
        delays = (_, _) -> false;
        for (Tampered link : List.copyOf(delayed.keySet())) {
            if (link.remoteAddress().startsWith(learner.name())) {
                delayed.remove(link);
                link.breakOff();
            }
        }
    }

    /** Kills all servers. Delayed messages are lost. */
    void killAll() {
        machines().forEach(Machine::kill);
        delayed.clear();
        release();
    }

    @Override
    void sending(Tampered link, QuorumMessage message) {
        sent.add(message);
        if (message instanceof QuorumMessage.NewLeader) {
            // The address of a simulated link has the form learner>leader.
            leader =
                    machines().stream()
                            .filter(each -> link.remoteAddress().contains(each.name() + ":"))
                            .findFirst()
                            .orElseThrow();
        }
        QuorumMessage changed = rewrite.apply(message);
        if (changed != null) {
            link.pass(changed);
        }
    }

    /** Changes all messages from now on. Null loses a message. */
    void rewrite(UnaryOperator<QuorumMessage> change) {
        rewrite = change;
    }

    @Override
    void receiving(Tampered link, List<QuorumMessage> messages) {
        for (QuorumMessage message : messages) {
            if (delayed.containsKey(link) || delays.test(link, message)) {
                delayed.computeIfAbsent(link, _ -> new ArrayList<>()).add(message);
            } else {
                link.hear(List.of(message));
            }
        }
    }
}
