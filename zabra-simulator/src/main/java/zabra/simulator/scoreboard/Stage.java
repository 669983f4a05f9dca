package zabra.simulator.scoreboard;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.ZabOptions;
import zabra.peer.ensemble.MemberOptions;
import zabra.simulator.check.Operation;
import zabra.simulator.check.Violation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.machine.Tampering;
import zabra.simulator.machine.Tuning;
import zabra.simulator.search.SmallEnsemble;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Network;
import zabra.storage.Snapshots;
import zabra.storage.TxnLogOptions;

/**
 * A calm ensemble for one incident: three or five voters, sometimes an observer, and a writing
 * client at each server. The seed alone chooses the ensemble and its faults, so that both timings
 * and all versions of the code meet the same incident.
 */
final class Stage {
    private static final String SETUP = "an incident begins on a calm ensemble";
    private static final int TICK_MILLIS = 2_000;
    private static final int SESSION_MILLIS = 30_000;
    private static final long SETUP_MILLIS = 60_000;
    private static final long RECONNECT_MICROS = 50_000;

    /** A gap between writes may be this much longer than the pause of a client. */
    private static final long WRITE_MILLIS = 150;

    private final Dice plan;
    private final SmallEnsemble ensemble;
    private final Meter meter;
    private final long writePauseMillis;
    private final int voterCount;
    private final List<Machine> followers = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private @Nullable Machine firstLeader;

    /**
     * @param trace gets every event; null for nobody
     */
    Stage(long seed, Timing timing, @Nullable Consumer<String> trace) {
        Family family = Family.of(seed);
        Dice dice = new Dice(seed);
        plan = dice.named("plan");
        voterCount = plan.oneIn(3) ? 5 : 3;
        boolean observed = plan.oneIn(4);
        boolean highLimits = plan.oneIn(4);
        boolean tls = plan.oneIn(3);
        ensemble =
                new SmallEnsemble(
                        dice,
                        membership(voterCount, observed),
                        options(timing, highLimits, tls),
                        Tampering.NONE,
                        trace);
        network().needAcknowledgements();
        // The recurring faults last longer, and fewer writes keep them cheap.
        writePauseMillis = family.group() == Group.RECURRING ? 700 : 200;
        meter = new Meter(ensemble.world().time(), writePauseMillis + WRITE_MILLIS);
        ensemble.checks().add(meter);
        story.add(
                words(family)
                        + " ("
                        + voterCount
                        + " voters"
                        + (observed ? ", an observer" : "")
                        + (highLimits ? ", limits of 30" : "")
                        + (tls ? ", TLS" : "")
                        + ")");
    }

    private static Membership membership(int voters, boolean observed) {
        List<Member> members = new ArrayList<>();
        for (int sid = 1; sid <= voters; sid++) {
            members.add(Ensembles.candidate(sid));
        }
        if (observed) {
            members.add(Ensembles.observer(voters + 1));
        }
        return Membership.majority(0, members);
    }

    private static MachineOptions options(Timing timing, boolean highLimits, boolean tls) {
        Tuning usual = Tuning.USUAL;
        Tuning tuning =
                new Tuning(
                        highLimits
                                ? new Tuning.Timers(30, 30, usual.timers().electionWaitMillis())
                                : usual.timers(),
                        new Tuning.Connections(usual.connections().timeoutMillis(), tls, true),
                        usual.transfers(),
                        usual.writes(),
                        usual.votersMin(),
                        usual.live(),
                        false,
                        usual.volumes());
        return new MachineOptions(
                TICK_MILLIS,
                new MachineOptions.Log(
                        new TxnLogOptions(0, 0, true), MachineOptions.WriterLimits.REAL),
                new MachineOptions.Snapshotting(100_000, Snapshots.Compression.NONE),
                3_000,
                new MachineOptions.Window(500, 8L << 20),
                MemberOptions.DEFAULT,
                ZabOptions.COUNTER_MAX,
                MachineOptions.Memory.PLENTY,
                timing.failoverMillis(),
                tuning);
    }

    /** Starts the servers and their clients, and lets them work for a moment. */
    void begin() {
        servers().forEach(Stage::startCalm);
        await(() -> servers().stream().allMatch(Machine::isServing));
        for (Machine server : servers()) {
            ScriptedClient client =
                    ensemble.client("c" + server.sid(), server.name(), SESSION_MILLIS);
            after(server.sid() * writePauseMillis * 1_000 / voterCount, () -> write(client, null));
        }
        pass(plan.between(1_100, 1_300));
        firstLeader = presentLeader().orElseThrow();
        followers.addAll(Ensembles.without(voters(), firstLeader));
        Collections.shuffle(followers, plan);
        meter.begin();
    }

