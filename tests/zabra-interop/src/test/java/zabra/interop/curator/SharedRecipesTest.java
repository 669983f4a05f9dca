package zabra.interop.curator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.locks.Lease;
import org.apache.curator.framework.recipes.nodes.GroupMember;
import org.apache.curator.retry.RetryNTimes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.recipes.Counter;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Group;
import zabra.client.recipes.LeaderElection;
import zabra.client.recipes.Lock;
import zabra.client.recipes.ReadWriteLock;
import zabra.client.recipes.Semaphore;
import zabra.interop.server.Await;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;
import zabra.testkit.TestEnsemble;
import zabra.tools.script.LockedCommand.End;
import zabra.tools.script.OncePerPeriod;

/** Our recipes and Curator's on the same paths, on Zabra and on each supported ZooKeeper. */
@Timeout(180)
final class SharedRecipesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir Path directory;
    private ZabraClient client;
    private CuratorFramework curator;

    @Test
    void onZabra() throws Exception {
        try (TestEnsemble zabra = TestEnsemble.start()) {
            share(zabra.connectString(), zabra.server(1)::restart);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.6.4", ""})
    void onTheOldestAndNewestZooKeeper(String version) throws Exception {
        onZooKeeper(version);
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"3.7.2", "3.8.6", "3.9.5"})
    void onZooKeeper(String version) throws Exception {
        ServerOptions options =
                ServerOptions.defaults()
                        .unsynced()
                        .withVersion(version)
                        .withProperty("zookeeper.jmx.log4j.disable", "true");
        try (ServerProcess server = ServerProcess.start(ServerKind.REFERENCE, directory, options)) {
            share(
                    server.connectString(),
                    () -> {
                        server.kill();
                        server.start(ServerKind.REFERENCE, options);
                    });
        }
    }

    private void share(String servers, Runnable restart) throws Exception {
        try (ZabraClient ours = ZabraClient.to(servers).sessionTimeout(TIMEOUT).connect();
                CuratorFramework theirs =
                        CuratorFrameworkFactory.newClient(servers, new RetryNTimes(100, 100))) {
            client = ours;
            curator = theirs;
            curator.start();
            excludeEachOther(
                    new Lock(client, "/a/lock"), new InterProcessMutex(curator, "/a/lock"));
            runOncePerHour();
            readAndWrite();
            sharePermits();
            elect();
            select();
            count();
            join(restart);
        }
    }

    private static void excludeEachOther(Lock ours, InterProcessLock theirs) throws Exception {
        theirs.acquire();
        assertThat(ours.tryAcquire(Duration.ZERO)).isEmpty();
        Reply<Grant> waiting = ours.acquireAsync();
        theirs.release();
        Grant grant = waiting.await();
        assertThat(theirs.acquire(0, TimeUnit.SECONDS)).isFalse();
        grant.release().await();
    }

    /** The record of {@code zabra lock --once-per} is a child of the lock's znode. */
    private void runOncePerHour() throws Exception {
        Lock lock = new Lock(client, "/hourly");
        for (boolean isFirst : new boolean[] {true, false}) {
            var once = new OncePerPeriod(client, "/hourly", Duration.ofHours(1), System.nanoTime());
            try (Grant grant = lock.acquire()) {
                assertThat(once.begin(grant)).isEqualTo(isFirst);
                assertThat(once.finish(new End.Exited(0))).isEqualTo(new End.Exited(0));
            }
            excludeEachOther(lock, new InterProcessMutex(curator, "/hourly"));
        }
    }

    private void readAndWrite() throws Exception {
        ReadWriteLock ours = new ReadWriteLock(client, "/shared");
        var theirs = new InterProcessReadWriteLock(curator, "/shared");
        excludeEachOther(ours.readLock(), theirs.writeLock());
        excludeEachOther(ours.writeLock(), theirs.readLock());
        excludeEachOther(ours.writeLock(), theirs.writeLock());
        try (Grant _ = ours.readLock().acquire()) {
            theirs.readLock().acquire();
            ours.readLock().acquire().close();
            theirs.readLock().release();
        }

        // Curator's writer becomes a reader while our writer waits.
        theirs.writeLock().acquire();
        Reply<Grant> waiting = ours.writeLock().acquireAsync();
        client.sync("/").await();
        theirs.readLock().acquire();
        theirs.writeLock().release();
        new Lock(client, "/later").acquire().release().await();
        assertThat(waiting).isNotDone();
        theirs.readLock().release();
        waiting.await().close();
    }

    private void sharePermits() throws Exception {
        excludeEachOther(
                new Semaphore(client, "/one", 1).permit(),
                new InterProcessSemaphoreMutex(curator, "/one"));
        Lock ours = new Semaphore(client, "/two", 2).permit();
        var theirs = new InterProcessSemaphoreV2(curator, "/two", 2);
        Lease first = theirs.acquire();
        assertThat(curator.getChildren().forPath("/two")).containsOnly("locks", "leases");
        Grant second = ours.acquire();
        assertThat(ours.tryAcquire(Duration.ZERO)).isEmpty();

        // Our later waiter must not look like a holder to Curator's waiter.
        Await.until(
                "our attempt has left", TIMEOUT, () -> theirs.getParticipantNodes().size() == 2);
        FutureTask<Lease> third = new FutureTask<>(theirs::acquire);
        Thread.startVirtualThread(third);
        Await.until("Curator waits", TIMEOUT, () -> theirs.getParticipantNodes().size() == 3);
        Reply<Grant> fourth = ours.acquireAsync();
        client.sync("/").await();
        assertThat(third).isNotDone();
        first.close();
        Lease held = third.get();
        assertThat(fourth).isNotDone();
        held.close();
        fourth.await().close();
        second.close();
    }

    private void elect() throws Exception {
        LeaderElection election = new LeaderElection(client, "/leader");
        assertThat(election.leader().await()).isEmpty();
        Grant term = election.campaign("ours");
        Reply<Grant> next;
        try (LeaderLatch latch = new LeaderLatch(curator, "/leader", "theirs")) {
            latch.start();
            Await.until("both are candidates", TIMEOUT, () -> latch.getParticipants().size() == 2);
            assertThat(latch.getLeader().getId()).isEqualTo("ours");
            assertThat(latch.hasLeadership()).isFalse();
            term.close();
            latch.await();
            next = election.campaignAsync("ours");
            assertThat(election.leader().await()).contains("theirs");
            assertThat(next).isNotDone();
        }
        assertThat(next.await().fencingNumber()).isGreaterThan(term.fencingNumber());
    }

    private void select() throws Exception {
        CompletableFuture<Optional<Grant>> ours = new CompletableFuture<>();
        var listener =
                new LeaderSelectorListenerAdapter() {
                    @Override
                    public void takeLeadership(CuratorFramework leader)
                            throws InterruptedException {
                        ours.complete(new Lock(client, "/selected").tryAcquire(Duration.ZERO));
                    }
                };
        try (LeaderSelector selector = new LeaderSelector(curator, "/selected", listener)) {
            selector.start();
            assertThat(ours.get()).isEmpty();
        }
    }

    private void count() throws Exception {
        Counter ours = new Counter(client, "/b/count");
        assertThat(ours.get().await()).isZero();
        assertThat(ours.add(5).await()).isEqualTo(5);
        assertThat(
                        new DistributedAtomicLong(curator, "/b/count", new RetryNTimes(1, 1))
                                .increment()
                                .postValue())
                .isEqualTo(6);
        assertThat(ours.get().await()).isEqualTo(6);
    }

    private void join(Runnable restart) throws Exception {
        try (Group ours = Group.start(client, "/group")) {
            ours.join("ours", new byte[1]).await();
            restart.run();
            curator.checkExists().forPath("/");
            try (GroupMember theirs = new GroupMember(curator, "/group", "theirs")) {
                theirs.start();
                Await.until(
                        "both see both",
                        TIMEOUT,
                        () -> ours.members().size() == 2 && theirs.getCurrentMembers().size() == 2);
            }
            Await.until("Curator has left", TIMEOUT, () -> ours.members().size() == 1);
        }
        Await.until(
                "we have left", TIMEOUT, () -> curator.getChildren().forPath("/group").isEmpty());
    }
}
