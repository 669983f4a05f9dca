package zabra.interop.daily;

import org.apache.curator.test.TestingCluster;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import zabra.testkit.TestEnsemble;

/** Starts test servers, writes once with ZooKeeper's client, and stops: {@code zabra|curator N}. */
public final class KitStart {
    private KitStart() {}

    public static void main(String[] args) throws Exception {
        int servers = Integer.parseInt(args[1]);
        if (args[0].equals("zabra")) {
            try (TestEnsemble ensemble = TestEnsemble.start(servers)) {
                write(ensemble.connectString());
            }
        } else if (servers == 1) {
            try (TestingServer server = new TestingServer()) {
                write(server.getConnectString());
            }
        } else {
            try (TestingCluster cluster = new TestingCluster(servers)) {
                cluster.start();
                write(cluster.getConnectString());
            }
        }
        System.exit(0);
    }

    /** Tries again, because Curator's cluster returns before its servers have a leader. */
    private static void write(String servers) throws Exception {
        ZooKeeper client = new ZooKeeper(servers, 30_000, _ -> {});
        for (int attempt = 0; ; attempt++) {
            try {
                client.create(
                        "/a", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                break;
            } catch (KeeperException.ConnectionLossException e) {
                if (attempt == 100) {
                    throw e;
                }
            }
        }
        client.close();
    }
}
