package zabra.interop.ensemble;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;

/** ZooKeeper's Java client, which writes every 5 ms and measures its longest pause. */
@SuppressWarnings("try") // ZooKeeper.close throws InterruptedException.
final class TimedWriter implements Callable<Void> {
    private static final int SESSION_MILLIS = 30_000;
    private static final long PAUSE_NANOS = 5_000_000;

    private final AtomicInteger disconnects = new AtomicInteger();
    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicLong gapNanos = new AtomicLong();
    private final ZooKeeper client;
    private volatile boolean stopped;

    /** Connects to {@code first}, and knows all servers. */
    TimedWriter(Ensemble ensemble, Member first) throws IOException {
        List<InetSocketAddress> all =
                ensemble.ports().stream()
                        .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                        .toList();
        HostProvider hosts = new StaticHostProvider(all);
        // The client's own list is a shuffled ring. Turn it until the wanted server is next.
        int port = 0;
        while (port != first.port()) {
            port = hosts.next(0).getPort();
        }
        for (int i = 1; i < all.size(); i++) {
            hosts.next(0);
        }
        client =
                new ZooKeeper(
                        ensemble.connectString(), SESSION_MILLIS, this::changed, false, hosts);
    }

    private void changed(WatchedEvent event) {
        if (event.getState() == Watcher.Event.KeeperState.Disconnected) {
            disconnects.incrementAndGet();
        }
    }

    @Override
    public Void call() throws InterruptedException, KeeperException {
        try (client) {
            long last = System.nanoTime();
            while (!stopped) {
                LockSupport.parkNanos(PAUSE_NANOS);
                try {
                    client.setData("/", new byte[100], -1);
                } catch (KeeperException.ConnectionLossException e) {
                    continue;
                }
                long now = System.nanoTime();
                gapNanos.accumulateAndGet(now - last, Math::max);
                last = now;
                writes.incrementAndGet();
            }
        }
        return null;
    }

    /** The measurement begins. */
    void reset() {
        gapNanos.set(0);
        disconnects.set(0);
    }

    int writes() {
        return writes.get();
    }

    long gapMillis() {
        return gapNanos.get() / 1_000_000;
    }

    int disconnects() {
        return disconnects.get();
    }

    void stop() {
        stopped = true;
    }
}
