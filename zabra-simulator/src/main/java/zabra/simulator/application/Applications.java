package zabra.simulator.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import zabra.client.ClientBuilder;
import zabra.client.ZabraClient;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Paths;
import zabra.simulator.check.History;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.check.Znode;
import zabra.simulator.world.Dice;
import zabra.simulator.world.World;

/**
 * Runs an application on each of a few hosts. It pauses, kills, closes and isolates them, and
 * starts a new one when one has ended.
 */
public final class Applications {
    private static final long SETTLES_WITHIN_MILLIS = 120_000;

    private final RuleCounts counts;

    private final World world;
    private final History history;
    private final List<String> servers;
    private final int tickMillis;
    private final Dice dice;
    private final List<String> hosts;
    private final Map<String, Application> current = new TreeMap<>();
    private final List<Application> started = new ArrayList<>();
    private final Holders holders;
    private final Additions additions;
    private boolean faults = true;
    private boolean restarts = true;
    private long completed;

    public Applications(
            World world, History history, List<String> servers, int tickMillis, RuleCounts counts) {
        this.counts = counts;
        this.world = world;
        this.history = history;
        this.servers = servers;
        this.tickMillis = tickMillis;
        dice = world.dice().named("applications");
        hosts = List.of("a1", "a2", "a3", "a4").subList(0, dice.between(2, 4));
        holders = new Holders(history, counts);
        additions = new Additions(counts);
    }

    public List<String> hosts() {
        return hosts;
    }

    /** How many futures have completed. */
    public long completed() {
        return completed;
    }

    void onCompleted() {
        completed++;
    }

    boolean hasFaults() {
        return faults;
    }

    RuleCounts counts() {
        return counts;
    }

    History history() {
        return history;
    }

    Holders holders() {
        return holders;
    }

    Additions additions() {
        return additions;
    }

    public void start() {
        restartEnded();
        strike();
    }

    private void restartEnded() {
        if (!restarts) {
            return;
        }
        for (String host : hosts) {
            if (!current.containsKey(host) || current.get(host).isOver()) {
                ClientBuilder builder =
                        ZabraClient.to(String.join(",", servers))
                                .sessionTimeout(
                                        Duration.ofMillis(
                                                (long) tickMillis
                                                        * dice.pick(List.of(2, 3, 5, 10, 20))))
                                .readOnly(dice.oneIn(4));
                if (dice.oneIn(4)) {
                    builder.requestTimeout(Duration.ofMillis(dice.between(1_000, 3_000)));
                }
                started.add(
                        new Application(
                                world,
                                this,
                                new SimulatedDriver(world, host + "#" + started.size(), host),
                                builder));
                current.put(host, started.getLast());
            }
        }
        world.time().after(300_000, this::restartEnded);
    }

    private void strike() {
        if (!faults) {
            return;
        }
        String host = dice.pick(hosts);
        long micros = dice.between(0L, 6_000L * tickMillis);
        switch (dice.between(0, 15)) {
            case 0 -> current.get(host).crash();
            case 1 -> current.get(host).close();
            case 2, 3, 4 -> current.get(host).pause(micros);
            case 5, 6 -> servers.forEach(server -> cut(host, server, micros));
            case 7, 8, 9 -> servers.forEach(server -> cut(server, host, micros));
            default -> cut(dice.pick(servers), host, micros);
        }
        world.time().after(dice.between(0L, 3_000_000L), this::strike);
    }

    private void cut(String from, String to, long micros) {
        world.network().cut(from, to);
        world.time().after(micros, () -> world.network().mend(from, to));
    }

    /** Checks the rules that must hold at every moment. */
    public void check() {
        holders.check();
    }

    /** Ends the faults, and checks that everything comes to rest. */
    public void finish(LongConsumer runFor) {
        faults = false;
        // The write of a limit may still be on its way when the faults end.
        await(
                "every application gets every lock",
                runFor,
                () -> hasLimit() || all(Application::hasWonEveryLock));
        if (hasLimit()) {
            // A limit may allow fewer requests than the renewals of the locks need.
            return;
        }

        await("no future stays open", runFor, this::areFuturesDone);
        await(
                "no ticket stays behind",
                runFor,
                () ->
                        Application.LOCKS.stream().allMatch(this::isEmpty)
                                && isEmpty(Application.SEMAPHORE + "/locks"));
        await("caches converge", runFor, () -> all(each -> each.caches(storedZxids())));
        await(
                "groups converge",
                runFor,
                () ->
                        all(each ->
                                each.members()
                                        .equals(
                                                current.values().stream()
                                                        .map(Application::memberData)
                                                        .toList())));
        await("leader watches converge", runFor, () -> all(each -> each.leader().isEmpty()));
        current.values().forEach(Application::lead);
        await("leader watches converge", runFor, this::doAllSeeTheLeader);
        additions.check(history.model().at(Application.COUNTER, history.last()).data());
        restarts = false;
        current.values().forEach(Application::leaveGroup);
        await("members leave", runFor, () -> isEmpty(Application.GROUP));
        current.values().forEach(Application::close);
        runFor.accept(1);
        await("no future stays open", runFor, this::areFuturesDone);
    }

    private boolean doAllSeeTheLeader() {
        Optional<String> leader =
                history.model().children(Application.ELECTION, history.last()).stream()
                        .map(name ->
                                history.model()
                                        .at(
                                                Paths.child(Application.ELECTION, name),
                                                history.last()))
                        .min(Comparator.comparingLong(znode -> znode.stat().czxid()))
                        .map(znode -> new String(znode.data().toByteArray(), UTF_8));
        return leader.isPresent() && all(each -> each.leader().equals(leader));
    }

    private boolean hasLimit() {
        return history.model().at(LimitText.PATH, history.last()).exists();
    }

    private boolean areFuturesDone() {
        return started.stream().noneMatch(Application::hasOpenFutures);
    }

    private boolean isEmpty(String path) {
        return history.model().children(path, history.last()).isEmpty();
    }

    private boolean all(Predicate<Application> condition) {
        return current.values().stream().allMatch(condition);
    }

    private Map<String, Long> storedZxids() {
        Map<String, Long> zxids = new TreeMap<>();
        for (String path : Application.DATA) {
            Znode znode = history.model().at(path, history.last());
            if (znode.exists()) {
                zxids.put(path, znode.stat().mzxid());
            }
        }
        return zxids;
    }

    private void await(String rule, LongConsumer runFor, BooleanSupplier condition) {
        counts.checked(rule);
        long deadline = world.time().nowMillis() + SETTLES_WITHIN_MILLIS;
        while (!condition.getAsBoolean()) {
            if (world.time().nowMillis() > deadline) {
                throw new Violation(
                        rule,
                        started.stream()
                                .filter(each -> !each.isOver() || each.hasOpenFutures())
                                .toList()
                                .toString());
            }
            runFor.accept(100);
        }
    }
}
