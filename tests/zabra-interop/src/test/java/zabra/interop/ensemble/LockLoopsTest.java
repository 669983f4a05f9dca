package zabra.interop.ensemble;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.Await;
import zabra.interop.server.ServerKind;

/**
 * Shell loops around {@code zabra lock} and two Curator clients share a lock, while leaders are
 * killed and holders are cut off. Each holder appends its name to one journal as it works, so a
 * second holder would split the lines of the first. {@code zabra watch} follows what Curator
 * writes.
 */
@Timeout(3_600)
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux shows a process whose parent has ended")
final class LockLoopsTest {
    private static final int LOOPS = Integer.getInteger("interop.loops", 3);
    private static final int ROUNDS = Integer.getInteger("interop.rounds", 1);
    private static final String ZABRA = Path.of("../../bin/zabra").toAbsolutePath().toString();
    private static final String LOCK = "/locks/shared";
    private static final String VALUES = "/values";

    private static final String LOOP =
            """
            while [ ! -e stop ]; do
                "$@" lock /locks/shared --session-timeout 10s -- sh hold.sh
                echo $? >>codes.$LOOP
            done
            """;

    /** The holder that takes the file "stay" works on in an orphan, which only SIGKILL ends. */
    private static final String HOLD =
            """
            work() { echo "$ZABRA_LOCK_TOKEN" >>journal; sleep 0.02; }
            work
            if [ -e stay ] && mv stay stays.$LOOP; then
                trap '' TERM
                (env -i PATH="$PATH" setsid sh -c "while [ -e hold.sh ]; do
                    echo $ZABRA_LOCK_TOKEN >>journal; sleep 0.02; done" &)
                while [ -e hold.sh ]; do sleep 1; done
            fi
            work
            """;

    @TempDir Path home;

    private final List<Caller> callers = new ArrayList<>();
    private final List<CuratorFramework> curators = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Ensemble ensemble;

    /** A process that reaches the servers through relays of its own. */
    private record Caller(Process process, List<Relay> relays) {}

    @AfterEach
    void stop() {
        threads.shutdownNow();
        for (Caller caller : callers) {
            List<ProcessHandle> below = caller.process().descendants().toList();
            caller.process().destroyForcibly();
            below.forEach(ProcessHandle::destroyForcibly);
            caller.relays().forEach(Relay::close);
        }
        curators.forEach(CuratorFramework::close);
        if (ensemble != null) {
            ensemble.close();
        }
    }

    @Test
    void thereAreNeverTwoHoldersAndTheWatchMissesNoLastValue() throws Exception {
        ensemble =
                Ensemble.startDirect(
                        home, Ensemble.all(ServerKind.underTest(), 3), Ensemble.quick());
        Files.writeString(home.resolve("hold.sh"), HOLD);
        Files.createFile(home.resolve("journal"));
        CuratorFramework writer = curator();
        writer.create().forPath(VALUES, "0".getBytes(UTF_8));
        Caller watch = start("watch", "exec \"$@\" watch /values --recursive --initial");
        awaitWatch(writer);
        List<Caller> loops = new ArrayList<>();
        for (int i = 0; i < LOOPS; i++) {
            loops.add(start(Integer.toString(i), LOOP));
        }
        List<Future<?>> holders = List.of(holdInTurn(writer, "ann"), holdInTurn(curator(), "bob"));

        for (int round = 0; round < ROUNDS; round++) {
            awaitTurns();
            write(writer, "killed-" + round, "1");
            Member leader = ensemble.leader();
            leader.kill();
            write(writer, "killed-" + round, "2");
            awaitTurns();
            ensemble.start(leader);
            ensemble.awaitAll();
            // The watch is cut off for longer than the holder, so its session expires, too.
            watch.relays().forEach(Relay::cut);
            write(writer, "cut-" + round, "1");
            cutOffAHolder(loops);
            write(writer, "cut-" + round, "2");
            watch.relays().forEach(Relay::heal);
        }

        Files.createFile(home.resolve("stop"));
        for (Caller loop : loops) {
            loop.process().waitFor();
        }
        for (Future<?> holder : holders) {
            holder.get();
        }
        awaitWatch(writer);
        judge();
    }

