package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.admin.reports.ServerFacts;
import zabra.admin.verdict.Assessment;
import zabra.client.ConnectString;
import zabra.json.JsonRecords;
import zabra.tools.connect.AdminClient;
import zabra.tools.connect.ClientSettings;
import zabra.tools.connect.Endpoints;
import zabra.tools.connect.FoundMembers;
import zabra.tools.connect.Purpose;
import zabra.tools.connect.ServerAddress;
import zabra.tools.status.StatusText;

/** Ensembles as their servers describe them. */
class EnsembleCheckTest {
    private static final String OLD = "3.8.4-9316c2a7a97e1666d8f4593f34dd6fc36ecc436c";
    private static final String NEW = "3.9.5-293c895a8d966a3ecb92872be4a1daf87d725da2";
    private static final String ZABRA = "3.9.5-zabra-81032c2";

    private final Map<Integer, WordServer> servers = new TreeMap<>();
    private final StringWriter out = new StringWriter();
    private String json = "";
    private String lines = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2";

    @BeforeEach
    void threeServers() throws IOException {
        for (int sid = 1; sid <= 3; sid++) {
            servers.put(
                    sid,
                    new WordServer().is(sid, NEW, sid == 2 ? "leader" : "follower", 0x100000005L));
        }
    }

    @AfterEach
    void end() throws IOException {
        for (WordServer server : servers.values()) {
            server.close();
        }
    }

    private int check() throws IOException {
        String addresses =
                String.join(",", servers.values().stream().map(WordServer::address).toList());
        return check(addresses);
    }

    private int check(String addresses) throws IOException {
        return print(
                preflight()
                        .checkServers(
                                ConnectString.parse(addresses).servers().stream()
                                        .map(address ->
                                                new ServerAddress(
                                                        OptionalLong.empty(), address, false))
                                        .toList()));
    }

    private static Preflight preflight() throws IOException {
        return new Preflight(ClientSettings.read(null, null), List.of(), Duration.ZERO, Set.of());
    }

    private int print(CheckReport report) {
        json = report.json();
        report.print(new PrintWriter(out, true));
        return report.passed() ? 0 : 1;
    }

    @Test
    void aHealthyEnsembleIsReplacedFollowersFirst() throws IOException {
        assertThat(check()).isZero();
        assertThat(json)
                .contains("ZooKeeper 3.9.5, leader, myid 2.")
                .contains("does not allow the words mntr", "You need not restart the server");
        assertThat(out.toString())
                .contains("first server 1, server 3, and last server 2, which leads now")
                .doesNotContain("warning");
    }

    /** With observerMasterPort, an observer needs a follower that runs ZooKeeper. */
    @Test
    void observersMigrateFirst() throws IOException {
        servers.put(4, new WordServer().is(4, NEW, "observer", 0x100000005L));
        assertThat(check()).isZero();
        assertThat(out.toString())
                .contains("first server 4, server 1, server 3, and last server 2")
                .contains("Migrate " + servers.get(4).address() + " next");
    }

    private void migrate(int... sids) {
        for (int sid : sids) {
            runZabra(sid, sid == 2 ? "leader" : "follower");
        }
    }

    /** The server tells facts without a fault. */
    private WordServer runZabra(int sid, String role) {
        List<ServerFacts.Link> links = new ArrayList<>();
        for (long from = 1; from <= 3 && role.equals("leader"); from++) {
            for (long to = 1; to <= 3; to++) {
                if (from != to) {
                    links.add(new ServerFacts.Link(from, to, true, "", 0));
                    links.add(new ServerFacts.Link(from, to, false, "", 0));
                }
            }
        }
        ServerFacts facts =
                new ServerFacts(
                        sid,
                        ZABRA,
                        "",
                        new ServerFacts.State(
                                role,
                                0x100000005L,
                                0,
                                0,
                                "",
                                Optional.of(0L),
                                1,
                                1,
                                Optional.empty(),
                                Optional.empty()),
                        role.equals("standalone") ? "" : lines,
                        List.of(),
                        new ServerFacts.Evidence(
                                Optional.empty(),
                                Optional.empty(),
                                links,
                                Optional.of(List.of(1L, 3L)).filter(_ -> role.equals("leader")),
                                Optional.of(0L),
                                "",
                                Optional.of(ServerFacts.Connections.of(Map.of(), 1000, 60)),
                                Optional.of(true),
                                Optional.empty(),
                                Optional.empty()),
                        List.of(),
                        true,
                        List.of());
        return servers.get(sid)
                .is(sid, ZABRA, role, 0x100000005L)
                .says("safe", JsonRecords.write(facts).toString());
    }

