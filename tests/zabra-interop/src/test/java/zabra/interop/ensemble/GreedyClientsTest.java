package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.hostile.GreedyClient;
import zabra.interop.hostile.GreedyClient.Greed;
import zabra.interop.server.Await;
import zabra.interop.server.FourLetterWord;
import zabra.interop.server.JavaCommand;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;
import zabra.interop.wire.Frame;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.WatcherEvent;

/**
 * Greedy but legal clients against three servers with small heaps. No server ends, no election
 * happens, and an innocent client of each server keeps its connection, its lock and the watches of
 * its cache, and gets its answers.
 *
 * <p>{@code -Dinterop.greedy.seconds} and {@code -Dinterop.greedy.seed} choose another run.
 */
@Tag("alone")
final class GreedyClientsTest {
    private static final int SEED = Integer.getInteger("interop.greedy.seed", 1);
    private static final int CLIENTS = 8;

    /** The watches of such a cache take more than a leak for which a server closes a connection. */
    private static final int CACHED = 20_000;

    private static final int BATCH = 500;
    private static final int PURGE_SECONDS = 60;
    private static final ServerOptions SMALL =
            ServerOptions.defaults()
                    .with("tickTime", "2000")
                    .with("initLimit", "10")
                    .with("syncLimit", "5")
                    .with("maxSessionTimeout", "40000")
                    .with("maxClientCnxns", "0")
                    .with("snapSizeLimitInKb", "300000")
                    .withHeapMib(128)
                    .withFlags("-XX:+UseG1GC", "-XX:MaxTenuringThreshold=1");

    @TempDir Path directory;

    private final Map<String, Long> counts = new ConcurrentHashMap<>();
    private final Queue<Greed> untried = new ConcurrentLinkedQueue<>(List.of(Greed.values()));
    private final CountDownLatch end = new CountDownLatch(1);
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    private interface Step {
        void run() throws Exception;
    }

    @Test
    void noServerEndsAndModestClientsAreServed() throws Exception {
        runFor(Integer.getInteger("interop.greedy.seconds", 15));
    }

    @Tag("soak")
    @Test
    void noServerEndsAndModestClientsAreServedForLong() throws Exception {
        runFor(Integer.getInteger("interop.greedy.seconds", 300));
    }

    private void runFor(int seconds) throws Exception {
        try (Ensemble ensemble =
                Ensemble.startDirect(directory, Ensemble.all(ServerKind.ZABRA, 3), SMALL)) {
            List<Step> steps = new ArrayList<>();
            List<RawClient> modest = new ArrayList<>();
            for (Member member : ensemble.members()) {
                RawClient client = RawClient.connect(member.port(), 30_000);
                modest.add(client);
                String lock = "/modest" + member.id();
                client.succeed(Request.create(lock, new byte[Long.BYTES], 1));
                if (modest.size() == 1) {
                    forEachCached(client, path -> Request.create(path, new byte[1], 0));
                }
                client.succeed(Request.ofPath(OpCode.SYNC, "/"));
                forEachCached(client, path -> Request.read(OpCode.GET_DATA, path, true));
                Random random = new Random(SEED + member.id());
                steps.add(() -> modestRound(client, lock, cached(random.nextInt(CACHED))));
                steps.add(() -> operate(member));
            }
            for (int i = 0; i < CLIENTS; i++) {
                GreedyClient client = new GreedyClient(100L * SEED + i, ensemble.ports(), counts);
                steps.add(() -> client.next(untried));
            }
            try (ExecutorService threads = Executors.newCachedThreadPool()) {
                steps.forEach(step -> threads.execute(() -> repeat(step)));
                end.await(seconds, TimeUnit.SECONDS);
                try {
                    Await.until(
                            "each kind of greed has begun",
                            Ensemble.PATIENCE,
                            () -> untried.isEmpty() || end.getCount() == 0);
                } finally {
                    end.countDown();
                }
            }
            for (RawClient client : modest) {
                client.close();
            }
            System.out.println("greedy clients, seed " + SEED + ": " + new TreeMap<>(counts));
            assertThat(failures).as(() -> "seed " + SEED + "\n" + warnings(ensemble)).isEmpty();
            assertThat(warnings(ensemble)).doesNotContain("ERROR");
            for (Member member : ensemble.members()) {
                awaitMemoryReturned(member);
            }
            // What it accepted, a server can also read again.
            ensemble.members().forEach(Member::kill);
            ensemble.members().forEach(ensemble::start);
            ensemble.awaitAll();
        }
    }

