package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import zabra.fixtures.OwnPorts;
import zabra.server.config.ConfigReader;

/**
 * Asks every monitor of three members while each directory hangs, and while the name server hangs.
 * The members run in a second JVM, in which the library {@code hang.c} stops the system's calls.
 */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs LD_PRELOAD and cc")
final class HangingMachineTest {
    /** The hang lasts until all answers have come, so a monitor that waits never answers. */
    private static final Duration NEVER = Duration.ofSeconds(30);

    private static final int MEMBERS = 3;

    @Test
    void everyMonitorAnswers(@TempDir Path temporary) throws Exception {
        Path home = temporary.toRealPath();
        Path source = Path.of(getClass().getResource("/hang.c").toURI());
        run(home, Map.of(), "cc", "-shared", "-fPIC", "-o", "hang.so", source.toString(), "-ldl");
        Path java = Path.of(System.getProperty("java.home"), "bin");
        Files.createDirectories(home.resolve("keys"));
        run(
                home,
                Map.of(),
                (java.resolve("keytool")
                                + "\t-genkeypair\t-keyalg\tEC\t-dname\tCN=localhost\t-storepass"
                                + "\tsecret\t-keystore\tkeys/server.p12")
                        .split("\t", -1));
        run(
                home,
                Map.of(
                        "LD_PRELOAD",
                        home.resolve("hang.so").toString(),
                        "HANG",
                        Files.createDirectory(home.resolve("hang")).toString()),
                java.resolve("java").toString(),
                "-Xmx512m",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:TieredStopAtLevel=1",
                "-Dsun.net.inetaddr.ttl=0",
                "-cp",
                System.getProperty("java.class.path"),
                Machine.class.getName());
    }

    private static void run(Path home, Map<String, String> variables, String... command)
            throws Exception {
        Path output = home.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
        builder.environment().putAll(variables);
        Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            boolean good = process.waitFor(5, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(good).as(Files.readString(output)).isTrue();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** The second JVM. */
    static final class Machine {
        private final Path home = Path.of("").toAbsolutePath();
        private final Path control = home.resolve("hang");
        private final List<ZabraServer> servers = new ArrayList<>();

        public static void main(String[] arguments) {
            int exitCode = 1;
            try {
                new Machine().run();
                exitCode = 0;
            } catch (Exception | AssertionError e) {
                Thread.currentThread()
                        .getUncaughtExceptionHandler()
                        .uncaughtException(Thread.currentThread(), e);
            } finally {
                Runtime.getRuntime().halt(exitCode);
            }
        }

        private void run() throws Exception {
            String lines = "";
            // One more member is down, so that the others have a reason to look up its name.
            for (int sid = 1; sid <= MEMBERS + 1; sid++) {
                lines +=
                        "server.%d=localhost:%d:%d;%d\n"
                                .formatted(sid, OwnPorts.next(), OwnPorts.next(), OwnPorts.next());
            }
            for (int sid = 1; sid <= MEMBERS; sid++) {
                servers.add(start(sid, lines));
            }
            for (ZabraServer server : servers) {
                await("a quorum", () -> Monitors.word(server, "isro").equals("rw"));
            }
            await("the beans", () -> Monitors.treeBeans() == MEMBERS);
            try (WireClient client = WireClient.open(servers.getFirst().clientPort())) {
                // The word hash is empty before the first digest.
                for (int i = 0; i < 128; i++) {
                    client.create("/" + i, 0);
                }
            }
            // The names come first, because a monitor may look one up only at its first call.
            askWhileHanging("names", "cause", () -> InetAddress.getByName("localhost"));
            askWhileHanging(home + "/conf", "zabra-status", () -> 0);
            askWhileHanging(home + "/keys", "zabra-certifica", () -> 0);
            askWhileHanging(home + "/data", "zabra-capacity", () -> 0);
            try (WireClient client = WireClient.open(servers.getFirst().clientPort())) {
                askWhileHanging(home + "/log", "zabra-journal", () -> client.create("/waits", 0));
            }
            servers.forEach(ZabraServer::close);
        }

        private ZabraServer start(int sid, String lines) throws Exception {
            Path data = Files.createDirectories(home.resolve("data/" + sid));
            Files.writeString(data.resolve("myid"), sid + "\n");
            Path file = Files.createDirectories(home.resolve("conf/" + sid)).resolve("zoo.cfg");
            Files.writeString(
                    file,
                    """
                    dataDir=%s
                    dataLogDir=%s
                    initLimit=100
                    syncLimit=100
                    failover.timeoutMs=60000
                    preAllocSize=64
                    4lw.commands.whitelist=*
                    admin.serverPort=%d
                    health.port=%d
                    console.port=%d
                    metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                    metricsProvider.httpPort=%d
                    secureClientPort=%d
                    ssl.clientAuth=none
                    ssl.keyStore.location=%s
                    ssl.keyStore.password=secret
                    """
                                    .formatted(
                                            data,
                                            home.resolve("log/" + sid),
                                            OwnPorts.next(),
                                            OwnPorts.next(),
                                            OwnPorts.next(),
                                            OwnPorts.next(),
                                            OwnPorts.next(),
                                            home.resolve("keys/server.p12"))
                            + lines);
            return ZabraServer.start(
                    ConfigReader.of(Map.of(), new Properties()).read(file, List.of()).config(),
                    ServerEnvironment.system().withMemory(64L << 20, 64L << 20));
        }

        /**
         * @param thread the first 15 letters of a thread that will wait, perhaps with a lock
         */
        private void askWhileHanging(String what, String thread, Callable<?> cause)
                throws Exception {
            Path link = Files.createSymbolicLink(control.resolve("what"), Path.of(what));
            Files.deleteIfExists(control.resolve(thread));
            Thread.ofPlatform().name("cause").start(new FutureTask<>(cause));
            await(
                    thread + " to wait for " + what,
                    () -> {
                        for (ZabraServer server : servers) {
                            answer(what, "safe", () -> Monitors.word(server, "safe"));
                        }
                        return Files.exists(control.resolve(thread));
                    });
            for (Map.Entry<String, Callable<?>> monitor : Monitors.all(servers).entrySet()) {
                answer(what, monitor.getKey(), monitor.getValue());
            }
            Files.delete(link);
        }

        private static void answer(String what, String name, Callable<?> monitor) {
            FutureTask<?> answer = new FutureTask<>(monitor);
            Thread.ofPlatform().start(answer);
            assertThat(answer).as("%s, while %s hangs", name, what).succeedsWithin(NEVER);
        }

        private static void await(String what, Callable<Boolean> condition) throws Exception {
            Instant late = Instant.now().plus(NEVER.multipliedBy(3));
            while (!condition.call()) {
                if (Instant.now().isAfter(late)) {
                    throw new IOException("waited in vain for " + what);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
        }
    }
}