    @ParameterizedTest
    @CsvSource({
        "safe is not executed because it is not in the whitelist., server-details-unknown",
        "{\"sid\":, server-late",
        "'', server-late"
    })
    void factsThatAreHiddenOrCutOffGiveNoYes(String answer, String id) throws IOException {
        migrate(1, 2, 3);
        servers.get(3).is(3, "3.9.5-zabra-1", "follower", 0x100000005L).says("safe", answer);
        try (AdminClient client = client(Purpose.CHECK)) {
            CheckReport report = new CheckReport();
            new EnsembleCheck(Optional.empty(), false, false).check(client.search(), report);
            assertThat(print(report)).isOne();
        }
        assertThat(out.toString()).contains("--accept=" + id);
    }

    @Test
    void namesTheNextServerUntilTheMigrationIsDone() throws IOException {
        int migrated = 0;
        for (int sid : List.of(1, 3, 2)) {
            assertThat(check()).isZero();
            assertThat(out.toString())
                    .contains(
                            "on %d of 3 servers. Migrate %s next."
                                    .formatted(migrated++, servers.get(sid).address()))
                    .doesNotContain("is done");
            migrate(sid);
        }
        out.getBuffer().setLength(0);
        assertThat(check()).isZero();
        assertThat(json)
                .contains("migration-done", "All 3 servers run Zabra, so the migration is done.");
        assertThat(out.toString()).endsWith("No blocking problems.\n");
    }

    @Test
    void aBlockedMigrationHasNoNextServer() throws IOException {
        servers.get(3).says("srvr", "not currently serving requests");
        assertThat(check()).isOne();
        assertThat(out.toString()).doesNotContain("the migration");
    }

    @Test
    void aMigrationIsNotDoneWhileAnObserverIsDown() throws IOException {
        lines += "\nserver.4=d:1:2:observer";
        migrate(1, 2, 3);
        servers.forEach((sid, server) ->
                server.says("conf", "serverId=" + sid + "\nmembership: \n" + lines));
        servers.put(4, new WordServer());
        servers.get(4).close();
        check();
        assertThat(out.toString()).contains("It does not answer");
        assertThat(json).doesNotContain("migration-");
    }

    @Test
    void aTrialOnACopyIsNoMigration() throws IOException {
        assertThat(check(runZabra(1, "standalone").address())).isZero();
        assertThat(out.toString()).doesNotContain("the migration");
    }

    @Test
    void aFollowerThatStaysBehindBlocks() throws IOException {
        servers.get(3).is(3, NEW, "follower", 0x100000002L);
        assertThat(check()).isEqualTo(1);
        assertThat(out.toString())
                .contains("BLOCKING  It lags behind")
                .contains("0x100000005 of the leader, only 0x100000002");
        assertThat(status()).contains("[server-lags]");
    }

    @Test
    void oneThatIsDownLeavesNoneToSpare() throws IOException {
        servers.get(1).close();
        assertThat(check()).isEqualTo(1);
        assertThat(out.toString())
                .contains("It does not answer")
                .contains("BLOCKING  All writes stop if one of the servers 2 or 3 fails.");
        assertThat(json).contains("\"ensemble-fragile\"");
    }

