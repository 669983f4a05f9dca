package zabra.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import zabra.client.CreateMode;
import zabra.client.WatchKind;
import zabra.client.ZabraClient;
import zabra.client.recipes.Counter;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Group;
import zabra.client.recipes.Lock;
import zabra.client.recipes.TreeCache;
import zabra.protocol.Acl;
import zabra.protocol.Stat;

/** The recipes on real threads and sockets, and their refusals. */
@Tag("slow")
@Timeout(120)
@WithZabra
final class RecipesTest {
    @Test
    void threadsOfTwoClientsTakeTurns(ZabraClient ann, ZabraClient bob) {
        List<Long> numbers = Collections.synchronizedList(new ArrayList<>());
        try (ExecutorService threads = Executors.newFixedThreadPool(6)) {
            for (int i = 0; i < 300; i++) {
                ZabraClient client = i % 2 == 0 ? ann : bob;
                threads.submit(() -> {
                    try (Grant grant = new Lock(client, "/lock").acquire()) {
                        numbers.add(grant.fencingNumber());
                        client.sync("/").await();
                        return numbers.add(grant.fencingNumber());
                    }
                });
            }
        }
        assertThat(numbers).hasSize(600).isSorted();
    }

    @Test
    void anInterruptedWaiterLeavesTheQueue(ZabraClient client) throws Exception {
        Lock lock = new Lock(client, "/lock");
        try (Grant _ = lock.acquire()) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(lock::acquire).isInstanceOf(InterruptedException.class);
        }
        assertThat(lock.acquire().isHeld()).isTrue();
    }

    @Test
    void closingTheClientTellsTheHolderWhileItsZnodeExists(ZabraClient ann, ZabraClient bob)
            throws Exception {
        Grant grant = new Lock(ann, "/lock").acquire();
        CompletableFuture<Optional<Stat>> znode = new CompletableFuture<>();
        grant.onLost(_ -> {
            ann.close();
            znode.complete(bob.exists(grant.guard().path()).join());
        });
        ann.close();
        assertThat(znode.resultNow()).isPresent();
        assertThat(grant.isHeld()).isFalse();
        assertThat(bob.children("/lock").await().names()).isEmpty();
        assertThatThrownBy(new Lock(ann, "/lock")::acquire).hasMessage("the client is closed");
    }

    @Test
    void refusalsReachTheCaller(TestEnsemble zabra, ZabraClient client) throws Exception {
        client.create("/closed", new byte[3], CreateMode.PERSISTENT, Acl.READABLE).await();
        assertThatThrownBy(new Lock(client, "/closed")::acquire)
                .hasMessageEndingWith("not allowed");
        assertThatThrownBy(new Counter(client, "/closed").get()::await)
                .hasMessageContaining("8 bytes");
        assertThatThrownBy(() -> Group.start(client, "/group").join("a", new byte[1 << 20]))
                .isInstanceOf(IllegalArgumentException.class);
        try (ZabraClient lost = ZabraClient.to(zabra.connectString() + "/missing").connect()) {
            assertThatThrownBy(new Lock(lost, "/a/b")::acquire).hasMessageContaining("chroot");
        }
    }

    @Test
    void aCacheLoadsManyZnodesAndSurvivesRemovedWatches(ZabraClient client) throws Exception {
        client.create("/tree", null);
        for (int i = 0; i < 600; i++) {
            client.create("/tree/" + i, null);
        }
        CompletableFuture<String> deleted = new CompletableFuture<>();
        try (TreeCache cache =
                TreeCache.start(
                        client,
                        "/tree",
                        (path, _, after) -> {
                            if (after == null) {
                                deleted.complete(path);
                            }
                        })) {
            cache.loaded().await();
            assertThat(cache.snapshot()).hasSize(601);
            TreeCache.start(client, "/tree").close();
            client.removeWatches("/tree", WatchKind.ANY);
            client.delete("/tree/7", 0);
            assertThat(deleted.get()).isEqualTo("/tree/7");
        }
    }

    @Test
    @WithZabra(settings = "znode.container.checkIntervalMs=100")
    void aShortCheckIntervalRemovesTtlZnodes(ZabraClient client) throws Exception {
        CountDownLatch deleted = new CountDownLatch(1);
        client.create("/ttl", null, CreateMode.withTtl(Duration.ofMillis(200)), Acl.OPEN).await();
        if (client.exists("/ttl", _ -> deleted.countDown()).await().isPresent()) {
            assertThat(deleted.await(40, TimeUnit.SECONDS)).isTrue();
        }
    }
}
