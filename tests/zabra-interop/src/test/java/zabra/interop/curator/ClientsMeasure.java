package zabra.interop.curator;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.client.recipes.Lock;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.server.ServerProcess;
import zabra.testkit.TestEnsemble;
import zabra.testkit.TestServer;

/**
 * Measures our client and test kit beside ZooKeeper's client and Curator. bench/clients runs it.
 * The two sides take turns.
 */
final class ClientsMeasure {
    private static final int ROUNDS = 7;
    private static final int WARM_UP_ROUNDS = 3;
    private static final int SECONDS = 1;
    private static final int IN_FLIGHT = 1_000;
    private static final int CONTENDERS = 4;
    private static final byte[] DATA = new byte[100];

    @TempDir Path directory;

    private interface Action {
        void run() throws Exception;
    }

    private ServerProcess server() {
        return ServerProcess.start(
                ServerKind.ZABRA,
                directory,
                ServerOptions.defaults()
                        .with("preAllocSize", "65536")
                        .withHeapMib(512)
                        .withFlags("-XX:+UseSerialGC"));
    }

    @Test
    void pipelinedRequests() throws Exception {
        try (ServerProcess server = server();
                ZabraClient ours = ZabraClient.to(server.connectString()).connect()) {
            ZooKeeper theirs = new ZooKeeper(server.connectString(), 30_000, _ -> {});
            ours.create("/a", DATA).await();
            compare(
                    "pipelined reads a second",
                    WARM_UP_ROUNDS,
                    ROUNDS,
                    () ->
                            pipeline(done ->
                                    ours.get("/a")
                                            .whenComplete(
                                                    (_, failure) -> done.accept(failure == null))),
                    () ->
                            pipeline(done ->
                                    theirs.getData(
                                            "/a",
                                            false,
                                            (code, _, _, _, _) -> done.accept(code == 0),
                                            null)));
            compare(
                    "pipelined writes a second",
                    WARM_UP_ROUNDS,
                    ROUNDS,
                    () ->
                            pipeline(done ->
                                    ours.set("/a", DATA, -1)
                                            .whenComplete(
                                                    (_, failure) -> done.accept(failure == null))),
                    () ->
                            pipeline(done ->
                                    theirs.setData(
                                            "/a",
                                            DATA,
                                            -1,
                                            (code, _, _, _) -> done.accept(code == 0),
                                            null)));
            theirs.close();
        }
    }

    private static double pipeline(Consumer<Consumer<Boolean>> request)
            throws InterruptedException {
        Semaphore window = new Semaphore(IN_FLIGHT);
        AtomicLong succeeded = new AtomicLong();
        long start = System.nanoTime();
        while (seconds(start) < SECONDS) {
            window.acquire();
            request.accept(ok -> {
                succeeded.addAndGet(ok ? 1 : 0);
                window.release();
            });
        }
        window.acquire(IN_FLIGHT);
        return succeeded.get() / seconds(start);
    }

    @Test
    void lockHandovers() throws Exception {
        List<Action> ours = new ArrayList<>();
        List<Action> theirs = new ArrayList<>();
        List<Runnable> closers = new ArrayList<>();
        try (ServerProcess server = server()) {
            for (int i = 0; i < CONTENDERS; i++) {
                ZabraClient client = ZabraClient.to(server.connectString()).connect();
                Lock lock = new Lock(client, "/ours");
                ours.add(() -> lock.acquire().close());
                CuratorFramework curator =
                        CuratorFrameworkFactory.newClient(
                                server.connectString(), new RetryNTimes(1, 1));
                curator.start();
                InterProcessMutex mutex = new InterProcessMutex(curator, "/theirs");
                theirs.add(() -> {
                    mutex.acquire();
                    mutex.release();
                });
                closers.addAll(List.of(client::close, curator::close));
            }
            compare(
                    "lock handovers a second",
                    5 * WARM_UP_ROUNDS,
                    3 * ROUNDS,
                    () -> contend(ours),
                    () -> contend(theirs));
            closers.forEach(Runnable::run);
        }
    }

    private static double contend(List<Action> contenders) throws Exception {
        long start = System.nanoTime();
        List<Future<Long>> counts = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Action contender : contenders) {
                counts.add(
                        threads.submit(() -> {
                            long count = 0;
                            for (; seconds(start) < SECONDS; count++) {
                                contender.run();
                            }
                            return count;
                        }));
            }
        }
        return counts.stream().mapToLong(Future::resultNow).sum() / seconds(start);
    }

    @Test
    void silentServer() throws Exception {
        compare(
                "ms until a write succeeds after the client's server, the leader, falls silent",
                0,
                3,
                ClientsMeasure::ourPause,
                ClientsMeasure::theirPause);
    }

    /**
     * Uses new servers, because a leader that returns raises the failover timeout of the others.
     */
    private static double ourPause() throws Exception {
        try (TestEnsemble zabra = TestEnsemble.start(3)) {
            while (true) {
                try (ZabraClient client = ZabraClient.to(zabra.connectString()).connect()) {
                    client.sync("/").await();
                    if (zabra.serverOf(client.sessionId()).equals(zabra.leader())) {
                        return pause(zabra.leader(), () -> client.set("/", DATA, -1).await());
                    }
                }
            }
        }
    }

    private static double theirPause() throws Exception {
        try (TestEnsemble zabra = TestEnsemble.start(3)) {
            while (true) {
                ZooKeeper client = new ZooKeeper(zabra.connectString(), 30_000, _ -> {});
                try {
                    client.exists("/", false);
                    if (zabra.serverOf(client.getSessionId()).equals(zabra.leader())) {
                        return pause(zabra.leader(), () -> client.setData("/", DATA, -1));
                    }
                } finally {
                    client.close();
                }
            }
        }
    }

    private static double pause(TestServer server, Action write) throws Exception {
        server.pause();
        long start = System.nanoTime();
        assertThatThrownBy(write::run)
                .isInstanceOfAny(ClientException.class, KeeperException.class);
        write.run();
        return 1_000 * seconds(start);
    }

    @Test
    void cleanServer() throws Exception {
        compare(
                "ms to start a test server, write once and stop it",
                10,
                21,
                () ->
                        millis(() -> {
                            try (TestEnsemble zabra = TestEnsemble.start()) {
                                write(zabra.connectString());
                            }
                        }),
                () ->
                        millis(() -> {
                            try (TestingServer server = new TestingServer()) {
                                write(server.getConnectString());
                            }
                        }));
    }

    private static void write(String servers) throws InterruptedException {
        try (ZabraClient client = ZabraClient.to(servers).connect()) {
            client.create("/a", DATA).await();
        }
    }

    private static double millis(Action action) throws Exception {
        long start = System.nanoTime();
        action.run();
        return 1_000 * seconds(start);
    }

    private static double seconds(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private static void compare(
            String what, int warmUps, int rounds, Callable<Double> ours, Callable<Double> theirs)
            throws Exception {
        List<Double> left = new ArrayList<>();
        List<Double> right = new ArrayList<>();
        for (int i = 0; i < warmUps + rounds; i++) {
            left.add(ours.call());
            right.add(theirs.call());
        }
        System.out.printf(
                "| %s | %s | %s |%n", what, summary(left, warmUps), summary(right, warmUps));
    }

    private static String summary(List<Double> values, int warmUps) {
        List<Double> sorted = values.stream().skip(warmUps).sorted().toList();
        return String.format(
                Locale.ROOT,
                "%,.0f (%,.0f to %,.0f)",
                sorted.get(sorted.size() / 2),
                sorted.getFirst(),
                sorted.getLast());
    }
}