    @Test
    void oneWithoutALeaderBlocks() throws IOException {
        servers.get(1)
                .says("srvr", "This ZooKeeper instance is not currently serving requests\n")
                .says("conf", "This ZooKeeper instance is not currently serving requests\n");
        assertThat(check()).isEqualTo(1);
        assertThat(out.toString()).contains("It answers, but serves nobody");
    }

    @Test
    void allServersMustBeNamed() throws IOException {
        assertThat(check(servers.get(1).address())).isEqualTo(1);
        assertThat(out.toString()).contains("It has 3 servers, and only 1 were looked at");
    }

    @Test
    void versionsAndDigestsAreWorthKnowing() throws IOException {
        servers.get(1)
                .is(1, OLD, "follower", 0x100000005L)
                .says("mntr", "zk_version\t3.8.4\nzk_digest_mismatches_count\t7\n");
        assertThat(check()).isZero();
        assertThat(out.toString())
                .contains("different versions: ZooKeeper 3.8.4, ZooKeeper 3.9.5")
                .contains("It has found 7 times that its state is not the leader's");
    }

    @Test
    void serversOfTwoEnsemblesAreNotOne() throws IOException {
        servers.get(1).is(1, NEW, "leader", 0x100000005L);
        assertThat(check()).isEqualTo(1);
        assertThat(out.toString()).contains("More than one server says that it leads");
    }

    @Test
    void anOldServerCannotBeMixed() throws IOException {
        servers.get(1).is(1, "3.4.14-4c25d480e66a", "follower", 0x100000005L);
        assertThat(check()).isEqualTo(1);
        assertThat(out.toString())
                .contains("ZooKeeper 3.4 cannot be replaced one server at a time");
    }

