package zabra.tools.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.admin.reports.LoadQuery;
import zabra.admin.reports.Reports;
import zabra.admin.reports.SessionQuery;
import zabra.admin.survey.Answer.Located;
import zabra.admin.survey.EnsembleLoad;
import zabra.admin.survey.Result;
import zabra.admin.survey.Sessions;
import zabra.client.CreateMode;
import zabra.client.ZabraClient;
import zabra.fixtures.OwnPorts;
import zabra.peer.tenant.LimitRule;
import zabra.protocol.Acl;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigReader;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.Connector;
import zabra.tools.connect.Credential;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.Purpose;
import zabra.tree.acl.DigestAuthProvider;

/** Reports of an ensemble in which the servers 1 and 258 run, and 3 is down. */
@Timeout(120)
final class EnsembleReportsTest {
    private static final List<Integer> SIDS = List.of(1, 258, 3);
    private static final List<ZabraServer> RUNNING = new ArrayList<>();

    @TempDir static Path home;
    private static List<Integer> ports;
    private static ZabraClient first;
    private static ZabraClient second;
    private static AdminClient servers;

    @BeforeAll
    static void start() throws Exception {
        // Without the fast failover, a slow machine does not cost the two servers their quorum.
        ports = OwnPorts.next(9);
        for (int sid : SIDS.subList(0, 2)) {
            Path data = Files.createDirectory(home.resolve("s" + sid));
            Files.writeString(data.resolve("myid"), sid + "\n");
            List<String> lines =
                    new ArrayList<>(
                            List.of(
                                    "dataDir=" + data,
                                    "initLimit=10",
                                    "syncLimit=5",
                                    "preAllocSize=64",
                                    "forceSync=no",
                                    "admin.enableServer=false",
                                    "failover.timeoutMs=0",
                                    "load.administrators=digest:"
                                            + DigestAuthProvider.digest("SHA1", "admin:secret")));
            for (int i = 0; i < 3; i++) {
                lines.add(
                        "server.%d=127.0.0.1:%d:%d;127.0.0.1:%d"
                                .formatted(
                                        SIDS.get(i),
                                        ports.get(i + 3),
                                        ports.get(i + 6),
                                        ports.get(i)));
            }
            RUNNING.add(
                    ZabraServer.start(
                            ConfigReader.of(Map.of(), new Properties())
                                    .read(null, lines)
                                    .config()));
        }
        first = connect(0);
        second = connect(1);
        servers = askingTheFirst(List.of(new Credential("digest", "admin:secret")));
    }

    private static ZabraClient connect(int index) throws InterruptedException {
        ZabraClient client = ZabraClient.to("127.0.0.1:" + ports.get(index)).connect();
        client.sync("/").await();
        return client;
    }

    private static AdminClient askingTheFirst(List<Credential> credentials) {
        return new AdminClient(
                Endpoints.of(
                        List.of(InetSocketAddress.createUnresolved("127.0.0.1", ports.getFirst())),
                        new Connector(Socket::new, false, Optional.empty(), credentials)),
                Purpose.OPERATIONS);
    }

    @AfterAll
    static void stop() {
        servers.close();
        first.close();
        second.close();
        RUNNING.forEach(ZabraServer::close);
    }

    private static String id(ZabraClient client) {
        return "0x" + Long.toHexString(client.sessionId());
    }

    @Test
    void findsAllMembersAndNamesTheOneThatIsDown() throws Exception {
        Result<?> report = new Limits(servers).list();
        assertThat(report.servers()).map(Result.Server::server).containsExactly(1L, 3L, 258L);
        assertThat(report.complete()).isFalse();
        assertThat(LoadText.warnings(report))
                .singleElement()
                .asString()
                .startsWith("server 3 is not included");
    }

    @Test
    void aStrangerIsToldHowToLogIn() {
        try (AdminClient stranger = askingTheFirst(List.of())) {
            assertThatIOException()
                    .isThrownBy(new Limits(stranger)::list)
                    .withMessageContaining("only an administrator");
        }
    }

