package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.client.ZabraClient;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Lock;
import zabra.testkit.TestEnsemble;
import zabra.testkit.WithZabra;

/** Tests with failing servers, for Zabra's client and for Curator. */
@Timeout(120)
class ServerFailureTest {
    @Test
    @WithZabra(servers = 3)
    void aLockSurvivesAFailover(TestEnsemble zabra, ZabraClient ann, ZabraClient bob)
            throws Exception {
        try (Grant grant = new Lock(ann, "/lock").acquire()) {
            zabra.leader().kill();
            zabra.leader(); // waits for the next one

            assertTrue(new Lock(bob, "/lock").tryAcquire(Duration.ofSeconds(1)).isEmpty());
            assertTrue(grant.isHeld());
        }
        new Lock(bob, "/lock").acquire().close();
    }

    @Test
    void curatorRepeatsAWriteWhoseReplyIsLost() throws Exception {
        try (TestEnsemble zabra = TestEnsemble.start();
                CuratorFramework curator =
                        CuratorFrameworkFactory.newClient(
                                zabra.connectString(), new RetryNTimes(5, 100))) {
            curator.start();
            curator.create().forPath("/order");

            zabra.loseNextWriteReply("/order");

            assertEquals(2, curator.setData().forPath("/order").getVersion());
        }
    }
}
