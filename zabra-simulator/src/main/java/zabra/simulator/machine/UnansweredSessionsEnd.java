package zabra.simulator.machine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.simulator.check.Check;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Connection;
import zabra.simulator.check.Ledger;
import zabra.simulator.check.RuleCounts;
import zabra.simulator.check.Violation;
import zabra.simulator.world.World;

/**
 * A session whose client gets no answer ends after two timeouts and a few ticks in which the quorum
 * works, whatever else recurs. That time begins again with each election and each move. It also
 * begins again when a server takes a request of the session, because a limit can delay a request
 * until its client has left. And it begins again when the client's last server goes on after a
 * pause, because that server only then reports the client's last sign of life.
 *
 * <p>The quorum works while it confirms a healthy leader, and that leader has room to propose. The
 * first tick after a fault does not count, because a leader that stood still skips it.
 *
 * <p>The time does not count while a ZooKeeper serves. Its reports cannot say that a client got no
 * answer, so each attempt to connect there renews the session.
 */
public final class UnansweredSessionsEnd implements Check {
    public static final String RULE = "a session whose client gets no answer ends";

    private static final long LOOK_MILLIS = 250;

    /** The leader rounds both timeouts up to a tick, and looks only once in a tick. */
    private static final long TICKS = 4;

    /** For the commit of the end. */
    private static final long COMMIT_MILLIS = 1_000;

    private static final class Life {
        /** Null until a simulated client uses the session. The Java client tells no check. */
        Connection last;

        /** The longest timeout that a server may have for the session. */
        int timeoutMillis;

        /** How many requests of the session the running servers had taken at the last count. */
        long requestsTaken;

        /** Whether the server of the last connection has been healthy since the last use. */
        boolean isReported;

        long workedMillis;
    }

    private final World world;
    private final RuleCounts counts;
    private final List<Machine> machines;

    /** The open sessions of the history. */
    private final Map<Long, Life> lives = new TreeMap<>();

    private long confirmedMillis;
    private long workingSinceMillis;

    private UnansweredSessionsEnd(World world, RuleCounts counts, List<Machine> machines) {
        this.world = world;
        this.counts = counts;
        this.machines = machines;
    }

    /** Checks the rule from now on. The list of machines may still grow. */
    public static void watch(World world, Checks checks, List<Machine> machines) {
        var rule = new UnansweredSessionsEnd(world, checks.counts(), machines);
        checks.add(rule);
        rule.lookLater(checks);
    }

    @Override
    public void delivered(long zxid, LoggedTxn txn) {
        if (txn.txn() instanceof Txn.CreateSession(int timeoutMillis)) {
            Life life = lives.computeIfAbsent(txn.sessionId(), _ -> new Life());
            life.timeoutMillis = Math.max(life.timeoutMillis, timeoutMillis);
            life.workedMillis = 0;
        } else if (txn.txn() instanceof Txn.CloseSession) {
            Life life = lives.remove(txn.sessionId());
            if (life != null && life.workedMillis > 0) {
                counts.checked(RULE);
            }
        }
    }

    @Override
    public void connecting(Connection connection) {
        use(connection);
    }

    @Override
    public void connected(Connection connection) {
        use(connection);
    }

    /** A local session may have become a global one on this connection. */
    @Override
    public void heard(Connection connection, long zxid) {
        use(connection);
    }

    private void use(Connection connection) {
        Life life = connection.session() == null ? null : lives.get(connection.session().id());
        if (life != null) {
            life.last = connection;
            life.isReported = false;
            life.timeoutMillis = Math.max(life.timeoutMillis, connection.timeoutMillis());
            life.workedMillis = 0;
        }
    }

    @Override
    public void started(String server) {
        if (machines.size() == 1) {
            lives.values().forEach(life -> life.workedMillis = 0);
        }
    }

    @Override
    public void serving(Ledger ledger, boolean leads, long epoch) {
        // A learner that joins repeats the touches of its clients.
        for (Life life : lives.values()) {
            if (leads
                    || (life.last != null
                            && life.last.server().equals(ledger.server())
                            && life.workedMillis <= life.timeoutMillis)) {
                life.workedMillis = 0;
            }
        }
    }

    private void lookLater(Checks checks) {
        world.time()
                .after(
                        LOOK_MILLIS * 1_000,
                        () -> {
                            if (checks.has(this)) {
                                look();
                                lookLater(checks);
                            }
                        });
    }

    private void look() {
        long now = world.time().nowMillis();
        int tickMillis = machines.getFirst().options().tickMillis();
        Optional<Machine> leader = workingLeader();
        if (leader.isEmpty()) {
            workingSinceMillis = now + LOOK_MILLIS;
        } else if (machines.stream()
                .anyMatch(each -> each.oldZooKeeper().isPresent() && each.isServing())) {
            lives.values().forEach(life -> life.workedMillis = 0);
        } else if (now - LOOK_MILLIS >= workingSinceMillis + tickMillis) {
            lives.forEach((id, life) -> count(id, life, leader.get(), tickMillis));
        }
    }

    private Optional<Machine> workingLeader() {
        List<Machine> healthy = machines.stream().filter(Machine::isHealthy).toList();
        Optional<Machine> leader =
                healthy.stream()
                        .filter(each -> machines.size() == 1 ? each.isServing() : each.isLeading())
                        .findFirst();
        long before = confirmedMillis;
        confirmedMillis = leader.map(Machine::confirmedMillis).orElse(before);
        boolean isConfirmed = confirmedMillis != before || confirmedMillis == Long.MAX_VALUE;
        return leader.filter(found ->
                isConfirmed
                        && found.hadRoomToProposeFor(LOOK_MILLIS * 1_000)
                        && !world.network().isSlow()
                        && Machine.areQuorum(
                                healthy.stream()
                                        .filter(each -> each.isServing() && reaches(each, found))
                                        .toList()));
    }

    /** TCP may repeat a packet long after a cut has ended. */
    private boolean reaches(Machine server, Machine leader) {
        return !world.network().wasCut(server.name(), leader.name(), LOOK_MILLIS * 1_000);
    }

    private boolean isHealthy(String server) {
        return machines.stream().anyMatch(each -> each.name().equals(server) && each.isHealthy());
    }

    private void count(long id, Life life, Machine leader, int tickMillis) {
        if (life.last == null || !life.last.isClosed()) {
            return;
        }
        if (!life.isReported && isHealthy(life.last.server())) {
            life.isReported = true;
            life.workedMillis = life.workedMillis <= life.timeoutMillis ? 0 : life.workedMillis;
        }
        long taken = machines.stream().mapToLong(machine -> machine.requestsTaken(id)).sum();
        life.workedMillis = taken > life.requestsTaken ? 0 : life.workedMillis + LOOK_MILLIS;
        life.requestsTaken = taken;
        if (life.workedMillis > 2L * life.timeoutMillis + TICKS * tickMillis + COMMIT_MILLIS) {
            throw new Violation(
                    RULE,
                    "session 0x%x of %d ms lives after %d ms in which the quorum of %s has worked"
                            .formatted(id, life.timeoutMillis, life.workedMillis, leader.name()));
        }
    }
}
