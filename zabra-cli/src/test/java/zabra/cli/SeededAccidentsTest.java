package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.cli.UndoServer.Value;
import zabra.client.ClientException;
import zabra.client.CreateMode;
import zabra.client.Operation;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.protocol.Zxid;

/**
 * One command without a zxid undoes a recursive delete among queues and locks. The expectation
 * comes from what the test's own clients have read and deleted, and never from the log.
 */
final class SeededAccidentsTest {
    private static final String QUEUE = "/app/queue";
    private static final String JOBS = "/app/jobs";
    private static final String LOCKS = "/app/locks";
    private static final String FLAG = "/app/busy";
    private static final List<String> PARENTS = List.of("/app", QUEUE, JOBS, LOCKS);
    private static final List<String> NAMES = List.of("config", "users", "shard", "é", "zone");
    private static final List<Acl> OWNED =
            List.of(new Acl(Acl.ALL, new Id("auth", "")), new Acl(Acl.READ, Id.ANYONE));

    private enum Style {
        ONE_BY_ONE,
        MULTIS,
        KEEPER
    }

    @TempDir Path home;
    private UndoServer server;
    private Random random;
    private final List<ZabraClient> workers = new ArrayList<>();
    private final List<String> lasting = new ArrayList<>();
    private ZabraClient operator;
    private boolean recreates;

    /** The znodes that the accident has taken, as they first were. */
    private final Map<String, Value> taken = new TreeMap<>();

    /** The highest sequence number that each parent has given out. */
    private final Map<String, Integer> numbers = new HashMap<>();

    /** Taken znodes that could not come back, because their paths were in use. */
    private final Map<String, Value> waiting = new HashMap<>();

