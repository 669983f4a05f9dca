package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import zabra.network.client.SocketFile;
import zabra.server.ZabraServer;
import zabra.server.serving.ports.LocalAccess;
import zabra.server.telemetry.audit.AuditLog;

/** The system user of a server is its super user, and an ACL makes no administrator. */
@Tag("slow")
@Timeout(120)
final class LocalAccessTest {
    private static final String NOBODY = "digest:nobody:AAAA:cdrwa";

    @TempDir Path home;
    private Path data;
    private Path file;
    private List<Path> places;
    private ZabraServer server;
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final List<Logger> loggers =
            Stream.of(
                            "zabra.server.ports.LocalAccess",
                            ZabraServer.class.getName(),
                            AuditLog.LOGGER)
                    .map(name -> (Logger) LoggerFactory.getLogger(name))
                    .toList();
    private final List<Level> levels = loggers.stream().map(Logger::getLevel).toList();

    @BeforeEach
    void prepare() throws IOException {
        log.start();
        for (Logger logger : loggers) {
            logger.setLevel(Level.INFO);
            logger.addAppender(log);
        }
        use("data");
    }

    private void use(String name) throws IOException {
        data = Files.createDirectories(home.resolve(name));
        file = Files.writeString(home.resolve("zoo.cfg"), "clientPort=2181\ndataDir=" + data);
        places = LocalAccess.places(LocalAccess.TEMPORARY, data);
    }

    private void start(String... settings) throws Exception {
        List<String> all = new ArrayList<>(List.of("preAllocSize=0", "admin.enableServer=false"));
        all.addAll(List.of(settings));
        server = TestServer.start(data, all.toArray(String[]::new));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        Files.deleteIfExists(places.getFirst());
        for (int i = 0; i < loggers.size(); i++) {
            loggers.get(i).detachAppender(log);
            loggers.get(i).setLevel(levels.get(i));
        }
    }

    private Run run(int code, String line) {
        Run run =
                Run.of(
                        Stream.of(line.split(" ", -1))
                                .map(word ->
                                        switch (word) {
                                            case "zoo.cfg" -> file.toString();
                                            case "data" -> data.toString();
                                            default -> word;
                                        })
                                .toArray(String[]::new));
        assertThat(run.code()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }

    /** Stops the server, so that the audit log is complete. */
    private List<String> finalLog() {
        server.close();
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Test
    void needsNeitherCertificateNorLoginAndIsAudited() throws Exception {
        Path own = CommandsByTlsTest.certified(home.resolve("tls"), CommandsByTlsTest.authority());
        start(
                "audit.enable=true",
                "enforce.auth.enabled=true",
                "enforce.auth.schemes=digest",
                "tls.certificate=" + own.resolve("tls.crt"),
                "tls.key=" + own.resolve("tls.key"),
                "tls.authority=" + own.resolve("ca.crt"));
        run(0, "shell --local zoo.cfg create /secret text " + NOBODY);
        assertThat(run(0, "get /secret --local data").out()).isEqualTo("text\n");
        assertThat(run(0, "top data --view subtrees").out()).contains("/secret");

        String user = System.getProperty("user.name");
        List<String> lines = finalLog();
        assertThat(lines).filteredOn(line -> line.contains(" has connected locally")).hasSize(2);
        assertThat(lines)
                .contains("user=" + user + "\toperation=localLogin\tresult=success")
                .anyMatch(line -> line.contains("user=" + user + "\t") && line.contains("/secret"));
        assertThat(places).noneMatch(Files::exists);
        assertThat(run(1, "top data").err()).contains("no Zabra server");
    }

    @Test
    void undoesAChangeBehindAnAcl() throws Exception {
        start();
        run(0, "shell --local data create /app text " + NOBODY);
        run(0, "create /app/lost found --local data");
        run(0, "delete /app/lost --local data");
        String zxid =
                run(0, "shell --local data stat /app")
                        .out()
                        .replaceFirst("(?s).*pZxid = (\\w+).*", "$1");
        run(0, "undo /app zoo.cfg --at before:" + zxid + " --yes --from zoo.cfg");
        assertThat(run(0, "export /app --local zoo.cfg -o " + home.resolve("app")).err())
                .contains("Znodes exported: 2");
    }

    @Test
    void takesTheFileAfterAnyAction() throws Exception {
        start();
        run(0, "shell --local data setAcl /zookeeper " + NOBODY);
        run(0, "limit set one --path /a --requests 5 data");
        for (String line : List.of("limit data", "limit list data", "limit --local data")) {
            assertThat(run(0, line).out()).contains("5 requests/s");
        }
        assertThat(run(0, "shell --local data getAcl /zookeeper/limits").out()).contains("nobody");
        assertThat(run(0, "limit remove one data").out()).contains("(none)");
        assertThat(run(1, "ensemble data").err()).contains("stands alone");
        assertThat(run(2, "top missing.cfg").err()).contains("is no zoo.cfg");
        assertThat(run(2, "top data --local data").err()).contains("only one");
        assertThat(run(2, "get / --local data -s localhost:1").err()).contains("either");
        assertThat(run(1, "shell --local data connect localhost:2").err())
                .contains("cannot connect to another server");
    }

    @Test
    void aCopyOfTheDirectoryGivesNoAccess() throws Exception {
        start();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(places.getFirst())))
                .isEqualTo("rw-------");
        Path copy = home.resolve("copy");
        try (Stream<Path> files = Files.walk(data)) {
            for (Path each : files.toList()) {
                assertThat(SocketFile.at(each)).isEmpty();
                Files.copy(each, copy.resolve(data.relativize(each)));
            }
        }
        assertThat(run(1, "top " + copy).err()).contains("no Zabra server");
    }

