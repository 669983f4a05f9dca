package zabra.interop.daily;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooKeeper;

/** Reads each znode of a subtree once with ZooKeeper's client: {@code SERVERS PATH}. */
public final class OnePass {
    private static final int IN_FLIGHT = 1_000;

    private OnePass() {}

    public static void main(String[] args) throws Exception {
        ZooKeeper client = new ZooKeeper(args[0], 30_000, _ -> {});
        Semaphore window = new Semaphore(IN_FLIGHT);
        AtomicInteger failures = new AtomicInteger();
        Queue<String> parents = new ConcurrentLinkedQueue<>();
        Queue<String> unread = new ArrayDeque<>();
        unread.add(args[1]);
        while (!unread.isEmpty()) {
            while (!unread.isEmpty()) {
                window.acquire();
                client.getData(
                        unread.remove(),
                        false,
                        (code, path, _, _, stat) -> {
                            if (code != 0) {
                                failures.incrementAndGet();
                            } else if (stat.getNumChildren() > 0) {
                                parents.add(path);
                            }
                            window.release();
                        },
                        null);
            }
            window.acquire(IN_FLIGHT);
            window.release(IN_FLIGHT);
            while (!parents.isEmpty()) {
                String parent = parents.remove();
                client.getChildren(parent, false).forEach(name -> unread.add(parent + "/" + name));
            }
        }
        client.close();
        System.exit(Math.min(1, failures.get()));
    }
}