    private static void startCalm(Machine server) {
        server.calm();
        server.start();
    }

    private void write(ScriptedClient client, @Nullable Operation last) {
        boolean ready = client.isConnected() && (last == null || !last.isOpen());
        Operation next = ready ? client.set("/") : last;
        after(
                client.isConnected() ? writePauseMillis * 1_000 : RECONNECT_MICROS,
                () -> write(client, next));
    }

    // ---- the servers

    Dice plan() {
        return plan;
    }

    Meter meter() {
        return meter;
    }

    Network network() {
        return ensemble.world().network();
    }

    List<Machine> servers() {
        return ensemble.machines();
    }

    /** The voters of the first membership. */
    List<Machine> voters() {
        return List.copyOf(servers().subList(0, voterCount));
    }

    /** The leader before the first fault. */
    Machine leader() {
        if (firstLeader == null) {
            throw new IllegalStateException("the incident has not begun");
        }
        return firstLeader;
    }

    Optional<Machine> presentLeader() {
        return servers().stream().filter(Machine::isLeading).findFirst();
    }

    /** The other voters, in a random order. */
    List<Machine> followers() {
        return followers;
    }

    /** The first followers, as many as a quorum can spare. */
    List<Machine> spareVoters() {
        return List.copyOf(followers.subList(0, voterCount / 2));
    }

    /** Starts a server that follows without a vote. */
    Machine startNewServer() {
        Machine added = ensemble.addLearner();
        startCalm(added);
        return added;
    }

    ScriptedClient connect(String name, Machine server, int sessionMillis) {
        ScriptedClient client = ensemble.client(name, server.name(), sessionMillis);
        await(client::isConnected);
        return client;
    }

    /** Adds an idle client with a short session. The client tries all these servers. */
    void addImpatientClient(List<Machine> servers, int sessionMillis) {
        ScriptedClient client =
                new ScriptedClient(
                        "idle" + sessionMillis,
                        ensemble.world(),
                        ensemble.checks(),
                        servers.stream().map(Machine::name).toList(),
                        sessionMillis);
        meter.addImpatient(client.name());
        await(client::isConnected);
    }

    /** Asks for the present members and that server, as a voter. */
    void addVoter(ScriptedClient administrator, Machine added) {
        tell("add", added);
        administrator.addMember(added.self());
    }

    // ---- faults

    void harm(Harm fault, Machine server) {
        tell(words(fault), server);
        meter.harmed(server.name());
        fault.cause(this, server);
    }

    /** The server runs again, and reaches these servers. */
    void revive(Machine server, List<Machine> reached) {
        tell("revive", server);
        reconnect(server, reached);
        server.heal();
        server.start();
    }

    void isolate(Machine server) {
        for (Machine other : Ensembles.without(servers(), server)) {
            network().cut(server.name(), other.name());
            network().cut(other.name(), server.name());
        }
    }

    void reconnect(Machine server, List<Machine> reached) {
        for (Machine other : reached) {
            network().mend(server.name(), other.name());
            network().mend(other.name(), server.name());
        }
    }

    void tell(String what, Machine server) {
        tell(what + (server.equals(firstLeader) ? " leader " : " ") + server.name());
    }

    void tell(String what) {
        story.add(what);
        ensemble.world().trace().line("incident", what);
    }

    String story() {
        return String.join(", ", story);
    }

    static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    // ---- time

    long nowMillis() {
        return ensemble.world().time().nowMillis();
    }

    void after(long micros, Runnable action) {
        ensemble.world().time().after(micros, action);
    }

    void pass(long millis) {
        ensemble.run(millis);
    }

    void passMicros(long micros) {
        boolean[] over = new boolean[1];
        after(micros, () -> over[0] = true);
        await(() -> over[0]);
    }

    /** Runs until the condition holds, but for that time at most. */
    void passUntil(BooleanSupplier condition, long millis) {
        boolean _ = ensemble.runUntil(condition, millis);
    }

    void await(BooleanSupplier condition) {
        if (!ensemble.runUntil(condition, SETUP_MILLIS)) {
            throw new Violation(SETUP, "a step of its script does not end");
        }
    }
}
