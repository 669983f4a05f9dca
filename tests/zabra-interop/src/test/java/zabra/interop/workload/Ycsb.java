package zabra.interop.workload;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * The mixes of YCSB with the parameters of Oxia's report: ten clients, values of 64 bytes, and keys
 * that follow Zipf's law with an exponent of 1.1. "insert" creates the keys, once. "a" has 50 %
 * reads, and "c" has only reads.
 */
final class Ycsb implements Workload {
    private static final String ROOT = "/ycsb";
    private static final int CLIENTS = 10;
    private static final int IN_FLIGHT = 500;
    private static final double EXPONENT = 1.1;
    private static final long RUN_NANOS = 2_000_000_000;

    private final String mix;
    private final List<ZooKeeper> clients;
    private final byte[] value = new byte[64];

    /** For each key, its weight and that of all keys before it. */
    private final double[] weights;

    Ycsb(Sessions sessions, String mix, int keys) throws Exception {
        this.mix = mix;
        if (mix.equals("insert")) {
            sessions.createParent(ROOT, 0);
        }
        clients = sessions.first(CLIENTS);
        weights = new double[keys];
        Arrays.setAll(weights, key -> Math.pow(key + 1, -EXPONENT));
        Arrays.parallelPrefix(weights, Double::sum);
    }

    @Override
    public double run() throws Exception {
        return (double)
                Sessions.inParallel(
                        CLIENTS, mix.equals("insert") ? this::insert : this::readAndUpdate);
    }

    private long insert(int client) throws Exception {
        Window window = new Window(IN_FLIGHT);
        long count = 0;
        for (int key = client; key < weights.length; key += CLIENTS, count++) {
            window.begin();
            clients.get(client)
                    .create(
                            path(key),
                            value,
                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT,
                            (code, _, _, _) -> window.end(code),
                            null);
        }
        window.awaitAll();
        return count;
    }

    private long readAndUpdate(int client) throws Exception {
        int readPercent = mix.equals("a") ? 50 : 100;
        SplittableRandom random = new SplittableRandom(client);
        Window window = new Window(IN_FLIGHT);
        long start = System.nanoTime();
        long count = 0;
        for (; System.nanoTime() - start < RUN_NANOS; count++) {
            String path = path(nextKey(random));
            window.begin();
            if (random.nextInt(100) < readPercent) {
                clients.get(client)
                        .getData(path, false, (code, _, _, _, _) -> window.end(code), null);
            } else {
                clients.get(client)
                        .setData(path, value, -1, (code, _, _, _) -> window.end(code), null);
            }
        }
        window.awaitAll();
        return count;
    }

    private int nextKey(SplittableRandom random) {
        int found = Arrays.binarySearch(weights, random.nextDouble(weights[weights.length - 1]));
        return found < 0 ? -found - 1 : found;
    }

    private static String path(int key) {
        return ROOT + "/key-" + key;
    }
}
