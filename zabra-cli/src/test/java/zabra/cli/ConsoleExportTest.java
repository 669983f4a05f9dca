package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.json.JsonReader;
import zabra.peer.port.Clock;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.server.ServerEnvironment;
import zabra.server.ZabraServer;
import zabra.tools.subtree.Export;

/** The console exports what the command exports, or fails. */
@Tag("slow")
final class ConsoleExportTest implements Clock {
    @TempDir Path directory;
    private ZabraServer server;
    private ZabraClient client;
    private ConsoleCaller page;
    private final Clock system = ServerEnvironment.system().clock();
    private volatile long skippedMillis;

    @Override
    public long wallMillis() {
        return system.wallMillis();
    }

    @Override
    public long monotonicMillis() {
        return system.monotonicMillis() + skippedMillis;
    }

    @BeforeEach
    void start() throws Exception {
        server =
                TestServer.start(
                        ServerEnvironment.system().withClock(this),
                        directory,
                        "jute.maxbuffer=2000000",
                        "preAllocSize=0",
                        "admin.enableServer=false",
                        "console.port=" + OwnPorts.next());
        page = new ConsoleCaller(server.consolePort());
        client = ZabraClient.to("127.0.0.1:" + server.clientPort()).connect();
        client.create("/app", "é\n\"".getBytes(UTF_8)).await();
        // Its line takes several pieces.
        client.create("/app/a", new byte[100_000]).await();
        client.create("/app/a/binary", new byte[] {0, -1}).await();
        client.create("/app/a-", null, CreateMode.EPHEMERAL, Acl.OPEN).await();
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private static Map<?, ?> parse(String answer) throws IOException {
        return (Map<?, ?>) JsonReader.read(answer.replace('\'', '"'));
    }

    private Map<?, ?> begin(String path) throws IOException {
        return parse(page.call("export", "{'path':'" + path + "'}"));
    }

    private Map<?, ?> next(Map<?, ?> piece) throws IOException {
        return parse(page.call("export-next", "{'ticket':'" + piece.get("ticket") + "'}"));
    }

    /** The file as far as it arrives, and then the message of a failure. */
    private String finish(Map<?, ?> first) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        Map<?, ?> piece = first;
        for (; piece.get("data") instanceof String data; piece = next(piece)) {
            file.writeBytes(Base64.getDecoder().decode(data));
            if (piece.get("ticket") == null) {
                return file.toString(UTF_8);
            }
        }
        return file.toString(UTF_8) + piece.get("message");
    }

    @Test
    void newDataNeverGetsTheAclThatAnEarlierCallHasRead() throws Exception {
        Map<?, ?> first = begin("/app");
        List<Acl> other = List.of(new Acl(Acl.READ | Acl.WRITE | Acl.ADMIN, Id.ANYONE));
        client.setAcl("/app/a/binary", other, -1).await();
        client.set("/app/a/binary", "secret".getBytes(UTF_8), -1).await();
        assertThat(finish(first).lines().filter(line -> line.contains("secret")))
                .singleElement()
                .asString()
                .contains("world:anyone:rwa");
    }

    @Test
    void writesTheSameFileAsTheCommand() throws Exception {
        for (String root : List.of("/", "/app", "/app/a-")) {
            String file = finish(begin(root));
            String servers = (String) parse(file.substring(0, file.indexOf('\n'))).get("servers");
            ByteArrayOutputStream expected = new ByteArrayOutputStream();
            Export.ofEnsemble(client, servers, root, _ -> {}).write(expected);
            assertThat(file).isEqualTo(expected.toString(UTF_8));
        }
        assertThat(begin("/none").get("error")).isEqualTo("NONODE");
        assertThat(begin("/zookeeper/config").get("error")).isEqualTo("INVALID");
    }

    @Test
    void saysThatAZnodeWasDeletedMeanwhile() throws Exception {
        Map<?, ?> first = begin("/app");
        client.delete("/app/a-", -1).await();
        assertThat(finish(first)).contains("\"znodes\":3,\"instant\":false");
    }

    @Test
    void failsAtDataOrAnAclThatTheUserMayNotRead() throws Exception {
        Acl owner = new Acl(Acl.ALL, new Id("digest", "bob:fyVmFCwVbTJYrznoSu1koqYEYF0="));
        for (List<Acl> acl :
                List.of(List.of(owner), List.of(owner, new Acl(Acl.READ, Id.ANYONE)))) {
            client.create("/app/z", "private".getBytes(UTF_8), CreateMode.PERSISTENT, acl).await();
            page = new ConsoleCaller(server.consolePort());
            assertThat(finish(begin("/app")))
                    .contains("The export stopped at /app/z.")
                    .doesNotContain("private", "\"end\"");
            page.logIn("digest", "bob", "secret");
            assertThat(finish(begin("/app"))).contains("private", "\"end\"");
            client.delete("/app/z", -1).await();
        }
    }

