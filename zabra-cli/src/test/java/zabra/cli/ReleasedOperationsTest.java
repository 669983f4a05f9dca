package zabra.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.admin.operations.Call;
import zabra.admin.operations.Operations;
import zabra.admin.reports.NextFlags;
import zabra.admin.verdict.Findings;
import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.json.JsonReader;
import zabra.tools.connect.LocalTarget;
import zabra.tools.data.DataLocation;

/** The paths, words and calls between members, as release 0.9.0 answers and sends them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Timeout(120)
final class ReleasedOperationsTest {

    private static final String FACTS =
            "sid build zone state members settings findings complete accepted";
    private static final String LOAD = "seconds total clients identities paths subtrees";
    private static final String RELOAD = "server file changes warnings errors risks confirmation";

    private final List<String> received = new CopyOnWriteArrayList<>();
    private InProcessEnsemble servers;
    private ScriptedMember observer;
    private ZabraClient admin;

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        servers =
                new InProcessEnsemble(
                        home,
                        sid ->
                                List.of(
                                        "load.administrators=" + InProcessEnsemble.digest("ann"),
                                        "failover.timeoutMs=0",
                                        "console.port=" + servers.consolePort(sid)));
        servers.lines.put(4, servers.quorumAddress(4) + ":observer");
        observer =
                new ScriptedMember(
                        servers,
                        4,
                        request -> {
                            received.add(request);
                            return "{'error':'NO_ANSWER','message':'it is scripted','status':503}";
                        });
        servers.start(1, 2, 3);
        admin = servers.connect(1, "ann");
    }

    @AfterAll
    void stop() throws IOException {
        admin.close();
        servers.close();
        observer.close();
    }

    private String get(String path) throws InterruptedException {
        try {
            return new String(admin.get("/zookeeper/zabra" + path).await().data(), UTF_8);
        } catch (ClientException e) {
            return e.code().name();
        }
    }

    private static void assertFields(Object json, String names) {
        assertThat(((Map<?, ?>) json).keySet().stream().map(Object::toString))
                .containsSubsequence(names.split(" ", -1));
    }

    private Object valueOf(String request) throws IOException {
        return ((Map<?, ?>) JsonReader.read(observer.ask(request).replace('\'', '"'))).get("value");
    }

    @ParameterizedTest
    @CsvSource({
        "/load/now," + LOAD,
        "/load/recent/session/0x7," + LOAD,
        "/load/now/identity/x509:CN=a/b," + LOAD,
        "/load/now/path/a/b," + LOAD,
        "/subtrees, largest watched",
        "/events, slow ended timeline",
        "/limits, version problems limits",
        "/capacity, capacity",
        "/znode, exists pzxid queueLength queue owner watcherCount watchers",
        "/znode/none, exists",
        "/children/0/zookeeper, children next",
        "/session-list, sessions more",
        "/session-list/after=0x1&text=a, sessions more",
        "/sessions/OWN, session address identities connected waitsFor timeoutMillis ephemerals",
        "/check-leader/2, succeeded text",
        "/move-leader/9, succeeded text",
        "/facts," + FACTS,
        "/access/state, zxid problem revertsInMillis reverted connected gaps",
        "/access/rules, watchedSince enforced rehearsed",
        "/access/uses, clients",
        "/access/refused, rows dropped",
        "/access/would-refuse, rows dropped",
        "/access/children, children more",
        "/myid, id",
        "/settings, settings jvmFlags runtime",
        "/metrics, text",
        "/files, files problems",
        "/threads, text",
        "/check-reload," + RELOAD,
        "/reload," + RELOAD,
        "/prove-link/2, tls problem receivedBytesMax learners"
    })
    void aReportKeepsItsFieldsForClientsAndMembers(String pattern, String fields) throws Exception {
        String path = pattern.replace("OWN", "0x" + Long.toHexString(admin.sessionId()));
        assertFields(JsonReader.read(get(path)), fields);
        String service = path.startsWith("/access") ? "access rules" : "reports";
        assertFields(
                valueOf(ScriptedMember.request(service, false, path.replace("/access", ""), "ann")),
                fields);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "/unknown|NONODE",
                "/load|NONODE",
                "/load/now/unknown|NONODE",
                "/load/now/session/x|BADARGUMENTS",
                "/sessions/0x7|NONODE",
                "/sessions/7|BADARGUMENTS",
                "/connections/0x7|NONODE",
                "/session-list/unknown=1|BADARGUMENTS",
                "/children/0/none|NONODE",
                "/children/x|BADARGUMENTS",
                "/move-leader/x|BADARGUMENTS",
                "/facts/2|{'sid':2,",
                "/facts/9|NONODE",
                "/access/unknown|BADARGUMENTS",
                "/access/applies-rules|{}",
                "/access/children|{'children':[{'name':'zookeeper','znodes':3}],'more':0}",
                "/access/members|{'members':[{'server':1,'silence':'','state':{'zxid':-1,",
                "/access/member/2/uses|{'clients':[],",
                "/access/member/4/uses|{'failure':'it is scripted'}"
            })
    void aPathKeepsItsAnswer(String path, String start) throws Exception {
        assertThat(get(path).replace('"', '\'')).startsWith(start);
    }

    @Test
    void theWordsKeepTheirAnswers() throws IOException {
        assertThat(servers.ask(2, "bkups0000060")).isEqualTo("noted\n");
        assertThat(servers.ask(2, "bkupy0000060")).isEqualTo("noted\n");
        assertThat(servers.ask(2, "myid").strip()).isEqualTo("{\"id\":2}");
        assertThat(servers.ask(2, "bkupx0000060")).isEqualTo("bkup is only for zabra backup.\n");
        assertFields(JsonReader.read(servers.ask(2, "safe")), FACTS);
    }

    /** A check recognizes this advice of a server, and replaces it. */
    @Test
    void theAdviceToRunACheckKeepsItsText() {
        assertThat(Findings.CHECK_THERE)
                .isEqualTo(
                        "Run zabra check zoo.cfg on its machine, as the server's user. That check"
                                + " tries the next process. Without local access, add"
                                + " --accept=restart-unknown. If nobody meant the change, take it"
                                + " back.");
        assertThat(Findings.CHECK_AGAIN)
                .isEqualTo(
                        "Run zabra check zoo.cfg on its machine, as the server's user, and correct"
                                + " what that check reports. This finding stays until the check"
                                + " passes.");
    }

    /** Release 0.9.0 writes this path. A check and its server may be of different releases. */
    @Test
    void theNextFlagsKeepTheirPath() throws Exception {
        String path =
                "/next-flags/eyJmaWxlcyI6WyIxIl0sInByb3BlcnRpZXMiOlsiYT1iPz8_Il0sInZhcmlhYmxlcyI6"
                        + "WyJDPWQiXSwidW50cmllZCI6WyItWGUiXX0=";
        NextFlags flags =
                new NextFlags(List.of("1"), List.of("a=b???"), List.of("C=d"), List.of("-Xe"));
        assertThat(Operations.NOTE_FLAGS.with(flags).path()).isEqualTo(path);
        assertThat(Operations.NOTE_FLAGS.arguments().read(Call.parse(false, path).arguments()))
                .isEqualTo(flags);

        LocalTarget local = LocalTarget.of(new DataLocation(servers.file(1), null));
        String request = "zabra {\"server\":1,\"delete\":false,\"path\":\"" + path + "\"}\n";
        assertThat(local.ask(request).strip()).isEqualTo("{\"value\":{}}");
    }

    @Test
    void aReleasedMemberUnderstandsTheReplies() throws IOException {
        assertFields(valueOf("{'service':'facts'}"), FACTS);
        assertFields(
                valueOf(ScriptedMember.request("reports", false, "/overview", "eve")),
                "timeline capacity samples");
        assertThat(
                        observer.ask(
                                "{'service':'access"
                                        + " rules','path':'/applies-rules','identities':[]}"))
                .isEqualTo("{'value':{}}");
        assertThat(observer.ask(ScriptedMember.request("reports", true, "/connections/0x7", "ann")))
                .contains("'error':'NONODE'", "'status':404");
        assertThat(observer.ask(ScriptedMember.request("reports", false, "/limits", "eve")))
                .contains("'error':'NOT_ADMINISTRATOR'", "'status':403");
    }

    @Test
    void aReleasedMemberUnderstandsTheRequests() throws Exception {
        get("/facts/4");
        assertThat(received.getLast()).contains("'service':'facts'");
        get("/access/member/4/state");
        assertThat(received.getLast())
                .contains(
                        "'service':'reports'",
                        "'path':'/access/state'",
                        "{'scheme':'digest','id':'ann:");
        ConsoleCaller page = new ConsoleCaller(servers.consolePort(1));
        page.logIn("digest", "ann", "secret");
        page.call("load", "{'of':'/now'}");
        assertThat(received.getLast())
                .contains(
                        "'service':'reports'",
                        "'delete':false",
                        "'path':'/load/now'",
                        "'session':'1",
                        "'host':'127.0.0.1'",
                        "'identities':[");
    }
}
