package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/**
 * Three servers, each with a Curator client that writes and competes for one latch. The clients
 * have the shortest session timeout that the servers allow, which is two ticks.
 */
@SuppressWarnings("try") // ZooKeeper.close throws InterruptedException.
abstract class LatchedEnsemble {
    static final long PAUSE_NANOS = 20_000_000;
    private static final int WRITES_BETWEEN = 100;

    /**
     * A server keeps its clients through an election for one tick. With ticks of this length, a
     * busy machine disconnects no client.
     */
    static final int LONG_TICK_MILLIS = 6_000;

    @TempDir Path directory;
    final Map<Member, LatchedWriter> clients = new LinkedHashMap<>();

    private int sessionMillis;

    /** The options of servers that have the default {@code failover.timeoutMs}. */
    static ServerOptions withTicks(int tickMillis) {
        return ServerOptions.defaults()
                .with("tickTime", Integer.toString(tickMillis))
                .with("initLimit", "10")
                .with("syncLimit", "5");
    }

    Ensemble start(ServerOptions options) {
        sessionMillis = 2 * Integer.parseInt(options.config().get("tickTime"));
        return Ensemble.startDirect(directory, Ensemble.all(ServerKind.ZABRA, 3), options);
    }

    /** For a test that expects the same leader throughout: a busy machine causes no election. */
    static ServerOptions withSteadyLeader() {
        return withTicks(5 * LONG_TICK_MILLIS).with("failover.timeoutMs", "15000");
    }

    void connectClients(Ensemble ensemble) throws Exception {
        try (ZooKeeper reader = reader(ensemble)) {
            reader.create(
                    LatchedWriter.PARENT, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        for (Member member : ensemble.members()) {
            clients.put(member, new LatchedWriter(member, sessionMillis));
        }
    }

    private static ZooKeeper reader(Ensemble ensemble) throws IOException {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty("jute.maxbuffer", Integer.toString(64 << 20));
        return new ZooKeeper("127.0.0.1:" + ensemble.leader().port(), 30_000, _ -> {}, config);
    }

    /** If the failed server's client held the latch, this waits until its session has expired. */
    void awaitWritesAndLatch(Collection<LatchedWriter> some) throws Exception {
        Map<LatchedWriter, Integer> goals = new HashMap<>();
        some.forEach(client -> goals.put(client, client.acknowledged().size() + WRITES_BETWEEN));
        long deadline = System.nanoTime() + Ensemble.PATIENCE.toNanos();
        BooleanSupplier isWriting =
                () -> some.stream().anyMatch(one -> one.acknowledged().size() < goals.get(one));
        while (isWriting.getAsBoolean() || some.stream().noneMatch(LatchedWriter::holdsLatch)) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("no writes, or nobody holds the latch");
            }
            if (isWriting.getAsBoolean()) {
                work();
            } else {
                assertOneHolderAtMost();
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private void assertOneHolderAtMost() {
        assertThat(clients.values()).filteredOn(LatchedWriter::holdsLatch).hasSizeLessThan(2);
    }

    void work() throws Exception {
        assertOneHolderAtMost();
        for (LatchedWriter client : clients.values()) {
            client.write();
        }
    }

    /**
     * Each acknowledged create exists, and the creates of a client were applied once and in order.
     */
    int checkWrites(Ensemble ensemble) throws Exception {
        Set<String> missing = new HashSet<>();
        clients.values().forEach(client -> missing.addAll(client.acknowledged()));
        int acknowledged = missing.size();
        try (ZooKeeper reader = reader(ensemble)) {
            List<String> names = new ArrayList<>(reader.getChildren(LatchedWriter.PARENT, false));
            names.sort(Comparator.comparingLong(LatchedWriter::sequence));
            Map<String, Integer> last = new HashMap<>();
            for (String name : names) {
                String[] parts = name.split("-", -1);
                int count = Integer.parseInt(parts[1]);
                assertThat(count).as(name).isGreaterThan(last.getOrDefault(parts[0], 0));
                last.put(parts[0], count);
                missing.remove(name);
            }
        }
        assertThat(missing).isEmpty();
        return acknowledged;
    }
}