    @Test
    void aTicketWorksOnceAndOnlyForItsUser() throws Exception {
        Map<?, ?> first = begin("/app");
        Map<?, ?> second = next(first);
        assertThat(next(first).get("error")).isEqualTo("EXPORT_ENDED");
        page.logIn("digest", "ann", "secret");
        assertThat(next(second).get("error")).isEqualTo("EXPORT_ENDED");
    }

    @Test
    void browsersThatShareASessionExportSideBySide() throws Exception {
        Map<?, ?> first = begin("/app");
        Map<?, ?> cancelled = begin("/app");
        page.call("export-end", "{'ticket':'" + cancelled.get("ticket") + "'}");
        Map<?, ?> second = begin("/app");
        assertThat(finish(first)).contains("\"end\"");
        assertThat(finish(second)).contains("\"end\"");
    }

    @Test
    void runsTwoExportsAtATime() throws Exception {
        ConsoleCaller firstPage = page;
        Map<?, ?> first = begin("/app");
        ConsoleCaller otherPage = new ConsoleCaller(server.consolePort());
        page = otherPage;
        page.logIn("digest", "ann", "secret");
        assertThat(begin("/app").get("ticket")).isNotNull();
        page.logIn("digest", "bob", "secret");
        assertThat(begin("/app").get("error")).isEqualTo("BUSY");
        page = firstPage;
        assertThat(finish(first)).contains("\"end\"");
        page = otherPage;
        assertThat(begin("/app").get("ticket")).isNotNull();
    }

    @Test
    @Timeout(60)
    void forgetsAnExportThatNoPageContinues() throws Exception {
        ConsoleCaller firstPage = page;
        Map<?, ?> first = begin("/app");
        page = new ConsoleCaller(server.consolePort());
        page.logIn("digest", "ann", "secret");
        begin("/app");
        client.close();
        skippedMillis = 31_000;
        page.logIn("digest", "bob", "secret");
        // The console's timer frees the places.
        while (!begin("/app").containsKey("data")) {
            assertThat(Thread.interrupted()).as("timed out").isFalse();
        }
        page = firstPage;
        assertThat(next(first).get("error")).isEqualTo("EXPORT_ENDED");
    }

    @Test
    void refusesAZnodeAboveOneMebibyte() throws Exception {
        client.create("/app/z", "x".repeat(1 << 20).getBytes(UTF_8)).await();
        assertThat(finish(begin("/app"))).contains("\"end\"");
        client.set("/app/z", new byte[(1 << 20) + 1], -1).await();
        assertThat(finish(begin("/app")))
                .contains("stopped at /app/z. It is too large")
                .doesNotContain("\"end\"");
    }

    @Test
    void refusesChildrenWhosePathsTakeTooMuchMemory() throws Exception {
        for (int i = 0; i < 45; i++) {
            client.create("/app/a/" + "n".repeat(100_000) + i, null).await();
        }
        assertThat(finish(begin("/app")))
                .contains("stopped at /app/a. It has too many children")
                .doesNotContain("\"end\"");
    }

    @Test
    void followsAccessRulesThatBeginDuringAnExport(@TempDir Path files) throws Exception {
        client.create("/app/z", "private".getBytes(UTF_8)).await();
        Map<?, ?> first = begin("/app");
        Path config = Files.writeString(files.resolve("zoo.cfg"), "dataDir=" + directory);
        Path rules =
                Files.writeString(
                        files.resolve("rules"),
                        """
                        protect /app/z
                        [everybody]
                        client world:anyone
                        subtree /app/z write admin
                        [bob]
                        client digest:bob:fyVmFCwVbTJYrznoSu1koqYEYF0=
                        subtree /app/z read
                        """);
        Run apply = Run.of("access", "apply", rules.toString(), config.toString());
        assertThat(apply.code()).as("%s", apply).isZero();
        for (String file : List.of(finish(first), finish(begin("/")), finish(begin("/app/z")))) {
            assertThat(file).contains("stopped at /app/z.").doesNotContain("private", "\"end\"");
        }
        assertThat(finish(begin("/app/a"))).contains("\"end\"");
        page.logIn("digest", "bob", "secret");
        assertThat(finish(begin("/app"))).contains("private", "\"end\"");
    }
}
