package zabra.simulator.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import zabra.client.ClientBuilder;
import zabra.client.ClientException;
import zabra.client.ClientSession;
import zabra.client.Reply;
import zabra.client.SessionState;
import zabra.client.ZabraClient;
import zabra.client.recipes.Counter;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Group;
import zabra.client.recipes.LeaderElection;
import zabra.client.recipes.Lock;
import zabra.client.recipes.ReadWriteLock;
import zabra.client.recipes.Semaphore;
import zabra.client.recipes.TreeCache;
import zabra.protocol.ErrorCode;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.World;

/**
 * One process with one client, which may outlive its sessions. It takes locks, campaigns, counts,
 * writes, and keeps a cache and a group.
 */
final class Application {
    static final String SEMAPHORE = "/app/semaphore";
    static final String LEASES = SEMAPHORE + "/leases";
    static final int PERMITS = 2;
    static final String ELECTION = "/app/leader";
    static final List<String> LOCKS = List.of("/app/lock", "/app/shared", LEASES, ELECTION);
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
    private final boolean recovers;
    private String memberData;
    private Optional<String> leader = Optional.empty();
    private boolean hasConnected;
    private long runsFromMicros;
    private boolean closed;

    Application(World world, Applications all, SimulatedDriver driver, ClientBuilder builder) {
        this.world = world;
        this.all = all;
        process = driver.process();
        dice = world.dice().named(process.name());
        recovers = !dice.oneIn(4);
        memberData = process.name();
        client =
                ClientSession.connect(
                        builder.autoRecover(recovers).listener(this::onState), driver);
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
        new LeaderElection(client, ELECTION).watchLeader(id -> leader = id);
        LOCKS.forEach(lock -> later(() -> contend(lock)));
        later(this::write);
        later(new OwnSubtree(this, client, all.history(), dice, all.counts())::write);
    }

    private void onState(SessionState state, String reason) {
        trace(state + " " + reason);
        hasConnected |= state.isConnected();
        if (recovers && !closed && client.state().isFinal()) {
            throw new Violation("a recovering client outlives its session", toString());
        }
    }

    boolean hasFaults() {
        return all.hasFaults();
    }

    private void trace(String what) {
        world.trace().line(process.name(), what);
    }

    void later(Runnable action) {
        process.after(
                dice.between(0, all.hasFaults() ? 1_000_000L : 50_000L),
                () -> {
                    if (!isOver()) {
                        action.run();
                    }
                });
    }

    /** The action runs as an event of its own, because a future would hide what it throws. */
    <T> void await(String what, CompletableFuture<T> reply, BiConsumer<T, Throwable> action) {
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
        boolean mustWait = recovers && hasConnected && path.equals(ELECTION);
        CompletableFuture<Void> stage =
                reply.thenAccept(grant -> process.after(0, () -> onGranted(path, shared, grant)));
        if (all.hasFaults() && dice.oneIn(4)) {
            // A timeout ends either the request or only its stage.
            CompletableFuture<?> timed = dice.nextBoolean() ? reply : stage;
            process.after(
                    dice.between(0L, dice.oneIn(2) ? 20_000L : 2_000_000L),
                    () -> timed.cancel(false));
        }
        await(
                "acquire " + path,
                stage,
                (_, failure) -> {
                    if (failure == null) {
                        return;
                    }
                    if (mustWait
                            && !closed
                            && failure.getCause() instanceof ClientException refusal
                            && refusal.code() == ErrorCode.SESSIONEXPIRED) {
                        throw new Violation("a candidate outlives its session", toString());
                    }
                    later(() -> contend(path));
                });
    }

    private void onGranted(String path, boolean shared, Grant grant) {
        if (grant.isHeld()) {
            hold(path, shared, grant);
        } else {
            later(() -> contend(path));
        }
    }

    /** Campaigns, and never resigns. */
    void lead() {
        process.after(0, () -> new LeaderElection(client, ELECTION).campaignAsync(name()));
    }

    Optional<String> leader() {
        return leader;
    }

    String memberData() {
        return memberData;
    }

    private Reply<Grant> request(String path, boolean shared) {
        if (path.equals(ELECTION)) {
            return new LeaderElection(client, path).campaignAsync(process.name());
        }
        ReadWriteLock both = new ReadWriteLock(client, path);
        Lock lock =
                switch (LOCKS.indexOf(path)) {
                    case 0 -> new Lock(client, path);
                    case 1 -> shared ? both.readLock() : both.writeLock();
                    default -> new Semaphore(client, SEMAPHORE, PERMITS).permit();
                };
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
        switch (dice.between(0, 6)) {
            case 0, 1 -> await("create", client.create(path, data), (_, _) -> {});
            case 2 -> await("set", client.set(path, data, ZabraClient.ANY_VERSION), (_, _) -> {});
            case 3 -> await("delete", client.delete(path, ZabraClient.ANY_VERSION), (_, _) -> {});
            case 4 -> {
                memberData = name() + " " + data[0];
                require("update", group.update(process.host(), memberData.getBytes(UTF_8)));
            }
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
        if (!cache.isCurrent()) {
            return false;
        }
        Map<String, Long> cached = new TreeMap<>();
        cache.snapshot().forEach((path, znode) -> cached.put(path, znode.stat().mzxid()));
        return cached.equals(zxids) && reportedZxids.equals(zxids);
    }

    List<String> members() {
        if (!group.isCurrent()) {
            return List.of();
        }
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
