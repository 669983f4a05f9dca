package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.fixtures.OwnPorts;

/** The scripts, with environment files that were written for ZooKeeper. */
@Tag("slow")
final class EnvironmentFilesTest {
    private static final String START = "bin/zkServer.sh start-foreground";
    private static final String CHECK = "bin/zabra server --check conf/zoo.cfg";

    /**
     * Matches whole numbers only, because the name of the temporary directory has random digits.
     */
    private static final Pattern SERVER_PORTS = Pattern.compile("(?<!\\d)(9010|7070)(?!\\d)");

    /**
     * Prints its arguments. The real JVM answers questions about flags, and runs if REAL is set.
     */
    private static final String JAVA =
            """
            #!/bin/sh
            case "$REAL $*" in yes* | *-Xlast-flag*) exec "$JDK/bin/java" "$@" ;; esac
            echo "java $*"
            """;

    @TempDir private Path home;

    private record Outcome(int code, String said) {}

    @BeforeEach
    void install() throws IOException {
        for (String each : List.of("bin", "conf", "lib", "native", "jre/bin")) {
            Files.createDirectories(home.resolve(each));
        }
        Files.createFile(home.resolve("lib/a.jar"));
        new JarOutputStream(Files.newOutputStream(home.resolve("agent.jar")), new Manifest())
                .close();
        Scripts.install(home, userScripts().toArray(String[]::new));
        write("jre/release", "JAVA_VERSION=\"25.0.3\"");
        write("conf/zoo.cfg", "dataDir=" + home + "/data\nclientPort=2181");
        assertThat(write("jre/bin/java", JAVA).toFile().setExecutable(true)).isTrue();
    }

