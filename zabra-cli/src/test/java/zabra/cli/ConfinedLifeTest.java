package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static zabra.cli.ReloadSite.BOTH;
import static zabra.cli.ReloadSite.DEMANDS;
import static zabra.cli.ReloadSite.JAAS;
import static zabra.cli.ReloadSite.PROVES;

import com.sun.security.auth.module.UnixSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;

/** The life of three server processes on a machine that denies them something. */
@Tag("slow")
@Timeout(600)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs prlimit and seccomp")
final class ConfinedLifeTest {
    /** The limit of threads does not apply to root. This user can still read root's files. */
    private static final List<String> AS_NOBODY =
            new UnixSystem().getUid() != 0
                    ? List.of()
                    : List.of(
                            "setpriv",
                            "--reuid=65534",
                            "--securebits=+no_setuid_fixup",
                            "--inh-caps=-all,+dac_override",
                            "--ambient-caps=+dac_override");

    private final Map<Integer, Process> running = new TreeMap<>();
    private final Map<Integer, List<Integer>> pagePorts = new TreeMap<>();
    private final List<String> wrapper = new ArrayList<>(AS_NOBODY);
    private boolean withoutThreads;
    private ReloadSite site;
    @TempDir Path home;

    @BeforeEach
    void configure() throws IOException {
        site = new ReloadSite(home, 3);
        site.set(
                BOTH
                        + JAAS
                        + PROVES
                        + DEMANDS
                        + "quorum.auth.enableSasl=true sslQuorum=true 4lw.commands.whitelist=*"
                        + " load.administrators=ip:127.0.0.1 snapCount=20 commitLogCount=1"
                        + " snapshotSizeFactor=-1 admin.enableServer=true nio.numSelectorThreads=3"
                        + " failover.timeoutMs=10000"
                        + " metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider");
        for (int sid = 1; sid <= 3; sid++) {
            List<Integer> ports = OwnPorts.next(3);
            pagePorts.put(sid, ports);
            site.set(
                    "#:admin.serverPort=%d #:health.port=%d #:metricsProvider.httpPort=%d #:console.port=%d"
                            .formatted(
                                    ports.get(0),
                                    ports.get(1),
                                    ports.get(2),
                                    site.servers.consolePort(sid))
                            .replace("#", Integer.toString(sid)));
        }
    }

    @AfterEach
    void killAll() {
        List.copyOf(running.keySet()).forEach(this::kill);
    }

    @Test
    void aRunningServerNeedsNoNewThread() throws Exception {
        withoutThreads = true;
        live();
        for (int sid : running.keySet()) {
            limitThreads(sid, "$(ulimit -Hu)");
        }
        everyMonitorGetsAnswers();
        stopAll();
    }

    @Test
    void aServerMakesNoOptionalSystemCall() throws Exception {
        wrapper.addAll(Run.process());
        wrapper.set(wrapper.size() - 1, KillingFilter.class.getName());
        // A server replaces this file, which belongs to the user of the test.
        Files.writeString(
                Files.createDirectory(home.resolve("s1/version-2")).resolve("acceptedEpoch"), "0");
        Files.writeString(home.resolve("s1/version-2/currentEpoch"), "0");
        live();
        stopAll();
    }

    private void live() throws Exception {
        start(2, 3);
        write(2);
        start(1);
        await("a snapshot for server 1", () -> log(2).concat(log(3)).contains("Sent a snapshot"));
        everyMonitorGetsAnswers();
        int leader = leader();
        kill(leader);
        write(leader == 1 ? 2 : 1);
        start(leader);
        write(leader);
        try (ZabraClient client = site.connectWithTls()) {
            client.get("/").await();
        }
        site.set("maxClientCnxns=77");
        Run reload = Run.of("reload", "--all", "--server=" + site.servers.address(1));
        assertThat(reload.code()).as(reload.toString()).isZero();
        everyMonitorGetsAnswers();
    }

