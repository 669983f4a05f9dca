package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.Locker;
import org.apache.curator.retry.RetryNTimes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.client.Operation;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.client.recipes.Lock;
import zabra.client.recipes.TreeCache;
import zabra.testkit.TestEnsemble;
import zabra.testkit.WithZabra;

/** Runs the example programs. */
@WithZabra
@Timeout(120)
class ProgramsTest {
    @Test
    void requests(TestEnsemble zabra) throws Exception {
        String servers = zabra.connectString();
        try (ZabraClient client = ZabraClient.to(servers).connect()) {
            client.create("/greeting", "hello".getBytes(UTF_8)).await();
            Znode znode = client.get("/greeting", event -> System.out.println(event)).await();
            client.set("/greeting", "hi".getBytes(UTF_8), znode.stat().version())
                    .thenAccept(stat -> System.out.println("version " + stat.version()))
                    .join();
        }
    }

    @Test
    void lock(ZabraClient client) throws Exception {
        client.createOrSet("/stock", new byte[0]).await();
        Lock lock = new Lock(client, "/locks/stock");
        Operation write = new Operation.SetData("/stock", new byte[] {7}, -1);
        lock.withLock(
                Duration.ofSeconds(10),
                grant -> client.multi(List.of(grant.guard(), write)).await());
        assertEquals(7, client.get("/stock").await().data()[0]);
    }

    @Test
    void lockWithCurator(TestEnsemble zabra, ZabraClient client) throws Exception {
        String servers = zabra.connectString();
        try (CuratorFramework curator =
                CuratorFrameworkFactory.newClient(servers, new RetryNTimes(5, 1000))) {
            curator.start();
            try (Locker lock = new Locker(new InterProcessMutex(curator, "/locks/stock"))) {
                curator.create().orSetData().forPath("/stock", new byte[] {7});
            }
        }
        assertEquals(7, client.get("/stock").await().data()[0]);
    }

    @Test
    void election(TestEnsemble zabra, ZabraClient client) throws Exception {
        Election.lead(zabra.connectString(), "ann", 2);
        assertEquals(List.of(), client.children("/jobs/leader").await().names());
    }

    @Test
    void configuration(ZabraClient client, ZabraClient operator) throws Exception {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        try (TreeCache settings = Configuration.follow(client, lines::add)) {
            operator.create("/config", "blue".getBytes(UTF_8)).await();
            assertEquals("/config = blue", lines.take());
            operator.delete("/config", 0).await();
            assertEquals("/config is deleted", lines.take());
            assertEquals(Map.of(), settings.snapshot());
        }
    }
}
