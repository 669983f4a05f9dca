package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import zabra.admin.operations.Call;
import zabra.admin.operations.Envelope;
import zabra.admin.operations.LocalRequest;
import zabra.admin.operations.Operation;
import zabra.admin.operations.Operations;
import zabra.admin.operations.RelayPath;
import zabra.admin.reports.NextFlags;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.json.JsonRecords;
import zabra.protocol.ErrorCode;
import zabra.tools.connect.LocalTarget;
import zabra.tools.data.DataLocation;

/**
 * Tries every operation at every entrance of a locked ensemble, as the stranger Eve and as the
 * administrator Ann. Server 3 has no local access.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Timeout(120)
final class EveryOperationTest {

    /** This list does not come from the declarations, so a wrong right fails the test. */
    private static final Set<String> FOR_STRANGERS =
            Set.of("/myid", "/overview", "/access/applies-rules");

    private static final Map<String, String> ARGUMENTS =
            Map.ofEntries(
                    Map.entry("", ""),
                    Map.entry("/VERDICT", "/y0000001"),
                    Map.entry("/AGE", "/s0000001"),
                    Map.entry("/WINDOW[/FILTER]", "/now"),
                    Map.entry("/PATH", "/zookeeper"),
                    Map.entry("/CURSOR/PATH", "/0"),
                    Map.entry("[/QUERY]", ""),
                    Map.entry("[/CONFIRMATION]", ""),
                    Map.entry("/ID", "/0x7"),
                    Map.entry("/N", "/9"),
                    Map.entry("/N[,N…]", "/8,9"));

    private static final Map<String, String> CONSOLE_CALLS =
            Map.ofEntries(
                    Map.entry("/overview", "outlook"),
                    Map.entry("/load", "load"),
                    Map.entry("/subtrees", "subtrees"),
                    Map.entry("/events", "events"),
                    Map.entry("/limits", "limits"),
                    Map.entry("/capacity", "capacity"),
                    Map.entry("/znode", "znode"),
                    Map.entry("/session-list", "session-list"),
                    Map.entry("/sessions", "sessions"),
                    Map.entry("delete /sessions", "expire"),
                    Map.entry("delete /connections", "disconnect"),
                    Map.entry("/access/state", "access"));

    private final Map<String, ZabraClient> clients = new HashMap<>();
    private final Map<String, ConsoleCaller> pages = new HashMap<>();
    private InProcessEnsemble servers;
    private ScriptedMember observer;

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        servers =
                new InProcessEnsemble(
                        home,
                        sid ->
                                List.of(
                                        "load.administrators=" + InProcessEnsemble.digest("ann"),
                                        "failover.timeoutMs=0",
                                        "local.access=" + (sid != 3),
                                        "console.write=true",
                                        "console.port=" + servers.consolePort(sid)));
        servers.lines.put(4, servers.quorumAddress(4) + ":observer;" + servers.address(4));
        observer = new ScriptedMember(servers, 4, _ -> "{'error':'NO_ANSWER','message':'down'}");
        servers.start(1, 2, 3);
        for (String user : List.of("ann", "eve")) {
            clients.put(user, servers.connect(1, user));
            pages.put(user, new ConsoleCaller(servers.consolePort(1)));
            pages.get(user).logIn("digest", user, "secret");
        }
        Run locked =
                servers.runLocally(
                        "access apply --without 4 "
                                + Files.writeString(home.resolve("rules"), "protect /\n"));
        assertThat(locked.code()).as(locked.err()).isZero();
    }

    @AfterAll
    void stop() throws IOException {
        clients.values().forEach(ZabraClient::close);
        servers.close();
        observer.close();
    }

    @ParameterizedTest
    @MethodSource("zabra.admin.operations.Operations#all")
    void eachEntranceAppliesTheRight(Operation<?, ?> operation) throws Exception {
        Call<?> call =
                operation.equals(Operations.NOTE_FLAGS)
                        ? Operations.NOTE_FLAGS.with(NextFlags.NONE)
                        : new Call<>(operation, ARGUMENTS.get(operation.arguments().syntax()));
        String found = call.arguments().equals("/0x7") ? "NONODE" : "ok";
        String forLocalUser = operation.path().matches("/backup|/store|/reach") ? "refused" : found;
        String forAnn = operation.path().equals("/next-flags") ? "refused" : forLocalUser;
        String forEve = FOR_STRANGERS.contains(operation.path()) ? "ok" : "refused";

        for (String path : List.of(call.path(), RelayPath.of(2, call))) {
            assertThat(byZnode("ann", call, path)).as(path).isEqualTo(forAnn);
            assertThat(byZnode("eve", call, path)).as(path).isEqualTo("refused");
        }
        assertThat(byQuorumPort("ann", call)).isEqualTo(forAnn);
        assertThat(byQuorumPort("eve", call)).isEqualTo(forEve);

        assertThat(byLocalSocket(1, call)).isEqualTo(forLocalUser);
        assertThat(byLocalSocket(2, call)).isEqualTo(forLocalUser);
        assertThat(byLocalSocket(3, call))
                .isEqualTo(call.path().matches("/facts|/access.*|/prove-link/9") ? "ok" : forEve);

        String name = CONSOLE_CALLS.get(operation.toString());
        if (name != null) {
            String body =
                    "{'of':'"
                            + call.arguments()
                            + "','session':'0x7','after':'0x0','limited':false,'text':''}";
            assertThat(outcome(pages.get("ann").call(name, body))).isEqualTo(forAnn);
            assertThat(outcome(pages.get("eve").call(name, body))).isEqualTo(forEve);
        }
    }

    @Test
    void wordsAndTheOverviewApplyTheRight() throws IOException {
        assertThat(servers.ask(1, "safe"))
                .isEqualTo("safe is not executed because it is not in the whitelist.\n");
        assertThat(local().ask("safe")).startsWith("{\"sid\":1,");
        assertThat(servers.ask(2, "myid")).isEqualTo("{\"id\":2}\n");
        assertThat(servers.ask(1, "bkups0000001")).isEqualTo("noted\n");
        assertThat(pages.get("eve").call("overview", "{}")).contains("'servers':[]");
        assertThat(pages.get("ann").call("overview", "{}")).contains("'servers':[{");
    }

    @Test
    void aServerThatDoesNotWaitGivesUpNobody() throws InterruptedException {
        assertThat(
                        new String(
                                clients.get("ann").get("/zookeeper/zabra/give-up/3").await().data(),
                                UTF_8))
                .contains("\"succeeded\":false", "it does not wait for server 3");
    }

    @Test
    void aMemberRefusesACallForAnotherMember() throws IOException {
        assertThat(observer.ask("{'service':'facts','to':2}"))
                .contains("server 1 answers at its quorum address");
    }

    @Test
    void theLocalSocketRefusesMalformedCalls() throws IOException {
        assertThat(outcome(local().ask("zabra {\n"))).isEqualTo("BADARGUMENTS");
        assertThat(local().ask("zebra\n")).isEmpty();
        assertThat(local().ask("zabra " + "x".repeat(2 << 20))).isEmpty();
    }

    private String byZnode(String user, Call<?> call, String path) throws InterruptedException {
        try {
            if (call.isDelete()) {
                clients.get(user)
                        .delete("/zookeeper/zabra" + path, ZabraClient.ANY_VERSION)
                        .await();
                return "ok";
            }
            return outcome(
                    new String(
                            clients.get(user).get("/zookeeper/zabra" + path).await().data(),
                            UTF_8));
        } catch (ClientException e) {
            return e.code() == ErrorCode.NOAUTH ? "refused" : e.code().name();
        }
    }

    private String byQuorumPort(String user, Call<?> call) throws IOException {
        return outcome(
                observer.ask(
                        ScriptedMember.request("reports", call.isDelete(), call.path(), user)));
    }

    private String byLocalSocket(long sid, Call<?> call) throws IOException {
        String reply =
                local().ask(
                                "zabra "
                                        + JsonRecords.write(
                                                new LocalRequest(
                                                        Optional.of(sid),
                                                        call.isDelete(),
                                                        call.path()))
                                        + "\n");
        if (outcome(reply).equals("ok")) {
            assertThat(Envelope.parse(reply).open(call)).isInstanceOf(call.operation().reply());
        }
        return outcome(reply);
    }

    private LocalTarget local() throws IOException {
        return LocalTarget.of(new DataLocation(servers.file(1), null));
    }

    private static String outcome(String json) {
        assertThat(json).startsWith("{");
        Matcher error = Pattern.compile("[{].error.:.(\\w+)").matcher(json);
        return error.lookingAt() ? error.group(1).replace("NOT_ADMINISTRATOR", "refused") : "ok";
    }
}
