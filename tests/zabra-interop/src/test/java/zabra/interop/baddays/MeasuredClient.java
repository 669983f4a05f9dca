package zabra.interop.baddays;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import zabra.interop.ensemble.Ensemble;

/**
 * ZooKeeper's client with a Curator latch. It reads or writes at a steady pace, and counts what it
 * sees.
 */
final class MeasuredClient implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(200);
    private static final AtomicInteger SERIAL = new AtomicInteger();

    private final String path = "/client-" + SERIAL.incrementAndGet();
    private final CuratorFramework curator;
    private final LeaderLatch latch;
    private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::work);

    /** Null for a client that reads. */
    private final byte[] value;

    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger disconnections = new AtomicInteger();
    private final AtomicInteger lostLatches = new AtomicInteger();
    private final AtomicInteger expiredSessions = new AtomicInteger();
    private volatile boolean closed;
    private long lastAnswerNanos;
    private long answeredRequestNanos = System.nanoTime();
    private long longestGapNanos;

    /** Connects to the first of these servers. */
    MeasuredClient(Set<State> states, List<InetSocketAddress> servers, boolean writes) {
        value = writes ? new byte[states.contains(State.LARGE) ? 100_000 : 100] : null;
        Route route = new Route(servers);
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        int sessionMillis = states.contains(State.SHORT) ? 6_000 : 30_000;
        CuratorFrameworkFactory.Builder builder =
                CuratorFrameworkFactory.builder()
                        .connectString(text(servers.getFirst()))
                        .sessionTimeoutMs(sessionMillis)
                        .connectionTimeoutMs(sessionMillis)
                        .ensembleTracker(false)
                        .retryPolicy(new RetryNTimes(100, 100))
                        .zookeeperFactory((hosts, timeout, watcher, readOnly) ->
                                new ZooKeeper(hosts, timeout, watcher, readOnly, route, config));
        if (states.contains(State.LOGIN)) {
            builder.authorization("digest", "app:secret".getBytes(StandardCharsets.UTF_8));
        }
        curator = builder.build();
        curator.getConnectionStateListenable().addListener((_, state) -> count(state));
        latch = new LeaderLatch(curator, path + "/latch");
        latch.addListener(
                new LeaderLatchListener() {
                    @Override
                    public void isLeader() {}

                    @Override
                    public void notLeader() {
                        lostLatches.incrementAndGet();
                    }
                });
        curator.start();
    }

    private static String text(InetSocketAddress server) {
        return server.getHostString() + ":" + server.getPort();
    }

    private void count(ConnectionState state) {
        switch (state) {
            case SUSPENDED -> disconnections.incrementAndGet();
            case LOST -> expiredSessions.incrementAndGet();
            case CONNECTED, RECONNECTED, READ_ONLY -> connections.incrementAndGet();
        }
    }

    /** Creates its znode, and waits until it holds its latch. */
    void prepare() throws Exception {
        curator.create().forPath(path, new byte[100]);
        latch.start();
        if (!latch.await(Ensemble.PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException(path + " does not get its latch");
        }
    }

    /** Creates znodes whose data cannot be compressed. */
    void createRandom(int znodes, int bytes) throws Exception {
        Random random = new Random(0);
        for (int i = 0; i < znodes; i++) {
            byte[] data = new byte[bytes];
            random.nextBytes(data);
            curator.create().forPath(path + "/" + i, data);
        }
    }

    /** Whether its server has answered, and said that this znode exists or does not. */
    boolean finds(String znode, boolean exists) {
        try {
            ZooKeeper session = curator.getZookeeperClient().getZooKeeper();
            return (session.exists(znode, false) != null) == exists;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (Exception e) {
            return false;
        }
    }

    /** Whether it has kept its first connection so far. */
    boolean isUndisturbed() {
        return connections.get() == 1 && disconnections.get() == 0;
    }

    /** Begins to send requests. The first gap counts from now. */
    synchronized void begin() {
        lastAnswerNanos = System.nanoTime();
        thread.start();
    }

    private void work() {
        try {
            while (!closed) {
                request();
                Time.pass(PACE);
            }
        } catch (InterruptedException e) {
            // The client was closed.
        }
    }

    private void request() throws InterruptedException {
        long sent = System.nanoTime();
        try {
            ZooKeeper session = curator.getZookeeperClient().getZooKeeper();
            if (value == null) {
                session.getData(path, false, null);
            } else {
                session.setData(path, value, -1);
            }
            answered(sent);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            // A failed request makes the gap longer.
        }
    }

    private synchronized void answered(long sentNanos) {
        long now = System.nanoTime();
        longestGapNanos = Math.max(longestGapNanos, now - lastAnswerNanos);
        lastAnswerNanos = now;
        answeredRequestNanos = sentNanos;
    }

    /** Whether a request has succeeded that it sent after this value of {@link System#nanoTime}. */
    synchronized boolean hasAnswerSince(long nanos) {
        return answeredRequestNanos - nanos > 0;
    }

    /** Takes its session to this server. The result says whether it has arrived. */
    BooleanSupplier moveTo(InetSocketAddress server) throws Exception {
        int before = connections.get();
        curator.getZookeeperClient().getZooKeeper().updateServerList(text(server));
        return () -> connections.get() > before;
    }

    /** What it has seen so far. A gap that has not ended counts until now. */
    synchronized Outcome.Seen seen() {
        long gap = Math.max(longestGapNanos, System.nanoTime() - lastAnswerNanos);
        return new Outcome.Seen(
                TimeUnit.NANOSECONDS.toMillis(gap),
                disconnections.get(),
                lostLatches.get(),
                expiredSessions.get());
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        curator.close();
    }
}
