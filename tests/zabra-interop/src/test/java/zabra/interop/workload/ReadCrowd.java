package zabra.interop.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooKeeper;

/**
 * ZooKeeper's Java clients all read one znode at the same time, each at another point between two
 * pings. A client that loses its connection asks again.
 */
final class ReadCrowd {
    private static final AtomicInteger DISCONNECTIONS = new AtomicInteger();
    private static final AtomicInteger EXPIRIES = new AtomicInteger();

    private ReadCrowd() {}

    /**
     * The arguments are a connect string, the path, the number of clients, their timeout in
     * milliseconds, and the longest wait in milliseconds. Prints the clients with the value, the
     * seconds, the disconnections and the expired sessions.
     */
    public static void main(String[] arguments) throws Exception {
        int count = Integer.parseInt(arguments[2]);
        int timeoutMillis = Integer.parseInt(arguments[3]);
        List<ZooKeeper> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            clients.add(new ZooKeeper(arguments[0], timeoutMillis, ReadCrowd::count));
            // The pings of the clients spread over their whole interval.
            TimeUnit.MILLISECONDS.sleep(timeoutMillis / 3 / count);
        }
        for (ZooKeeper client : clients) {
            while (!client.getState().isConnected()) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
        }
        TimeUnit.MILLISECONDS.sleep(timeoutMillis / 3);
        DISCONNECTIONS.set(0);
        CountDownLatch missing = new CountDownLatch(count);
        long begin = System.nanoTime();
        clients.forEach(client -> read(client, arguments[1], missing));
        boolean done = missing.await(Long.parseLong(arguments[4]), TimeUnit.MILLISECONDS);
        long served = done ? count : count - missing.getCount();
        double seconds = (double) (System.nanoTime() - begin) / 1e9;
        System.out.println(served + " " + seconds + " " + DISCONNECTIONS + " " + EXPIRIES);
    }

    private static void count(WatchedEvent event) {
        switch (event.getState()) {
            case Disconnected -> DISCONNECTIONS.incrementAndGet();
            case Expired -> EXPIRIES.incrementAndGet();
            default -> {}
        }
    }

    private static void read(ZooKeeper client, String path, CountDownLatch missing) {
        client.getData(
                path,
                false,
                (code, _, _, _, _) -> {
                    if (code == KeeperException.Code.OK.intValue()) {
                        missing.countDown();
                    } else if (code == KeeperException.Code.CONNECTIONLOSS.intValue()) {
                        read(client, path, missing);
                    }
                },
                null);
    }
}
