package zabra.interop.workload;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * The sessions of the workloads, spread evenly over the servers. They last as long as the process.
 */
final class Sessions {
    private static final int TIMEOUT_MILLIS = 40_000;
    private static final int CREATES_PER_MULTI = 1_000;

    /** The work of one session. Returns the number of its operations. */
    interface Job {
        long run(int session) throws Exception;
    }

    private final List<String> servers;
    private final List<ZooKeeper> open = new ArrayList<>();

    Sessions(String connectString) {
        servers = List.of(connectString.split(",", -1));
    }

    /** The first sessions. Each has seen all earlier writes. */
    List<ZooKeeper> first(int count) throws IOException, KeeperException, InterruptedException {
        while (open.size() < count) {
            another();
        }
        List<ZooKeeper> first = List.copyOf(open.subList(0, count));
        for (ZooKeeper session : first) {
            session.sync("/");
        }
        return first;
    }

    /** Opens one more session, and does not wait for its connection. */
    ZooKeeper another() throws IOException {
        open.add(new ZooKeeper(server(open.size()), TIMEOUT_MILLIS, _ -> {}));
        return open.getLast();
    }

    CuratorFramework curator(int index) throws InterruptedException {
        CuratorFramework client =
                CuratorFrameworkFactory.newClient(server(index), new RetryNTimes(0, 0));
        client.start();
        client.blockUntilConnected();
        return client;
    }

    private String server(int index) {
        return servers.get(index % servers.size());
    }

    /** Creates a znode with children of 100 bytes, and returns their paths. */
    List<String> createParent(String parent, int children)
            throws IOException, KeeperException, InterruptedException {
        List<String> paths = new ArrayList<>(List.of(parent));
        for (int i = 0; i < children; i++) {
            paths.add("%s/item-%010d".formatted(parent, i));
        }
        ZooKeeper session = first(1).getFirst();
        for (int from = 0; from < paths.size(); from += CREATES_PER_MULTI) {
            session.multi(
                    paths.subList(from, Math.min(paths.size(), from + CREATES_PER_MULTI)).stream()
                            .map(path ->
                                    Op.create(
                                            path,
                                            new byte[100],
                                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                                            CreateMode.PERSISTENT))
                            .toList());
        }
        return paths.subList(1, paths.size());
    }

    /** Runs the job on one thread for each session, and returns the sum of their operations. */
    static long inParallel(int count, Job job) throws InterruptedException, ExecutionException {
        List<Future<Long>> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (int i = 0; i < count; i++) {
                int session = i;
                results.add(threads.submit(() -> job.run(session)));
            }
        }
        long sum = 0;
        for (Future<Long> result : results) {
            sum += result.get();
        }
        return sum;
    }
}
