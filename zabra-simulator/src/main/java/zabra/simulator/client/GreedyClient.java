package zabra.simulator.client;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Operation;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Dice;
import zabra.simulator.world.World;

/**
 * A client that takes all memory that it can get, and goes on after each refusal. After a
 * disconnection it returns to its session, and restores its watches.
 */
public final class GreedyClient {
    public static final String ENDS = "a client that no server can serve loses its session";
    public static final String STAYS = "only watches on missing znodes cost a connection";

    /** The client picks its servers at random, and the first refusal of each renews its session. */
    private static final long SEARCH_MILLIS = 15_000;

    private static final int REQUESTS_MAX = 20;
    private static final int DATA_BYTES = 8 << 10;

    /** What the client makes grow. */
    public enum Kind {
        /** Watches on znodes that never come. */
        LEAK,
        /** Persistent watches on znodes that it deletes afterwards. */
        PERSISTENT_LEAK,
        /** Ever more znodes, each with a watch. */
        CACHE,
        /** Large znodes. */
        CREATOR,
        /** Events that it does not read. */
        SLOW_WATCHER,
        /** Long replies that it does not read. */
        SLOW_READER
    }

    private final World world;
    private final Checks checks;
    private final Dice dice;
    private final Kind kind;
    private final SimulatedClient client;
    private final long unservedMillisMax;
    private final List<Operation> open = new ArrayList<>();

    /** The connection of the last requests; null before the first. */
    private Link link;

    private long sessionId;
    private long servedMillis;
    private int paths;

    public GreedyClient(
            String name, World world, Checks checks, List<String> servers, int tickMillis) {
        this.world = world;
        this.checks = checks;
        dice = world.dice().named(name + " requests");
        kind = dice.pick(List.of(Kind.values()));
        int timeoutMillis = tickMillis * dice.between(4, 8);
        unservedMillisMax = 2L * timeoutMillis + 4L * tickMillis + SEARCH_MILLIS;
        List<String> addresses = servers.stream().map(server -> server + ":client").toList();
        client =
                new SimulatedClient(
                        name,
                        world,
                        checks,
                        dice.nextBoolean() ? addresses : List.of(dice.pick(addresses)),
                        timeoutMillis,
                        0,
                        false,
                        List.of());
        world.trace().line(name, "is greedy: " + kind);
        client.dial();
    }

    public long answered() {
        return client.answered();
    }

    /** Checks the rules, and sends the next requests. */
    public void step() {
        check();
        boolean refused =
                open.stream().anyMatch(each -> each.error() == ErrorCode.SYSTEMERROR.code());
        open.removeIf(operation -> !operation.isOpen());
        if (client.isConnected() && open.isEmpty()) {
            link = client.activeLink();
            for (int left = refused ? 1 : dice.between(1, REQUESTS_MAX); left > 0; left--) {
                askForMore(Requests.longPath(client.name(), paths++));
            }
        }
    }

    private void askForMore(String path) {
        String own = "/" + client.name();
        switch (kind) {
            case LEAK -> ask(Requests.read(OpCode.EXISTS, path, true));
            case PERSISTENT_LEAK -> {
                create(path, 0);
                ask(Requests.withNumber(OpCode.ADD_WATCH, path, paths % 2));
                ask(Script.delete(path));
            }
            case CACHE -> {
                create(path, 0);
                ask(Requests.read(OpCode.GET_DATA, path, true));
            }
            case CREATOR -> create(own + "_" + paths, DATA_BYTES);
            case SLOW_WATCHER -> {
                ask(Requests.withNumber(OpCode.ADD_WATCH, "/", 1));
                stopReading();
            }
            case SLOW_READER -> {
                create(own, 8 * DATA_BYTES);
                ask(Requests.read(OpCode.GET_DATA, own, false));
                stopReading();
            }
        }
    }

    private void create(String path, int bytes) {
        ask(Requests.create(OpCode.CREATE, path, new byte[bytes], Acl.OPEN, Script.EPHEMERAL));
    }

    private void ask(Script.Request request) {
        open.add(client.ask(request));
    }

    private void stopReading() {
        link.stopReading(dice.between(100_000L, 5_000_000L));
    }

    private void check() {
        long now = world.time().nowMillis();
        if (client.sessionId() != sessionId
                || open.stream().anyMatch(each -> each.isOk() || each.error() != 0)) {
            sessionId = client.sessionId();
            servedMillis = now;
        }
        switch (kind) {
            case LEAK, PERSISTENT_LEAK -> {
                checks.counts().checked(ENDS);
                if (sessionId != 0 && now - servedMillis > unservedMillisMax) {
                    throw new Violation(
                            ENDS,
                            "%s has its session, and no reply for %d ms"
                                    .formatted(client.name(), now - servedMillis));
                }
            }
            case CACHE, CREATOR -> {
                checks.counts().checked(STAYS);
                if (link != null && link.connection().isClosed()) {
                    throw new Violation(STAYS, link.connection() + " is closed");
                }
            }
            case SLOW_WATCHER, SLOW_READER -> {}
        }
    }

    public void walkAway() {
        client.walkAway();
    }
}
