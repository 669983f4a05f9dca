package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.fixtures.OwnPorts;

/** {@code bin/zkServer.sh}, with a {@code zabra} that only waits where it is told to serve. */
@Tag("slow")
final class ServerScriptTest {
    /** Writes its number into the lock file, as a server does, and waits. */
    private static final String SERVER =
            """
            lock=$(sed -n 's/^dataDir=//p' "$2")/version-2/zabra.lock
            mkdir -p "${lock%/*}" && echo $$ >"$lock"
            exec bash -c 'exec -a "zabra.cli.Main server" /bin/sleep 300'
            """;

    /** With this environment file, each pause of the script counts as two seconds. */
    private static final String FAST_CLOCK =
            "sleep() { /bin/sleep 0.01; SECONDS=$((SECONDS + 2)); }\n";

    @TempDir private Path directory;
    private Path home;
    private Path data;

    /** The layout of a release, in a folder with a blank. */
    @BeforeEach
    void install() throws IOException {
        home = directory.toRealPath().resolve("my zabra");
        data = directory.resolve("data");
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("conf"));
        Scripts.install(home, "zkServer.sh", "zkEnv.sh");
        install(SERVER);
        configure();
    }

    private void install(String line) throws IOException {
        program("zabra", line);
    }

    private void program(String name, String line) throws IOException {
        Path file = Files.writeString(home.resolve("bin/" + name), "#!/bin/sh\n" + line + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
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
                        .redirectError(directory.resolve("errors").toFile());
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment().put("PATH", home + "/bin:" + Scripts.PATH);
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), said);
    }

    /** The standard error of the last run. */
    private String errors() throws IOException {
        return Files.readString(directory.resolve("errors"));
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
        assertThat(ProcessHandle.of(Long.parseLong(pid)).flatMap(ended -> ended.info().command()))
                .isEmpty();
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

    @ParameterizedTest
    @CsvSource({
        "nobody, true",
        "root, touch log.1",
        "root, touch snapshot.1; chmod 600 snapshot.1",
        "nobody, touch -t 200001010000 log.1; touch log.2; chown nobody log.2"
    })
    void rootKeepsAServerThatNeedsItsFiles(String user, String files) throws Exception {
        assumeTrue(shell("setpriv --reuid nobody --clear-groups true") == 0, "needs root on Linux");
        install("id -un");
        assertThat(
                        shell(
                                "mkdir -p data/version-2; echo 1 >data/myid; chown -R nobody data;"
                                        + " chmod -R a+rX .; cd data/version-2; umask 022; "
                                        + files))
                .isZero();
        assertThat(run("start-foreground")).isEqualTo(new Outcome(0, user + "\n"));
    }

    @Test
    void rootKeepsAServerThatNeedsItsPortAlthoughItsOwnCheckFails() throws Exception {
        assumeTrue(shell("setpriv --reuid nobody --clear-groups true") == 0, "needs root on Linux");
        install(
                """
                [ "$2" = --check ] || exec id -un
                [ "$(id -u)" = 0 ] && echo 'no Kerberos KDC answers' || echo 'zabra: cannot open clientPort'
                exit 2
                """);
        assertThat(shell("mkdir data; chown nobody data; chmod -R a+rX .")).isZero();
        assertThat(run("start-foreground")).isEqualTo(new Outcome(0, "root\n"));
    }

    @Test
    void theOwnersServerGetsTheOwnersHomeUnlessAFileChoosesOne() throws Exception {
        assumeTrue(shell("setpriv --reuid nobody --clear-groups true") == 0, "needs root on Linux");
        install("echo \"$HOME ${XDG_CACHE_HOME:-}\"");
        String start =
                "HOME=/root XDG_CACHE_HOME=/root/.cache my*/bin/zkServer.sh start-foreground";
        assertThat(shell("mkdir data; chown nobody data; chmod -R a+rX .")).isZero();
        assertThat(shell("[ \"$(" + start + ")\" = \"$(echo ~nobody) \" ]")).isZero();

        Files.writeString(home.resolve("conf/java.env"), "HOME=/own XDG_CACHE_HOME=/cache");
        assertThat(shell("chmod -R a+rX .; [ \"$(" + start + ")\" = '/own /cache' ]")).isZero();
    }

    @Test
    void theOwnersServerGetsTheFlagsOfAnExportedFunction() throws Exception {
        assumeTrue(shell("setpriv --reuid nobody --clear-groups true") == 0, "needs root on Linux");
        install("echo \"$(id -un) $JVMFLAGS\"");
        Files.writeString(home.resolve("conf/java.env"), "module");
        Files.writeString(
                directory.resolve("login"),
                "module() { JVMFLAGS+=-Da; }; export -f module; my*/bin/zkServer.sh"
                        + " start-foreground");
        assertThat(shell("mkdir data; chown nobody data; chmod -R a+rX .")).isZero();
        assertThat(shell("[ \"$(JVMFLAGS= bash login)\" = 'nobody -Da' ]")).isZero();
    }

    @Test
    void aBashWithoutNetworkRedirectionsAsksWithJava() throws Exception {
        configure("clientPort=2181");
        program("timeout", "echo 'bash: /dev/tcp/localhost/2181: No such file or directory' >&2");
        install("echo \"Mode: $*\"");
        assertThat(run("status").said()).endsWith("Mode: ask srvr --server localhost:2181\n");
    }

    private int shell(String commands) throws Exception {
        return new ProcessBuilder("sh", "-ec", commands)
                .directory(directory.toFile())
                .start()
                .waitFor();
    }

    /** Runs commands that print the number of a process, and puts it into the pid file. */
    private Process pretendServer(String commands) throws IOException {
        Process shell = new ProcessBuilder("bash", "-c", commands, "zabra.cli.Main server").start();
        Files.writeString(
                Files.createDirectory(data).resolve("zookeeper_server.pid"),
                shell.inputReader().readLine());
        return shell;
    }

    @Test
    void stopSeesTheEndOfAServerThatNoParentCollects() throws Exception {
        Process parent = pretendServer("sh -c 'echo $$; read -r line' \"$0\" <&0 & exec cat");
        try {
            assertThat(run("stop")).isEqualTo(new Outcome(0, "Stopping zookeeper ... STOPPED\n"));
        } finally {
            parent.destroyForcibly().waitFor();
        }
    }

    @Test
    void restartGivesUpOnAServerThatDoesNotStop() throws Exception {
        configure("member.stopWaitSeconds=1");
        install("exit 0");
        Files.writeString(home.resolve("conf/java.env"), "sleep() { :; }\n");
        Process server = pretendServer("trap '' TERM; echo $$; read -r line");
        try {
            Outcome outcome = run("restart");
            assertThat(outcome.said())
                    .contains("still runs after 121 seconds")
                    .doesNotContain("Starting");
            assertThat(outcome.code()).isOne();
            assertThat(data.resolve("zookeeper_server.pid"))
                    .hasContent(Long.toString(server.pid()));
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    /** The pid file belongs to root, and lies in a directory with this owner and mode. */
    @ParameterizedTest
    @CsvSource({"nobody, 755, 0", "root, 755, 1", "root, 1777, 1"})
    void restartStopsTheServerOnlyIfItCanWriteThePidFile(String owner, int mode, int code)
            throws Exception {
        assumeTrue(shell("setpriv --reuid nobody --clear-groups true") == 0, "needs root on Linux");
        install("[ -z \"$ZABRA_CHECK_START\" ] || exit 0\n" + SERVER);
        Files.writeString(home.resolve("conf/java.env"), "ZOOPIDFILE=" + directory + "/run/pid\n");
        String script = " setpriv --reuid nobody --clear-groups my*/bin/zkServer.sh ";
        assertThat(
                        shell(
                                "mkdir data run; chown nobody data run; chmod -R a+rX .;"
                                        + script
                                        + "start"))
                .isZero();
        Path file = directory.resolve("run/pid");
        long pid = Long.parseLong(Files.readString(file).strip());

        assertThat(shell("chown root run/pid; chown %s run; chmod %d run".formatted(owner, mode)))
                .isZero();
        assertThat(shell(script + "restart")).isEqualTo(code);
        assertThat(ProcessHandle.of(pid).flatMap(old -> old.info().command()).isPresent())
                .isEqualTo(code != 0);
    }

    /** Stands for a server that opens its port some time after its start. */
    static final class Listener {
        private Listener() {}

        public static void main(String[] args) throws IOException {
            try (ServerSocket server =
                    new ServerSocket(
                            Integer.parseInt(args[0]), 5, InetAddress.getLoopbackAddress())) {
                while (true) {
                    server.accept().close();
                }
            }
        }
    }

    @Test
    void whoeverComesAfterTheStartFindsTheServer() throws Exception {
        int port = OwnPorts.next();
        configure("clientPort=" + port, "clientPortAddress=127.0.0.1");
        // The server opens its port only when the script has paused twice.
        program("sleep", "echo >>\"$ZOOBINDIR/pauses\"; exec /bin/sleep \"$1\"");
        install(
                """
                until grep -cs '' "$ZOOBINDIR/pauses" | grep -qvx '[01]'; do :; done
                exec '%s/bin/java' -cp '%s' '%s' %d zabra.cli.Main server
                """
                        .formatted(
                                System.getProperty("java.home"),
                                System.getProperty("java.class.path"),
                                Listener.class.getName(),
                                port));
        assertThat(run("start")).isEqualTo(new Outcome(0, "Starting zookeeper ... STARTED\n"));
        assertThat(errors()).contains("does not say yet that it serves");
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
        assertThat(run("print-cmd")).isEqualTo(new Outcome(1, ""));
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
    void aFailedStartShowsAllItsLinesAndNoOlderOnes() throws Exception {
        install("echo an old warning; exit 2");
        run("start");
        install("echo the cause; seq 9; exit 2");
        run("start");
        assertThat(errors()).contains(":\nthe cause\n1\n").doesNotContain("old warning");
    }

    @Test
    void aServerThatHasNotOpenedItsPortIsStillStarting() throws Exception {
        configure("clientPort=" + OwnPorts.next(), "clientPortAddress=127.0.0.1");
        Files.writeString(home.resolve("conf/java.env"), FAST_CLOCK);
        assertThat(run("start"))
                .isEqualTo(new Outcome(0, "Starting zookeeper ... STILL STARTING\n"));
        assertThat(errors()).contains("zabra check --wait");
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', false",
        "preAllocSize=10240, '', true",
        "preAllocSize=10241, '', false",
        "preAllocSize=0, '', true",
        "'', JVMFLAGS=-Dzookeeper.preAllocSize=64, true",
        "preAllocSize=99999, ZABRA_SET_PREALLOCSIZE=64, true"
    })
    void aRestartStopsNoServerWhoseLogWouldBeTooLarge(
            String line, String variable, boolean restarts) throws Exception {
        configure(line);
        install("[ -z \"$ZABRA_CHECK_START\" ] || exit 0\n" + SERVER);
        run("start");
        Files.writeString(home.resolve("conf/java.env"), "ulimit -f 10240; " + variable);
        assertThat(run("restart").said())
                .contains(restarts ? "STARTED" : "the server keeps running");
        assertThat(errors().contains("ulimit -f allows")).isNotEqualTo(restarts);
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

    /** A start waits for the same address. */
    @ParameterizedTest
    @CsvSource({
        "clientPort=1, export ZABRA_SET_CLIENTPORT=PORT ZABRA_SET_CLIENTPORTADDRESS=127.0.0.1",
        "server.1=localhost:1:2;[127.0.0.1]:PORT, ''"
    })
    void findsAnAddressInAVariableOrInBrackets(String line, String variables) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
            String port = Integer.toString(server.getLocalPort());
            Thread answering = Thread.ofVirtual().start(() -> answer(server));
            configure(line.replace("PORT", port));
            Files.writeString(Files.createDirectory(data).resolve("myid"), "1\n");
            Files.writeString(
                    home.resolve("conf/java.env"), variables.replace("=PORT", "=" + port));
            assertThat(run("status").said()).endsWith("Mode: follower\n");
            answering.join();
        }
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
