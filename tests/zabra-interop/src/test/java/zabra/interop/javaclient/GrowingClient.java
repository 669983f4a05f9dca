package zabra.interop.javaclient;

import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * A process that creates znodes until one is refused, says why, and then goes on with the same
 * session. It uses only what every version of ZooKeeper's client has.
 */
public final class GrowingClient {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int DATA_BYTES = 100_000;

    private GrowingClient() {}

    public static void main(String[] args) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client =
                new ZooKeeper(
                        args[0],
                        TIMEOUT_MILLIS,
                        event -> {
                            if (event.getState() == KeeperState.SyncConnected) {
                                connected.countDown();
                            }
                        });
        connected.await();
        try {
            while (true) {
                client.create(
                        "/grown-",
                        new byte[DATA_BYTES],
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT_SEQUENTIAL);
            }
        } catch (KeeperException e) {
            System.out.println("refused with " + e.code());
        }
        for (String each : client.getChildren("/", false)) {
            if (each.startsWith("grown-")) {
                client.delete("/" + each, -1);
                break;
            }
        }
        System.out.println("deleted");
        client.close();
    }
}