    private Caller start(String name, String script) throws IOException {
        InetAddress host = InetAddress.ofLiteral("127.0.0.1");
        List<Relay> relays = new ArrayList<>();
        List<String> servers = new ArrayList<>();
        for (int target : ensemble.ports()) {
            int port = OwnPorts.next();
            relays.add(new Relay(host, port, new InetSocketAddress(host, target)));
            servers.add("127.0.0.1:" + port);
        }
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script, "sh", ZABRA);
        builder.environment().put("ZABRA_NO_BUILD", "1");
        builder.environment().put("ZABRA_JAVA_HOME", System.getProperty("java.home"));
        builder.environment()
                .putAll(Map.of("LOOP", name, "ZABRA_SERVER", String.join(",", servers)));
        builder.directory(home.toFile())
                .redirectOutput(home.resolve(name + ".out").toFile())
                .redirectError(home.resolve(name + ".err").toFile());
        callers.add(new Caller(builder.start(), relays));
        return callers.getLast();
    }

    private CuratorFramework curator() {
        CuratorFramework client =
                CuratorFrameworkFactory.newClient(
                        ensemble.connectString(), 100_000, 15_000, new RetryForever(100));
        curators.add(client);
        client.start();
        return client;
    }

    private static void write(CuratorFramework client, String name, String value) throws Exception {
        client.create().orSetData().forPath(VALUES + "/" + name, value.getBytes(UTF_8));
    }

    private Future<?> holdInTurn(CuratorFramework client, String name) {
        InterProcessMutex mutex = new InterProcessMutex(client, LOCK);
        return threads.submit(() -> {
            for (int turn = 0; Files.notExists(home.resolve("stop")); turn++) {
                mutex.acquire();
                Files.writeString(home.resolve("journal"), name + turn + "\n", APPEND);
                write(client, name, Integer.toString(turn));
                Files.writeString(home.resolve("journal"), name + turn + "\n", APPEND);
                mutex.release();
            }
            return null;
        });
    }

    private List<String> lines(String file) throws IOException {
        return Files.exists(home.resolve(file))
                ? Files.readAllLines(home.resolve(file))
                : List.of();
    }

    /** The journal with one entry for each run of equal lines. */
    private List<String> turns() throws IOException {
        List<String> turns = new ArrayList<>();
        for (String line : lines("journal")) {
            if (turns.isEmpty() || !turns.getLast().equals(line)) {
                turns.add(line);
            }
        }
        return turns;
    }

    private List<Long> tokens() throws IOException {
        return turns().stream()
                .filter(turn -> Character.isDigit(turn.charAt(0)))
                .map(Long::valueOf)
                .toList();
    }

    private void awaitTurns() throws IOException {
        int wanted = tokens().size() + LOOPS;
        Await.until(
                "the loops get the lock",
                Ensemble.PATIENCE.multipliedBy(3),
                () -> !exitCodes().isEmpty() && tokens().size() >= wanted);
    }

    private void cutOffAHolder(List<Caller> loops) throws IOException {
        Files.createFile(home.resolve("stay"));
        Await.until(
                "a holder stays", Ensemble.PATIENCE, () -> Files.notExists(home.resolve("stay")));
        for (int i = 0; i < LOOPS; i++) {
            if (Files.deleteIfExists(home.resolve("stays." + i))) {
                loops.get(i).relays().forEach(Relay::cut);
                awaitTurns();
                loops.get(i).relays().forEach(Relay::heal);
            }
        }
    }

    /** Waits until the last line of the watch for each znode has the value of the servers. */
    private void awaitWatch(CuratorFramework client) throws Exception {
        client.setData().forPath(VALUES, "1".getBytes(UTF_8));
        Map<String, String> stored = new TreeMap<>(Map.of(VALUES, "1"));
        for (String name : client.getChildren().forPath(VALUES)) {
            String path = VALUES + "/" + name;
            stored.put(path, new String(client.getData().forPath(path), UTF_8));
        }
        Await.until(
                "the watch shows " + stored,
                Ensemble.PATIENCE,
                () ->
                        lines("watch.out").stream()
                                .filter(line -> !line.startsWith("missed"))
                                .map(line -> line.split(" ", -1))
                                .collect(
                                        Collectors.toMap(
                                                words -> words[1],
                                                words -> words[2],
                                                (_, last) -> last))
                                .equals(stored));
    }

    /** Counts the exit codes, and fails if one has another cause than the faults. */
    private Map<String, Integer> exitCodes() throws IOException {
        Map<String, Integer> codes = new TreeMap<>();
        for (int i = 0; i < LOOPS; i++) {
            List<String> own = lines("codes." + i);
            assertThat(own).as("loop %d said %s", i, lines(i + ".err")).isSubsetOf("0", "69", "76");
            own.forEach(code -> codes.merge(code, 1, Integer::sum));
        }
        return codes;
    }

    private void judge() throws IOException {
        List<String> turns = turns();
        assertThat(turns).as("no holder works on after another has begun").doesNotHaveDuplicates();
        assertThat(tokens()).isSorted();
        assertThat(turns).contains("ann0", "bob0");
        Map<String, Integer> codes = exitCodes();
        assertThat(codes.get("76")).isGreaterThanOrEqualTo(ROUNDS);
        Map<String, Integer> watched = new TreeMap<>();
        lines("watch.out")
                .forEach(line ->
                        watched.merge(line.replaceAll(" /\\S*( \\d+)?", ""), 1, Integer::sum));
        assertThat(watched).containsKey("missed perhaps changes: the session has expired");
        System.out.printf(
                "%d loops, %d rounds: %d turns of the loops and %d of Curator; exit codes %s; lines"
                        + " of the watch %s%n",
                LOOPS, ROUNDS, tokens().size(), turns.size() - tokens().size(), codes, watched);
    }
}
