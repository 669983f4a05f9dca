package zabra.interop.daily;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.nodes.GroupMember;
import org.apache.curator.retry.ExponentialBackoffRetry;
import zabra.client.ZabraClient;
import zabra.client.recipes.Counter;
import zabra.client.recipes.Group;
import zabra.client.recipes.LeaderElection;
import zabra.client.recipes.Lock;
import zabra.client.recipes.ReadWriteLock;
import zabra.client.recipes.Semaphore;
import zabra.client.recipes.TreeCache;

/**
 * Lets clients use one recipe at the same time: {@code zabra|curator SERVERS RECIPE CLIENTS PATH}.
 * It prints the CPU seconds of this process for that work, without the start and the connections.
 */
public final class RecipeRun {
    private static final int USES = 20;
    private static final int PERMITS = 3;
    private static final byte[] DATA = new byte[100];

    private interface Use {
        void run() throws Exception;
    }

    private RecipeRun() {}

    public static void main(String[] args) throws Exception {
        String recipe = args[2];
        List<Callable<Void>> clients = new ArrayList<>();
        for (int i = 0; i < Integer.parseInt(args[3]); i++) {
            Use use =
                    args[0].equals("zabra")
                            ? zabra(ZabraClient.to(args[1]).connect(), recipe, args[4], "id" + i)
                            : curator(connect(args[1]), recipe, args[4], "id" + i);
            int uses = recipe.equals("cache") ? 1 : USES;
            clients.add(() -> {
                for (int n = 0; n < uses; n++) {
                    use.run();
                }
                return null;
            });
        }
        OperatingSystemMXBean system =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long before = system.getProcessCpuTime();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Void> each : threads.invokeAll(clients)) {
                each.get();
            }
        }
        System.out.println((system.getProcessCpuTime() - before) / 1e9);
        System.exit(0);
    }

    private static Use zabra(ZabraClient client, String recipe, String path, String id) {
        return switch (recipe) {
            case "counter" -> {
                Counter counter = new Counter(client, path);
                yield () -> counter.add(1).await();
            }
            case "lock" -> take(new Lock(client, path));
            case "read-write-lock" -> {
                ReadWriteLock lock = new ReadWriteLock(client, path);
                yield take(isWriter(id) ? lock.writeLock() : lock.readLock());
            }
            case "semaphore" -> take(new Semaphore(client, path, PERMITS).permit());
            case "election" -> () -> new LeaderElection(client, path).campaign(id).close();
            case "group" ->
                    () -> {
                        try (Group group = Group.start(client, path)) {
                            group.join(id, DATA).await();
                            group.members();
                        }
                    };
            case "cache" ->
                    () -> {
                        try (TreeCache cache = TreeCache.start(client, path)) {
                            cache.loaded().await();
                        }
                    };
            default -> throw new IllegalArgumentException(recipe);
        };
    }

    private static Use take(Lock lock) {
        return () -> lock.acquire().close();
    }

    private static boolean isWriter(String id) {
        return id.endsWith("0");
    }

    private static CuratorFramework connect(String servers) throws InterruptedException {
        CuratorFramework client = CuratorFrameworkFactory.newClient(servers, backoff());
        client.start();
        client.blockUntilConnected();
        return client;
    }

    private static ExponentialBackoffRetry backoff() {
        return new ExponentialBackoffRetry(5, 10);
    }

    private static Use curator(CuratorFramework client, String recipe, String path, String id) {
        return switch (recipe) {
            case "counter" -> {
                DistributedAtomicLong counter = new DistributedAtomicLong(client, path, backoff());
                yield () -> {
                    while (!counter.increment().succeeded()) {
                        // Curator has given up, and the addition must still happen.
                    }
                };
            }
            case "lock" -> take(new InterProcessMutex(client, path));
            case "read-write-lock" -> {
                InterProcessReadWriteLock lock = new InterProcessReadWriteLock(client, path);
                yield take(isWriter(id) ? lock.writeLock() : lock.readLock());
            }
            case "semaphore" -> {
                InterProcessSemaphoreV2 permits =
                        new InterProcessSemaphoreV2(client, path, PERMITS);
                yield () -> permits.acquire().close();
            }
            case "election" ->
                    () -> {
                        try (LeaderLatch latch = new LeaderLatch(client, path, id)) {
                            latch.start();
                            latch.await();
                        }
                    };
            case "group" -> () -> join(client, path, id);
            case "cache" -> () -> load(client, path);
            default -> throw new IllegalArgumentException(recipe);
        };
    }

    private static Use take(InterProcessLock lock) {
        return () -> {
            lock.acquire();
            lock.release();
        };
    }

    private static void join(CuratorFramework client, String path, String id) throws Exception {
        try (GroupMember member = new GroupMember(client, path, id, DATA)) {
            member.start();
            // The start does not wait. The server answers this request after the create.
            client.checkExists().forPath(path + "/" + id);
            member.getCurrentMembers();
        }
    }

    private static void load(CuratorFramework client, String path) throws InterruptedException {
        try (CuratorCache cache = CuratorCache.build(client, path)) {
            CountDownLatch loaded = new CountDownLatch(1);
            cache.listenable()
                    .addListener(
                            CuratorCacheListener.builder()
                                    .forInitialized(loaded::countDown)
                                    .build());
            cache.start();
            loaded.await();
        }
    }
}
