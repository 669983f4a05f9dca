package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import zabra.client.Sockets;
import zabra.fixtures.OwnPorts;
import zabra.server.ZabraServer;
import zabra.tools.connect.ClientSettings;

/** The console gives nobody more than the client port does. */
@Tag("slow")
class ConsoleAccessTest {
    private static final String WRITE = "console.write=true";
    private static final List<String> READS =
            List.of(
                    "overview",
                    "outlook",
                    "download",
                    "export",
                    "export-next",
                    "export-end",
                    "history",
                    "acl",
                    "capacity",
                    "session-list",
                    "children",
                    "get",
                    "load",
                    "subtrees",
                    "events",
                    "znode",
                    "sessions",
                    "limits");
    private static final List<String> WRITES =
            List.of(
                    "create",
                    "set",
                    "set-acl",
                    "delete-subtree",
                    "delete",
                    "disconnect",
                    "expire",
                    "set-limit",
                    "remove-limit");

    @TempDir Path directory;
    private ZabraServer server;

    private static int freePort() throws IOException {
        return OwnPorts.next();
    }

    private ConsoleCaller start(String... settings) throws Exception {
        List<String> all =
                new ArrayList<>(
                        List.of(
                                "preAllocSize=0",
                                "admin.enableServer=false",
                                "console.port=" + freePort()));
        all.addAll(List.of(settings));
        server = TestServer.start(directory.resolve("data"), all.toArray(String[]::new));
        return new ConsoleCaller(server.consolePort());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void thereIsNoConsoleWithoutItsOwnPort() throws Exception {
        server =
                TestServer.start(
                        directory,
                        "preAllocSize=0",
                        "admin.serverPort=0",
                        "health.port=" + freePort());
        assertThat(server.consolePort()).isEqualTo(-1);
        for (int port : List.of(server.healthPort(), server.adminPort())) {
            assertThat(new ConsoleCaller(port).send("GET /app.js", "")).doesNotContain("preact");
            assertThat(new ConsoleCaller(port).get("/")).doesNotContain("czxid");
        }
    }

    @Test
    void changesNothingByDefault() throws Exception {
        ConsoleCaller page = start();
        assertThat(page.get("/")).contains("czxid");
        assertThat(page.call("overview", "{}")).contains("'totals'");
        for (String name : WRITES) {
            assertThat(page.call(name, "{}")).as(name).contains("READ_ONLY");
        }
    }

    @Test
    void noReportNamesAProtectedZnodeToAStranger() throws Exception {
        ConsoleCaller page = start();
        String address = "127.0.0.1:" + server.clientPort();
        String config =
                Files.writeString(
                                directory.resolve("zoo.cfg"),
                                "dataDir=" + directory.resolve("data"))
                        .toString();
        String rules =
                Files.writeString(directory.resolve("rules"), "protect /app\nprotect /app/planted")
                        .toString();
        for (Run done :
                List.of(
                        Run.of("shell", "--server", address, "create", "/app"),
                        Run.of(
                                "shell",
                                "--server",
                                address,
                                "create",
                                "/app/planted",
                                "x".repeat(900_000)),
                        Run.of(
                                "limit",
                                "set",
                                "slow",
                                "--path",
                                "/app/planted",
                                "--requests",
                                "1",
                                config),
                        Run.of("access", "apply", rules, config))) {
            assertThat(done.code()).isZero();
        }
        for (String status :
                List.of(
                        page.call("overview", "{}"),
                        Run.of("status", "--server", address, "--json").out())) {
            assertThat(status).doesNotContain("planted").contains("0 blocks for 2 subtrees");
        }
        assertThat(page.call("outlook", "{}")).contains("znodeSize");
        String request = "{'of':'','path':'/','filter':'plant','after':'','deep':true}";
        for (String name : Stream.concat(READS.stream(), Stream.of("access")).toList()) {
            assertThat(page.call(name, request)).as(name).doesNotContain("planted");
        }
    }

    @Test
    void refusesForeignHostsAndOrigins() throws Exception {
        ConsoleCaller page = start("console.hosts=zk.example");
        for (String host :
                List.of(
                        "other.example",
                        "127.0.0.1.other.example",
                        "localhost.other.example",
                        "a.zk.example")) {
            page.headers.putAll(Map.of("Host", host, "Origin", "http://" + host));
            assertThat(page.get("/")).contains("'HOST'");
            assertThat(page.send("GET /", "")).startsWith("HTTP/1.1 403");
        }
        page.headers.put("Host", "ZK.example:8443");
        for (String origin :
                List.of("", "null", "https://zk.example", "https://other.example:8443")) {
            page.headers.put("Origin", origin);
            assertThat(page.get("/")).contains("'ORIGIN'");
        }
        page.headers.put("Origin", "https://zk.example:8443");
        assertThat(page.get("/")).contains("czxid");
        assertThat(page.send("GET /api/state", "")).startsWith("HTTP/1.1 403");
        assertThat(page.send("OPTIONS /api/get", "")).doesNotContainIgnoringCase("access-control");
        page.headers.put("Content-Type", "text/plain");
        assertThat(page.get("/")).contains("'ORIGIN'");
    }

    @Test
    void refusesInvalidInput() throws Exception {
        ConsoleCaller page = start();
        for (String json :
                List.of(
                        "",
                        "[]",
                        "{'path':1}",
                        "{'path':'a'}",
                        "[".repeat(5_000),
                        "{'path':'/'}" + " ".repeat(600_000))) {
            assertThat(page.call("get", json)).contains("'INVALID'");
        }
        for (String path : List.of("/..%2fConsoleFiles.class", "/lib/..%2fapp.js", "/none.js")) {
            assertThat(page.send("GET " + path, "")).startsWith("HTTP/1.1 404");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAddressIsAnIdentityOnlyIfConfigured(boolean configured) throws Exception {
        ConsoleCaller page = configured ? start(WRITE, "console.ipIdentity=true") : start(WRITE);
        page.headers.put("X-Forwarded-For", "192.0.2.1");
        page.create("/local", "", "ip", "127.0.0.1");
        page.create("/remote", "", "ip", "192.0.2.1");
        assertThat(page.get("/local")).contains(configured ? "czxid" : "NOAUTH");
        assertThat(page.get("/remote")).contains("NOAUTH");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void checksSaslPasswords(boolean required) throws Exception {
        Path jaas =
                Files.writeString(
                        directory.resolve("jaas.conf"),
                        "Server { Digest required user_bob=secret; };");
        ConsoleCaller page =
                start(
                        WRITE,
                        "java.security.auth.login.config=" + jaas,
                        "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
                        required
                                ? "sessionRequireClientSASLAuth=true"
                                : "allowSaslFailedClients=true");
        if (required) {
            assertThat(page.logIn("digest", "bob", "secret")).contains("INVALID");
            assertThat(page.call("state", "{}")).contains("'server':null");
            for (String name : Stream.concat(READS.stream(), WRITES.stream()).toList()) {
                assertThat(page.call(name, "{}")).as(name).contains("requires a login");
            }
        }
        assertThat(page.logIn("sasl", "bob", "wrong")).contains("AUTHFAILED");
        assertThat(page.logIn("sasl", "bob", "secret")).contains("token");
        page.create("/own", "", "auth", "");
        assertThat(page.get("/own")).contains("'scheme':'sasl','id':'bob'");
        assertThat(new ConsoleCaller(server.consolePort()).get("/own")).contains("'error'");
        page.call("logout", "{}");
        assertThat(page.get("/own")).contains("LOGIN_ENDED");
    }

    @Test
    void needsTheCertificateThatClientsNeed() throws Exception {
        X509Bundle authority = CommandsByTlsTest.authority();
        Path own = CommandsByTlsTest.certified(directory.resolve("server"), authority);
        ConsoleCaller plain =
                start(
                        WRITE,
                        "tls.certificate=" + own.resolve("tls.crt"),
                        "tls.key=" + own.resolve("tls.key"),
                        "tls.authority=" + own.resolve("ca.crt"));
        ConsoleCaller ann = certified("ann", authority);
        ConsoleCaller bob = certified("bob", authority);
        ann.create("/own", "", "auth", "");
        assertThat(ann.get("/own")).contains("'scheme':'x509','id':'CN=ann'");
        assertThat(bob.get("/own")).contains("NOAUTH");
        ann.logIn("digest", "ann", "secret");
        bob.headers.putAll(ann.headers);
        assertThat(bob.get("/own")).contains("LOGIN_ENDED");

        SSLContext anonymous = SSLContext.getInstance("TLS");
        anonymous.init(null, new TrustManager[] {authority.toTrustManager()}, null);
        assertThat(
                        answers(
                                new ConsoleCaller(
                                        server.consolePort(),
                                        "https",
                                        Sockets.tls(anonymous, true))))
                .isFalse();
        assertThat(answers(plain)).isFalse();
        assertThat(answers(ann)).isTrue();
    }

    private ConsoleCaller certified(String name, X509Bundle authority) throws Exception {
        Path files = CommandsByTlsTest.certified(directory.resolve(name), authority);
        return new ConsoleCaller(
                server.consolePort(), "https", ClientSettings.read(files, null).sockets());
    }

    private static boolean answers(ConsoleCaller page) {
        try {
            return page.send("GET /", "").startsWith("HTTP/1.1 200");
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void quotasAndTheAuditLogApply() throws Exception {
        Logger logger =
                (Logger) LoggerFactory.getLogger("org.apache.zookeeper.audit.Slf4jAuditLogger");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(lines);
        try {
            ConsoleCaller page = start(WRITE, "audit.enable=true", "enforceQuota=true");
            page.logIn("digest", "ann", "secret");
            page.create("/small", "", "world", "anyone");
            Run.of(
                    "shell",
                    "--server",
                    "127.0.0.1:" + server.clientPort(),
                    "setquota",
                    "-N",
                    "1",
                    "/small");
            assertThat(page.create("/small/more", "", "world", "anyone")).contains("QUOTAEXCEEDED");
            server.close();
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
        }
        assertThat(lines.list)
                .anyMatch(line ->
                        line.getMessage()
                                .contains(
                                        "user=ann\tip=127.0.0.1\toperation=create\tznode=/small"
                                                + "\t"));
    }

    @Test
    void cutsLargeDataAndSavesOnlyWhatItCanEditAgain() throws Exception {
        ConsoleCaller page = start(WRITE);
        shell("create", "/large", "x".repeat(300_000));
        assertThat(page.get("/large")).contains("'bytes':300000").hasSizeLessThan(360_000);
        String request =
                "{'path':'/large','mzxid':'%s','data':'%s'}"
                        .formatted(mzxid(page, "/large"), "AAAA".repeat(100_000));
        assertThat(page.call("set", request)).contains("at most 256 KiB");
    }

    private void shell(String... words) {
        List<String> line =
                new ArrayList<>(List.of("shell", "-s", "127.0.0.1:" + server.clientPort()));
        line.addAll(List.of(words));
        assertThat(Run.of(line.toArray(String[]::new)).code()).isZero();
    }

    private static String mzxid(ConsoleCaller page, String path) throws IOException {
        return page.get(path).replaceFirst(".*'mzxid':'(\\w+)'.*", "$1");
    }

    @Test
    void reconnectsAfterARefusedFrame() throws Exception {
        ConsoleCaller page = start(WRITE, "jute.maxbuffer=200000");
        assertThat(page.create("/larger", "AAAA".repeat(80_000), "world", "anyone"))
                .contains("CONNECTIONLOSS");
        assertThat(page.get("/")).contains("czxid");
        assertThat(page.call("overview", "{}")).contains("'sessions':1,");
    }

    @Test
    void theRootsAclMakesNoAdministrator() throws Exception {
        ConsoleCaller page = start("console.ipIdentity=true");
        String port = "127.0.0.1:" + server.clientPort();
        assertThat(Run.of("shell", "-s", port, "setAcl", "/", "ip:127.0.0.0/8:cdrwa").code())
                .isZero();
        assertThat(page.call("subtrees", "{'of':''}")).contains("NOT_ADMINISTRATOR");
    }

    @Test
    void loadAndLimitsAreForAdministrators() throws Exception {
        ConsoleCaller page =
                start(
                        WRITE,
                        "load.administrators=ip:127.0.0.1",
                        "DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=");
        String request =
                "{'of':'','session':'0x1','name':'a','fields':{'path':'/a','requests':'1'},'version':-1}";
        for (String name :
                List.of(
                        "load",
                        "capacity",
                        "session-list",
                        "subtrees",
                        "events",
                        "znode",
                        "sessions",
                        "limits",
                        "disconnect",
                        "expire",
                        "set-limit",
                        "remove-limit")) {
            assertThat(page.call(name, request)).as(name).contains("NOT_ADMINISTRATOR");
        }
        page.logIn("digest", "super", "mistyped");
        assertThat(page.call("limits", request)).contains("password may be wrong");
        page.logIn("digest", "super", "test");
        assertThat(page.call("set-limit", request)).isEqualTo("{}");
        assertThat(page.call("limits", request)).contains("'path':'/a'");
        assertThat(page.call("remove-limit", request))
                .contains("Somebody else has changed the limits");
        assertThat(new ConsoleCaller(server.consolePort()).get("/zookeeper/limits"))
                .contains("NOAUTH");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoginIsBoundToItsAddressOnlyIfThatIsAnIdentity(boolean ipIdentity) throws Exception {
        ConsoleCaller page = start("console.ipIdentity=" + ipIdentity);
        assumeThatCode(() -> new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.2")).close())
                .as("needs the address 127.0.0.2, which macOS lacks")
                .doesNotThrowAnyException();
        page.logIn("digest", "ann", "secret");
        ConsoleCaller moved =
                new ConsoleCaller(
                        server.consolePort(),
                        "http",
                        () -> {
                            Socket socket = new Socket();
                            socket.bind(new InetSocketAddress("127.0.0.2", 0));
                            return socket;
                        });
        moved.headers.putAll(page.headers);
        assertThat(moved.get("/")).contains(ipIdentity ? "LOGIN_ENDED" : "czxid");
    }

    @Test
    void aRecursiveDeleteFollowsTheAcls() throws Exception {
        ConsoleCaller page = start(WRITE);
        for (String path : List.of("/a", "/a/kept", "/a/kept/child")) {
            page.create(path, "", "world", "anyone");
        }
        Run.of(
                "shell",
                "-s",
                "127.0.0.1:" + server.clientPort(),
                "setAcl",
                "/a/kept",
                "world:anyone:r");
        String mzxid = page.get("/a").replaceFirst(".*'mzxid':'(\\w+)'.*", "$1");
        assertThat(
                        page.call(
                                "delete-subtree",
                                "{'path':'/a','counted':'0xffff','mzxid':'" + mzxid + "'}"))
                .contains("NOAUTH", "may not delete /a/kept/child");
        assertThat(
                        page.call(
                                "delete-subtree",
                                "{'path':'/a/kept/child','counted':'0xffff','mzxid':'0x0'}"))
                .contains("NOAUTH");
        assertThat(page.call("delete-subtree", "{'path':'/','counted':'0xffff','mzxid':'0x0'}"))
                .contains("INVALID");
        assertThat(page.get("/a")).contains("'descendants':2");
    }

    @Test
    void onlyAPasswordThatTheConfigurationNamesCountsAsChecked() throws Exception {
        ConsoleCaller page =
                start(
                        "console.ipIdentity=true",
                        "load.administrators=ip:127.0.0.1;" + InProcessEnsemble.digest("ann"));
        page.logIn("digest", "ann", "wrong");
        assertThat(page.call("state", "{}")).contains("'administrator':true,'unchecked':true");
        page.logIn("digest", "ann", "secret");
        assertThat(page.call("state", "{}")).contains("'unchecked':false");
    }

    @Test
    void hasTheParsersAndWarningsOfTheCommands() throws Exception {
        ConsoleCaller page =
                start(WRITE, "console.ipIdentity=true", "load.administrators=ip:127.0.0.1");
        String fields = "{'identity':'digest:bob ','path':'/web ','watches':'1'}";
        page.call("set-limit", "{'name':'few','version':-1,'fields':" + fields + "}");
        assertThat(page.call("limits", "{'of':''}"))
                .contains(
                        "'path':'/web','identity':'digest:bob'",
                        "'warning':'check the limit few: /web does not");
        assertThat(page.call("load", "{'of':'/now','path':'nope'}"))
                .contains("not the path of a znode");
        assertThat(page.call("load", "{'of':'/now','session':'xyz'}")).contains("not a session id");
        assertThat(page.call("load", "{'of':'/now','identity':'digest:*'}"))
                .contains("no wildcard");
        assertThat(page.call("delete", "{'path':'/zookeeper/config'}"))
                .contains("nobody can delete it");

        String config =
                Files.writeString(
                                directory.resolve("zoo.cfg"),
                                "dataDir=" + directory.resolve("data"))
                        .toString();
        Run.of(
                "access",
                "apply",
                Files.writeString(directory.resolve("rules"), "protect /secret").toString(),
                config);
        Run.of("access", "confirm", config);
        String warnings = "(?s).*('warnings':\\[.*]).*";
        assertThat(page.call("access", "{}").replaceFirst(warnings, "$1"))
                .contains("/secret does not exist")
                .isEqualTo(
                        Run.of("access", "--json", config)
                                .out()
                                .replace('"', '\'')
                                .replaceFirst(warnings, "$1"));
    }

    @Test
    @Timeout(60)
    void itsOwnSessionsAreNoEvents() throws Exception {
        ConsoleCaller page = start("console.ipIdentity=true", "load.administrators=ip:127.0.0.1");
        ConsoleCaller other = new ConsoleCaller(server.consolePort());
        other.logIn("digest", "ann", "secret");
        other.call("logout", "{}");
        while (!page.call("overview", "{}").contains("'sessions':0,")) {
            assertThat(Thread.interrupted()).as("timed out").isFalse();
        }
        assertThat(page.call("events", "{'of':''}")).contains("'ended':[]");
    }

    @Test
    void onlyAnAdministratorSeesThePathOfACapacityWarning() throws Exception {
        ConsoleCaller page =
                start(
                        WRITE,
                        "jute.maxbuffer=100000",
                        "DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=");
        page.create("/payroll", "AAAA".repeat(30_000), "world", "anyone");
        assertThat(page.call("outlook", "{}")).contains("znodeSize").doesNotContain("payroll");
        page.logIn("digest", "super", "test");
        assertThat(page.call("outlook", "{}")).contains("/payroll");
    }
}
