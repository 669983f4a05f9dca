package zabra.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import zabra.cli.TestServer;
import zabra.client.ConnectString;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.tools.connect.ServerAddress;
import zabra.tools.data.BackupTool;
import zabra.tools.data.DataLocation;

/** Files and directories as servers left them, or as people spoiled them. */
@Tag("slow")
class CheckCommandTest {
    @TempDir Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int check(Object... words) {
        return new CommandLine(new CheckCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(Arrays.stream(words).map(Object::toString).toArray(String[]::new));
    }

    private Path config(String... lines) throws IOException {
        return Files.write(directory.resolve("zoo.cfg"), List.of(lines));
    }

    /** A server that has written a little. */
    private static ZabraServer server(Path data) throws Exception {
        return server(data, "/znode");
    }

    private static ZabraServer server(Path data, String prefix) throws Exception {
        ZabraServer server = TestServer.start(data, "preAllocSize=64");
        InetSocketAddress address =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.clientPort());
        try (ZabraClient client = ZabraClient.to(ConnectString.of(address)).connect()) {
            for (int i = 0; i < 20; i++) {
                client.create(prefix + i, new byte[100]).await();
            }
        }
        return server;
    }

    private Path data() throws Exception {
        Path data = directory.resolve("data");
        server(data).close();
        return data;
    }

    /** ZooKeeper keeps no record of its newest log. */
    private Path zooKeepersData() throws Exception {
        Path data = data();
        Files.delete(data.resolve("version-2/newestLog"));
        return data;
    }

    private static Map<String, List<Byte>> files(Path data) throws IOException {
        Map<String, List<Byte>> all = new TreeMap<>();
        try (Stream<Path> files = Files.list(data.resolve("version-2"))) {
            for (Path file : files.toList()) {
                byte[] bytes = Files.readAllBytes(file);
                Byte[] boxed = new Byte[bytes.length];
                Arrays.setAll(boxed, i -> bytes[i]);
                all.put(file.getFileName().toString(), List.of(boxed));
            }
        }
        return all;
    }

    @Test
    void aGoodFileAndGoodDataAreFree() throws Exception {
        Path data = zooKeepersData();
        Map<String, List<Byte>> before = files(data);
        assertThat(
                        check(
                                "--offline",
                                config("dataDir=" + data, "clientPort=" + TestClients.freePort())))
                .isZero();
        assertThat(out.toString())
                .contains("ok        The configuration is good: a standalone server")
                .contains("ok        Zabra opens it: 24 znodes and 0 sessions, up to")
                .contains("-> This key needs no change for the migration. To have such")
                .endsWith("No blocking problems.\n");
        assertThat(files(data)).isEqualTo(before);
    }

    @Test
    void aStoppedZabraGetsNoAdviceForAMigrationUntilZooKeeperHasRunAgain() throws Exception {
        Path files = data().resolve("version-2");
        Path file = config("dataDir=" + files.getParent(), "clientPort=" + TestClients.freePort());
        assertThat(check(file)).isZero();
        assertThat(out.toString()).doesNotContain("ZooKeeper", "migration", "ok  ");

        // ZooKeeper writes a snapshot at its start.
        Files.copy(files.resolve("snapshot.0"), files.resolve("snapshot.ff"));
        check(file);
        assertThat(out.toString()).contains("no change for the migration");
    }

    @Test
    void theSettingsOfZooKeepersLogThatWouldHaveNoEffectAreNamed() throws Exception {
        Path file = config("dataDir=" + zooKeepersData(), "clientPort=" + TestClients.freePort());
        Path log4j = Files.createFile(file.resolveSibling("log4j.properties"));
        assertThat(check("--offline", file)).isZero();
        assertThat(out.toString())
                .contains("Zabra does not read " + log4j, "ZOO_LOG_FILE", "zabra.log")
                .contains("-> To run no admin server", "admin.serverAddress=0.0.0.0");

        Files.writeString(
                file.resolveSibling("logback.xml"),
                "<configuration><logger name='org.apache.zookeeper'"
                        + " level='WARN'/></configuration>");
        assertThat(check("--offline", file)).isZero();
        assertThat(out.toString()).contains("configures the loggers org.apache.zookeeper.");
    }

