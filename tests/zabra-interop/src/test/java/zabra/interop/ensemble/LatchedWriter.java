package zabra.interop.ensemble;

import java.util.Collection;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * A Curator client. It takes part in a latch, creates sequential znodes without waiting, and
 * watches those of all clients.
 */
public final class LatchedWriter implements AutoCloseable {
    public static final String PARENT = "/items";

    private static final int IN_FLIGHT_MAX = 16;

    private final int id;
    private final CuratorFramework curator;
    private final LeaderLatch latch;
    private final Semaphore room = new Semaphore(IN_FLIGHT_MAX);
    private final AtomicInteger disconnects = new AtomicInteger();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Queue<String> problems = new ConcurrentLinkedQueue<>();
    private final AtomicLong events = new AtomicLong();

    /** The sequence number in the last event on this connection; -1 before the first. */
    private final AtomicLong lastEvent = new AtomicLong(-1);

    private final Watcher watcher = this::changed;
    private int sent;

    LatchedWriter(Member server, int sessionMillis) throws Exception {
        this(server.id(), "127.0.0.1:" + server.port(), sessionMillis, new ZKClientConfig());
    }

    public LatchedWriter(int id, String servers, int sessionMillis, ZKClientConfig config)
            throws Exception {
        this.id = id;
        curator =
                CuratorFrameworkFactory.builder()
                        .connectString(servers)
                        .zkClientConfig(config)
                        .ensembleTracker(false)
                        .sessionTimeoutMs(sessionMillis)
                        .connectionTimeoutMs(sessionMillis)
                        .retryPolicy(new RetryForever(100))
                        .build();
        curator.getConnectionStateListenable()
                .addListener((_, state) -> {
                    if (!state.isConnected()) {
                        disconnects.incrementAndGet();
                    }
                });
        curator.start();
        latch = new LeaderLatch(curator, "/latch");
        latch.start();
    }

    /** Waits for a connection, and sets the watch, which a new session lacks. */
    void watch() throws Exception {
        curator.watchers()
                .add()
                .withMode(AddWatchMode.PERSISTENT_RECURSIVE)
                .usingWatcher(watcher)
                .forPath(PARENT);
    }

    private void changed(WatchedEvent event) {
        if (event.getType() != Watcher.Event.EventType.NodeCreated) {
            lastEvent.set(-1);
            return;
        }
        long number = sequence(event.getPath());
        long before = lastEvent.getAndSet(number);
        events.incrementAndGet();
        if (before >= 0 && number != before + 1) {
            problems.add("client " + id + " got event " + number + " after " + before);
        }
    }

    static long sequence(String name) {
        return Long.parseLong(name.substring(name.lastIndexOf('-') + 1));
    }

    /** Sends a few creates, named CLIENT-COUNT-SEQUENCE. None is tried again. */
    public void write() throws Exception {
        for (int i = 0;
                i < 4 && curator.getZookeeperClient().isConnected() && room.tryAcquire();
                i++) {
            curator.getZookeeperClient()
                    .getZooKeeper()
                    .create(
                            PARENT + "/" + id + "-" + ++sent + "-",
                            null,
                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT_SEQUENTIAL,
                            (code, _, _, path) -> {
                                if (code == 0) {
                                    acknowledged.add(path.substring(PARENT.length() + 1));
                                }
                                room.release();
                            },
                            null);
        }
    }

    public boolean holdsLatch() {
        return latch.hasLeadership();
    }

    public long sessionId() throws Exception {
        return curator.getZookeeperClient().getZooKeeper().getSessionId();
    }

    int disconnects() {
        return disconnects.get();
    }

    long events() {
        return events.get();
    }

    public Set<String> acknowledged() {
        return acknowledged;
    }

    Collection<String> problems() {
        return problems;
    }

    @Override
    public void close() {
        curator.close();
    }
}