    @Test
    void watchesAreAddedUpButZnodesAreNot() throws Exception {
        first.create("/shared", new byte[100]).await();
        first.create("/shared/lock", null, CreateMode.EPHEMERAL, Acl.OPEN).await();
        for (ZabraClient client : List.of(first, second)) {
            client.sync("/").await();
            client.get("/shared/lock", _ -> {}).await();
        }
        Reports.Sizes report =
                EnsembleLoad.read(servers, LoadQuery.all(false), true).report().sizes();
        assertThat(report.watched())
                .filteredOn(row -> row.path().equals("/shared"))
                .map(Reports.Watches::watches)
                .containsExactly(2L);
        assertThat(report.largest())
                .filteredOn(row -> row.path().equals("/shared"))
                .map(Reports.Size::znodes)
                .containsExactly(2L);
        Sessions.Who who = new Sessions(servers).who("/shared/lock").report();
        assertThat(who.owner().row().session()).isEqualTo(id(first));
        assertThat(who.owner().server()).isEqualTo(1);
        assertThat(who.watchers()).map(Located::server).containsExactly(1L, 258L);
    }

    @Test
    void aSessionOfAnotherServerIsShownAndExpired() throws Exception {
        Sessions sessions = new Sessions(servers);
        try (ZabraClient victim = connect(1)) {
            String id = id(victim);
            victim.create("/victim", null, CreateMode.EPHEMERAL, Acl.OPEN).await();
            assertThat(sessions.show(id).report().server()).isEqualTo(258);
            sessions.expire(id);
            first.sync("/").await();
            assertThat(first.exists("/victim").await()).isEmpty();
        }
        assertThatIOException()
                .isThrownBy(() -> sessions.show("0x7"))
                .withMessageContainingAll(
                        "no server reports a session 0x7", "server 3 is not included");
    }

    @Test
    void aLimitIsOnEachServerWhenTheChangeReturns() throws Exception {
        Limits limits = new Limits(servers);
        EnsembleLoad.Limits set =
                limits.set(LimitRule.of("jobs", Map.of("path", "/jobs/*", "requests", "5")))
                        .report();
        assertThat(set.limits()).map(Located::server).containsExactly(1L, 258L);
        assertThat(set.problems()).singleElement().asString().contains("no wildcard");
        assertThat(limits.remove("jobs").report().limits()).isEmpty();
        assertThatIOException()
                .isThrownBy(() -> limits.remove("jobs"))
                .withMessage("there is no limit named jobs");
    }

    @Test
    void pagesListEachSessionOnceWithItsServer() throws Exception {
        Sessions sessions = new Sessions(servers);
        for (String text : List.of("", "127.0.0.1")) {
            List<String> listed = new ArrayList<>();
            String after = "0x0";
            while (after != null) {
                Sessions.Page page =
                        sessions.page(new SessionQuery(SessionQuery.id(after), 1, false, text))
                                .report();
                page.sessions()
                        .forEach(row ->
                                listed.add(row.row().client().session() + " " + row.server()));
                after = page.next();
            }
            assertThat(listed)
                    .doesNotHaveDuplicates()
                    .contains(id(first) + " 1", id(second) + " 258");
        }
        assertThat(sessions.list(false, "DIGEST:admin").report().sessions()).hasSize(2);
        assertThat(sessions.list(true, "").report().sessions()).isEmpty();
    }

    @Test
    void whoShowsTheHoldersAndTheQueueOfALock() throws Exception {
        first.create("/stock", null).await();
        first.create("/stock/note-0000000000", null).await();
        first.create("/stock/host,16020,1766829000123", null, CreateMode.EPHEMERAL, Acl.OPEN)
                .await();
        int turn = 0;
        for (String name : List.of("z__READ__", "y__READ__", "x__WRIT__", "w__READ__")) {
            (turn++ == 1 ? second : first)
                    .create("/stock/" + name, null, CreateMode.EPHEMERAL_SEQUENTIAL, Acl.OPEN)
                    .await();
        }
        Sessions.Who who = new Sessions(servers).who("/stock").report();
        assertThat(who.queue())
                .map(row -> row.row().role() + " " + row.server())
                .containsExactly("holder 1", "holder 258", "waiting 1", "waiting 1");
        assertThat(LoadText.WHOLE.who(who).getFirst()).contains("has a queue of 4");
    }

    @Test
    void theNewSessionsOfAHostAreOneRow() throws Exception {
        assertThat(
                        EnsembleLoad.read(servers, LoadQuery.all(true), false)
                                .report()
                                .traffic()
                                .clients())
                .filteredOn(row ->
                        row.row().operation().equals("createSession")
                                && row.row().rates().writes() > 0)
                .map(row -> row.row().client().address() + " " + row.server())
                .containsExactlyInAnyOrder("127.0.0.1 1", "127.0.0.1 258");
    }
}
