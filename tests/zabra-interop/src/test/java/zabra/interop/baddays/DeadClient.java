package zabra.interop.baddays;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import zabra.fixtures.OwnPorts;
import zabra.interop.ensemble.Relay;

/** A client that dies while it holds a lock, so that only the servers can end its session. */
final class DeadClient {
    private static final String LOCK = "/lock";

    private DeadClient() {}

    /** Returns the path of the lock, just after the client's last request. */
    static String leaveLock(InetSocketAddress server, Duration sessionTimeout) throws Exception {
        int port = OwnPorts.next();
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        ZooKeeper client = null;
        try (Relay _ = new Relay(InetAddress.getLoopbackAddress(), port, server)) {
            client =
                    new ZooKeeper(
                            "127.0.0.1:" + port, (int) sessionTimeout.toMillis(), _ -> {}, config);
            client.create(LOCK, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            Harm.verify(
                    client.getSessionTimeout() == sessionTimeout.toMillis(),
                    "the session has a timeout of " + sessionTimeout);
        } finally {
            if (client != null) {
                // The relay is closed, so this request reaches no server. It takes up to 2 s.
                ZooKeeper dead = client;
                Thread.ofPlatform().daemon().start(() -> close(dead));
            }
        }
        return LOCK;
    }

    private static void close(ZooKeeper client) {
        try {
            client.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
