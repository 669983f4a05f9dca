package zabra.interop.life;

import java.util.concurrent.locks.LockSupport;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;

/**
 * An application that writes under a Curator lock until its input ends. It prints each acknowledged
 * znode.
 */
public final class CuratorLoad {
    static final String ACKNOWLEDGED = "acknowledged ";
    static final String SESSION_LOST = "the session is lost";
    static final String SERVERS = "servers: ";

    private static final long PAUSE_NANOS = 100_000_000;

    private CuratorLoad() {}

    /** The arguments are the connect string, and a prefix for the names of znodes. */
    public static void main(String[] args) throws Exception {
        CuratorFramework client =
                CuratorFrameworkFactory.newClient(args[0], 90_000, 90_000, new RetryForever(100));
        client.getConnectionStateListenable()
                .addListener((_, state) -> {
                    if (state == ConnectionState.LOST) {
                        System.out.println(SESSION_LOST);
                    }
                });
        client.start();
        Thread.ofPlatform().daemon().start(() -> write(client, args[1]));
        System.in.readAllBytes();
        System.out.println(SERVERS + client.getZookeeperClient().getCurrentConnectionString());
        Runtime.getRuntime().halt(0);
    }

    private static void write(CuratorFramework client, String prefix) {
        InterProcessMutex lock = new InterProcessMutex(client, "/lock-" + prefix);
        for (int i = 0; ; i++) {
            try {
                lock.acquire();
                try {
                    client.create().creatingParentsIfNeeded().forPath("/life/" + prefix + i);
                    System.out.println(ACKNOWLEDGED + prefix + i);
                } finally {
                    lock.release();
                }
            } catch (Exception e) {
                System.out.println("unknown outcome: " + e);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
