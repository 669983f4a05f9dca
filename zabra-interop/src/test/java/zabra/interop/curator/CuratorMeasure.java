package zabra.interop.curator;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;

/**
 * Measures servers through Curator, for bench/compare. That runs this file as a program, so it may
 * use no other class of the project.
 */
final class CuratorMeasure {
    private static final int CONTENDERS = 4;
    private static final long LOCK_NANOS = 1_000_000_000;
    private static final int PARENTS = 100;
    private static final int CHILDREN = 999;

    private final String servers;

    private CuratorMeasure(String servers) {
        this.servers = servers;
    }

    /** The argument is a connect string. Prints one JSON object. */
    public static void main(String[] arguments) throws Exception {
        CuratorMeasure measure = new CuratorMeasure(arguments[0]);
        double handovers = median(8, 5, measure::handoversPerSecond);
        measure.createTree();
        double millis = median(2, 3, measure::loadMillis);
        System.out.printf(
                Locale.ROOT, "{\"handovers\": %.1f, \"cacheMillis\": %.1f}%n", handovers, millis);
    }

    private static double median(int warmUps, int runs, Callable<Double> run) throws Exception {
        List<Double> values = new ArrayList<>();
        for (int i = 0; i < warmUps + runs; i++) {
            values.add(run.call());
        }
        return values.stream().skip(warmUps).sorted().toList().get(runs / 2);
    }

    private CuratorFramework connect() throws InterruptedException {
        CuratorFramework client = CuratorFrameworkFactory.newClient(servers, new RetryNTimes(0, 0));
        client.start();
        client.blockUntilConnected();
        return client;
    }

    private double handoversPerSecond() throws Exception {
        List<CuratorFramework> clients = new ArrayList<>();
        for (int i = 0; i < CONTENDERS; i++) {
            clients.add(connect());
        }
        long start = System.nanoTime();
        List<Future<Long>> counts = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            clients.forEach(client -> counts.add(threads.submit(() -> contend(client, start))));
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        clients.forEach(CuratorFramework::close);
        return counts.stream().mapToLong(Future::resultNow).sum() / seconds;
    }

    private static long contend(CuratorFramework client, long start) throws Exception {
        InterProcessMutex mutex = new InterProcessMutex(client, "/lock");
        long count = 0;
        for (; System.nanoTime() - start < LOCK_NANOS; count++) {
            mutex.acquire();
            mutex.release();
        }
        return count;
    }

    private void createTree() throws Exception {
        try (CuratorFramework client = connect()) {
            client.create().forPath("/cache");
            for (int parent = 0; parent < PARENTS; parent++) {
                List<CuratorOp> creates = new ArrayList<>();
                for (int child = 0; child <= CHILDREN; child++) {
                    String path = "/cache/" + parent + (child == 0 ? "" : "/" + child);
                    creates.add(client.transactionOp().create().forPath(path, new byte[100]));
                }
                client.transaction().forOperations(creates);
            }
        }
    }

    private double loadMillis() throws Exception {
        try (CuratorFramework client = connect();
                CuratorCache cache = CuratorCache.build(client, "/cache")) {
            client.getZookeeperClient().getZooKeeper().sync("/");
            CountDownLatch loaded = new CountDownLatch(1);
            cache.listenable()
                    .addListener(
                            CuratorCacheListener.builder()
                                    .forInitialized(loaded::countDown)
                                    .build());
            long start = System.nanoTime();
            cache.start();
            loaded.await();
            double millis = (System.nanoTime() - start) / 1e6;
            if (cache.size() != 1 + PARENTS * (1 + CHILDREN)) {
                throw new IllegalStateException("the cache has " + cache.size() + " znodes");
            }
            return millis;
        }
    }
}