    private void start(int... sids) throws Exception {
        for (int sid : sids) {
            List<String> command = new ArrayList<>(wrapper);
            command.addAll(Run.process("server", site.servers.file(sid).toString()));
            command.add(wrapper.size() + 1, "-Xmx256m");
            running.put(
                    sid,
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(home.resolve(sid + ".log").toFile())
                            .start());
            // The admin server opens last. A question would start the threads that answer it.
            await("the start of server " + sid, () -> log(sid).contains("/commands on port"));
            if (withoutThreads) {
                // The limit counts all threads of the user, so no server can start one more.
                limitThreads(sid, "1");
            }
        }
    }

    private void limitThreads(int sid, String limit) throws Exception {
        List<String> command = new ArrayList<>(AS_NOBODY);
        command.addAll(
                List.of(
                        "bash",
                        "-c",
                        "prlimit --pid $0 --nproc=" + limit + ":",
                        Long.toString(running.get(sid).pid())));
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    }

    private void write(int sid) throws Exception {
        await("a quorum at server " + sid, () -> site.servers.ask(sid, "srvr").contains("Mode: "));
        for (int i = 0; i < 6; i++) {
            await(
                    "writes at server " + sid,
                    () -> {
                        try (ZabraClient client = site.servers.connect(sid)) {
                            for (int j = 0; j < 10; j++) {
                                client.set("/", new byte[100_000], -1).await();
                            }
                            return true;
                        }
                    });
        }
    }

    private int leader() throws IOException {
        return site.servers.ask(2, "srvr").contains("Mode: leader") ? 2 : 3;
    }

    private void everyMonitorGetsAnswers() throws Exception {
        for (int sid : running.keySet()) {
            List<Integer> ports = pagePorts.get(sid);
            await("a ready server " + sid, () -> page(ports.get(1), "/readyz").contains(" 200 "));
            assertThat(site.servers.ask(sid, "ruok")).isEqualTo("imok");
            assertThat(site.servers.ask(sid, "mntr")).contains("zk_znode_count");
            assertThat(site.servers.ask(sid, "dirs")).contains("datadir_size");
            assertThat(page(ports.get(0), "/commands/monitor")).contains("znode_count");
            assertThat(page(ports.get(1), "/livez")).contains(" 200 ");
            assertThat(page(ports.get(2), "/metrics")).contains("znode_count");
            assertThat(new ConsoleCaller(site.servers.consolePort(sid)).get("/"))
                    .contains("'stat'");
        }
        String server = "--server=" + site.servers.address(2);
        for (String status : List.of(localStatus(), Run.of("status", "--json", server).out())) {
            assertThat(status.split("\"mode\":\"(leader|follower)\"", -1)).as(status).hasSize(4);
        }
        Run sessions = Run.of("session", "list", server);
        assertThat(sessions.code()).as(sessions.toString()).isZero();
    }

    private String localStatus() throws IOException {
        List<String> command = new ArrayList<>(AS_NOBODY);
        command.addAll(Run.process("status", "--json", site.servers.file(1).toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static String page(int port, String path) throws IOException {
        return new ConsoleCaller(port).send("GET " + path, "");
    }

    private void await(String what, Callable<Boolean> condition) throws Exception {
        boolean seen =
                ReloadSite.eventually(() -> {
                    assertThat(running)
                            .allSatisfy((sid, process) ->
                                    assertThat(process.isAlive()).as(log(sid)).isTrue());
                    try {
                        return condition.call();
                    } catch (IOException | ClientException e) {
                        return false;
                    }
                });
        assertThat(seen)
                .as("%s:%n%s", what, running.keySet().stream().map(this::log).toList())
                .isTrue();
    }

    private String log(int sid) {
        return contentOf(home.resolve(sid + ".log").toFile());
    }

    private void kill(int sid) {
        running.remove(sid).destroyForcibly().onExit().join();
    }

    private void stopAll() throws InterruptedException {
        for (int sid : running.keySet()) {
            assertThat(log(sid)).doesNotContain("OutOfMemoryError");
            running.get(sid).destroy();
            assertThat(running.get(sid).waitFor()).as(log(sid)).isZero();
        }
    }
}