    @Test
    void dataThatFillsTheMemoryBudgetBlocks() throws Exception {
        Path data = directory.resolve("data");
        server(data, "/" + "n".repeat(600_000)).close();
        assertThat(
                        check(
                                "--offline",
                                config(
                                        "dataDir=" + data,
                                        "clientPort=" + TestClients.freePort(),
                                        "memory.budgetBytes=16777216")))
                .isEqualTo(1);
        assertThat(out.toString()).contains("has 10.7 MiB for them").contains("refuse creates");
    }

    @Test
    void aCapacityWarningNamesThePathAndDoesNotBlock() throws Exception {
        Path data = directory.resolve("data");
        try (ZabraServer _ = server(data, "/" + "n".repeat(45_000))) {
            assertThat(check(data)).isZero();
        }
        assertThat(out.toString())
                .contains("warning   The list of children of / takes 85 %")
                .contains("The disk of " + data);
    }

    @Test
    void aDirectoryThatIsInUseCanBeLookedAt() throws Exception {
        Path data = directory.resolve("data");
        try (ZabraServer _ = server(data)) {
            assertThat(check(data)).isZero();
        }
        assertThat(out.toString())
                .containsPattern("warning +A Zabra server .* uses this directory now")
                .contains("That is expected while this server runs.")
                .doesNotContain("Stop it")
                .contains("Zabra opens it: 24 znodes");
    }

    @Test
    void keysThatStandInTheWayAreNamedWithTheirLines() throws IOException {
        Path file =
                config(
                        "dataDir=" + directory.resolve("new"),
                        "clientPort=" + TestClients.freePort(),
                        "autopurge.snapRetainCont=3",
                        "electionAlg=1",
                        "flushDelay=5",
                        "config.strict=true");
        assertThat(check("--offline", file)).isEqualTo(1);
        assertThat(out.toString())
                .contains("BLOCKING  line 3: unknown key autopurge.snapRetainCont; did you mean")
                .contains("BLOCKING  line 4: electionAlg=1: Invalid electionAlg value")
                .contains("UNKNOWN   Its directories and servers were not looked at")
                .endsWith("2 blocking problems.\n");
    }

    /** What is only refused by strictness does not hide what is behind it. */
    @Test
    void aTypoDoesNotHideTheData() throws IOException {
        Path file =
                config(
                        "dataDir=" + directory.resolve("new"),
                        "clientPort=" + TestClients.freePort(),
                        "tickTme=5",
                        "config.strict=true");
        assertThat(check("--offline", file)).isEqualTo(1);
        assertThat(out.toString())
                .contains("line 3: unknown key tickTme; did you mean tickTime?")
                .contains("ZABRA_SET_CONFIG_STRICT=false")
                .contains("ok        There is no data yet")
                .endsWith("1 blocking problem.\n");
        assertThat(directory.resolve("new")).doesNotExist();
    }

    @Test
    void damagedDataBlocksAndStaysAsItIs() throws Exception {
        Path data = data();
        Path log = data.resolve("version-2/log.1");
        byte[] bytes = Files.readAllBytes(log);
        bytes[300] ^= 1;
        Files.write(log, bytes);
        Map<String, List<Byte>> before = files(data);
        assertThat(check("--json", data)).isEqualTo(1);
        assertThat(out.toString())
                .startsWith("{\"free\":false,\"findings\":[")
                .contains("\"severity\":\"in-the-way\",\"id\":\"data-damaged\",\"about\":\"" + data)
                .contains(log + ": offset ")
                .contains("Nothing was changed");
        assertThat(files(data)).isEqualTo(before);
    }

    @Test
    void aDamagedSnapshotWithAWholeLogIsWorthKnowing() throws Exception {
        Path data = data();
        server(data, "/more").close();
        Path newest;
        try (Stream<Path> files = Files.list(data.resolve("version-2"))) {
            newest =
                    files.filter(file -> file.getFileName().toString().startsWith("snapshot."))
                            .max(Path::compareTo)
                            .orElseThrow();
        }
        byte[] bytes = Files.readAllBytes(newest);
        bytes[bytes.length / 2] ^= 1;
        Files.write(newest, bytes);
        assertThat(check(data)).isZero();
        assertThat(out.toString()).contains("warning   " + newest + ": ");
    }

    @Test
    void whatIsNoDataDirectoryIsSaidToBeNone() {
        assertThat(check(directory)).isEqualTo(1);
        assertThat(out.toString()).contains("This is no data directory: there is no " + directory);
    }