    @ParameterizedTest
    @CsvSource({
        "3.5.5, true, false",
        "3.5.10, true, true",
        "3.6.2, true, false",
        "3.6.3, true, true",
        "3.8.4, true, true",
        "3.9.2, true, true",
        "3.9.3, true, false",
        "3.9.4, false, false",
        "3.9.20, false, false",
        "3.10.0, false, false"
    })
    void aVersionsOwnFaultGetsAdviceAndPasses(String version, boolean warns, boolean staysOut)
            throws IOException {
        servers.forEach((sid, server) ->
                server.is(sid, version + "-1a2b", sid == 2 ? "leader" : "follower", 0x100000005L));
        assertThat(check()).isZero();
        assertThat(json.split("zookeeper-faults", -1)).hasSize(warns ? 2 : 1);
        assertThat(json.contains("pause the writes")).isEqualTo(staysOut);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "HTTP/1.1 400 Bad Request\nServer: x\n"})
    void anAnswerWithoutAStatusIsNoAnswer(String answer) throws IOException {
        servers.values().forEach(server -> server.says("srvr", answer).says("conf", answer));
        assertThat(check()).isOne();
        assertThat(out.toString()).contains("it sent no status").doesNotContain("ZooKeeper .");
    }

    @Test
    void unknownMembersAreAnUnknownQuorum() throws IOException {
        servers.values().forEach(server -> server.says("conf", ""));
        assertThat(check()).isOne();
        assertThat(check(servers.get(2).address())).isOne();
        assertThat(out.toString()).contains("the quorum is unknown");
    }

    @Test
    void aServerWithoutAnIdIsNamedByItsAddress() throws IOException {
        servers.get(1).says("conf", "");
        assertThat(check()).isZero();
        assertThat(out.toString()).contains("first " + servers.get(1).address() + ", ");
    }

    @ParameterizedTest
    @CsvSource({
        "3, 1, follower, Server 1 answers here",
        "3, 3, standalone, not in a quorum",
        "3, 3, read-only, not in a quorum",
        "2, 2, follower, No server says that it leads"
    })
    void threeAnswersAreNotAlwaysAnEnsemble(int server, int sid, String mode, String text)
            throws IOException {
        servers.get(server).is(sid, NEW, mode, 0x100000005L);
        assertThat(check()).isOne();
        assertThat(out.toString()).contains(text);
    }

    @Test
    void aStandaloneCopyOfAnEnsembleNeedsNoOthers() throws IOException {
        assertThat(check(servers.get(1).is(1, NEW, "standalone", 5).address())).isZero();
    }

    @Test
    void twoVotersCannotBeReplacedWhileClientsGoOn() throws IOException {
        servers.remove(3).close();
        servers.forEach((sid, server) ->
                server.says(
                        "conf",
                        "serverId=" + sid + "\nmembership: \nserver.1=a:1:2\nserver.2=b:1:2"));
        assertThat(check()).isZero();
        assertThat(out.toString())
                .contains("Nobody is served", "in this order: first server 1")
                .doesNotContain("clients go on");
    }

    @Test
    void aServerMayCallItselfByAWildcard() throws IOException {
        servers.get(1)
                .says(
                        "conf",
"""
serverId=1
membership:
server.1=0.0.0.0:1:2
server.2=b:1:2
server.3=c:1:2
""");
        assertThat(check()).as(out::toString).isZero();
    }

    @Test
    void aHeavyServerCanStopTheEnsemble() throws IOException {
        servers.forEach((sid, server) ->
                server.says(
                        "conf",
                        "serverId="
                                + sid
                                + "\n"
                                + "membership: \n"
                                + "server.1=a:1:2\n"
                                + "server.2=b:1:2\n"
                                + "server.3=c:1:2\n"
                                + "group.1=1:2:3\n"
                                + "weight.1=10\n"
                                + "weight.2=1\n"
                                + "weight.3=1"));
        assertThat(check()).isZero();
        assertThat(out.toString())
                .contains("Nobody is served while server 1 is down", "Change the weights");
    }

    @Test
    void theStatusOfZooKeeperHasWhatItsWordsTell() throws IOException {
        servers.get(3)
                .is(3, OLD, "follower", 0x100000005L)
                .says("mntr", "zk_digest_mismatches_count\t7\n");
        assertThat(status())
                .startsWith(
                        "Needs attention. Server 2 leads. The time of the last write is unknown.")
                .contains(
                        "[ensemble-versions]",
                        "server 3: It has found 7 times",
                        "ZooKeeper does not tell them")
                .doesNotContain("[ensemble-failover-unknown]", "[backup-unknown]");
    }

    @Test
    void theStatusOfZooKeeperWithoutAQuorumNamesWhoIsMissing() throws IOException {
        servers.get(1).says("srvr", "not currently serving requests").says("conf", "");
        servers.get(2).close();
        servers.get(3).close();
        assertThat(status())
                .startsWith("No quorum.")
                .contains(
                        servers.get(2).address()
                                + " and "
                                + servers.get(3).address()
                                + " do not answer");
    }

    @Test
    void theStatusBelievesTheFactsOfAServerThatIsCutOff() throws IOException {
        servers.forEach((sid, server) ->
                server.is(sid, "3.9.5-zabra-1", sid == 2 ? "leader" : "follower", 5)
                        .says(
                                "safe",
                                ("{'sid':0,'complete':true,'state':{'role':'looking','whyIdle':'cut"
                                                + " off.','zxid':5,'connections':0,'requests':0,"
                                                + "'uptimeMillis':0,'memoryBytes':0}}")
                                        .replace('\'', '"')));
        assertThat(status()).startsWith("No quorum.").contains("says: cut off.");
    }

    private AdminClient client(Purpose purpose) throws IOException {
        List<InetSocketAddress> given =
                servers.values().stream()
                        .map(server -> ConnectString.parse(server.address()).servers().getFirst())
                        .toList();
        return new AdminClient(
                Endpoints.of(given, ClientSettings.read(null, null).connector()), purpose);
    }

    private String status() throws IOException {
        try (AdminClient client = client(Purpose.STATUS)) {
            FoundMembers found = client.search();
            return StatusText.of(Assessment.of(found.members(), found.servers(), Set.of()));
        }
    }
}
