package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import zabra.fixtures.OwnPorts;
import zabra.interop.baddays.Volume;
import zabra.interop.server.Authority;
import zabra.interop.server.Await;
import zabra.interop.server.JavaCommand;
import zabra.interop.server.ServerKind;

/**
 * Three servers of a {@link Site} with a continuous backup and a writer, and the drill that a
 * healthy status promises they survive.
 */
final class DrilledEnsemble {
    static final List<Integer> MEMBERS = List.of(1, 2, 3);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int BACKUP = 0;

    private final Path directory;
    private final Site site;
    private final int sparePort = OwnPorts.next();
    private final Map<Integer, Process> running = new TreeMap<>();
    private final List<Volume> volumes = new ArrayList<>();

    /** The server beside which the backup and the operator's commands run. */
    private final int witness;

    private int writers;

    DrilledEnsemble(Path directory, Protection protection, int witness) throws Exception {
        this.directory = directory;
        this.witness = witness;
        site = new Site(directory, protection);
    }

    boolean hasFirewall() throws Exception {
        return site.hasNamespaces() && attempt(witness, "nft list ruleset").exitCode() == 0;
    }

    void mountLogVolumes() throws IOException {
        for (int id : MEMBERS) {
            volumes.add(new Volume(site.home(id).resolve("log")));
        }
    }

    void begin() throws Exception {
        Authority foreign =
                new Authority(Files.createDirectory(directory.resolve("foreign")), "foreign");
        for (int id : MEMBERS) {
            site.writeKeys(id, "foreign.pem", foreign, 90);
            site.writeKeys(id, "expired.pem", site.authority(), -1);
            configure(id);
        }
        type(witness, "mkdir ../store; zabra backup-key ../backup.key");
        startAll();
    }

    /**
     * The quorum has its own key stores, so that no client notices a fault in them. A busy machine
     * must not cause an election.
     */
    private void configure(int id) throws Exception {
        site.configure(id, MEMBERS);
        Files.writeString(
                site.home(id).resolve("zabra"),
                "#!/bin/sh\n[ $1 = server ] && "
                        + java(site.properties(id))
                        + java(site.clientProperties(id)));
        type(
                id,
                """
                chmod +x zabra; mkdir -p log; cp keys.pem quorum.pem; cp ../trust.pem .
                sed -i "/^ssl.quorum.key/s,=.*,=$PWD/quorum.pem," zoo.cfg
                sed -i "/^ssl.quorum.trust/s,=.*,=$PWD/trust.pem,; /^reconfigEnabled/d" zoo.cfg
                cat >> zoo.cfg <<END
                dataLogDir=$PWD/log
                failover.timeoutMs=15000
                cluster.name=prod
                db.autocreate=agreed
                member.zone=zone$ID
                4lw.commands.whitelist=*
                status.accept=reconfig-off,capacity-disk,tls-off,join-open,tree-open
                END
                """);
    }

    private static String java(Map<String, String> properties) {
        return JavaCommand.of(ServerKind.ZABRA.mainClass(), properties, 256, List.of()).stream()
                .collect(Collectors.joining("' '", "exec '", "' \"$@\"\n"));
    }

    private void startAll() throws Exception {
        for (int id : MEMBERS) {
            start(id);
        }
        awaitServers();
        launch(BACKUP, shell(witness, "exec zabra backup zoo.cfg --to ../store"), "backup.log");
        List<String> writer =
                JavaCommand.ofTest(
                        CuratorLoad.class,
                        site.clientProperties(Site.CLIENTS),
                        List.of(site.connectString(MEMBERS), "writer" + ++writers + "-"));
        launch(Site.CLIENTS, site.command(Site.CLIENTS, writer), "writer.log");
        awaitWrites();
        awaitHealth();
    }

    Process start(int id) throws IOException {
        launch(id, shell(id, "exec zabra server zoo.cfg"), "server" + id + ".log");
        return running.get(id);
    }

