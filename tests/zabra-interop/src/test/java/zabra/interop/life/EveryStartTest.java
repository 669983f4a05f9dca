package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.ServerSocket;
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

/**
 * Starts and restarts a real server in every way that the scripts offer. Its java.env requires a
 * login.
 */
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

    /** Each fault is undone before the next, so one server meets them all. */
    @Test
    void aRestartStopsNoServerThatItCouldNotStart() throws Exception {
        assertRefusesAStrangerAfter("zkServer.sh start");
        long pid = server().orElseThrow().pid();
        String[][] faults = {
            {"lib/netty-handler-*", "head -c 99999 kept >$file", "netty-handler is missing"},
            {"lib/snappy-*", ":", "snappy-java is missing"},
            {"lib/zabra-tree-*", ":", "zabra-tree is missing"},
            {
                "lib/netty-buffer-*",
                "cp kept $file; dd if=/dev/zero of=$file bs=1 seek=99999 count=99 conv=notrunc",
                "netty-buffer is damaged"
            },
            {"lib/netty-buffer-*", "cp kept lib/netty-old.jar; cp kept $file", "mix two versions"},
            {"data/new/*.out", "mkdir $file", "cannot write"},
            {"conf/java.env", "(cat kept; echo JVMFLAGS=-Xms1g) >$file", "Initial heap size"},
            {"conf/java.env", "(cat kept; echo JVMFLAGS=-javaagent:kept) >$file", "is damaged"},
            {
                "conf/java.env",
                "(cat kept; echo JMXPORT=9 SERVER_JVMFLAGS+=\\'"
                        + " -Dcom.sun.management.jmxremote.authenticate=true\\') >$file",
                "Password file"
            },
            {"conf/zoo.cfg", "(cat kept; echo dataLogDir=/dev/null/log) >$file", "/dev/null"},
            {"conf/zoo.cfg", "(cat kept; echo tickTime=soon) >$file", "tickTime"}
        };
        for (String[] fault : faults) {
            run(
                    """
                    file=$(echo %s); mv $file kept; %s
                    for command in 'zabra check conf/zoo.cfg' 'zkServer.sh restart'; do
                        if $command >said 2>&1; then exit 1; fi
                        cat said; grep -q '%s' said
                    done
                    grep -q 'the server keeps running' said; rm -rf $file lib/netty-old.jar; mv kept $file
                    """
                            .formatted((Object[]) fault));
            assertThat(server().orElseThrow().pid()).as(fault[1]).isEqualTo(pid);
        }
        run("! _JAVA_OPTIONS=-Xmx4m zkServer.sh restart");
        assertThat(server().orElseThrow().pid()).as("a heap of 4 MB").isEqualTo(pid);
        run("zabra status conf/zoo.cfg | grep 'the last zabra check on its machine has found'");
        run("zabra check conf/zoo.cfg; ! zabra status conf/zoo.cfg | grep '\\[restart-[fu]'");
        run("zkServer.sh restart");
        assertThat(server().orElseThrow().pid()).isNotEqualTo(pid);
    }

    /** The running server holds the port that these flags name. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo JMXPORT=$JMX",
                "echo $JMX_FLAGS >flags; echo JVMFLAGS=@$PWD/flags",
                "echo $JMX_FLAGS | tr ' ' '\\n' | cut -c3- >jmx; echo"
                        + " JVMFLAGS=$MANAGEMENT.config.file=jmx"
            })
    void theRunningServerIsNotInTheWayOfARestart(String flags) throws Exception {
        run(
                """
                JMX=%d MANAGEMENT=-Dcom.sun.management; remote=$MANAGEMENT.jmxremote
                JMX_FLAGS="$remote.port=$JMX $remote.authenticate=false $remote.ssl=false"
                { %s; } >>conf/java.env
                """
                        .formatted(OwnPorts.next(), flags));
        assertRefusesAStrangerAfter("zkServer.sh start");
        run("zkServer.sh restart");
    }

    @Test
    void theCheckBlocksANewJmxPortThatIsTaken() throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs(), "needs /proc");
        assertRefusesAStrangerAfter("JMXPORT=" + OwnPorts.next() + " zkServer.sh start");
        try (ServerSocket taken = new ServerSocket(OwnPorts.next())) {
            run(
                    "JMXPORT=%d zabra check conf/zoo.cfg | grep 'BLOCKING  the JMX port'"
                            .formatted(taken.getLocalPort()));
        }
    }

    @Test
    void aClassPathThatTheLocaleCannotEncodeHarmsNoStart() throws Exception {
        assertRefusesAStrangerAfter("LC_ALL=C CLASSPATH=$'/j\\xc3\\xb6rg.jar' zkServer.sh start");
    }

    @Test
    void aServerThatLacksAJarHasNotStarted() throws Exception {
        run("rm lib/netty-handler-*; ! zkServer.sh start");
        assertThat(output()).contains("FAILED TO START", "netty-handler is missing");
    }

    @Test
    void aCheckWithTooSmallAHeapReportsThat() throws Exception {
        assertRefusesAStrangerAfter("zkServer.sh start");
        run(
                """
                head -c 900000 /dev/zero >big
                for each in $(seq 40); do echo "create -f big /$each"; done |
                    zabra shell --local conf/zoo.cfg >/dev/null
                ! _JAVA_OPTIONS=-Xmx24m zabra check conf/zoo.cfg
                """);
        assertThat(output())
                .contains("BLOCKING  The data does not fit into a heap of 24.")
                .doesNotContain("OutOfMemoryError");
    }

    /** In a network of its own, the test can reserve the ports below 65000 for root. */
    @ParameterizedTest
    @CsvSource({
        "clientPort=2181, cannot open clientPort",
        "server.1=127.0.0.1:2888:65002 standaloneEnabled=false, cannot open the quorum port",
        "admin.serverPort=8080 admin.enableServer=true, cannot open admin.serverPort",
        "admin.serverPort=8080, Running as nobody"
    })
    void rootKeepsOnlyAServerWhosePortTheOwnerMayNotOpen(String lines, String said)
            throws Exception {
        assumeRoot();
        assumeTrue(begin("unshare --net ip link set lo up").waitFor() == 0, "needs root on Linux");
        run(
                "printf '%s\\n' clientPort=65001 initLimit=10 syncLimit=5 "
                        + lines
                        + " >>conf/zoo.cfg");
        run(
                """
                echo 1 >data/myid && chown -R nobody data
                unshare --net bash -ec 'ip link set lo up
                    echo 65010 65535 >/proc/sys/net/ipv4/ip_local_port_range
                    echo 65000 >/proc/sys/net/ipv4/ip_unprivileged_port_start
                    zkServer.sh start'
                """);
        assertThat(output()).contains(said, "STARTED");
    }

    /** A service keeps its user, but zkServer.sh would start the server as root. */
    @Test
    void rootsCheckTestsTheUserOfAService() throws Exception {
        assumeRoot();
        run("chown nobody data");
        assertRefusesAStrangerAfter("zkServer.sh start-foreground");
        String check = "zabra check --accept=server-details-unknown conf/zoo.cfg";
        run(check + "; chmod 600 jaas.conf; ! " + check);
        assertThat(output()).contains("runs as user nobody, who could not start it again");
    }

    /** With DynamicUser, systemd hides the data from the server's user outside of the service. */
    @Test
    void rootsCheckSeesTheMountsOfAService() throws Exception {
        assumeRoot();
        assumeTrue(begin("unshare --mount true").waitFor() == 0, "needs root on Linux");
        run(
                "mkdir -m 700 private; mv data private; ln -s private/data data; chown nobody"
                        + " private/data");
        assertRefusesAStrangerAfter(
                """
                exec unshare --mount sh -ec 'mkdir own; mount --bind private/data own
                    mount -t tmpfs -o mode=755 none private; mkdir private/data; mount --move own private/data
                    exec zkServer.sh start-foreground'
                """);
        String check = "zabra check --accept=server-details-unknown conf/zoo.cfg";
        run(check + "; chmod 600 jaas.conf; ! " + check);
        assertThat(output()).contains("runs as user nobody, who could not start it again");
    }

    /** In a network of its own, the test can take the right to open the port away. */
    @Test
    void aForbiddenPortIsFoundBesideItsServerAndIsNotCalledTaken() throws Exception {
        assumeTrue(begin("unshare --net ip link set lo up").waitFor() == 0, "needs root on Linux");
        run(
                """
                sed -i /clientPortAddress/d conf/zoo.cfg
                unshare --net setpriv --bounding-set -net_bind_service bash -ec '
                    ip link set lo up; zkServer.sh start; zabra check --offline conf/zoo.cfg
                    echo 65000 65535 >/proc/sys/net/ipv4/ip_local_port_range
                    echo 65000 >/proc/sys/net/ipv4/ip_unprivileged_port_start
                    if zabra check --offline conf/zoo.cfg; then exit 1; fi
                    ! zkServer.sh restart'
                """);
        assertThat(output())
                .containsSubsequence(
                        "cannot be opened", "CAP_NET_BIND", "FAILED TO START", "CAP_NET_BIND")
                .doesNotContain("in use", "Stop the process");
    }

    @Test
    void onlyAChangeOfTheServersOwnFilesChangesItsStatus() throws Exception {
        run(
                """
                echo 'public class Agent { public static void premain(String options) {} }' >Agent.java
                echo 'Premain-Class: Agent' >manifest; echo 'rules: []' >agent.yaml
                "$JAVA_HOME/bin/javac" Agent.java; "$JAVA_HOME/bin/jar" cfm agent.jar manifest Agent.class
                echo "SERVER_JVMFLAGS+=' -javaagent:$PWD/agent.jar=7071:$PWD/agent.yaml'" >>conf/java.env
                """);
        assertRefusesAStrangerAfter("zkServer.sh start");
        run(
                """
                zabra check conf/zoo.cfg
                mkdir draft; (cat conf/java.env; echo JVMFLAGS=-javaagent:none.jar) >draft/java.env
                if ZOOCFGDIR=$PWD/draft zabra check conf/zoo.cfg; then exit 1; fi
                touch lib/*.jar agent.yaml; echo maxClientCnxns=99 >>conf/zoo.cfg
                until zabra status conf/zoo.cfg >status; grep restart-[dfu] status; do :; done
                ! grep restart-[fu] status
                """);
        run("echo '  typo' >>agent.yaml; while zabra check conf/zoo.cfg; do :; done");
        assertThat(output()).contains("nothing proves the change of " + home.resolve("agent.yaml"));
    }

    @Test
    void rootStopsNoServerThatItsOwnerCouldNotStart() throws Exception {
        assumeRoot();
        run("chown nobody data");
        assertRefusesAStrangerAfter("zkServer.sh start");
        long pid = server().orElseThrow().pid();
        run("rm lib/netty-handler-*; ! zkServer.sh restart");
        assertThat(server().orElseThrow().pid()).isEqualTo(pid);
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