    private void repeat(Step step) {
        try {
            while (end.getCount() > 0) {
                step.run();
            }
        } catch (Exception | AssertionError e) {
            failures.add(e);
            end.countDown();
        }
    }

    private static String cached(int number) {
        return "/cached" + number;
    }

    private static void forEachCached(RawClient client, Function<String, Request> request)
            throws IOException {
        for (int from = 0; from < CACHED; from += BATCH) {
            int[] xids =
                    IntStream.range(from, from + BATCH)
                            .map(i -> client.enqueue(request.apply(cached(i))))
                            .toArray();
            client.flush();
            for (int xid : xids) {
                assertThat(client.awaitReply(xid).err()).isZero();
            }
        }
    }

    private void modestRound(RawClient client, String path, String cached)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        byte[] data = new JuteWriter().writeLong(start).toByteArray();
        client.succeed(Request.setData(path, data, -1));
        assertThat(client.succeed(Request.read(OpCode.GET_DATA, path, true)).reader().readBuffer())
                .isEqualTo(data);
        client.succeed(Request.setData(cached, new byte[1], -1));
        List<String> changed = new ArrayList<>();
        for (Frame event : client.events()) {
            changed.add(WatcherEvent.read(event.reader()).path());
            client.succeed(Request.read(OpCode.GET_DATA, changed.getLast(), true));
        }
        assertThat(changed).contains(cached);
        counts.merge("modest rounds", 1L, Long::sum);
        counts.merge(
                "slowest modest round in ms", (System.nanoTime() - start) / 1_000_000, Math::max);
        end.await(50, TimeUnit.MILLISECONDS);
    }

    /** Monitors the server, and purges its files, which would fill a disk in an hour. */
    private void operate(Member member) throws IOException, InterruptedException {
        for (int i = 0; i < PURGE_SECONDS; i++) {
            if (end.await(1, TimeUnit.SECONDS)) {
                return;
            }
            if (FourLetterWord.ask(member.port(), "mntr").contains("zk_heap_refuses_growth\t1")) {
                counts.merge("seconds with a full tree", 1L, Long::sum);
            }
        }
        List<String> purge = List.of("purge", member.directory().resolve("zoo.cfg").toString());
        assertThat(
                        new ProcessBuilder(JavaCommand.of("zabra.cli.Main", Map.of(), 64, purge))
                                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                .redirectError(ProcessBuilder.Redirect.INHERIT)
                                .start()
                                .waitFor())
                .isZero();
    }

    private static void awaitMemoryReturned(Member member) {
        for (String kind :
                List.of(
                        "input",
                        "requests",
                        "forwarded",
                        "replies",
                        "events",
                        "unread",
                        "watches",
                        "identities",
                        "limits",
                        "connections")) {
            Await.until(
                    member + " has released all memory of " + kind,
                    Ensemble.PATIENCE,
                    () -> mntr(member).contains("zk_" + kind + "_memory_bytes\t0\n"));
        }
    }

    private static String mntr(Member member) {
        try {
            return FourLetterWord.ask(member.port(), "mntr");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String warnings(Ensemble ensemble) {
        return ensemble.members().stream()
                .flatMap(member ->
                        member.log()
                                .lines()
                                .filter(line -> !line.contains("INFO"))
                                .map(line -> member.id() + ": " + line))
                .collect(Collectors.joining("\n"));
    }
}