    private void launch(int key, ProcessBuilder command, String log) throws IOException {
        command.redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve(log).toFile()));
        running.put(key, command.start());
    }

    void kill(int key) throws InterruptedException {
        running.remove(key).destroyForcibly().waitFor();
    }

    /** Kills the leader, restarts each server, and restores. Returns the number of writes found. */
    int drill() throws Exception {
        int leader = leader();
        kill(leader);
        awaitWrites();
        start(leader);
        awaitServers();
        for (int id : MEMBERS) {
            if (id != leader) {
                running.get(id).destroy();
                running.get(id).waitFor();
                start(id);
                awaitServers();
            }
        }
        awaitWrites();
        kill(Site.CLIENTS);
        Set<String> written = acknowledged();
        long last = Site.zxid("Zxid: ", site.srvr(leader()));
        for (int id : MEMBERS) {
            assertHas(id, written);
            assertThat(type(id, "ls data/version-2 log/version-2"))
                    .as("server %d has started from its own files; see %s", id, directory)
                    .doesNotContain("damaged-", "lostLog");
        }
        // The killed leader saves a copy if it has logged a proposal that no follower has got.
        // The status advises to delete that copy when no write is missing.
        type(leader, "while ls data/version-2/replacing-* 2>/dev/null; do sleep 0.1; done");
        type(leader, "rm -f data/replaced-*.zip");
        restore(last);
        assertHas(witness, written);
        return written.size();
    }

    private void restore(long last) throws Exception {
        AtomicReference<String> plan = new AtomicReference<>("");
        await(
                "the store has the last write",
                () -> {
                    plan.set(type(witness, "zabra restore zoo.cfg --plan --from ../store"));
                    return Site.zxid("the tree after transaction ", plan.get()) >= last;
                });
        killAll();
        for (int id : MEMBERS) {
            type(
                    id,
                    "rm -r data/version-2 log/version-2; " + plan.get().lines().toList().getLast());
        }
        startAll();
    }

    private void assertHas(int id, Set<String> written) throws Exception {
        Set<String> lost = new HashSet<>(written);
        type(id, "zabra ls /life --local zoo.cfg").lines().forEach(lost::remove);
        assertThat(lost).as("lost on server %d; see %s", id, directory).isEmpty();
    }

    private Set<String> acknowledged() throws IOException {
        String text = log("writer.log");
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(CuratorLoad.ACKNOWLEDGED))
                .map(line -> line.substring(CuratorLoad.ACKNOWLEDGED.length()))
                .collect(Collectors.toSet());
    }

    String log(String name) throws IOException {
        return Files.readString(directory.resolve(name), StandardCharsets.ISO_8859_1);
    }

    int leader() throws IOException {
        for (int id : MEMBERS) {
            if (site.srvr(id).contains("Mode: leader")) {
                return id;
            }
        }
        throw new AssertionError("no leader; see " + directory);
    }

    long epoch() throws IOException {
        return site.epoch(leader());
    }

    /** The lines of the metric {@code hidden_fault} that are 1. */
    String alarms(int id) throws IOException {
        // The status asks the same, which renews the evidence. This way needs no new JVM.
        site.ask(id, "safe");
        return site.ask(id, "mntr")
                .lines()
                .filter(line -> line.contains("hidden_fault") && line.endsWith("\t1"))
                .collect(Collectors.joining("\n"))
                .replace('_', '-');
    }

    Result status() throws Exception {
        return attempt(witness, "zabra status --json zoo.cfg");
    }

    void awaitCheck(String what, Predicate<Result> condition) {
        var _ = awaitResult(what, () -> attempt(witness, "zabra check zoo.cfg"), condition);
    }

    Result awaitStatus(String what, Predicate<Result> condition) {
        return awaitResult(what, this::status, condition);
    }

    private Result awaitResult(String what, Callable<Result> command, Predicate<Result> condition) {
        AtomicReference<Result> last = new AtomicReference<>();
        try {
            await(
                    what,
                    () -> {
                        last.set(command.call());
                        return condition.test(last.get());
                    });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + last.get(), e);
        }
        return last.get();
    }

    void awaitHealth() {
        awaitStatus("the status is ok", status -> status.exitCode() == 0);
    }

    void awaitServers() {
        for (int id : MEMBERS) {
            await(
                    "server " + id + " serves",
                    () -> {
                        assertThat(running.get(id).isAlive())
                                .as("server %d runs; see %s", id, directory)
                                .isTrue();
                        return site.srvr(id).contains("Mode: ");
                    });
        }
    }

    void awaitWrites() throws IOException {
        int before = acknowledged().size();
        await("the application writes", () -> acknowledged().size() > before + 1);
    }

    void await(String what, Callable<Boolean> condition) {
        Await.until(what + "; see " + directory, TIMEOUT, Duration.ofMillis(300), condition);
    }

    private ProcessBuilder shell(int id, String line) {
        ProcessBuilder shell = site.command(id, List.of("bash", "-ec", line));
        String[] address = site.line(id).split("[:;]", -1);
        shell.environment()
                .putAll(
                        Map.of(
                                "PATH", site.home(id) + ":" + System.getenv("PATH"),
                                "ZABRA_BACKUP_KEY_FILE", directory.resolve("backup.key").toString(),
                                "ID", Integer.toString(id),
                                "PEER", Integer.toString(witness),
                                "QUORUM", address[1],
                                "ELECTION", address[2],
                                "SPARE", Integer.toString(sparePort)));
        return shell;
    }

    private Result attempt(int id, String line) throws Exception {
        return Result.of(shell(id, line), id + "$ " + line, directory);
    }

    String type(int id, String line) throws Exception {
        Result result = attempt(id, line);
        assertThat(result.exitCode())
                .as("%s in %s:%n%s", line, site.home(id), result.output())
                .isZero();
        return result.output();
    }

    private void killAll() throws InterruptedException {
        for (int key : List.copyOf(running.keySet())) {
            kill(key);
        }
    }

    void end() throws Exception {
        killAll();
        site.close();
        volumes.forEach(Volume::close);
    }
}
