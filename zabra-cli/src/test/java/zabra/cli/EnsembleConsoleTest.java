package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.ZabraClient;
import zabra.peer.network.MemberCalls;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.CallPacket;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.tools.dev.FreePorts;
import zabra.tree.acl.DigestAuthProvider;

/**
 * Server 1 has a console that may write, 2 a read-only one, and 3 none. Ann administers all, and
 * Bob only server 1.
 */
@Tag("slow")
@Timeout(120)
final class EnsembleConsoleTest {
    private static final List<ZabraServer> SERVERS = new ArrayList<>();
    @TempDir static Path home;
    private static List<Integer> ports;

    @BeforeAll
    static void start() throws Exception {
        ports = FreePorts.find("127.0.0.1", 11, List.of());
        for (int sid = 1; sid <= 3; sid++) {
            Path data = Files.createDirectory(home.resolve("s" + sid));
            Files.writeString(data.resolve("myid"), sid + "\n");
            List<String> lines =
                    new ArrayList<>(
                            List.of(
                                    "dataDir=" + data,
                                    "clientPort=" + ports.get(5 + sid),
                                    "initLimit=10",
                                    "syncLimit=5",
                                    "preAllocSize=64",
                                    "admin.enableServer=false",
                                    "load.administrators="
                                            + digest("ann")
                                            + (sid == 1 ? ";" + digest("bob") : "")));
            if (sid < 3) {
                lines.addAll(
                        List.of(
                                "console.port=" + ports.get(8 + sid),
                                "console.write=" + (sid == 1)));
            }
            for (int i = 1; i <= 3; i++) {
                lines.add(
                        "server.%d=127.0.0.1:%d:%d"
                                .formatted(i, ports.get(i - 1), ports.get(i + 2)));
            }
            SERVERS.add(
                    ZabraServer.start(
                            ConfigReader.of(Map.of(), new Properties())
                                    .read(null, lines)
                                    .config()));
        }
        for (int sid = 1; sid <= 3; sid++) {
            connect(sid).close();
        }
    }

    private static String digest(String user) {
        return "digest:" + DigestAuthProvider.digest("SHA1", user + ":secret");
    }

    private static ZabraClient connect(int sid) throws InterruptedException {
        ZabraClient client = ZabraClient.to("127.0.0.1:" + ports.get(5 + sid)).connect();
        client.sync("/").await();
        return client;
    }

    private static ConsoleCaller console(int sid, String user) throws IOException {
        ConsoleCaller page = new ConsoleCaller(ports.get(8 + sid));
        assertThat(page.logIn("digest", user, "secret")).contains("token");
        return page;
    }

    @AfterAll
    static void stop() {
        SERVERS.forEach(ZabraServer::close);
    }

    @Test
    void eachServerDecidesWhoItsAdministratorsAre() throws Exception {
        try (ZabraClient client = connect(3)) {
            client.addAuth("digest", "tenant:x".getBytes(StandardCharsets.UTF_8)).await();
            String request =
                    "{'after':'0x0','limited':false,'text':'tenant','session':'0x"
                            + Long.toHexString(client.sessionId())
                            + "'}";
            ConsoleCaller bob = console(1, "bob");
            assertThat(bob.call("session-list", request))
                    .contains("not an administrator there")
                    .doesNotContain("tenant");
            assertThat(bob.call("disconnect", request)).contains("'error'");
            ConsoleCaller ann = console(1, "ann");
            assertThat(ann.call("session-list", request))
                    .contains("'complete':true", "digest:tenant");
            assertThat(ann.call("expire", request)).contains("digest:tenant");
            assertThat(ann.call("session-list", request)).contains("'sessions':[]");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLoginHoldsOnAnotherServerButWritesOnlyIfBothMay(int sid) throws Exception {
        ConsoleCaller other = new ConsoleCaller(ports.get(11 - sid));
        other.headers.putAll(console(sid, "ann").headers);
        assertThat(other.call("limits", "{'of':''}")).contains("'complete':true");
        assertThat(other.create("/new", "", "world", "anyone")).contains("READ_ONLY");
        other.headers.put("Zabra-Token", sid + "-" + "0".repeat(64));
        assertThat(other.get("/")).contains("LOGIN_ENDED");
    }

    /** The server lines have no client ports, and server 3 has no console. */
    @Test
    void theOverviewAndTheCommandHaveTheFindingsOfAllMembers() throws Exception {
        String[] expected = {"'quorum':true", "'mayFail':1", "'id':'purge-off','about':''"};
        assertThat(
                        Stream.generate(() -> overview(2))
                                .filter(text -> !text.contains("server-"))
                                .findFirst()
                                .orElseThrow())
                .contains(expected);
        assertThat(console(2, "ann").call("outlook", "{}"))
                .containsPattern("'charts':.*'server':1.*'server':2.*'server':3");
        String first = "127.0.0.1:" + ports.get(6);
        String all = first + ",localhost:" + ports.get(7) + ",127.0.0.1:" + ports.get(8);
        assertThat(Run.of("status", all, "--json").out().replace('"', '\'')).contains(expected);
        assertThat(Run.of("status", first).out())
                .contains("[ensemble-quorum-unknown]", "server 3: It was not asked")
                .doesNotContain("\nok ");
    }

    private static String overview(int sid) {
        try {
            return new ConsoleCaller(ports.get(8 + sid)).call("overview", "{}");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aStrangerGetsNothingAtTheQuorumPort() throws Exception {
        String ticket = new UUID(1, 2).toString();
        for (String call :
                List.of("run 1 " + ticket, "run 9 " + ticket, "fetch 1 " + ticket, "{}")) {
            assertThat(callServerThree(call)).contains("NO_ANSWER").doesNotContain("value");
        }
        assertThat(callServerThree("x".repeat(MemberCalls.CALL_BYTES_MAX + 1))).isEmpty();
    }

    private static String callServerThree(String call) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.get(2))) {
            JuteWriter out = new JuteWriter();
            new CallPacket(call.getBytes(StandardCharsets.US_ASCII)).write(out);
            socket.getOutputStream().write(out.toByteArray());
            byte[] head = socket.getInputStream().readNBytes(16);
            return head.length == 0
                    ? ""
                    : new String(
                            socket.getInputStream().readNBytes(ByteBuffer.wrap(head).getInt(12)),
                            StandardCharsets.UTF_8);
        }
    }
}
