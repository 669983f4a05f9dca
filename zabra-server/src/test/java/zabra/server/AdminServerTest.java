package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.network.client.ClientPortOptions;
import zabra.peer.access.StoredAccess;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.tree.EnsembleId;
import zabra.tree.acl.DigestAuthProvider;

/** The admin server of a whole server in this process. */
final class AdminServerTest {
    private static final String SUPER = "digest super:admin";

    @TempDir Path directory;

    private ServerConfig config(String... settings) throws Exception {
        Path file = directory.resolve("zoo.cfg");
        Files.writeString(
                file,
                """
                # one server
                dataDir=%s
                admin.serverPort=0
                DigestAuthenticationProvider.superDigest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=
                ssl.keyStore.password = one\\
                  and more
                """
                        .formatted(directory.resolve("data")));
        return ConfigReader.of(Map.of(), new Properties()).read(file, List.of(settings)).config();
    }

    private ZabraServer start(String... settings) throws Exception {
        return ZabraServer.start(config(settings));
    }

    private static HttpResponse<byte[]> ask(
            ZabraServer server, String method, String command, String authorization, byte[] body)
            throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(
                                URI.create(
                                        "http://127.0.0.1:"
                                                + server.adminPort()
                                                + "/commands"
                                                + command))
                        .expectContinue(body.length > 0)
                        .method(method, BodyPublishers.ofByteArray(body));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), BodyHandlers.ofByteArray());
        }
    }

    private static String get(ZabraServer server, String command) throws Exception {
        HttpResponse<byte[]> answer = ask(server, "GET", command, "", new byte[0]);
        assertThat(answer.statusCode()).isEqualTo(200);
        return text(answer);
    }

    private static String text(HttpResponse<byte[]> answer) {
        return new String(answer.body(), StandardCharsets.UTF_8);
    }

    @Test
    void answersAsZooKeeperDoes() throws Exception {
        try (ZabraServer server = start()) {
            assertThat(get(server, "")).startsWith("<a href=\"/commands/configuration\">");
            assertThat(get(server, "/isro"))
                    .isEqualTo(
                            """
                            {
                              "read_only" : false,
                              "command" : "is_read_only",
                              "error" : null
                            }\
                            """);
            assertThat(get(server, "/no%22such"))
                    .contains("\"error\" : \"Unknown command: no\\\"such\"");
            assertThat(get(server, "/lead")).contains("\"error\" : \"server is not initialized\"");
            assertThat(get(server, "/monitor"))
                    .contains("\"server_state\" : \"standalone\"", "\"znode_count\" : 5");
            assertThat(get(server, "/connections"))
                    .contains("\"connections\" : [ ],\n  \"secure_connections\" : [ ]");
        }
    }

    @Test
    void aScriptSeesTheSnapshotThatItHasJustTaken() throws Exception {
        try (ZabraServer server = ZabraServer.start(open(config()));
                WireClient client = WireClient.open(server.clientPort())) {
            client.create("/a", 0);
            ask(server, "GET", "/snapshot?streaming=false", SUPER, new byte[0]);
            assertThat(get(server, "/last_snapshot")).contains("\"zxid\" : \"2\"");
        }
    }

    @Test
    void tellsNoSecrets() throws Exception {
        Map<String, String> flags =
                Map.of(
                        "test.ssl.password", "planted",
                        "test.apm.api_key", "planted",
                        "test.url", "https://a:planted@b",
                        "zookeeper.snapCount", "5000");
        flags.forEach(System::setProperty);
        try (ZabraServer server = start()) {
            assertThat(get(server, "/initial_configuration"))
                    .contains("admin.serverPort=0\\n", "superDigest=***\\n", "password=***\\n")
                    .doesNotContain("xQJm", "\\\\", "and more");
            assertThat(get(server, "/system_properties"))
                    .contains(
                            "\"test.apm.api_key\" : \"***\"",
                            "\"sun.java.command\" : \"***\"",
                            "\"zookeeper.snapCount\" : \"5000\"",
                            "\"java.vm.name\" : \"" + System.getProperty("java.vm.name"))
                    .doesNotContain("planted");
        } finally {
            flags.keySet().forEach(System::clearProperty);
        }
    }

    /** The user backup has all permissions on the root, and these permissions on /app. */
    @ParameterizedTest
    @CsvSource({
        "31, local.access=true, 200, 200",
        " 1, local.access=true, 200, 403",
        "30, local.access=true, 403, 403",
        " 0, skipACL=yes, 200, 200",
        " 0, load.administrators=digest:BACKUP, 200, 200"
    })
    void theRootsAclOpensNoOtherZnode(int permissions, String setting, int download, int restore)
            throws Exception {
        Id backup = new Id("digest", DigestAuthProvider.digest("SHA1", "backup:pw"));
        String login = "digest backup:pw";
        ServerConfig config =
                config(setting.replace("BACKUP", backup.id()), "admin.rateLimiterIntervalInMS=0");
        try (ZabraServer server = ZabraServer.start(open(config));
                WireClient client = WireClient.open(server.clientPort())) {
            client.create("/app", "planted");
            setAcl(client, "/app", new Acl(permissions, backup));
            setAcl(client, "/", new Acl(Acl.ALL, backup));

            HttpResponse<byte[]> answer = ask(server, "GET", "/snapshot", login, new byte[0]);
            assertThat(answer.statusCode()).isEqualTo(download);
            assertThat(text(answer)).contains(download == 200 ? "planted" : "load.administrators");
            assertThat(text(ask(server, "GET", "/snapshot?streaming=false", login, new byte[0])))
                    .contains("\"error\" : null");

            byte[] snapshot = ask(server, "GET", "/snapshot", SUPER, new byte[0]).body();
            answer = ask(server, "POST", "/restore", login, snapshot);
            assertThat(answer.statusCode()).isEqualTo(restore);
            assertThat(text(answer)).contains(restore == 200 ? "last_zxid" : "load.administrators");
        }
    }

    /** The user backup may read /app, which also has an entry with the hash of another user. */
    @ParameterizedTest
    @CsvSource({"1, 403", "17, 200"})
    void aSnapshotShowsNoHashThatGetAclMasks(int permissions, int download) throws Exception {
        Id backup = new Id("digest", DigestAuthProvider.digest("SHA1", "backup:pw"));
        Id app = new Id("digest", DigestAuthProvider.digest("SHA1", "app:secret"));
        try (ZabraServer server = ZabraServer.start(open(config()));
                WireClient client = WireClient.open(server.clientPort())) {
            client.create("/app", "");
            setAcl(client, "/app", new Acl(permissions, backup), new Acl(Acl.ALL, app));
            setAcl(client, "/", new Acl(Acl.ALL, backup));

            HttpResponse<byte[]> answer =
                    ask(server, "GET", "/snapshot", "digest backup:pw", new byte[0]);
            assertThat(text(answer).contains(app.id())).isEqualTo(download == 200);
            assertThat(answer.statusCode()).isEqualTo(download);
        }
    }

    /** Stores the rules as zabra access does. */
    private static void storeRules(ZabraServer server, StoredAccess stored) throws Exception {
        try (WireClient client = WireClient.open(server.clientPort())) {
            client.logIn("super:admin");
            client.create(StoredAccess.PATH, "");
            client.create(StoredAccess.CHILD, "");
            setAcl(client, StoredAccess.PATH, StoredAccess.ACL.getFirst());
            setAcl(client, StoredAccess.CHILD, StoredAccess.ACL.getFirst());
            client.call(
                    OpCode.SET_DATA,
                    out ->
                            out.writeString(StoredAccess.PATH)
                                    .writeString(stored.text())
                                    .writeInt(-1));
        }
    }

    @Test
    void onlyRulesInForceRefuseASnapshotOrARestore() throws Exception {
        Id backup = new Id("digest", DigestAuthProvider.digest("SHA1", "backup:pw"));
        String login = "digest backup:pw";
        try (ZabraServer server =
                ZabraServer.start(open(config("admin.rateLimiterIntervalInMS=0")))) {
            try (WireClient client = WireClient.open(server.clientPort())) {
                setAcl(client, "/", new Acl(Acl.ALL, backup));
            }
            for (StoredAccess harmless :
                    List.of(
                            StoredAccess.NONE.watching(1),
                            StoredAccess.NONE.rehearsing(Optional.of("protect /")))) {
                storeRules(server, harmless);
                HttpResponse<byte[]> snapshot = ask(server, "GET", "/snapshot", login, new byte[0]);
                assertThat(snapshot.statusCode()).isEqualTo(200);
                assertThat(ask(server, "POST", "/restore", login, snapshot.body()).statusCode())
                        .isEqualTo(200);
            }
            storeRules(server, StoredAccess.NONE.trying("protect /app", 1).confirming());
            assertThat(ask(server, "GET", "/snapshot", login, new byte[0]).statusCode())
                    .isEqualTo(403);
        }
    }

    /** Creates an ephemeral with this path, and watches it and a missing znode beside it. */
    private static void use(WireClient client, String path) throws Exception {
        assertThat(client.create(path, 1)).isZero();
        for (String watched : List.of(path, path + "-missing/deep")) {
            client.call(OpCode.EXISTS, out -> out.writeString(watched).writeBoolean(true));
        }
    }

    /** The paths in the answers of dump, watches and watches_by_path, which must agree. */
    private static List<String> namedPaths(ZabraServer server, String login) throws Exception {
        List<List<String>> named = new ArrayList<>();
        for (String command : List.of("/dump", "/watches", "/watches_by_path")) {
            named.add(
                    Pattern.compile("\"(/[^\"]*)\"")
                            .matcher(text(ask(server, "GET", command, login, new byte[0])))
                            .results()
                            .map(found -> found.group(1))
                            .distinct()
                            .sorted()
                            .toList());
        }
        assertThat(named.get(1)).isEqualTo(named.get(2)).containsAll(named.getFirst());
        return named.get(1);
    }

    @Test
    void namesNoZnodeBelowAParentThatTheCallerMayNotList() throws Exception {
        Id app = new Id("digest", DigestAuthProvider.digest("SHA1", "app:pw"));
        Id ops = new Id("digest", DigestAuthProvider.digest("SHA1", "ops:pw"));
        String[] all = {"/app/open/a", "/app/open/a-missing/deep", "/web/b", "/web/b-missing/deep"};
        try (ZabraServer server =
                        ZabraServer.start(open(config("load.administrators=digest:" + ops.id())));
                WireClient client = WireClient.open(server.clientPort())) {
            for (String parent : List.of("/app", "/app/open", "/web")) {
                client.create(parent, 0);
            }
            use(client, all[0]);
            use(client, all[2]);
            storeRules(server, StoredAccess.NONE.rehearsing(Optional.of("protect /")));
            assertThat(namedPaths(server, "")).containsExactly(all);

            setAcl(client, "/app", new Acl(Acl.ALL, app));
            for (String stranger : List.of("", "digest app:wrong", "nosuch")) {
                assertThat(namedPaths(server, stranger))
                        .containsExactly("/app/***", all[2], all[3]);
            }
            for (String allowed : List.of("digest app:pw", "digest ops:pw", SUPER)) {
                assertThat(namedPaths(server, allowed)).containsExactly(all);
            }
            assertThat(get(server, "/monitor")).contains("web_write_per_namespace");

            storeRules(server, StoredAccess.NONE.trying("protect /web/b-missing", 1).confirming());
            assertThat(namedPaths(server, ""))
                    .containsExactly("/app/***", all[2], "/web/b-missing/***");
            storeRules(server, StoredAccess.NONE.trying("protect /", 1).confirming());
            assertThat(namedPaths(server, "digest app:pw")).containsExactly("/***");
            assertThat(get(server, "/monitor")).contains("znode_count").doesNotContain("web_");
            assertThat(text(ask(server, "GET", "/monitor", SUPER, new byte[0]))).contains("web_");
        }
    }

    private static void setAcl(WireClient client, String path, Acl... entries) throws Exception {
        int error =
                client.call(
                        OpCode.SET_ACL,
                        out -> {
                            Acl.writeList(out.writeString(path), List.of(entries));
                            out.writeInt(-1);
                        });
        assertThat(error).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 401, Auth info is missing for the command",
        "digest, 401, Not authenticated",
        "nosuch bob:pw, 401, Not authenticated",
        "digest bob:made up, 403, Not authorized",
        "ip, 403, Not authorized",
        "digest super:admin, 200, "
    })
    void whatChangesSomethingNeedsAName(String authorization, int status, String error)
            throws Exception {
        try (ZabraServer server = start()) {
            for (String command :
                    List.of("/srst", "/snapshot?streaming=false", "/stmk", "/set_log_level")) {
                HttpResponse<byte[]> answer =
                        ask(server, "GET", command, authorization, new byte[0]);
                assertThat(answer.statusCode()).as(command).isEqualTo(status);
                if (error != null) {
                    assertThat(text(answer)).contains("\"error\" : \"" + error + "\"");
                }
            }
        }
    }

    @Test
    void changesLogLevels() throws Exception {
        try (ZabraServer server = start()) {
            assertThat(setLevel(server, "zabra.network", "ERROR"))
                    .contains("\"zabra.network\" : \"ERROR\"");
            assertThat(get(server, "/log_levels")).contains("\"zabra.network\" : \"ERROR\"");
            assertThat(setLevel(server, "zabra.network", "LOUD"))
                    .contains("there is no level LOUD");
            assertThat(setLevel(server, "zabra.nosuch", "DEBUG"))
                    .contains("there is no logger zabra.nosuch");
            assertThat(setLevel(server, "zabra.network", "default"))
                    .doesNotContain("zabra.network\"");
        }
    }

    @Test
    void aServerAloneCannotLetItsClientsMove() throws Exception {
        try (ZabraServer server = start()) {
            assertThat(text(ask(server, "GET", "/spread_clients", SUPER, new byte[0])))
                    .contains("\"error\" : \"there is no other server\"");
        }
    }

    private static String setLevel(ZabraServer server, String logger, String level)
            throws Exception {
        String command = "/set_log_level?logger=" + logger + "&level=" + level;
        return text(ask(server, "GET", command, "digest super:admin", new byte[0]));
    }

    @Test
    void restoresWhatASnapshotHolds() throws Exception {
        try (ZabraServer server = start("clientPort=0")) {
            assertThat(server.adminPort()).isPositive();
        }
        try (ZabraServer server = ZabraServer.start(open(config()))) {
            try (WireClient client = WireClient.open(server.clientPort())) {
                assertThat(client.create("/before", 0)).isZero();
                HttpResponse<byte[]> snapshot = ask(server, "GET", "/snapshot", SUPER, new byte[0]);
                assertThat(snapshot.statusCode()).isEqualTo(200);
                assertThat(snapshot.headers().firstValue("last_zxid")).contains("0x2");
                assertThat(snapshot.headers().firstValueAsLong("snapshot_size"))
                        .hasValue(snapshot.body().length);
                assertThat(client.create("/after", 0)).isZero();

                byte[] damaged = snapshot.body().clone();
                damaged[damaged.length / 2]++;
                assertThat(text(ask(server, "POST", "/restore", SUPER, damaged)))
                        .contains("\"error\" : \"", "offset");
                assertThat(client.exists("/after")).isZero();

                HttpResponse<byte[]> restored =
                        ask(server, "POST", "/restore", SUPER, snapshot.body());
                assertThat(text(restored)).contains("\"last_zxid\" : 2,");
            }
            try (WireClient client = WireClient.open(server.clientPort())) {
                assertThat(client.exists("/before")).isZero();
                assertThat(client.exists("/after")).isEqualTo(ErrorCode.NONODE.code());
                assertThat(client.create("/later", 0)).isZero();
            }
            assertThat(text(ask(server, "POST", "/restore", SUPER, new byte[9])))
                    .contains("admin.rateLimiterIntervalInMS");
        }
        try (ZabraServer server = ZabraServer.start(open(config()));
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(client.exists("/before")).isZero();
            assertThat(client.exists("/later")).isZero();
            assertThat(client.exists("/after")).isEqualTo(ErrorCode.NONODE.code());
        }
    }

    @Test
    void aSnapshotLosesAnIdThatTheServerLacks() throws Exception {
        String id = "ensemble 0000000000000007";
        try (ZabraServer server = ZabraServer.start(open(config()))) {
            byte[] snapshot;
            try (WireClient client = WireClient.open(server.clientPort())) {
                setId(client, id);
                setId(client, id);
                snapshot = ask(server, "GET", "/snapshot", SUPER, new byte[0]).body();
                setId(client, "none");
            }
            assertThat(ask(server, "POST", "/restore", SUPER, snapshot).statusCode())
                    .isEqualTo(200);
            try (WireClient client = WireClient.open(server.clientPort())) {
                assertThat(client.get(EnsembleId.PATH)).startsWith("ensemble ").isNotEqualTo(id);
            }
        }
    }

    private static void setId(WireClient client, String text) throws Exception {
        int error =
                client.call(
                        OpCode.SET_DATA,
                        out -> out.writeString(EnsembleId.PATH).writeString(text).writeInt(-1));
        assertThat(error).isZero();
    }

    private static ServerConfig open(ServerConfig config) {
        return config.withClientPort(
                new ClientPortOptions(ClientPortOptions.ANY_FREE, "127.0.0.1", -1));
    }

    @Test
    void goesWithoutWhereItsPortIsTaken() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ZabraServer server = start("admin.serverPort=" + taken.getLocalPort())) {
            assertThat(server.adminPort()).isEqualTo(-1);
        }
    }

    @Test
    void skipAclOpensNoCommand() throws Exception {
        try (ZabraServer server = start("skipACL=yes")) {
            String wrong = "digest super:wrong";
            assertThat(ask(server, "GET", "/snapshot", wrong, new byte[0]).statusCode())
                    .isEqualTo(403);
            assertThat(ask(server, "POST", "/restore", wrong, new byte[9]).statusCode())
                    .isEqualTo(403);
            assertThat(ask(server, "GET", "/snapshot", SUPER, new byte[0]).statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void shedsConnections() throws Exception {
        try (ZabraServer server = ZabraServer.start(open(config()));
                WireClient client = WireClient.open(server.clientPort())) {
            assertThat(shed(server, "", "100").statusCode()).isEqualTo(401);
            for (String wrong : List.of("101", "-1", "\"x\"", "")) {
                assertThat(shed(server, SUPER, wrong).statusCode()).isEqualTo(400);
            }
            assertThat(text(ask(server, "OPTIONS", "/shed", SUPER, new byte[0]))).isEmpty();
            assertThat(text(shed(server, SUPER, "0"))).contains("\"connections_shed\" : 0");
            assertThat(client.exists("/")).isZero();
            assertThat(text(shed(server, SUPER, "100")))
                    .contains("\"connections_shed\" : 1", "\"percentage_requested\" : 100");
            assertThat(client.readAll()).isEmpty();
        }
    }

    private static HttpResponse<byte[]> shed(ZabraServer server, String user, String percentage)
            throws Exception {
        return ask(
                server,
                "POST",
                "/shed",
                user,
                ("{\"percentage\":" + percentage + "}").getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void countsOperationsAndTtlZnodes() throws Exception {
        try (ZabraServer server = ZabraServer.start(open(config("extendedTypesEnabled=true")));
                WireClient client = WireClient.open(server.clientPort())) {
            client.create("/plain", 0);
            client.call(
                    OpCode.CREATE_TTL,
                    out -> {
                        out.writeString("/ttl").writeBuffer(new byte[0]);
                        Acl.writeList(out, Acl.OPEN);
                        out.writeInt(5).writeLong(60_000);
                    });
            for (String path : List.of("/plain", "/ttl")) {
                client.call(OpCode.DELETE, out -> out.writeString(path).writeInt(-1));
            }
            assertThat(get(server, "/monitor"))
                    .contains(
                            "\"op_count_create\" : 2,",
                            "\"op_count_total\" : 5,",
                            "\"ttl_node_created_count\" : 1,",
                            "\"ttl_node_deleted_count\" : 1,");
            assertThat(get(server, "/environment")).contains("os.memory.max", "jvm.memory.max");
        }
    }
}