    private int deletes;
    private int added;
    private boolean tookLasting;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("accidents.seeds", 50));
    }

    @ParameterizedTest
    @Tag("soak")
    @MethodSource("seeds")
    void manyAccidentsAreUndone(int seed) throws Exception {
        anAccidentIsUndone(seed);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 6, 8})
    void anAccidentIsUndone(int seed) throws Exception {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        Style style = Style.values()[seed % 3];
        boolean interrupted = seed / 3 % 2 == 1 && style != Style.KEEPER;
        recreates = seed / 6 % 2 == 1;
        try (UndoServer started = new UndoServer(home)) {
            server = started;
            install();
            work(200);
            operator = server.connect();
            int stop = interrupted ? server.tree("/app").size() / 2 : Integer.MAX_VALUE;
            deleteAll(style, stop);
            String session = Zxid.toString(operator.sessionId());
            operator.close();
            work(60);

            Map<String, Value> expected = server.tree("/app");
            int left = expected.size();
            assertThat(expected.containsKey("/app")).isEqualTo(interrupted || recreates);
            waiting.putAll(taken);
            waiting.keySet().retainAll(expected.keySet());
            taken.forEach(expected::putIfAbsent);
            boolean complete =
                    waiting.entrySet().stream()
                            .allMatch(each -> each.getValue().equals(expected.get(each.getKey())));
            assertThat(server.run(complete ? 0 : 1, "undo /app ~/zoo.cfg --yes").out())
                    .contains("session " + session, "as digest:ann deleted " + deletes + " znodes");
            assertThat(server.tree("/app")).isEqualTo(expected).hasSizeGreaterThan(left);
            checkNumbersAndSecondRun(complete);
        }
    }

    private void checkNumbersAndSecondRun(boolean wasComplete) throws InterruptedException {
        for (String parent : List.of(QUEUE, LOCKS)) {
            int highest = numbers.get(parent);
            assertThat(numbered(workers.getFirst(), parent, CreateMode.PERSISTENT_SEQUENTIAL))
                    .isGreaterThan(highest);
        }
        work(40);
        Map<String, Value> later = server.tree("/app");
        Run second = server.run("undo /app ~/zoo.cfg --yes");
        assertThat(second.code() == 0 || (!wasComplete && second.out().contains("is incomplete")))
                .as("%s", second)
                .isTrue();
        Map<String, Value> again = server.tree("/app");
        // An entry comes back once a newer one with the same number has been consumed.
        again.entrySet()
                .removeIf(each ->
                        !later.containsKey(each.getKey())
                                && each.getValue().equals(waiting.get(each.getKey())));
        assertThat(again).isEqualTo(later);
    }

    private void install() throws InterruptedException {
        for (int i = 0; i < 3; i++) {
            workers.add(server.connect());
        }
        ZabraClient admin = server.connect();
        for (String parent : PARENTS) {
            admin.create(parent, data()).await();
        }
        lasting.add("/app");
        for (int i = 30 + random.nextInt(120); i > 0; i--) {
            String path =
                    lasting.get(random.nextInt(lasting.size()))
                            + "/"
                            + NAMES.get(random.nextInt(NAMES.size()))
                            + (random.nextBoolean() ? "" : "-" + i);
            if (!lasting.contains(path)) {
                lasting.add(path);
                List<Acl> acl = random.nextInt(4) == 0 ? OWNED : Acl.OPEN;
                admin.create(path, random.nextBoolean() ? data() : null, CreateMode.PERSISTENT, acl)
                        .await();
            }
        }
        admin.close();
    }

    private byte[] data() {
        return ("data " + added++).getBytes(UTF_8);
    }

    private void work(int steps) throws InterruptedException {
        for (int i = 0; i < steps; i++) {
            ZabraClient worker = workers.get(random.nextInt(workers.size()));
            try {
                step(worker);
            } catch (ClientException e) {
                assertThat(e.code()).isEqualTo(ErrorCode.NONODE);
                for (String parent : recreates ? PARENTS : List.<String>of()) {
                    if (worker.exists(parent).await().isEmpty()) {
                        worker.create(parent, null).await();
                    }
                }
            }
        }
    }

    private void step(ZabraClient worker) throws InterruptedException {
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> numbered(worker, QUEUE, CreateMode.PERSISTENT_SEQUENTIAL);
            case 3, 4 -> consumeFirst(worker, QUEUE);
            case 5 -> numbered(worker, LOCKS, CreateMode.EPHEMERAL_SEQUENTIAL);
            case 6 -> consumeFirst(worker, LOCKS);
            case 7, 8 -> {
                String job = JOBS + "/job-" + new UUID(random.nextLong(), random.nextLong());
                worker.create(job, data()).await();
                worker.create(job + "/input", data()).await();
            }
            case 9 -> consumeFirst(worker, JOBS);
            case 10 -> {
                if (worker.exists(FLAG).await().isPresent()) {
                    consume(worker, FLAG);
                } else {
                    worker.create(FLAG, data()).await();
                }
            }
            default ->
                    worker.set(lasting.get(1 + random.nextInt(lasting.size() - 1)), data(), -1)
                            .await();
        }
    }

    private int numbered(ZabraClient worker, String parent, CreateMode mode)
            throws InterruptedException {
        String path = worker.create(parent + "/n-", data(), mode, Acl.OPEN).await().path();
        int number = Integer.parseInt(path.substring(path.length() - 10));
        numbers.merge(parent, number, Math::max);
        return number;
    }

    private void consumeFirst(ZabraClient worker, String parent) throws InterruptedException {
        List<String> children = children(worker, parent);
        if (!children.isEmpty()) {
            consume(worker, children.getFirst());
        }
    }

    private void consume(ZabraClient worker, String path) throws InterruptedException {
        for (String child : children(worker, path)) {
            consume(worker, child);
        }
        worker.delete(path, -1).await();
        // A queue that was created again has other entries under the old names.
        if (!Paths.isIn(path, QUEUE)) {
            taken.keySet().removeIf(each -> Paths.isIn(each, path));
        }
    }

    private static List<String> children(ZabraClient client, String path)
            throws InterruptedException {
        return client.children(path).await().names().stream()
                .sorted()
                .map(name -> path + "/" + name)
                .toList();
    }

    /** Lists the subtree again after each failure, until it is gone or the operator stops. */
    private void deleteAll(Style style, int stop) throws InterruptedException {
        while (true) {
            List<String> paths = new ArrayList<>(server.tree("/app").keySet());
            if (style == Style.MULTIS) {
                paths.sort((one, other) -> depth(one) - depth(other));
            }
            List<String> order = paths.reversed();
            int size =
                    switch (style) {
                        case ONE_BY_ONE -> 1;
                        case MULTIS -> 2 + random.nextInt(20);
                        case KEEPER -> order.size();
                    };
            for (int from = 0; from < order.size(); from += size) {
                List<String> batch = order.subList(from, Math.min(order.size(), from + size));
                if (style != Style.KEEPER) {
                    work(random.nextInt(style == Style.MULTIS ? 6 : 2));
                }
                if (delete(style, batch) && batch.contains("/app")) {
                    return;
                }
                if (deletes >= stop && tookLasting) {
                    return;
                }
            }
        }
    }

    private static int depth(String path) {
        return path.split("/", -1).length;
    }

    private boolean delete(Style style, List<String> batch) throws InterruptedException {
        Map<String, Value> values = new HashMap<>();
        for (String path : batch) {
            values.put(path, server.value(path));
        }
        try {
            switch (style) {
                case ONE_BY_ONE -> operator.delete(batch.getFirst(), -1).await();
                case KEEPER -> operator.deleteRecursive("/app", batch.size()).await();
                case MULTIS ->
                        operator.multi(
                                        batch.stream()
                                                .<Operation>map(
                                                        path -> new Operation.Delete(path, -1))
                                                .toList())
                                .await();
            }
        } catch (ClientException e) {
            assertThat(e.code()).isIn(ErrorCode.NONODE, ErrorCode.NOTEMPTY);
            return false;
        }
        deletes += batch.size();
        tookLasting |= batch.stream().anyMatch(lasting::contains);
        values.values().removeIf(Value::ephemeral);
        values.forEach(taken::putIfAbsent);
        return true;
    }
}