    private static List<String> userScripts() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../bin"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("zabra|zk.*"))
                    .toList();
        }
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(home.resolve(name), text + "\n");
    }

    private Outcome run(String command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("bash", "-c", command)
                        .directory(home.toFile())
                        .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", Scripts.PATH);
        builder.environment().put("JDK", System.getProperty("java.home"));
        builder.environment().put("JARS", System.getProperty("java.class.path"));
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), said);
    }

    private Outcome runWithRealJava(String command) throws Exception {
        return run("REAL=yes CLASSPATH=$JARS " + command);
    }

    private String javaCommand(String command) throws Exception {
        Outcome outcome = run(command);
        assertThat(outcome.code()).as(outcome.said()).isZero();
        return outcome.said().lines().toList().getLast();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    JVMFLAGS="$JVMFLAGS -Xmx1g"                          | -Xmx1g
                    export CLASSPATH=$CLASSPATH:/more/*                  | /lib/a.jar:.*/more/\\*
                    CLASSPATH=/more.jar                                  | /lib/a.jar:.*/more.jar
                    JVMFLAGS=-Da; [ -f /no/such ] && . /no/such          | -Da
                    false; no-such-command; JVMFLAGS=-Da                 | -Da
                    set -eu; file=x; home=x; JVMFLAGS=-Da                | -Da
                    JVMFLAGS=-Db SERVER_JVMFLAGS=-Da CLIENT_JVMFLAGS=-Da | -Db -Da
                    JVMFLAGS=-Djava.library.path=/mine                   | /native:/mine
                    """)
    void serverShellAndChecksGetTheSameSettings(String line, String expected) throws Exception {
        write("conf/zookeeper-env.sh", line);
        for (String command :
                List.of(START, CHECK, "bin/zkCli.sh", "bin/zabra check conf/zoo.cfg")) {
            assertThat(javaCommand(command)).as(command).containsPattern(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', true", "false, true", "true, false", "no, false"})
    void jmxStaysOnIfItsSwitchIsEmptyOrFalse(String value, boolean on) throws Exception {
        write("conf/java.env", "JMXPORT=9 JMXDISABLE=" + value);
        assertThat(javaCommand(START).contains("jmxremote.port=9")).isEqualTo(on);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-XX:-UseBiasedLocking",
                "-XX:+UseConcMarkSweepGC",
                "-XX:MaxPermSize=1g",
                "-Xincgc",
                "-d64"
            })
    void aFlagOfAnOlderJavaIsNamedAndLeftOut(String flag) throws Exception {
        write("conf/java.env", "JVMFLAGS='" + flag + " -XX:MaxGCPauseMillis=9'");
        assertThat(run(START).said()).contains("no effect: " + flag + "\n");
        assertThat(javaCommand(START)).contains("+UseG1GC", "PauseMillis=9").doesNotContain(flag);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    exit 0                                         | ends the script
                    JVMFLAGS=-javaagent:none.jar=7071              | cannot read none.jar
                    JVMFLAGS=-javaagent:agent.jar=7071:none.yaml   | cannot read none.yaml
                    JVMFLAGS=-javaagent:jre/release                | jre/release is damaged
                    JMXPORT=many                                   | no port
                    JMXPORT=9 JMXAUTH=true                         | Password file
                    ZK_SERVER_HEAP=1g                              | Invalid maximum heap size
                    JVMFLAGS=-Xlog:oldtag:gc.log                   | refuses the flag
                    JVMFLAGS=-Xlog:gc:gc.log:nodecorator           | refuses the flag
                    JVMFLAGS=-XX:+PrintAssembly                    | refuses the flag
                    """)
    void theCheckFailsIfTheFileWouldEndTheStart(String line, String reason) throws Exception {
        write("conf/java.env", line);
        Outcome outcome = runWithRealJava(CHECK);
        assertThat(outcome.said()).contains(reason);
        assertThat(outcome.code()).isNotZero();
    }

    @Test
    void theCheckTakesNoPortOrFileOfTheRunningServer() throws Exception {
        write("conf/java.env", "JMXPORT=9 JVMFLAGS='-javaagent:agent.jar -Xloggc:gc.log'");
        assertThat(javaCommand(CHECK)).doesNotContain("port=", "javaagent", "gc.log");
    }

    @ParameterizedTest
    @ValueSource(strings = {"zkServer.sh reload", "zkCli.sh ls /"})
    void aCommandBesideTheServerTakesNoneOfItsPortsFilesOrMemory(String command) throws Exception {
        write(
                "conf/java.env",
                "JVMFLAGS='-Dcom.sun.management.jmxremote.port=9010 -javaagent:a.jar=7070"
                        + " -Xlog:gc:gc.log -Xms8g -Djute.maxbuffer=5'\n"
                        + "CLIENT_JVMFLAGS=-Xms9m");
        assertThat(javaCommand("bin/" + command))
                .contains("-Djute.maxbuffer=5", "-Xms9m")
                .doesNotContain("gc.log", "-Xms8g")
                .doesNotContainPattern(SERVER_PORTS);
    }

    @Test
    void aReloadDoesNotOpenTheServersLog() throws Exception {
        write("conf/java.env", "ZOO_LOG_DIR=" + home + "/logs");
        assertThat(runWithRealJava("bin/zkServer.sh reload").said()).contains("zabra: ");
        assertThat(home.resolve("logs")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void norThoseInTheVariablesThatTheJvmReads(String variable) throws Exception {
        write("jre/bin/java", "#!/bin/sh\necho \"java $" + variable + "\"");
        write(
                "conf/java.env",
                "export " + variable + "='-Dcom.sun.management.jmxremote.port=9010 -Da=b'");
        assertThat(javaCommand("bin/zkServer.sh reload")).isEqualTo("java -Da=b");
        assertThat(javaCommand(CHECK)).contains("-Da=b").doesNotContainPattern(SERVER_PORTS);
        assertThat(javaCommand(START)).contains("9010");
    }

    @Test
    void aLogbackFileGetsZooKeepersProperties() throws Exception {
        write("conf/java.env", "ZOO_LOG_DIR=$PWD/'my logs' ZOO_LOG_FILE=zk.log");
        write(
                "conf/logback.xml",
                """
                <configuration>
                  <appender name="F" class="ch.qos.logback.core.FileAppender">
                    <File>${zookeeper.log.dir}/${zookeeper.log.file}</File>
                    <encoder><pattern>[myid:%X{myid}] %m%n</pattern></encoder>
                  </appender>
                  <root level="INFO"><appender-ref ref="F"/></root>
                </configuration>
                """);
        write("myid", "2");
        // The server logs, and then ends because it cannot make this dataLogDir.
        write(
                "conf/zoo.cfg",
                """
                dataDir=.
                dataLogDir=myid/log
                clientPort=2181
                initLimit=5
                syncLimit=2
                server.1=127.0.0.1:1:2
                server.2=127.0.0.1:3:4
                """);
        Outcome outcome = runWithRealJava(START);
        assertThat(home.resolve("my logs/zk.log"))
                .as(outcome.said())
                .content()
                .contains("[myid:2] Zabra")
                .doesNotContain("has no effect");
    }

    @Test
    void anArgumentThatJavaCannotDecodeIsRefused() throws Exception {
        Outcome outcome = runWithRealJava("bin/zabra version $'Z\\xfcrich'");
        assertThat(outcome.said()).contains("argument 2 is not valid");
        assertThat(outcome.code()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"25, true", "25.0.2, true", "25.0.3, false", "25.0.10, false"})
    void aJavaWithTheFaultyCollectorIsNamed(String version, boolean named) throws Exception {
        write("jre/release", "JAVA_VERSION=\"" + version + "\"");
        assertThat(run(START).said().contains("JDK-8377811")).isEqualTo(named);
    }

    @Test
    void thePrintedCommandShowsTheFlagsAndStartsTheSameJvm() throws Exception {
        write(
                "conf/java.env",
                "JMXPORT=9 JVMFLAGS='-Da=\"$b`\n-Xmx177m'; export JDK_JAVA_OPTIONS=-XX:+UseZGC");
        assertThat(javaCommand("SECRET=1 bin/zkServer.sh print-cmd"))
                .contains("-Da=", "-Xmx177m")
                .doesNotContain("SECRET");
        assertThat(javaCommand("bin/zkServer.sh print-cmd | sh")).isEqualTo(javaCommand(START));
    }

    @Test
    void thePlainServerNamesTheFileThatItDoesNotRead() throws Exception {
        write("conf/java.env", "JVMFLAGS=-Dmine");
        assertThat(run("bin/zabra server conf/zoo.cfg").said())
                .containsPattern("does not read .*/java.env")
                .contains("QuorumPeerMain")
                .doesNotContain("-Dmine");
        assertThat(run(START).said()).doesNotContain("does not read");
    }

    @Test
    void theStartMakesTheLogDirectoryAndTheCheckKnowsThat() throws Exception {
        write("conf/java.env", "ZOO_LOG_DIR=$PWD/new JVMFLAGS=-Xloggc:$ZOO_LOG_DIR/gc.log");
        assertThat(run(CHECK).said()).doesNotContain("cannot write");
        assertThat(home.resolve("new")).doesNotExist();
        javaCommand(START);
        assertThat(home.resolve("new")).isDirectory();
    }

    @Test
    void aMissingDataDirIsMadeForAFlagUnlessThatIsForbidden() throws Exception {
        write("conf/java.env", "JVMFLAGS=-Xloggc:" + home + "/data/gc.log");
        run("export ZOO_DATADIR_AUTOCREATE_DISABLE=1; bin/zkServer.sh start; " + START);
        assertThat(home.resolve("data")).doesNotExist();
        javaCommand(START);
        assertThat(home.resolve("data")).isDirectory();
    }

    @Test
    void theScriptsFindFilesWhereZooKeepersDo() throws Exception {
        write("conf/java.env", "JVMFLAGS=-Da=$ZOOBIN/a");
        run("mkdir etc; mv conf etc/zookeeper");
        assertThat(javaCommand(START)).contains("/bin/a ").endsWith("/etc/zookeeper/zoo.cfg");
    }

    @Test
    void statusTakesTheServersCertificateIfClientsHaveNone() throws Exception {
        write("conf/zoo.cfg", "secureClientPort=2281");
        write("conf/java.env", "SERVER_JVMFLAGS='-Dzookeeper.ssl.keyStore.location=own -Xmx9g'");
        write(
                "jre/bin/java",
                "#!/bin/sh\necho \"Mode: $ZABRA_TLS $*\" | grep -e 'Mode: tls' -e keyStore");
        assertThat(javaCommand("bin/zkServer.sh status"))
                .contains("location=own")
                .doesNotContain("-Xmx9g");
        assertThat(javaCommand("ZABRA_TLS=tls bin/zkServer.sh status"))
                .doesNotContain("location=own");

        write("conf/java.env", "");
        write("conf/zoo.cfg", "clientPort=2181\ntls.certificate=tls-own/tls.crt");
        assertThat(javaCommand("bin/zkServer.sh status")).contains("Mode: tls-own ");
    }

    @Test
    void stopFailsWithoutItsConfiguration() throws Exception {
        Outcome outcome = run("bin/zkServer.sh stop other.cfg");
        assertThat(outcome.said()).contains("There is no ");
        assertThat(outcome.code()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "JVMFLAGS=-Xloggc:none/gc.log, cannot write none/gc.log, 0",
        "JVMFLAGS=-Xlog:gc*:file=none/gc.log:time, cannot write none/gc.log, 0",
        "exit 0, ends the script, 2"
    })
    void aProblemOfTheEnvironmentIsAFindingInJson(String line, String reason, int configurationCode)
            throws Exception {
        write("conf/java.env", line);
        write("conf/zoo.cfg", "dataDir=" + home + "/data");

        Outcome outcome =
                runWithRealJava("bin/zabra check --offline --json conf/zoo.cfg 2>/dev/null");

        assertThat(outcome.said())
                .startsWith("{\"free\":false")
                .contains("environment-unusable", reason, "config-good");
        assertThat(outcome.code()).isOne();
        Outcome configuration = runWithRealJava(CHECK);
        assertThat(configuration.said()).contains(reason);
        assertThat(configuration.code()).isEqualTo(configurationCode);
    }

    @Test
    void aUsersJmxFlagOverridesTheDefault() throws Exception {
        write("conf/java.env", "JMXPORT=9 SERVER_JVMFLAGS=-Dcom.sun.management.jmxremote.ssl=true");
        assertThat(javaCommand(START)).containsSubsequence("ssl=false", "ssl=true");
    }

    @Test
    void bothWarningsOfAnUnreadFileLeadToItsFlags() throws Exception {
        run("cp -R conf other; echo JVMFLAGS=-Dmine >other/java.env");
        assertThat(run(START + " other/zoo.cfg").said())
                .contains("--config other")
                .doesNotContain("-Dmine");
        assertThat(
                        run("bin/zabra server other/zoo.cfg 2>&1 | sed -n 's|.* run: |bin/|p' | sh")
                                .said())
                .contains("-Dmine")
                .doesNotContain("Warning");
    }

    @Test
    void aSyntaxErrorFailsTheCheckButNotTheStart() throws Exception {
        write("conf/java.env", "if true; then\r\nJVMFLAGS=-Dmine\r\nfi\r");
        assertThat(run(START).said()).contains("may lack flags", "QuorumPeerMain");
        write("jre/bin/java", "#!/bin/sh\necho \"$ZABRA_CHECK_PROBLEMS\"");
        assertThat(run("bin/zabra check conf/zoo.cfg").said()).contains("may lack flags");
    }

    @Test
    void aByteOrderMarkIsNamedByTheStartAndByBothChecks() throws Exception {
        write("conf/java.env", "\uFEFFJVMFLAGS=-Dmine");

        assertThat(run(START).said()).contains("byte-order mark", "QuorumPeerMain");
        assertThat(run(CHECK).said()).contains("byte-order mark");
        assertThat(checkAsJson().said()).contains("environment-untried", "byte-order mark");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SERVER_JVMFLAGS=-Da=b -Dpassword=secret",
                "export SERVER_JVMFLAGS=-Da=b -Dpassword=secret",
                "SERVER_JVMFLAGS = \"-Dpassword=secret\"",
                ". /no/such/file",
                "JVMFLAGS=$(no-such-command)",
                "JVMFLAGS=$((1 / 0))",
                "JVMFLAGS='-Dpassword=secret",
                "JVMFLAGS=-Da=b\r",
                "# old Mac\rJVMFLAGS=-Da=b",
                "JVMFLAGS='-Da=b\u00A0-Dc=d'",
                "JVMFLAGS='-Da=b\u202F-Dc=d'"
            })
    void aLineThatMayLoseFlagsIsAWarningOfBothChecks(String line) throws Exception {
        write("conf/java.env", "ZK_SERVER_HEAP=99\n" + line);
        Outcome configuration = runWithRealJava(CHECK + " --json 2>/dev/null");
        assertThat(configuration.code()).isZero();
        Outcome installation = checkAsJson();
        assertThat(installation.said()).contains("environment-untried");
        for (String said : List.of(configuration.said(), installation.said())) {
            assertThat(said)
                    .contains("may lack flags")
                    .containsPattern("java.env.*line [23]")
                    .doesNotContain("secret");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[ -f /no/such ] && . /no/such",
                "echo 'java.env: in use' >&2",
                "no-such-command 2>/dev/null",
                "set -x; A='a: 1: b'",
                "JVMFLAGS=-Dcity=Cit\u00E0"
            })
    void aHarmlessLineIsNoWarning(String line) throws Exception {
        write("conf/java.env", line);
        assertThat(run(CHECK).said()).doesNotContain("warning: ");
    }

    @Test
    void aCarriageReturnIsNamedEvenIfJavaCannotStart() throws Exception {
        write("conf/java.env", "JVMFLAGS=-Xmx99m\r");
        for (String command : List.of(CHECK, "bin/zabra check conf/zoo.cfg")) {
            assertThat(runWithRealJava(command).said())
                    .contains("a carriage return in line 1", "Invalid maximum heap size");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JVMFLAGS",
                "SERVER_JVMFLAGS",
                "JAVA_TOOL_OPTIONS",
                "JDK_JAVA_OPTIONS",
                "_JAVA_OPTIONS"
            })
    void anAgentIsOneWarningWhereverItsFlagStands(String variable) throws Exception {
        String agent = "-javaagent:a.jar=secret";
        write("inner", agent);
        write("outer", "-XX:VMOptionsFile=inner");
        for (String flags :
                List.of(agent, agent + " -Da=\"b c\"", "@inner", "@outer", "\"@inner\"")) {
            write("conf/java.env", "export " + variable + "='" + flags + "'");
            assertThat(run(CHECK).said())
                    .as(flags)
                    .containsOnlyOnce("warning: the check has not tried -javaagent:a.jar.");
        }
    }

    /** A command line for each script that users run. zkEnv.sh is read by the others. */
    private static final List<String> USES =
            List.of(
                    "zabra version",
                    "zabra server conf/zoo.cfg",
                    "zabra server --check conf/zoo.cfg",
                    "zabra check conf/zoo.cfg",
                    "zkServer.sh start-foreground",
                    "zkServer.sh version",
                    "zkServer.sh stop",
                    "zkCli.sh ls /",
                    "zkCleanup.sh -n 3",
                    "zkServer-initialize.sh --force --myid 1",
                    "zkSnapShotToolkit.sh -json a",
                    "zkSnapshotComparer.sh -l a -r b -b 1 -n 1",
                    "zkSnapshotRecursiveSummaryToolkit.sh a / 1",
                    "zkTxnLogToolkit.sh a");

    /** Each setting ends with the start of a script's path. */
    private static final List<String> CALLERS =
            List.of(
                    "CDPATH=.:/usr bin/",
                    "CDPATH=/usr:. bin/",
                    "IFS=/-:a bin/",
                    "POSIXLY_CORRECT=1 bin/",
                    "env SHELLOPTS=noglob:noclobber:errexit:nounset:allexport:keyword:posix bin/",
                    "env BASHOPTS=failglob:nullglob:nocasematch:xpg_echo bin/",
                    "env BASH_COMPAT=32 GLOBIGNORE='*' FUNCNEST=1 EXECIGNORE='*' bin/",
                    "GREP_OPTIONS=--color=always QUOTING_STYLE=c TMOUT=1 bin/",
                    "BASH_ENV=$PWD/profile bin/",
                    "ZOOBINDIR=/opt/zookeeper/bin bin/",
                    "for f in cd dirname readlink grep sed stat ls id echo printf pwd; do"
                            + " eval \"$f() { return 9; }\"; export -f $f; done; bin/",
                    "links/directory/",
                    "links/files/",
                    "links/directory/../links/files/",
                    "PATH=$PWD/links/files:$PATH ",
                    "bash bin/");

    @Test
    void theCallersShellChangesNothing() throws Exception {
        assertThat(userScripts())
                .filteredOn(name -> !name.equals("zkEnv.sh"))
                .allMatch(name -> USES.stream().anyMatch(use -> use.startsWith(name + " ")));
        write("conf/java.env", ". /no/such; JVMFLAGS=\"-Da=$(cd conf && echo b) -Dc=d\"");
        write("profile", "set -f; IFS=-; shopt -s expand_aliases; alias grep=false; cd() { :; }");
        run(
                "mkdir -p links/files; cd links; ln -s ../bin directory; cd files;"
                        + " for f in ../directory/z*; do ln -s $f .; done");
        List<String> changed = new ArrayList<>();
        for (String use : USES) {
            Outcome plain = run("bin/" + use);
            assertThat(plain.code()).as(plain.said()).isZero();
            for (String caller : CALLERS) {
                Outcome outcome = run(caller + use);
                if (!outcome.equals(plain)) {
                    changed.add(caller + use + ": " + outcome);
                }
            }
        }
        assertThat(changed).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {CHECK, "bin/zabra check conf/zoo.cfg", "bin/zkServer.sh print-cmd"})
    void aBashWithoutCompgenGetsTheFlags(String command) throws Exception {
        write("conf/java.env", "enable -n compgen 2>/dev/null; JVMFLAGS=-Dmine");
        assertThat(javaCommand(command)).contains("-Dmine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"environment", "zookeeper-env.sh", "java.env"})
    void onlyTheEnvironmentFilesGetTheCallersFunctions(String file) throws Exception {
        write("conf/" + file, "module load mine; JVMFLAGS=\"$JVMFLAGS -D$(sed)\"");
        write(
                "login",
                """
                module() { add-flag "-D$2"; }
                add-flag() { JVMFLAGS=$1; }
                sed() { echo seen; }
                export -f module add-flag sed
                for f in cat cd declare dirname enable eval grep id kill printf read unset; do
                    builtin eval "$f() { echo WRONG; }"; export -f $f
                done
                """);
        for (String use : USES) {
            Outcome outcome = run(". ./login; bin/" + use);
            assertThat(outcome.code()).as(outcome.said()).isZero();
            assertThat(outcome.said()).as(use).doesNotContain("not found", "WRONG");
        }
        for (String command :
                List.of(
                        START,
                        CHECK,
                        "bin/zabra check conf/zoo.cfg",
                        "bin/zkCli.sh",
                        "bin/zkServer.sh print-cmd")) {
            assertThat(javaCommand(". ./login; " + command)).as(command).contains("-Dmine -Dseen");
        }
    }

    @Test
    void aScriptThatReadsZkEnvKeepsItsFunctions() throws Exception {
        write("conf/java.env", "module");
        assertThat(run("module() { echo a; }; export -f module; . bin/zkEnv.sh; module").said())
                .isEqualTo("a\na\n");
    }

    @Test
    void aCheckGetsEachValueUnchanged() throws Exception {
        String value = "~/a 'b' \"$c\" & \\\n`d`";
        write("value", value);
        write("conf/java.env", "export VALUE=$(cat value)");
        write("jre/bin/java", "#!/bin/sh\nprintf '<%s>' \"$VALUE\"");
        assertThat(run("env no.name=1 " + CHECK).said()).endsWith("<" + value + ">");
    }

    @Test
    void anEnvironmentFileDoesNotChangeTheScriptsShell() throws Exception {
        write("conf/java.env", "JVMFLAGS='-Da=b -Dc=d'");
        List<String> plain = List.of(javaCommand(START), javaCommand(CHECK));
        write("conf/java.env", "JVMFLAGS='-Da=b -Dc=d'; export IFS=- GLOBIGNORE='*' CDPATH=/usr");
        assertThat(List.of(javaCommand(START), javaCommand(CHECK))).isEqualTo(plain);
    }

    private Outcome checkAsJson() throws Exception {
        write(
                "conf/zoo.cfg",
                "dataDir="
                        + home
                        + "/data\nadmin.enableServer=false\nclientPort="
                        + OwnPorts.next());
        return runWithRealJava("bin/zabra check --offline --json conf/zoo.cfg 2>/dev/null");
    }

    @Test
    void eachFlagThatTheCheckLeavesOutIsTriedApartOrAWarning() throws Exception {
        List<String> untried =
                List.of(
                        "-javaagent:agent.jar",
                        "-agentpath:jre/release",
                        "-agentlib:jdwp=server=y",
                        "-XX:StartFlightRecording",
                        "-XX:+AlwaysPreTouch",
                        "-Xlog:gc:gc.log::odd=1",
                        "-Dcom.sun.management.jmxremote.port=9");
        write(
                "conf/java.env",
                "SERVER_JVMFLAGS='-Dcom.sun.management.jmxremote.authenticate=false -verbose:gc"
                        + " -Xlog:gc*:file=tried.log:time:filecount=5,filesize=9M "
                        + String.join(" ", untried)
                        + "'");

        Outcome outcome = checkAsJson();

        assertThat(outcome.code()).as(outcome.said()).isZero();
        for (String said : List.of(outcome.said(), run(CHECK).said())) {
            assertThat(untried).allMatch(flag -> said.contains("has not tried " + flag + "."));
            assertThat(said).doesNotContain("tried.log", "-verbose");
        }
        assertThat(home.resolve("tried.log")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-Xlog:disable -Xlog:all=warning:stderr", "-Xloggc:gc.log"})
    void aWarningOfTheJvmStaysOutOfTheOutput(String options) throws Exception {
        String flags = "JAVA_TOOL_OPTIONS='" + options + "' JVMFLAGS='-Xmx64m -Xmn64m' ";

        for (String command : List.of("version", "backup --help")) {
            assertThat(runWithRealJava(flags + "bin/zabra " + command + " 2>errors").said())
                    .isNotEmpty()
                    .doesNotContain("[warning]");
            assertThat(home.resolve("errors")).content().contains("[warning]");
        }
    }

    /** Zabra's own variables in the manual, and ZooKeeper's at the top of zkEnv.sh. */
    private static Set<String> variablesOfTheManual() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> pages = Files.list(Path.of("../docs"))) {
            for (Path page : pages.filter(each -> each.toString().endsWith(".md")).toList()) {
                Pattern.compile("ZABRA_[A-Z_]*[A-Z]")
                        .matcher(Files.readString(page))
                        .results()
                        .forEach(name -> text.append(name.group()).append(' '));
            }
        }
        text.append(Files.readString(Path.of("../bin/zkEnv.sh")).split("\n\n", 2)[0]);
        return Pattern.compile("\\b(ZABRA_|ZOO|ZK_|JMX)[A-Z_]+|\\w*JVMFLAGS|CLASSPATH|JAVA_HOME\\b")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(name -> !name.matches("ZOOCFG(DIR)?"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A value that each variable accepts, and that shows where it came from. */
    private String valueOf(String variable) {
        return switch (variable) {
            case "JMXPORT", "ZK_SERVER_HEAP", "ZK_CLIENT_HEAP" -> "77";
            default -> variable.endsWith("JVMFLAGS") ? "-Dset" : home + "/set";
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"environment", "zookeeper-env.sh", "java.env", "../shell"})
    void everyVariableOfTheManualGetsFromEveryPlaceToJava(String place) throws Exception {
        Set<String> variables = variablesOfTheManual();
        assertThat(variables).contains("ZABRA_NO_AOT", "ZABRA_SET_TICKTIME", "ZOO_LOG_FILE");
        write("jre/bin/java", "#!/bin/sh\nenv");
        write("shell", "");
        write(
                "conf/" + place,
                variables.stream()
                        .map(name -> name + "=" + valueOf(name))
                        .collect(Collectors.joining("\n")));

        for (String command :
                List.of(START, CHECK, "bin/zkCli.sh", "bin/zabra check conf/zoo.cfg")) {
            List<String> seen =
                    run("set -a; . ./shell; set +a; " + command).said().lines().toList();
            assertThat(variables)
                    .as(command)
                    // A short command must not write the server's log.
                    .filteredOn(name -> !(name.equals("ZOO_LOG_DIR") && command.contains("zkCli")))
                    .allMatch(name ->
                            seen.stream()
                                    .anyMatch(line ->
                                            line.startsWith(name + "=")
                                                    && line.endsWith(valueOf(name))));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:CICompilerCount=1, must be at least 2",
        "-XX:+UseZGC -Xms2g -Xmx1g, Initial heap size",
        "-XX:+UseZGC -Xms1g -Xmx1g, ''"
    })
    void theTrialOfARestartJudgesTheFlagsTogether(String flags, String reason) throws Exception {
        Outcome outcome =
                runWithRealJava(
                        "ZABRA_CHECK_START=yes JVMFLAGS='"
                                + flags
                                + "' bin/zabra server conf/zoo.cfg");
        assertThat(outcome.said()).contains(reason);
        assertThat(outcome.code() == 0).as(outcome.said()).isEqualTo(reason.isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"cache.sh", "start.sh"})
    void aCheckFailsWithoutAScriptOfTheStart(String name) throws Exception {
        Files.delete(home.resolve("bin/launcher").resolve(name));
        assertThat(run(START).code()).isNotZero();
        for (Outcome outcome : List.of(run(CHECK), checkAsJson())) {
            assertThat(outcome.code()).as(outcome.said()).isNotZero();
        }
    }
}
