package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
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

/**
 * Server 1 has a console that may write, 2 a read-only one, and 3 none. Ann administers all, and
 * Bob only server 1.
 */
@Tag("slow")
@Timeout(120)
final class EnsembleConsoleTest {

    @TempDir static Path home;
    private static InProcessEnsemble servers;

    @BeforeAll
    static void start() throws Exception {
        servers = new InProcessEnsemble(home, EnsembleConsoleTest::settings);
        servers.removeClientPortsFromLines();
        servers.start(1, 2, 3);
    }

    private static List<String> settings(int sid) {
        String administrators =
                "load.administrators="
                        + InProcessEnsemble.digest("ann")
                        + (sid == 1 ? ";" + InProcessEnsemble.digest("bob") : "");
        return sid == 3
                ? List.of(administrators, "autopurge.purgeInterval=0")
                : List.of(
                        administrators,
                        "autopurge.purgeInterval=0",
                        "console.port=" + servers.consolePort(sid),
                        "console.write=" + (sid == 1));
    }

    private static ConsoleCaller console(int sid, String user) throws IOException {
        ConsoleCaller page = new ConsoleCaller(servers.consolePort(sid));
        assertThat(page.logIn("digest", user, "secret")).contains("token");
        return page;
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @Test
    void eachServerDecidesWhoItsAdministratorsAre() throws Exception {
        try (ZabraClient client = servers.connect(3)) {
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
        ConsoleCaller other = new ConsoleCaller(servers.consolePort(3 - sid));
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
        String first = "127.0.0.1:" + servers.clientPort(1);
        String all =
                first
                        + ",localhost:"
                        + servers.clientPort(2)
                        + ",127.0.0.1:"
                        + servers.clientPort(3);
        assertThat(Run.of("status", all, "--json").out().replace('"', '\'')).contains(expected);
        assertThat(Run.of("status", first).out())
                .contains("[ensemble-quorum-unknown]", "server 3: It was not asked")
                .doesNotContain("\nok ");
    }

    private static String overview(int sid) {
        try {
            return new ConsoleCaller(servers.consolePort(sid)).call("overview", "{}");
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
        return ScriptedMember.exchange(servers.quorumPort(3), call);
    }
}