    @Test
    void findsARelativeDataDirectoryBesideTheFile() throws Exception {
        start();
        Files.writeString(file, "clientPort=2181\ndataDir=data");
        run(0, "top zoo.cfg");
        server.close();
        assertThat(run(1, "top zoo.cfg").err())
                .contains("is using " + Path.of("data").toAbsolutePath() + " or " + data);
    }

    @Test
    void saysThatAFileWasTakenForTheNameOfALimit() throws Exception {
        start();
        assertThat(run(1, "limit remove zoo.cfg --local data").err())
                .contains("no limit named", "zabra limit remove NAME " + file);
        assertThat(run(1, "limit remove other --local data").err()).doesNotContain("NAME");
    }

    @Test
    void worksWhileTheClientPortIsFull() throws Exception {
        start("maxCnxns=1", "nio.sessionlessCnxnTimeout=600000");
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), server.clientPort());
                Socket refused = new Socket()) {
            assertThatExceptionOfType(SocketException.class)
                    .isThrownBy(() -> {
                        refused.connect(
                                new InetSocketAddress(
                                        InetAddress.getLoopbackAddress(), server.clientPort()));
                        refused.getInputStream().read();
                    });
            run(0, "shell --local zoo.cfg create /a text");
        }
    }

    @Test
    void aFullSocketLeavesTheClientPortOpen() throws Exception {
        start("maxCnxns=10");
        List<SocketChannel> idle = new ArrayList<>();
        try {
            for (int i = 0; i <= 64; i++) {
                idle.add(SocketChannel.open(UnixDomainSocketAddress.of(places.getFirst())));
            }
            assertThat(idle.getLast().read(ByteBuffer.allocate(1))).isEqualTo(-1);
            run(0, "shell --server localhost:" + server.clientPort() + " create /a text");
        } finally {
            for (SocketChannel each : idle) {
                each.close();
            }
        }
    }

    @Test
    void aKeySwitchesItOff() throws Exception {
        start("local.access=false");
        assertThat(places).noneMatch(Files::exists);
        assertThat(run(1, "top data").err()).contains("local.access=false");
    }

    @Test
    void replacesTheSocketOfAKilledServerAlsoForALongPath() throws Exception {
        use("long".repeat(40));
        try (ServerSocketChannel killed = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            killed.bind(UnixDomainSocketAddress.of(places.getFirst()));
        }
        Files.createFile(Files.createDirectory(data.resolve("version-2")).resolve("zabra.lock"));
        assertThat(run(1, "top data").err()).contains("no Zabra server");
        start();
        run(0, "top data");
    }

    @Test
    void needsOnlyTheDataDirectoryOfTheFile() throws Exception {
        start();
        Files.writeString(file, "tls.certificate=/missing\ndataDir=" + data);
        run(0, "top zoo.cfg");
    }

    @Test
    void usesTheDataDirectoryIfItMustAndStartsWithoutASocket() throws Exception {
        Files.writeString(places.getFirst(), "of somebody else");
        start();
        run(0, "top data");
        server.close();

        Files.writeString(places.getLast(), "of somebody else");
        start();
        run(0, "ls / -s 127.0.0.1:" + server.clientPort());
        assertThat(finalLog()).anyMatch(line -> line.startsWith("There is no local access"));
        assertThat(places).allSatisfy(place -> assertThat(place).hasContent("of somebody else"));
    }

    @Test
    void theCheckWarnsOfWhatAnyClientMayHaveWritten() throws Exception {
        start();
        run(0, "limit set slow --path /payroll --requests 1 data");
        server.close();

        start();
        assertThat(Run.of("check", file.toString(), "--offline").out())
                .doesNotContain("It applies");
        assertThat(Run.of("check", file.toString(), "--offline", "--json").out())
                .contains("It applies: slow path=/payroll requests=1");
    }

    @Test
    void theCheckNamesWhoMayUseOnlyAPartOfTheTree() throws Exception {
        start();
        String warning = "Other ACLs give fewer permissions to digest:old. ";
        run(0, "shell --local data setAcl / world:anyone:cdrw,digest:old:HASH:cdrwa");
        assertThat(checkWithAdministrator("sasl:ops")).doesNotContain(warning);

        run(0, "shell --local data create /app secret digest:app:HASH:cdrwa");
        assertThat(checkWithAdministrator("sasl:ops")).contains(warning);
        assertThat(checkWithAdministrator("digest:old:HASH")).doesNotContain(warning);
    }

    private String checkWithAdministrator(String identity) {
        return Run.of(
                        "check",
                        file.toString(),
                        "--offline",
                        "--set=admin.enableServer=true",
                        "--set=load.administrators=" + identity)
                .out();
    }
}
