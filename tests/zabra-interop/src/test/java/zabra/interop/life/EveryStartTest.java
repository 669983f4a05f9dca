package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.fixtures.OwnPorts;
import zabra.interop.server.Await;
import zabra.interop.server.FourLetterWord;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;
import zabra.protocol.OpCode;
import zabra.storage.DirectoryLock;
import zabra.tools.dev.ProcessEnd;

/** Starts a real server in every way that the scripts offer. Its java.env requires a login. */
final class EveryStartTest {
    private static final int LOGIN_REQUIRED = -124;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Path LIB =
            Path.of(System.getProperty("interop.lib", "../../zabra-cli/target/dist/lib"));

    private final List<Process> shells = new ArrayList<>();

    @TempDir private Path home;
    private int port;

    @BeforeEach
    void install() throws Exception {
        assumeTrue(Files.isDirectory(LIB), "needs mvn verify");
        port = OwnPorts.next();
        run(
                """
                chmod 755 . && mkdir bin conf data lib
                cp -R "$SOURCES"/bin/z* "$SOURCES"/bin/launcher bin && cp "$LIB"/*.jar lib
                printf '%s\\n' "dataDir=$PWD/data" clientPort=$PORT clientPortAddress=127.0.0.1 \\
                    admin.enableServer=false preAllocSize=64 keyOfAnotherProgram=1 >conf/zoo.cfg
                auth=org.apache.zookeeper.server.auth
                echo "Server { $auth.DigestLoginModule required user_ann=secret; };" >jaas.conf
                echo "ZOO_LOG_DIR=$PWD/data/new
                    SERVER_JVMFLAGS=\\"-Xmx128m -XX:TieredStopAtLevel=1 -Xloggc:\\$ZOO_LOG_DIR/gc.log
                    -Dzookeeper.sessionRequireClientSASLAuth=true
                    -Dzookeeper.authProvider.1=$auth.SASLAuthenticationProvider
                    -Djava.security.auth.login.config=$PWD/jaas.conf\\"" >conf/java.env
                chmod -R a+rX .
                """);
    }

    @AfterEach
    void stop() throws Exception {
        Optional<ProcessHandle> server = server();
        server.ifPresent(ProcessHandle::destroyForcibly);
        for (Process shell : shells) {
            shell.destroyForcibly().waitFor();
        }
        server.ifPresent(process -> ProcessEnd.await(process, TIMEOUT));
    }

    private Optional<ProcessHandle> server() throws IOException {
        Path data = home.resolve("data/version-2");
        OptionalLong pid = Files.exists(data) ? DirectoryLock.holder(data) : OptionalLong.empty();
        return pid.isPresent() ? ProcessHandle.of(pid.getAsLong()) : Optional.empty();
    }

    private Process begin(String commands) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder("bash", "-ec", commands)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(home.resolve("output").toFile()));
        Map<String, String> environment = builder.environment();
        environment.clear();
        environment.put("PATH", home.resolve("bin") + ":/usr/bin:/bin");
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("ZABRA_NO_AOT", "1");
        environment.put("SOURCES", Path.of("../..").toAbsolutePath().toString());
        environment.put("LIB", LIB.toAbsolutePath().toString());
        environment.put("PORT", Integer.toString(port));
        shells.add(builder.start());
        return shells.getLast();
    }

    private String output() throws IOException {
        return Files.readString(home.resolve("output"));
    }

    private void run(String commands) throws Exception {
        Process shell = begin(commands);
        assertThat(shell.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as(commands).isTrue();
        assertThat(shell.exitValue()).as(output()).isZero();
    }

    private void assertRefusesAStrangerAfter(String commands) throws Exception {
        Process shell = begin(commands);
        Await.until(
                "the server serves",
                TIMEOUT,
                () -> {
                    assertThat(shell.isAlive() || shell.exitValue() == 0).as(output()).isTrue();
                    return FourLetterWord.ask(port, "srvr").contains("Mode: ");
                });
        try (RawClient stranger = RawClient.connect(port, 30_000)) {
            assertThat(stranger.call(Request.read(OpCode.GET_DATA, "/", false)).err())
                    .isEqualTo(LOGIN_REQUIRED);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zkServer.sh start",
                "zkServer.sh start-foreground",
                "zkServer.sh restart",
                "zkServer.sh print-cmd | sh",
                ". zkEnv.sh; zabra server conf/zoo.cfg",
                """
                env $(sed -nE "s|/usr/lib/zabra|$PWD|; s|/etc/zookeeper|$PWD|; s|/var/log|$PWD|
                    s/^(Environment|ExecStart)=//p" "$SOURCES/deploy/package/zabra.service")
                """
            })
    void aStrangerIsRefused(String start) throws Exception {
        assertRefusesAStrangerAfter(start);
        assertThat(home.resolve("data/new/gc.log")).exists();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    nobody | chmod 600 conf/java.env
                    root   | mkdir data/version-2
                    root   | chmod 600 jaas.conf
                    root   | chmod 700 lib
                    root   | mkdir data/new
                    root   | echo ZOOPIDFILE=$PWD/pid >>conf/java.env
                    """)
    void rootChangesToTheOwnerOnlyIfTheOwnerCanRunTheServer(String user, String setUp)
            throws Exception {
        assumeRoot();
        run("chown nobody data; " + setUp + "; zabra check --offline conf/zoo.cfg");
        assertRefusesAStrangerAfter("zkServer.sh start");
        assertThat(server().orElseThrow().info().user()).as(output()).contains(user);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void stopSeesTheEndOfAServerThatNoParentCollects() throws Exception {
        assertRefusesAStrangerAfter("zkServer.sh start-foreground & exec cat");
        run("zabra stop --wait data");
        assertThat(server()).isEmpty();
    }

    @Test
    void rootChangesToTheOwnerAfterAMistakeThatStopsBoth() throws Exception {
        assumeRoot();
        run("chown nobody data; ! JVMFLAGS=-Xlog:gc:/missing/gc.log zkServer.sh start");
        assertRefusesAStrangerAfter("zkServer.sh start");
        assertThat(server().orElseThrow().info().user()).as(output()).contains("nobody");
    }

    private void assumeRoot() throws Exception {
        assumeTrue(
                begin(
                                        "setpriv --reuid nobody --clear-groups test -x"
                                                + " \"$JAVA_HOME/bin/java\" -a -r \"$PWD\"")
                                .waitFor()
                        == 0,
                "needs root on Linux, and a JDK that every user can run");
    }
}
