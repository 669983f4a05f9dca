package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.client.recipes.LeaderElection;
import zabra.client.recipes.TreeCache;
import zabra.testkit.TestEnsemble;
import zabra.testkit.WithZabra;

@WithZabra
@Timeout(120)
class ServiceTest {
    @Test
    void survivesThreeExpiredSessions(TestEnsemble zabra, ZabraClient operator) throws Exception {
        FutureTask<Void> service =
                new FutureTask<>(() -> {
                    Service.run(zabra.connectString(), "ann");
                    return null;
                });
        Thread thread = new Thread(service);
        thread.start();
        try {
            long session = awaitService(operator, 0);
            for (int i = 0; i < 3; i++) {
                zabra.expireSession(session);
                session = awaitService(operator, session);
            }
        } finally {
            thread.interrupt();
            thread.join();
        }
    }

    /** Waits until the service has a new session, leads, and reports a new setting. */
    private static long awaitService(ZabraClient operator, long oldSession) throws Exception {
        Znode member =
                await(
                        operator,
                        "/services/ann",
                        znode -> znode.stat().ephemeralOwner() != oldSession);
        byte[] greeting = ("hello after " + oldSession).getBytes(UTF_8);
        operator.createOrSet("/config/greeting", greeting).await();
        await(operator, "/report", znode -> Arrays.equals(znode.data(), greeting));
        assertEquals(
                Optional.of("ann"), new LeaderElection(operator, "/jobs/report").leader().await());
        return member.stat().ephemeralOwner();
    }

    private static Znode await(ZabraClient client, String path, Predicate<Znode> condition)
            throws Exception {
        CompletableFuture<Znode> found = new CompletableFuture<>();
        TreeCache.Listener listener =
                (changed, before, after) -> {
                    if (after != null && condition.test(after)) {
                        found.complete(after);
                    }
                };
        TreeCache cache = TreeCache.start(client, path, listener);
        try (cache) {
            return found.get();
        }
    }
}
