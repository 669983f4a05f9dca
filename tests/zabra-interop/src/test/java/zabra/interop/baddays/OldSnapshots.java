package zabra.interop.baddays;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * Two snapshots that ZooKeeper wrote: one of a tree of 40 MB, and a later one of the emptied tree.
 */
record OldSnapshots(Path large, Path newest) {
    private static final int ZNODES = 4000;
    private static final int VALUE_BYTES = 10_000;
    private static final int BATCH = 50;
    private static final int LINKS = 100;

    static OldSnapshots write(Path directory) throws Exception {
        Files.createDirectories(directory);
        ZooKeeperServer server = new ZooKeeperServer(directory.toFile(), directory.toFile(), 2000);
        ServerCnxnFactory listener =
                ServerCnxnFactory.createFactory(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try {
            listener.startup(server);
            change(listener, true);
            Path large = server.takeSnapshot().toPath();
            change(listener, false);
            return new OldSnapshots(large, server.takeSnapshot().toPath());
        } finally {
            listener.shutdown();
        }
    }

    private static void change(ServerCnxnFactory listener, boolean create) throws Exception {
        String address = "127.0.0.1:" + listener.getLocalPort();
        try (CuratorFramework client =
                CuratorFrameworkFactory.newClient(address, new RetryNTimes(0, 0))) {
            client.start();
            for (int first = 0; first < ZNODES; first += BATCH) {
                var batch = client.getZookeeperClient().getZooKeeper().transaction();
                for (int i = first; i < first + BATCH; i++) {
                    if (create) {
                        batch.create(
                                "/old" + i,
                                new byte[VALUE_BYTES],
                                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                                CreateMode.PERSISTENT);
                    } else {
                        batch.delete("/old" + i, -1);
                    }
                }
                batch.commit();
            }
        }
    }

    /** Gives a data directory 4 GB of old snapshots. They are hard links, and so take 40 MB. */
    void copyTo(Path data) throws IOException {
        Path files = Files.createDirectories(data.resolve("version-2"));
        Path first = Files.copy(large, files.resolve("snapshot.1"));
        for (int zxid = 2; zxid <= LINKS; zxid++) {
            Files.createLink(files.resolve("snapshot." + Integer.toHexString(zxid)), first);
        }
        Files.copy(newest, files.resolve(newest.getFileName()));
    }
}