    @Test
    void wrongArgumentsAreRefused() throws IOException {
        assertThat(check(directory.resolve("none"))).isEqualTo(2);
        assertThat(err.toString()).contains("is no file, no directory and no HOST:PORT");
        assertThat(check("--log=/x", config("dataDir=/d"))).isEqualTo(2);
        assertThat(check("--wait=5", directory)).isEqualTo(2);
        assertThat(check("--as=servers", "localhost")).isEqualTo(2);
    }

    @Test
    void linesThatZooKeeperIgnoresAndZabraAppliesAreNamed() throws Exception {
        check(
                config(
                        "dataDir=" + data(),
                        "zookeeper.extendedTypesEnabled=true",
                        "readonlymode.enabled=true"));
        assertThat(out.toString().replaceAll("\\s+", " "))
                .contains(
                        "line 2: zookeeper.extendedTypesEnabled takes effect here; ZooKeeper"
                                + " ignores",
                        "line 3: readonlymode.enabled takes effect here");
    }

    @ParameterizedTest
    @CsvSource({
        "observerMasterPort=2191, config-observer-masters",
        "oraclePath=/oracle, config-oracle",
        "audit.impl.class=example.Sink, config-audit-class",
        "kinit=/usr/bin/kinit, config-kinit",
        "audit.enable=ture, config-misspelt-protection"
    })
    void whatMayLockOthersOutIsUnknownUntilItIsAccepted(String line, String id) throws IOException {
        Path file = config("dataDir=" + directory, line);
        assertThat(check("--offline", "--json", file)).isOne();
        assertThat(out.toString())
                .contains("\"free\":false", "\"severity\":\"unknown\",\"id\":\"" + id);
        assertThat(check("--offline", "--accept=" + id, file)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"authProvider.1=example.Token", "sessionRequireClientSASLAuth=ture"})
    void aProtectionThatCannotApplyBlocksAndHidesNothingElse(String line) throws IOException {
        assertThat(check("--offline", config("dataDir=" + directory.resolve("new"), line))).isOne();
        assertThat(out.toString())
                .contains("BLOCKING  line 2: " + line, "There is no data yet")
                .doesNotContain("UNKNOWN")
                .endsWith("1 blocking problem.\n");
    }

    @Test
    void namesTheDefaultsThatZooKeeperHasChanged() throws IOException {
        assertThat(check("--offline", config("dataDir=" + directory, "admin.enableServer=false")))
                .isZero();
        assertThat(out.toString())
                .contains("maxNeverUsedIntervalMs is not set")
                .doesNotContain("admin.enableServer is not set");
    }

    @ParameterizedTest
    @CsvSource({
        "<root, cannot be read",
        "<appender name='A' class='example.Own'/><root><appender-ref ref='A'/></root>, example.Own"
                + " is missing",
        "<appender name='Unused' class='example.Own'/>, No blocking problems."
    })
    void readsTheLogbackFile(String content, String text) throws IOException {
        Files.writeString(
                directory.resolve("logback.xml"), "<configuration>" + content + "</configuration>");
        check("--offline", config("dataDir=" + directory));
        assertThat(out.toString()).contains(text);
    }

