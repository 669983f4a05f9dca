package zabra.simulator.client;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Operation;
import zabra.simulator.check.Violation;
import zabra.simulator.check.Watch;
import zabra.simulator.world.Dice;
import zabra.simulator.world.World;

/**
 * A client with a lock, a cache of existing znodes, and a modest rate. It changes some of its
 * znodes, and watches each one again after the event. Whatever other clients do, it must keep its
 * connection, and each of its requests must succeed soon.
 */
public final class InnocentClient {
    public static final String RULE = "an innocent client keeps its connection, watches and reads";

    /** The writes that wait for slow watchers wait for a second at a time. */
    private static final long REPLY_MILLIS_MAX = 5_000;

    private record Asked(Operation operation, long millis) {}

    private final World world;
    private final Checks checks;
    private final Dice dice;
    private final SimulatedClient client;
    private final List<String> cached;
    private final List<Asked> open = new ArrayList<>();

    /** Null until the client has connected. */
    private Link link;

    private int created;

    /**
     * @param znodes the size of its cache
     */
    public InnocentClient(
            String name, World world, Checks checks, String server, int timeoutMillis, int znodes) {
        this.world = world;
        this.checks = checks;
        dice = world.dice().named(name + " requests");
        cached = IntStream.range(0, znodes).mapToObj(i -> Requests.longPath(name, i)).toList();
        client =
                new SimulatedClient(
                        name,
                        world,
                        checks,
                        List.of(server + ":client"),
                        timeoutMillis,
                        0,
                        false,
                        List.of());
        client.dial();
    }

    public long answered() {
        return client.answered();
    }

    /** Whether it has its lock, and watches its whole cache. */
    public boolean isReady() {
        return link != null && client.watches().size() == cached.size();
    }

    /** Checks the rule, and sends the next requests. */
    public void step() {
        if (link == null) {
            link = client.activeLink();
            if (link != null) {
                create("/" + client.name() + "_lock");
            }
            return;
        }
        check();
        if (!open.isEmpty()) {
            return;
        }
        if (created < cached.size()) {
            cached.forEach(this::create);
            created = cached.size();
            return;
        }
        boolean wasReady = isReady();
        for (String path : cached) {
            if (!client.watches().contains(new Watch(Watch.Kind.DATA, path))) {
                ask(Requests.read(OpCode.GET_DATA, path, true));
            }
        }
        ask(Requests.read(OpCode.GET_DATA, dice.pick(cached), dice.nextBoolean()));
        for (int left = wasReady && dice.oneIn(3) ? dice.between(1, 20) : 0; left > 0; left--) {
            ask(Requests.setData(dice.pick(cached), new byte[1], Requests.ANY_VERSION));
        }
    }

    private void create(String path) {
        ask(Requests.create(OpCode.CREATE, path, new byte[1], Acl.OPEN, Script.EPHEMERAL));
    }

    private void ask(Script.Request request) {
        open.add(new Asked(client.ask(request), world.time().nowMillis()));
    }

    private void check() {
        checks.counts().checked(RULE);
        if (link.connection().isClosed()) {
            throw new Violation(RULE, link.connection() + " is closed");
        }
        open.removeIf(asked -> asked.operation.isOk());
        for (Asked asked : open) {
            if (!asked.operation.isOpen()
                    || world.time().nowMillis() - asked.millis > REPLY_MILLIS_MAX) {
                throw new Violation(RULE, asked.operation.toString());
            }
        }
    }

    public void walkAway() {
        client.walkAway();
    }
}
