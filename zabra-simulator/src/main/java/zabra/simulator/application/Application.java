package zabra.simulator.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import zabra.client.ClientBuilder;
import zabra.client.ClientSession;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.recipes.Counter;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Group;
import zabra.client.recipes.LeaderElection;
import zabra.client.recipes.Lock;
import zabra.client.recipes.ReadWriteLock;
import zabra.client.recipes.TreeCache;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.World;

/**
 * One process with one session. It takes locks, campaigns, counts, writes, and keeps a cache and a
 * group.
 */
final class Application {
    static final List<String> LOCKS = List.of("/app/lock", "/app/shared", "/app/leader");
    static final String GROUP = "/app/group";
    static final String COUNTER = "/app/counter";
    static final List<String> DATA =
            List.of("/cached", "/cached/a", "/cached/b", "/cached/a/x", "/cached/a/y");

    /** After a pause, the callbacks that were due run within this time. */
    private static final long WAKING_MICROS = 150_000;

    private final World world;
    private final Applications all;
    private final Incarnation process;
    private final Dice dice;
    private final ZabraClient client;
    private final TreeCache cache;
    private final Group group;
    private final Counter counter;
    private final Map<String, Long> reportedZxids = new TreeMap<>();
    private final Set<String> wonAfterFaults = new TreeSet<>();
    private final List<String> open = new ArrayList<>();
    private long runsFromMicros;
    private boolean closed;

    Application(World world, Applications all, SimulatedDriver driver, ClientBuilder builder) {
        this.world = world;
        this.all = all;
        process = driver.process();
        dice = world.dice().named(process.name());
        client =
                ClientSession.connect(
                        builder.listener((state, reason) -> trace(state + " " + reason)), driver);
        cache =
                TreeCache.start(
                        client,
                        DATA.getFirst(),
                        (path, _, after) ->
                                reportedZxids.compute(
                                        path,
                                        (_, _) -> after == null ? null : after.stat().mzxid()));
        group = Group.start(client, GROUP);
        counter = new Counter(client, COUNTER);
        require("load", cache.loaded());
        require("members", group.loaded());
        require("join", group.join(process.host(), process.name().getBytes(UTF_8)));
        LOCKS.forEach(lock -> later(() -> contend(lock)));
        later(this::write);
    }

    private void trace(String what) {
        world.trace().line(process.name(), what);
    }

    private void later(Runnable action) {
        process.after(
                dice.between(0, all.hasFaults() ? 1_000_000L : 50_000L),
                () -> {
                    if (!isOver()) {
                        action.run();
                    }
                });
    }

    /** The action runs as an event of its own, because a future would hide what it throws. */
    private <T> void await(String what, Reply<T> reply, BiConsumer<T, Throwable> action) {
        open.add(what);
        reply.whenComplete((value, failure) ->
                process.after(
                        0,
                        () -> {
                            open.remove(what);
                            all.onCompleted();
                            action.accept(value, failure);
                        }));
    }

    private void require(String what, Reply<Void> reply) {
        await(
                what,
                reply,
                (_, failure) -> {
                    if (failure != null) {
                        trace(failure.toString());
                        close();
                    }
                });
    }

    private void contend(String path) {
        boolean shared = path.equals(LOCKS.get(1)) && dice.nextBoolean();
        Reply<Grant> reply = request(path, shared);
        if (all.hasFaults() && dice.oneIn(8)) {
            process.after(
                    dice.between(0L, dice.oneIn(2) ? 20_000L : 2_000_000L),
                    () -> reply.cancel(false));
        }
        await(
                "acquire " + path,
                reply,
                (grant, _) -> {
                    if (grant != null && grant.isHeld()) {
                        hold(path, shared, grant);
                    } else {
                        later(() -> contend(path));
                    }
                });
    }

    private Reply<Grant> request(String path, boolean shared) {
        if (path.equals(LOCKS.getLast())) {
            return new LeaderElection(client, path).campaignAsync(process.name());
        }
        ReadWriteLock both = new ReadWriteLock(client, path);
        Lock lock =
                path.equals(LOCKS.getFirst())
                        ? new Lock(client, path)
                        : shared ? both.readLock() : both.writeLock();
        return dice.oneIn(4)
                ? lock.acquireAsync(Duration.ofMillis(dice.between(0, 2_000)))
                : lock.acquireAsync();
    }

    private void hold(String path, boolean shared, Grant grant) {
        trace("holds " + grant.guard().path());
        all.holders().add(this, shared, grant);
        grant.onLost(reason -> {
            trace("has lost " + path + ": " + reason);
            all.holders().remove(grant);
        });
        if (!all.hasFaults()) {
            wonAfterFaults.add(path);
        }
        long microsMax = all.hasFaults() && dice.oneIn(2) ? 6_000_000 : 50_000;
        process.after(
                dice.between(0, microsMax),
                () -> {
                    trace("releases " + path);
                    all.holders().remove(grant);
                    require("release " + path, grant.release());
                    if (!wonAfterFaults.contains(path)) {
                        later(() -> contend(path));
                    }
                });
    }

    private void write() {
        if (!all.hasFaults()) {
            return;
        }
        String path = dice.pick(DATA);
        byte[] data = {(byte) dice.nextInt()};
        switch (dice.between(0, 5)) {
            case 0, 1 -> await("create", client.create(path, data), (_, _) -> {});
            case 2 -> await("set", client.set(path, data, ZabraClient.ANY_VERSION), (_, _) -> {});
            case 3 -> await("delete", client.delete(path, ZabraClient.ANY_VERSION), (_, _) -> {});
            default -> {
                all.additions().onStarted();
                await("add", counter.add(1), all.additions()::onResult);
            }
        }
        later(this::write);
    }

    void pause(long micros) {
        trace("pauses for " + micros + " µs");
        runsFromMicros =
                Math.max(runsFromMicros, world.time().nowMicros() + micros + WAKING_MICROS);
        process.pause(micros);
    }

    void crash() {
        trace("crashes");
        process.end();
        world.network().ended(process, dice.nextBoolean());
        open.clear();
    }

    void close() {
        closed = true;
        process.after(0, () -> await("close", client.closeAsync(), (_, _) -> {}));
    }

    void leaveGroup() {
        process.after(0, group::close);
    }

    boolean isOver() {
        return closed || !process.isAlive() || client.state().isFinal();
    }

    boolean isRunning() {
        return process.isAlive() && world.time().nowMicros() >= runsFromMicros;
    }

    boolean hasWonEveryLock() {
        return wonAfterFaults.size() == LOCKS.size();
    }

    boolean hasOpenFutures() {
        return !open.isEmpty();
    }

    /** Whether the cache, and what its listener was told, have these znodes and zxids. */
    boolean caches(Map<String, Long> zxids) {
        Map<String, Long> cached = new TreeMap<>();
        cache.snapshot().forEach((path, znode) -> cached.put(path, znode.stat().mzxid()));
        return cached.equals(zxids) && reportedZxids.equals(zxids);
    }

    List<String> members() {
        return group.members().values().stream().map(data -> new String(data, UTF_8)).toList();
    }

    String name() {
        return process.name();
    }

    @Override
    public String toString() {
        return name() + " " + client.state() + " " + open;
    }
}