    @Test
    void checksABackup() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BackupTool.write(new DataLocation(data(), null), bytes, _ -> {});
        Path file = Files.write(directory.resolve("backup.zip"), bytes.toByteArray());
        assertThat(check(file)).isZero();
        Files.write(file, Arrays.copyOf(bytes.toByteArray(), bytes.size() / 2));
        assertThat(check("--accept=backup-damaged", file)).isOne();
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true"})
    void asksATlsEnsembleWithTheCertificateOfTheFile(boolean sslQuorum, boolean portUnification)
            throws Exception {
        List<Integer> ports = OwnPorts.next(9);
        StringBuilder lines = new StringBuilder(new StoreFiles().writeBoth(directory, "ssl."));
        lines.append(new StoreFiles().writeBoth(directory, "ssl.quorum."))
                .append("sslQuorum=" + sslQuorum + "\nportUnification=" + portUnification + "\n");
        for (int i = 0; i < 3; i++) {
            lines.append(
                    "server.%d=127.0.0.1:%d:%d;;%d\n"
                            .formatted(i + 1, ports.get(i), ports.get(i + 3), ports.get(i + 6)));
        }
        List<ZabraServer> servers = new ArrayList<>();
        Path file = directory.resolve("zoo.cfg");
        try {
            for (int i = 0; i < 3; i++) {
                config(
                        lines.toString(),
                        "dataDir=" + directory.resolve("data" + i),
                        "member.name=zk-" + i,
                        "initLimit=10",
                        "syncLimit=5",
                        "preAllocSize=16",
                        "admin.enableServer=false");
                // A server reads its file again, so the next server must not change that file.
                Path own = Files.copy(file, directory.resolve("zoo" + i + ".cfg"));
                servers.add(
                        ZabraServer.start(
                                ConfigReader.ofThisProcess().read(own, List.of()).config()));
            }
            assertThat(check("--wait=60", "--json", file)).as(out::toString).isZero();
            assertThat(out.toString()).contains("Zabra, leader");
            assertThat(check("127.0.0.1:" + ports.get(6))).as("without a certificate").isOne();
            assertThat(check("--set=sslQuorum=" + !sslQuorum, file))
                    .as(out::toString)
                    .isEqualTo(portUnification ? 0 : 1);
            if (!portUnification) {
                assertThat(out.toString()).endsWith("--accept=ensemble-tls\n");
            }
            for (ZabraServer server : servers.subList(0, 2)) {
                server.close();
                assertThat(check(file)).as(out::toString).isOne();
            }
            servers.getLast().close();
            assertThat(check(file)).as(out::toString).isZero();
            assertThat(out.toString()).containsOnlyOnce("All servers are stopped");
        } finally {
            servers.forEach(ZabraServer::close);
        }
    }

    private Path member(String... lines) throws IOException {
        Files.writeString(directory.resolve("myid"), "1");
        return config(
                "dataDir=" + directory,
                "initLimit=5",
                "syncLimit=2",
                "standaloneEnabled=false",
                String.join("\n", lines));
    }

    private static String ownLine() throws IOException {
        return "server.1=127.0.0.1:%d:%d;%d\n".formatted(OwnPorts.next(3).toArray());
    }

    @ParameterizedTest
    @CsvSource({"zk, pw, 0", "zk, other, 1", "other, pw, 1"})
    void comparesTheLoginBetweenServersWithItsOwnUsers(String user, String password, int code)
            throws IOException {
        Path jaas =
                Files.writeString(
                        directory.resolve("jaas.conf"),
                        "QuorumServer { D required user_zk=pw; }; QuorumLearner { D required username=%s password=%s; };"
                                .formatted(user, password));
        Path file =
                member(
                        ownLine(),
                        "java.security.auth.login.config=" + jaas,
                        "quorum.auth.enableSasl=true",
                        "quorum.auth.learnerRequireSasl=true");
        assertThat(check("--offline", file)).as(out::toString).isEqualTo(code);
        assertThat(check("--offline", "--accept=login-quorum", file)).isZero();
    }

    @Test
    void aWildcardOfAnotherServerBlocksUnlessTheFileHasItsHost() throws Exception {
        String lines = ownLine() + "server.2=0.0.0.0:1:2\nserver.3=zk3:1:2\n";
        Files.writeString(
                Files.createDirectory(directory.resolve("version-2"))
                        .resolve("zoo.cfg.dynamic.100000000"),
                lines);

        assertThat(check("--offline", member(lines.replace("0.0.0.0", "zk2"))))
                .as(out::toString)
                .isZero();
        assertThat(out.toString()).doesNotContain("members were changed");
        assertThat(check("--offline", member(lines))).isOne();
        assertThat(out.toString()).contains("server.2=0.0.0.0:1:2:participant names no host");
        assertThat(
                        ServerAddress.of(
                                ConfigReader.ofThisProcess()
                                        .read(member(lines), List.of())
                                        .config()))
                .extracting(each -> each.sid().getAsLong())
                .containsExactly(1L, 3L);
    }

    @Test
    void saysWhetherADamagedMemberWouldCopyTheLeadersData() throws Exception {
        server(directory).close();
        Files.writeString(directory.resolve("version-2/log.1"), "damaged");
        Files.writeString(directory.resolve("version-2/acceptedEpoch"), "1");
        Files.writeString(directory.resolve("version-2/currentEpoch"), "1");

        assertThat(check("--offline", member(ownLine(), "standaloneEnabled=false"))).isOne();
        assertThat(out.toString())
                .contains("Nothing was changed")
                .doesNotContain("Zabra starts, but");
        assertThat(check("--offline", member(ownLine(), "server.2=b:1:2"))).isOne();
        assertThat(out.toString()).contains("Zabra starts, but it does not vote");
    }
}
