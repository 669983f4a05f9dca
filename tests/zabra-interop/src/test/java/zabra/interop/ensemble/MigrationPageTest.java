package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.interop.server.ServerKind.REFERENCE;
import static zabra.interop.server.ServerKind.ZABRA;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.interop.manual.Shell;
import zabra.interop.server.Await;
import zabra.interop.server.FourLetterWord;
import zabra.interop.server.ServerKind;

/** Types the commands of {@code docs/migration.md} on servers of ZooKeeper that are in use. */
final class MigrationPageTest {
    private static final Map<ServerKind, String> LABELS =
            Map.of(ZABRA, "forward", REFERENCE, "back");

    @TempDir Path directory;

    private Map<String, String> commands;

    @BeforeEach
    void read() throws IOException {
        commands = Shell.commands("migration.md");
        // Zabra's real script starts the server with the command zabra that lies beside it.
        Path scripts = Files.createDirectories(directory.resolve("zabra/bin"));
        Files.createDirectory(scripts.resolve("launcher"));
        for (String name :
                List.of(
                        "zkServer.sh",
                        "zkEnv.sh",
                        "launcher/shell.sh",
                        "launcher/start.sh",
                        "launcher/user.sh")) {
            Files.copy(
                    Path.of("../../bin", name),
                    scripts.resolve(name),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.createSymbolicLink(scripts.resolve("zabra"), directory.resolve("bin/zabra"));
        commands.replaceAll((_, typed) ->
                typed.replaceAll("/opt/zookeeper/bin/(zkServer.sh \\w+)", "$1 ./zoo.cfg")
                        .replace("/opt/zookeeper/conf", "\"$PWD\"")
                        .replace("/opt/zabra/bin", scripts.toString()));
        // A busy machine takes longer than a reader's.
        commands.replaceAll((_, typed) -> typed.replace("--wait=60", "--wait=240"));
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void anEnsembleGoesForwardAndBackInUse() throws Exception {
        migrate(List.of(ZABRA, REFERENCE));
    }

    /**
     * Locks, a latch, ephemerals, watches and writers go on while all servers become each of these
     * kinds in turn. The page's commands are typed once for each direction: they start more
     * processes than the servers do.
     */
    private void migrate(List<ServerKind> rounds) throws Exception {
        Map<String, String> properties = new HashMap<>(Ensemble.quick().properties());
        properties.put("jdk.net.hosts.file", "hosts");
        Shell shell = new Shell(directory, properties);
        try (Ensemble ensemble =
                        Ensemble.startDirect(
                                directory, Ensemble.all(REFERENCE, 3), Ensemble.quick());
                Load load = new Load(ensemble, Pace.CALM);
                ExecutorService threads = Executors.newCachedThreadPool();
                LatchPair latch = new LatchPair(ensemble.connectString())) {
            for (Member member : ensemble.members()) {
                notePid(member);
            }
            List<Future<Void>> leaders = latch.tasks().stream().map(threads::submit).toList();
            load.awaitProgress(ensemble.members(), 20, "fair weather");
            tryACopy(shell, ensemble.leader());
            Set<ServerKind> untyped = EnumSet.allOf(ServerKind.class);
            for (ServerKind next : rounds) {
                while (!ensemble.isAll(next)) {
                    Member member = next(ensemble, next);
                    if (untyped.remove(next)) {
                        assertThat(shell.type(member.directory(), commands.get(LABELS.get(next))))
                                .contains(
                                        "Zabra runs on "
                                                + (next == ZABRA ? 1 : 2)
                                                + " of 3 servers.")
                                .doesNotContain(
                                        "needs no change",
                                        "uses this directory",
                                        "could not be seen");
                        member.adopt(next, pid(member, next));
                    } else {
                        member.stop();
                        member.become(next);
                        ensemble.start(member);
                        member.awaitServing(Ensemble.PATIENCE);
                    }
                    load.awaitProgress(ensemble.members(), 20, "the time after " + member);
                    awaitEqualDigests(ensemble);
                    say(member + " came, " + ensemble.modes());
                }
            }
            latch.stop();
            for (Future<Void> each : leaders) {
                each.get(Ensemble.PATIENCE.toSeconds(), TimeUnit.SECONDS);
            }
            assertThat(latch.terms()).isPositive();
            assertThat(latch.lostSessions()).as("lost sessions").isZero();
            say(load.check());
        }
    }

    /** Clients such as Curator would follow the members that a copy names. */
    private void tryACopy(Shell shell, Member member) throws Exception {
        String typed =
                commands.get("copy")
                        .replace("zabra ls /", "zabra get /zookeeper/config")
                        .replace("2191", Integer.toString(OwnPorts.next()));
        assertThat(shell.type(member.directory(), typed))
                .contains("Zabra, standalone.", "No blocking problems.")
                .doesNotContain("server.1=");
    }

    /** A follower that is to be replaced, or the leader where it is the last one. */
    private static Member next(Ensemble ensemble, ServerKind kind) {
        Member leader = ensemble.leader();
        return ensemble.members().stream()
                .filter(member -> member.kind() != kind && member != leader)
                .findFirst()
                .orElse(leader);
    }

    private static void notePid(Member member) throws IOException {
        Files.writeString(member.directory().resolve("zookeeper.pid"), Long.toString(member.pid()));
    }

    private static long pid(Member member, ServerKind kind) throws IOException {
        Path file =
                kind == ZABRA
                        ? member.data().resolve("version-2/zabra.lock")
                        : member.directory().resolve("zookeeper.pid");
        return Long.parseLong(Files.readAllLines(file).getFirst().strip());
    }

    /**
     * All have the same digest of a transaction from now on. Digests of before may be of a state
     * that ZooKeeper sent while it changed.
     */
    private static void awaitEqualDigests(Ensemble ensemble) throws IOException {
        long now = 0;
        for (Member member : ensemble.members()) {
            now = Math.max(now, Long.decode(FourLetterWord.zxid(member.port())));
        }
        long since = now;
        Await.until(
                "all servers have the same digest",
                Ensemble.PATIENCE,
                Duration.ofMillis(100),
                () -> {
                    Set<String> same = digests(ensemble.member(1));
                    same.retainAll(digests(ensemble.member(2)));
                    same.retainAll(digests(ensemble.member(3)));
                    return same.stream()
                            .map(line -> line.substring(0, line.indexOf(':')))
                            .anyMatch(zxid -> Long.parseLong(zxid, 16) > since);
                });
    }

    /** Lines with zxid and digest, one for every 128 transactions. */
    private static Set<String> digests(Member member) throws IOException {
        return FourLetterWord.ask(member.port(), "hash")
                .lines()
                .filter(line -> line.contains(": "))
                .collect(Collectors.toSet());
    }

    private static void say(String words) {
        if (Boolean.getBoolean("interop.talk")) {
            System.out.println(words);
        }
    }

    /** What a single server and a copy take. */
    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void theOtherWaysWork() throws Exception {
        Shell shell = new Shell(directory, Map.of());
        Path place = Files.createDirectory(directory.resolve("single"));
        String port = Integer.toString(OwnPorts.next());
        String trial = Integer.toString(OwnPorts.next());
        Files.write(
                place.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + place.resolve("data"),
                        "clientPort=" + port,
                        "clientPortAddress=127.0.0.1",
                        "admin.enableServer=false",
                        "preAllocSize=64"));
        shell.type(
                place,
                "zkServer.sh start ./zoo.cfg; zabra check --wait=60 zoo.cfg\n"
                        + "zabra create /hello world --server localhost:"
                        + port);
        assertThat(shell.type(place, commands.get("check"))).contains("No blocking problems.");
        assertThat(shell.type(place, "zabra server zoo.cfg || true"))
                .contains("ZooKeeper (process ")
                .contains("uses this directory. Stop it first");
        assertThat(shell.type(place, commands.get("copy").replace("2191", trial)))
                .contains("\nhello\n");
        assertThat(shell.type(place, commands.get("single")))
                .contains("The server runs ZooKeeper.")
                .endsWith("No blocking problems.\n");
        assertThat(shell.type(place, "zabra check --json zoo.cfg"))
                .contains("Zabra, standalone.", "so the migration is done.");
        assertThat(shell.type(place, "zabra get /hello --server localhost:" + port))
                .isEqualTo("world\n");
        assertThat(shell.type(place, commands.get("back"))).contains("The server runs ZooKeeper.");
        assertThat(shell.type(place, "zabra get /hello --server localhost:" + port))
                .isEqualTo("world\n");
        shell.type(place, "zkServer.sh stop ./zoo.cfg");
    }
}
