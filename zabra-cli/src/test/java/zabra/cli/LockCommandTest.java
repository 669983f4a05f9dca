package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.client.recipes.Grant;
import zabra.client.recipes.Lock;
import zabra.fixtures.OwnPorts;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.server.ZabraServer;

/** Runs {@code bin/zabra lock} with real commands and signals. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LockCommandTest {
    private static final String LOCK = "/locks/a";
    private static final String NEEDS_PROC = "only Linux shows a process whose parent has ended";

    /**
     * Prints three ids: of a child, of an orphan without an environment in a session of its own,
     * and of the shell. Only the shell notices SIGTERM, and none ends by it.
     */
    private static final String STUBBORN =
            """
            trap '' TERM
            sleep 300 & child=$!
            orphan=$(env -i setsid sleep 300 >/dev/null & echo $!)
            trap 'echo >>terms' TERM
            echo $child $orphan $$
            while kill -0 $child 2>/dev/null; do wait; done
            """;

    /** Prints the arguments of the watchdog and of zabra lock. */
    private static final String COMMAND_LINES =
            "cat /proc/$PPID/cmdline /proc/$(cut -d' ' -f4 /proc/$PPID/stat)/cmdline";

    @TempDir Path home;

    private final List<RunningCommand> commands = new ArrayList<>();
    private ZabraServer server;
    private ZabraClient client;

    @BeforeEach
    void start() throws Exception {
        server =
                TestServer.start(
                        home.resolve("data"),
                        "preAllocSize=0",
                        "tickTime=1000",
                        "maxSessionTimeout=60000");
        client = ZabraClient.to(address()).connect();
    }

    @AfterEach
    void stop() {
        commands.forEach(RunningCommand::close);
        client.closeAsync();
        server.close();
    }

    private String address() {
        return "127.0.0.1:" + server.clientPort();
    }

    private RunningCommand lock(Map<String, String> variables, String... words) throws IOException {
        List<String> line = new ArrayList<>(List.of("lock", LOCK, "-s", address()));
        line.addAll(List.of(words));
        commands.add(new RunningCommand(home, variables, line));
        return commands.getLast();
    }

    private RunningCommand lock(String... words) throws IOException {
        return lock(Map.of(), words);
    }

    private RunningCommand stubborn() throws IOException {
        return lock("--session-timeout=8s", "--", "sh", "-c", STUBBORN);
    }

    private static List<String> running(String ids) {
        List<String> running = new ArrayList<>();
        for (String id : ids.split(" ", -1)) {
            try {
                if (!Files.readString(Path.of("/proc", id, "status")).contains("State:\tZ")) {
                    running.add(id);
                }
            } catch (IOException ignored) {
                // The process has ended.
            }
        }
        return running;
    }

    private boolean isFree() throws InterruptedException {
        var grant = new Lock(client, LOCK).tryAcquire(Duration.ZERO);
        grant.ifPresent(held -> held.release().join());
        return grant.isPresent();
    }

    private List<String> awaitTickets(int count) throws InterruptedException {
        while (client.children(LOCK).await().names().size() != count) {
            LockSupport.parkNanos(10_000_000);
        }
        return client.children(LOCK).await().names();
    }

    @Test
    void theCommandHasTheLockTheInputAndATokenAndGivesItsExitCode() throws Exception {
        RunningCommand command =
                lock("--", "sh", "-c", "echo $ZABRA_LOCK_TOKEN; read code; exit $code");
        long token = Long.parseLong(command.line());
        assertThat(isFree()).isFalse();
        command.type("7");
        assertThat(command.end()).isEqualTo(new Run(7, "", ""));
        assertThat(new Lock(client, LOCK).tryAcquire(Duration.ZERO).orElseThrow().fencingNumber())
                .isGreaterThan(token)
                .isLessThan(token + 20);
    }

    @Test
    void theArgumentsArriveUnchanged() throws Exception {
        Files.writeString(home.resolve("file"), "expanded");
        String[] words = {
            "--", "printf", "<%s>", "@file", "--json", "--", "", "-h", "a b", "${env:PATH}", "\"q\""
        };
        assertThat(lock(words).end())
                .isEqualTo(new Run(0, "<@file><--json><--><><-h><a b><${env:PATH}><\"q\">\n", ""));
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems may lack C.UTF-8")
    void withoutALocaleTheArgumentsMayBeUtf8() throws Exception {
        String inner = "bin/zabra lock /b -s " + address() + " -- echo $(printf '\\303\\274')";
        assertThat(lock("--", "sh", "-c", inner).end()).isEqualTo(new Run(0, "ü\n", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--auth digest:ann:hid*den", "--auth=digest:ann:hid*den"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the test reads /proc")
    void aPasswordIsNotInTheProcessListAndNotInTheCommand(String option) throws Exception {
        client.addAuth("digest", "ann:hid*den".getBytes(StandardCharsets.UTF_8)).await();
        List<Acl> owned = List.of(new Acl(Acl.ALL, new Id("auth", "")));
        client.create("/locks", null, CreateMode.PERSISTENT, owned).await();
        List<String> words = new ArrayList<>(List.of(option.split(" ", -1)));
        words.addAll(List.of("--", "sh", "-c", COMMAND_LINES + "; env"));
        Run run = lock(words.toArray(String[]::new)).end();
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out())
                .contains("zabra.cli.Main", "ZABRA_LOCK_TOKEN=")
                .doesNotContain("hid*");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--auth other:hidden",
                "addauth digest ann:hidden",
                "--set ssl.keyStore.password=hidden",
                "--set=DigestAuthenticationProvider.superDigest=super:hidden"
            })
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the test reads /proc")
    void aHiddenArgumentArrivesUnchanged(String secret) throws Exception {
        List<String> words =
                new ArrayList<>(
                        List.of("--", "sh", "-c", "echo \"$*\"; " + COMMAND_LINES, "sh", "***"));
        words.addAll(List.of(secret.split(" ", -1)));
        assertThat(lock(words.toArray(String[]::new)).end().out())
                .startsWith("*** " + secret + "\n")
                .containsOnlyOnce("hidden");
    }

    @Test
    void theCommandSeesTheVariablesOfTheUser() throws Exception {
        Map<String, String> own =
                Map.of(
                        "LC_ALL", "C",
                        "LC_TIME", "POSIX",
                        "LANGUAGE", "de",
                        "CDPATH", "/usr",
                        "ZOO_LOG_DIR", "logs",
                        "JVMFLAGS", "-verbose:gc",
                        "home", "sweet",
                        "command", "a\ndeclare -x b=\"$c\"");
        String seen = lock(own, "--", "env").end().out();
        own.forEach((name, value) ->
                assertThat("\n" + seen).contains("\n" + name + "=" + value + "\n"));
        assertThat(seen).doesNotContain("LC_MESSAGES", "LANG=", "FULL_HEAP", "ZABRA_CALLER");
    }

    @ParameterizedTest
    @CsvSource({"no-such-program, 127, No such file", "./data, 126, Permission denied"})
    void aCommandThatCannotStartReleasesTheLock(String program, int code, String reason)
            throws Exception {
        Run run = lock("--", program).end();
        assertThat(run.code()).isEqualTo(code);
        assertThat(run.err()).startsWith("zabra: cannot run " + program + ": " + reason);
        assertThat(isFree()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"/a true", "/a true --json", "-- /a true", "/a", "/a --wait=-1s -- true"})
    void anUnclearLineIsRefused(String words) {
        assertThat(Run.of(("lock " + words).split(" ", -1)).code()).isEqualTo(2);
    }

    @Test
    void theWaitHasALimit() throws Exception {
        try (Grant _ = new Lock(client, LOCK).acquire()) {
            Run run = lock("--wait=0", "--json", "--", "echo", "ran").end();
            assertThat(run.code()).isEqualTo(75);
            assertThat(run.out()).isEmpty();
            assertThat(run.err()).contains("\"error\":\"OPERATIONTIMEOUT\"");
            assertThat(client.children(LOCK).await().names()).hasSize(1);
        }
    }

    @Test
    void withoutAServerTheCommandDoesNotRun() throws IOException {
        Run run = Run.of("lock", "/a", "-s", "127.0.0.1:" + OwnPorts.next(), "--", "true");
        assertThat(run.code()).isEqualTo(69);
        assertThat(run.err()).contains("is the client port of a running server");
    }

    @Test
    void aWaiterLeavesTheQueueAtASignal() throws Exception {
        try (Grant _ = new Lock(client, LOCK).acquire()) {
            RunningCommand waiter = lock("--", "echo", "ran");
            awaitTickets(2);
            waiter.signal("TERM");
            assertThat(waiter.end()).isEqualTo(new Run(143, "", ""));
            assertThat(client.children(LOCK).await().names()).hasSize(1);
        }
    }

    @Test
    void aWaiterOutlivesItsSession() throws Exception {
        Grant held = new Lock(client, LOCK).acquire();
        RunningCommand waiter = lock("--session-timeout=8s", "--", "echo", "ran");
        awaitTickets(2);
        waiter.signal("STOP");
        awaitTickets(1);
        waiter.signal("CONT");
        awaitTickets(2);
        held.close();
        assertThat(waiter.end()).isEqualTo(new Run(0, "ran\n", ""));
    }

    @Test
    void afterASignalTheCommandKeepsTheLockUntilItHasEnded() throws Exception {
        RunningCommand command =
                lock(
                        "--",
                        "sh",
                        "-c",
                        "trap 'echo cleaning; read x; exit 5' TERM; echo up; while :; do sleep 1 &"
                                + " wait; done");
        assertThat(command.line()).isEqualTo("up");
        command.signal("TERM");
        assertThat(command.line()).isEqualTo("cleaning");
        assertThat(isFree()).isFalse();
        command.type("");
        assertThat(command.exitCode()).isEqualTo(5);
        assertThat(isFree()).isTrue();
    }

    @Test
    void aScriptThatOutlivesItsStoppedStepIsNoSuccess() throws Exception {
        String job = "trap : TERM; sh -c 'echo up; exec sleep 600'; echo finished";
        RunningCommand command = lock("--", "sh", "-c", job);
        assertThat(command.line()).isEqualTo("up");
        command.signal("TERM");
        assertThat(command.line()).isEqualTo("finished");
        assertThat(command.exitCode()).isEqualTo(143);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = NEEDS_PROC)
    void aWorkerThatDoesNotEndIsAFailureAndAServiceSurvives() throws Exception {
        String job =
                """
                exec 3>&1 >/dev/null 2>&1
                trap '' TERM
                env -i sleep 300 3>&- & echo $! >&3
                nohup sleep 60 3>&- & first=$!
                setsid sleep 60 3>&- & echo $first $! >&3
                """;
        List<String> words =
                List.of(
                        "lock",
                        LOCK,
                        "-s",
                        address(),
                        "--session-timeout=8s",
                        "--",
                        "sh",
                        "-c",
                        job);
        commands.add(new RunningCommand(home, Map.of(), List.of("env", "--default-signal"), words));
        RunningCommand command = commands.getLast();
        String worker = command.line();
        String services = command.line();
        new Lock(client, LOCK).acquire();
        assertThat(running(worker)).isEmpty();
        Run run = command.end();
        assertThat(kill(services)).hasSize(2);
        assertThat(run.code()).isEqualTo(77);
        assertThat(run.err())
                .contains(
                        "warning: these services go on without the lock: sleep[",
                        "zabra: the command has left sleep[" + worker + "] running",
                        "env -u ZABRA_LOCK_MARKS");
    }

    /** Returns those that were running. */
    private static List<String> kill(String ids) {
        List<String> running = running(ids);
        for (String id : running) {
            ProcessHandle.of(Long.parseLong(id)).ifPresent(ProcessHandle::destroyForcibly);
        }
        return running;
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = NEEDS_PROC)
    void aServiceWithoutTheMarkSurvivesALostLock() throws Exception {
        String job = "env -u ZABRA_LOCK_MARKS sh -c 'echo $$; exec sleep 60 >&- 2>&-' & wait";
        RunningCommand command = lock("--", "sh", "-c", job);
        String service = command.line();
        client.delete(LOCK + "/" + awaitTickets(1).getFirst(), -1).await();
        assertThat(command.exitCode()).isEqualTo(76);
        assertThat(kill(service)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "STOP"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = NEEDS_PROC)
    void allProcessesEndAlsoWithoutTheWatchdog(String signal) throws Exception {
        String job = STUBBORN.replace("echo $child", "kill -" + signal + " $PPID; echo $child");
        RunningCommand command = lock("--session-timeout=8s", "--", "sh", "-c", job);
        String ids = command.line();
        if (signal.equals("STOP")) {
            server.close();
        }
        assertThat(command.exitCode()).isEqualTo(76);
        assertThat(kill(ids)).isEmpty();
    }

    /** A pipe without a writer blocks its reader, as the environment of a stuck process does. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = NEEDS_PROC)
    void aStuckProcessDelaysNoSignal() throws Exception {
        List<String> unshare = List.of("unshare", "--map-root-user", "--mount");
        Process trial = new ProcessBuilder("sh", "-c", String.join(" ", unshare) + " true").start();
        assumeThat(trial.waitFor()).as("needs root, who may make namespaces").isZero();
        String job =
                "mkfifo pipe; sleep 300 & mount --bind pipe /proc/$!/environ || exit; echo $!;"
                        + STUBBORN;
        List<String> words =
                List.of(
                        "lock",
                        LOCK,
                        "-s",
                        address(),
                        "--session-timeout=8s",
                        "--",
                        "sh",
                        "-c",
                        job);
        commands.add(new RunningCommand(home, Map.of(), unshare, words));
        RunningCommand command = commands.getLast();
        String ids = command.line() + " " + command.line();
        command.signal("KILL");
        new Lock(client, LOCK).acquire();
        assertThat(kill(ids)).isEmpty();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the test knows the files of a JDK for Linux")
    void aWaiterAndAWatchOutliveTheirJava() throws Exception {
        Path java = home.resolve("java");
        // The JVM looks for its other files beside the real place of these two.
        String copy =
                "cp -rs \"$0/\" java; for f in bin/java lib/libjli.so lib/server/libjvm.so; do"
                        + " cp --remove-destination \"$0/$f\" java/$f; done";
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", copy, System.getProperty("java.home"));
        assertThat(builder.directory(home.toFile()).start().waitFor()).isZero();
        Map<String, String> variables = Map.of("ZABRA_JAVA_HOME", java.toString());
        Grant held = new Lock(client, LOCK).acquire();
        RunningCommand waiter = lock(variables, "--", "echo", "ran");
        List<String> words = List.of("watch", "/b", "--once", "-s", address(), "--", "echo", "ran");
        commands.add(new RunningCommand(home, variables, words));
        RunningCommand watch = commands.getLast();
        assertThat(watch.errorLine()).isEqualTo("Watching /b");
        awaitTickets(2);
        assertThat(new ProcessBuilder("rm", "-r", java.toString()).start().waitFor()).isZero();
        held.close();
        client.create(
                        "/b",
                        null,
                        CreateMode.PERSISTENT,
                        List.of(new Acl(Acl.ALL, new Id("world", "anyone"))))
                .await();
        assertThat(waiter.end()).isEqualTo(new Run(0, "ran\n", ""));
        assertThat(watch.end()).isEqualTo(new Run(0, "created /b\nran\n", ""));
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = NEEDS_PROC)
    void withoutAServerAllProcessesGetOneSigtermAndThenSigkill() throws Exception {
        RunningCommand command = stubborn();
        String ids = command.line();
        assertThat(running(ids)).hasSize(3);
        server.close();
        Run run = command.end();
        assertThat(run.code()).isEqualTo(76);
        assertThat(run.err())
                .contains("zabra: lost the lock /locks/a: the servers have not confirmed");
        assertThat(running(ids)).isEmpty();
        assertThat(home.resolve("terms")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"KILL, 137", "STOP, 76"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = NEEDS_PROC)
    void theWatchdogEndsAllProcessesBeforeTheLockPassesOn(String signal, int code)
            throws Exception {
        RunningCommand command = stubborn();
        String ids = command.line();
        command.signal(signal);
        new Lock(client, LOCK).acquire();
        assertThat(running(ids)).isEmpty();
        assertThat(home.resolve("terms")).hasSize(1);
        if (signal.equals("STOP")) {
            command.signal("CONT");
        }
        assertThat(command.exitCode()).isEqualTo(code);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = NEEDS_PROC)
    void aDeletedLockEndsAllProcesses() throws Exception {
        RunningCommand command = stubborn();
        String ids = command.line();
        client.delete(LOCK + "/" + awaitTickets(1).getFirst(), -1).await();
        Run run = command.end();
        assertThat(run.code()).isEqualTo(76);
        assertThat(run.err())
                .contains("the znode of the lock was deleted. The command was stopped");
        assertThat(running(ids)).isEmpty();
    }

    @Test
    void theLockOutlastsItsSessionTimeout() throws Exception {
        RunningCommand command = lock("--session-timeout=8s", "--", "sh", "-c", "echo up; read x");
        command.line();
        assertThat(new Lock(client, LOCK).tryAcquire(Duration.ofSeconds(10))).isEmpty();
        command.type("");
        assertThat(command.end()).isEqualTo(new Run(0, "", ""));
    }
}
