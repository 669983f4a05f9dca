package zabra.interop.ensemble;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;

/** Two Curator clients of which one leads: never both, and neither ever loses its session. */
final class LatchPair implements AutoCloseable {
    private static final String LATCH = "/curator-latch";
    private static final int SESSION_MILLIS = 40_000;
    private static final int CONNECTION_MILLIS = 15_000;
    private static final long PAUSE_NANOS = 1_000_000;

    private final CuratorFramework one;
    private final CuratorFramework two;
    private final AtomicInteger leading = new AtomicInteger();
    private final AtomicLong terms = new AtomicLong();
    private final AtomicInteger lostSessions = new AtomicInteger();
    private volatile boolean stopped;

    LatchPair(String connectString) {
        one = client(connectString);
        two = client(connectString);
    }

    private CuratorFramework client(String connectString) {
        CuratorFramework client =
                CuratorFrameworkFactory.newClient(
                        connectString, SESSION_MILLIS, CONNECTION_MILLIS, new RetryNTimes(50, 100));
        client.getConnectionStateListenable()
                .addListener((_, state) -> {
                    if (state == ConnectionState.LOST) {
                        lostSessions.incrementAndGet();
                    }
                });
        client.start();
        return client;
    }

    /** What the two of them do until they are stopped. */
    List<Callable<Void>> tasks() {
        return List.of(() -> lead(one), () -> lead(two));
    }

    private Void lead(CuratorFramework client) throws Exception {
        try (LeaderLatch latch = new LeaderLatch(client, LATCH)) {
            latch.start();
            while (!stopped) {
                if (latch.hasLeadership()) {
                    int now = leading.incrementAndGet();
                    boolean still = latch.hasLeadership();
                    leading.decrementAndGet();
                    if (now > 1 && still) {
                        throw new AssertionError("two lead at the same time");
                    }
                    terms.incrementAndGet();
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
        return null;
    }

    /** How often one of them found that it leads. */
    long terms() {
        return terms.get();
    }

    int lostSessions() {
        return lostSessions.get();
    }

    void stop() {
        stopped = true;
    }

    @Override
    public void close() {
        stop();
        one.close();
        two.close();
    }
}
