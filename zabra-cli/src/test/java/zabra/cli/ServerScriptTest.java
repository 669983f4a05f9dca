package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.tools.dev.FreePorts;

/** {@code bin/zkServer.sh}, with a {@code zabra} that only waits where it is told to serve. */
@Tag("slow")
final class ServerScriptTest {
    @TempDir private Path directory;
    private Path home;
    private Path data;

    /** The layout of a release, in a folder with a blank. */
    @BeforeEach
    void install() throws IOException {
        home = directory.resolve("my zabra");
        data = directory.resolve("data");
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("conf"));
        for (String script : List.of("zkServer.sh", "zkEnv.sh")) {
            Files.copy(Path.of("../bin", script), home.resolve("bin").resolve(script));
        }
        install("exec bash -c 'exec -a \"zabra.cli.Main server\" sleep 300'");
        configure();
    }

    private void install(String line) throws IOException {
        Path zabra = home.resolve("bin/zabra");
        Files.writeString(zabra, "#!/bin/sh\n" + line + "\n");
        assertThat(zabra.toFile().setExecutable(true)).isTrue();
    }

    private void configure(String... lines) throws IOException {
        Files.writeString(
                home.resolve("conf/zoo.cfg"),
                "dataDir=" + data + "\n" + String.join("\n", lines) + "\n");
    }

    @AfterEach
    void stop() throws Exception {
        run("stop");
    }

    private record Outcome(int code, String said) {}

    private Outcome run(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(home.resolve("bin/zkServer.sh").toString())
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/bin:/bin");
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), said);
    }

    @Test
    void startsOneServerAndStopsIt() throws Exception {
        assertThat(run("start")).isEqualTo(new Outcome(0, "Starting zookeeper ... STARTED\n"));
        String pid = Files.readString(data.resolve("zookeeper_server.pid")).strip();
        assertThat(run("start"))
                .isEqualTo(
                        new Outcome(
                                1,
                                "Starting zookeeper ... already running as process "
                                        + pid
                                        + ".\n"));
        assertThat(run("stop")).isEqualTo(new Outcome(0, "Stopping zookeeper ... STOPPED\n"));
        assertThat(ProcessHandle.of(Long.parseLong(pid))).isEmpty();
        Outcome again = run("stop");
        assertThat(again.code()).isZero();
        assertThat(again.said()).startsWith("Stopping zookeeper ... no zookeeper to stop");
    }

    /** Its program is no server, or is the server of another dataDir. */
    @ParameterizedTest
    @ValueSource(strings = {"editor", "zabra.cli.Main server", "zabra.cli.Main shell"})
    void aPidFileFromBeforeARebootNamesAStranger(String program) throws Exception {
        Path other = Files.writeString(directory.resolve("other.cfg"), "dataDir=" + home + "\n");
        String last = program.endsWith("server") ? other.toString() : "text";
        Process stranger = new ProcessBuilder("sh", "-c", "read -r line", program, last).start();
        try {
            Path file = Files.createDirectory(data).resolve("zookeeper_server.pid");
            Files.writeString(file, stranger.pid() + "\n");
            assertThat(run("stop").code()).isZero();
            assertThat(stranger.isAlive()).isTrue();

            Files.writeString(file, stranger.pid() + "\n");
            assertThat(run("start")).isEqualTo(new Outcome(0, "Starting zookeeper ... STARTED\n"));
        } finally {
            stranger.destroyForcibly().waitFor();
        }
    }

    @Test
    void whoeverComesAfterTheStartFindsTheServer() throws Exception {
        int port = FreePorts.find("127.0.0.1", 1, List.of()).getFirst();
        configure("clientPort=" + port, "clientPortAddress=127.0.0.1");
        Path server =
                Files.writeString(
                        directory.resolve("Server.java"),
                        "void main() throws Exception { new java.net.ServerSocket("
                                + port
                                + ", 1, java.net.InetAddress.getLoopbackAddress());"
                                + " Thread.currentThread().join(); }");
        install(
                "exec '"
                        + ProcessHandle.current().info().command().orElseThrow()
                        + "' "
                        + server
                        + " zabra.cli.Main server");
        assertThat(run("start").code()).isZero();
        new Socket(InetAddress.getLoopbackAddress(), port).close();
    }

    @Test
    void readsTheSettingsBesideTheConfiguration() throws Exception {
        Files.writeString(home.resolve("conf/java.env"), "SERVER_JVMFLAGS=-Dmine=yes\n");
        install("echo \"$SERVER_JVMFLAGS $*\"");
        assertThat(run("start-foreground").said())
                .isEqualTo("-Dmine=yes server " + home + "/bin/../conf/zoo.cfg\n");
    }

    @Test
    void startsNoServerIfTheLinkToItsSettingsIsBroken() throws Exception {
        Files.createSymbolicLink(home.resolve("conf/java.env"), directory.resolve("unmounted"));
        install("echo started");
        assertThat(run("start-foreground")).isEqualTo(new Outcome(2, ""));
    }

    @Test
    void aServerInTheForegroundWritesNoFilesUnasked() throws Exception {
        install("echo \"logs: $ZOO_LOG_DIR\"");
        assertThat(run("start-foreground").said()).isEqualTo("logs: \n");
        Files.writeString(home.resolve("conf/zookeeper-env.sh"), "ZOO_LOG_DIR=/logs\n");
        assertThat(run("start-foreground").said()).isEqualTo("logs: /logs\n");
    }

    @Test
    void theFlagsOfDebiansPackageAreTheServers() throws Exception {
        Files.writeString(home.resolve("conf/environment"), "JAVA_OPTS='-Dolder=yes'\nJMXPORT=7\n");
        install("echo \"$SERVER_JVMFLAGS\"");
        assertThat(run("start-foreground").said())
                .contains("-XX:+IgnoreUnrecognizedVMOptions -Dolder=yes", "jmxremote.port=7 ");
    }

    @Test
    void tellsItsVersionAsScriptsReadIt() throws Exception {
        install(
                "printf 'zabra 1.2\\nrevision abc of 2026-12-31 10:00 UTC\\n"
                        + "compatible with Apache ZooKeeper 3.9.5\\n'");
        assertThat(run("version").said())
                .isEqualTo("Apache ZooKeeper, version 3.9.5-zabra-1.2 2026-12-31 10:00 UTC\n");
    }

    @Test
    void aServerThatEndsAtOnceHasNotStarted() throws Exception {
        install("exit 2");
        assertThat(run("start"))
                .isEqualTo(new Outcome(1, "Starting zookeeper ... FAILED TO START\n"));
        assertThat(data.resolve("zookeeper_server.pid")).doesNotExist();
    }

    @Test
    void asksTheServerForItsMode() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            int port = server.getLocalPort();
            Thread answering = Thread.ofVirtual().start(() -> answer(server));
            configure("clientPort=" + port, "clientPortAddress=127.0.0.1");
            assertThat(run("status"))
                    .isEqualTo(
                            new Outcome(
                                    0,
                                    "Client port found: "
                                            + port
                                            + ". Client address: 127.0.0.1. Client SSL: false.\n"
                                            + "Mode: follower\n"));
            answering.join();
        }
        Outcome gone = run("status");
        assertThat(gone.code()).isEqualTo(1);
        assertThat(gone.said()).endsWith("Error contacting service. It is probably not running.\n");
    }

    private static void answer(ServerSocket server) {
        try (Socket client = server.accept()) {
            assertThat(client.getInputStream().readNBytes(4)).asString().isEqualTo("srvr");
            client.getOutputStream()
                    .write(
                            "Zookeeper version: x\nMode: follower\n"
                                    .getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
