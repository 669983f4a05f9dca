package zabra.admin.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.operations.Operations;
import zabra.admin.reports.ServerFacts;
import zabra.admin.reports.ServerFacts.Backup;
import zabra.admin.reports.ServerFacts.LogSpan;
import zabra.admin.reports.ServerFacts.OwnFinding;
import zabra.admin.reports.ServerFacts.Setting;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.consensus.quorum.Membership;
import zabra.json.JsonReader;

/** Each test changes an ensemble that has no fault. */
final class AssessmentTest {
    private static final class Server {
        String role = "follower";
        String zone;
        String build = "3.9.5-zabra-1a2b3c4";
        String whyIdle = "";
        Optional<ServerFacts.Abstains> abstains = Optional.empty();
        MemberStatus.Obstacle obstacle = MemberStatus.Obstacle.UNREACHABLE;
        String tickTime = "2000";
        long zxid = 0x100020000L;
        long memoryBytes = 100 << 20;
        boolean complete = true;
        boolean late;
        Optional<Mode> unseen = Optional.empty();
        Optional<Backup> backup = Optional.of(new Backup(3_000, true));
        Optional<ServerFacts.Store> store = Optional.of(new ServerFacts.Store(true, 0));
        Optional<List<LogSpan>> log = Optional.empty();
        Optional<Long> logWaitMillis = Optional.of(0L);
        Finding own = FindingKind.SAVED_COPY.fine("None.");
        List<String> accepted = List.of();
        Optional<ServerFacts.Connections> connections =
                Optional.of(ServerFacts.Connections.of(Map.of(), 1000, 60));

        Server(long sid) {
            zone = "z" + sid;
        }
    }

    private final Map<Long, Server> servers = new TreeMap<>();
    private String lines;
    private long linkAgeMillis;
    private long writeAgeMillis = 1_000;

    private Optional<List<Long>> heard = Optional.empty();

    /** The election ports that fail, such as {@code 2>3}. */
    private List<String> blocked = List.of();

    AssessmentTest() {
        ensemble(3, "");
    }

    private void ensemble(int count, String groups) {
        servers.clear();
        LongStream.rangeClosed(1, count).forEach(sid -> servers.put(sid, new Server(sid)));
        server(1).role = "leader";
        lines =
                servers.keySet().stream()
                                .map(sid -> "server." + sid + "=h" + sid + ":1:2\n")
                                .collect(Collectors.joining())
                        + groups.replace(' ', '\n');
    }

    private Server server(long sid) {
        return servers.get(sid);
    }

    private void all(Consumer<Server> change) {
        servers.values().forEach(change);
    }

    private MemberStatus status(long sid) {
        Server one = server(sid);
        if (one.unseen.isPresent()) {
            return one.late
                    ? MemberStatus.late(sid, "h" + sid)
                    : MemberStatus.of(sid, "h" + sid, one.unseen.get(), "").with(one.obstacle);
        }
        ServerFacts facts =
                new ServerFacts(
                        sid,
                        one.build,
                        one.zone,
                        new ServerFacts.State(
                                one.role,
                                one.zxid,
                                0,
                                0,
                                one.whyIdle,
                                Optional.of(sid * writeAgeMillis),
                                1,
                                one.memoryBytes,
                                Optional.empty(),
                                Optional.empty()),
                        lines,
                        List.of(new Setting("tickTime", one.tickTime)),
                        new ServerFacts.Evidence(
                                one.backup,
                                one.store,
                                links(),
                                heard,
                                one.logWaitMillis,
                                "h:1:2",
                                one.connections,
                                Optional.of(true),
                                one.abstains,
                                one.log),
                        List.of(OwnFinding.of(one.own)),
                        one.complete,
                        one.accepted);
        return MemberStatus.of(facts, "h" + sid, 0);
    }

    private List<ServerFacts.Link> links() {
        List<ServerFacts.Link> links = new ArrayList<>();
        for (long from : servers.keySet()) {
            for (long to : servers.keySet()) {
                if (from != to) {
                    links.add(
                            new ServerFacts.Link(
                                    from,
                                    to,
                                    true,
                                    blocked.contains(from + ">" + to) ? "no answer" : "",
                                    linkAgeMillis));
                    links.add(new ServerFacts.Link(from, to, false, "", linkAgeMillis));
                }
            }
        }
        return links;
    }

    private Assessment assess(String... accepted) {
        return Assessment.of(
                Optional.of(Membership.parse(lines)),
                servers.keySet().stream().map(this::status).toList(),
                Set.of(accepted));
    }

    private List<String> ids(boolean fine) {
        return assess().findings().stream()
                .filter(line -> line.severity().equals("ok") == fine)
                .map(Assessment.Line::id)
                .toList();
    }

    private String firstText() {
        return assess().findings().getFirst().text();
    }

    @Test
    void aSoundEnsembleIsHealthy() {
        assertThat(assess().title()).isEqualTo("Healthy");
        assertThat(assess().summary())
                .isEqualTo("Server 1 leads. The last write was committed 1 s ago.");
        assertThat(ids(true))
                .containsExactly(
                        "ensemble-tolerance",
                        "ensemble-zone",
                        "ensemble-alike",
                        "backup-good",
                        "backup-restorable",
                        "saved-copy");
    }

    @ParameterizedTest
    @CsvSource({
        "2, '', 0",
        "3, '', 1",
        "4, '', 1",
        "5, '', 2",
        "3, group.1=1:2:3 weight.1=10, 0",
        "5, group.1=1:2:3:4:5 weight.1=2, 1",
        "9, group.1=1:2:3 group.2=4:5:6 group.3=7:8:9, 3"
    })
    void countsTheFailuresThatAreSurvived(int count, String groups, int failures) {
        ensemble(count, groups);
        assertThat(assess().mayFail()).contains(failures);
        assertThat(ids(false)).isEqualTo(failures == 0 ? List.of("ensemble-fragile") : List.of());
    }

    @Test
    void aZoneMayFailOnlyIfAllZonesAreKnown() {
        server(3).zone = "";
        assertThat(ids(false)).containsExactly("ensemble-zone-unknown");
        assertThat(assess().severity()).isEqualTo("unknown");
        server(2).zone = "z1";
        assertThat(firstText()).contains("while zone z1 is down");
    }

    @Test
    void whatASilentServerHasNotToldIsNotFine() {
        server(3).unseen = Optional.of(Mode.SILENT);
        assertThat(assess().title()).isEqualTo("At risk");
        assertThat(ids(false)).containsExactly("ensemble-at-risk", "server-down");
        assertThat(ids(true)).containsExactly("backup-good", "backup-restorable");
    }

    @Test
    void nobodyIsToldToStartARemovedServer() {
        servers.put(4L, new Server(4));
        server(4).unseen = Optional.of(Mode.SILENT);
        assertThat(assess().first(FindingKind.SERVER_DOWN).orElseThrow().remedy())
                .startsWith("It is no member of the ensemble.");
    }

    @Test
    void aLeaderThatHearsNoFollowerIsNoQuorum() {
        heard = Optional.of(List.of());
        writeAgeMillis = 3_000;
        server(2).unseen = Optional.of(Mode.SILENT);
        server(3).unseen = Optional.of(Mode.SILENT);
        assertThat(assess("ensemble-no-quorum").severity()).isEqualTo("critical");
        assertThat(assess().summary()).doesNotContain("leads");
        assertThat(firstText()).contains("Servers 2 and 3 do not answer");
        server(3).unseen = Optional.of(Mode.UNKNOWN);
        assertThat(ids(false))
                .contains("ensemble-quorum-unknown")
                .doesNotContain("ensemble-no-quorum");
        assertThat(assess().quorum()).isFalse();
    }

    @Test
    void aFollowerThatOnlyTheLeaderHearsIsARiskAndNoLostQuorum() {
        server(2).unseen = Optional.of(Mode.SILENT);
        server(3).unseen = Optional.of(Mode.SILENT);
        heard = Optional.of(List.of(2L));
        assertThat(assess().title()).isEqualTo("At risk");
        assertThat(ids(false))
                .containsExactly(
                        "ensemble-at-risk", "server-down", "server-down", "server-details-unknown");
        assertThat(assess().findings().get(1).remedy()).contains("Do not restart it");
        assertThat(stops()).containsExactly("no", "no", "yes");
    }

    @ParameterizedTest
    @CsvSource({"false, 3000", "true, 2999"})
    void silenceAloneIsNotCritical(boolean leaderTells, long ageMillis) {
        server(2).unseen = Optional.of(Mode.SILENT);
        server(3).unseen = Optional.of(Mode.SILENT);
        heard = Optional.of(List.<Long>of()).filter(_ -> leaderTells);
        writeAgeMillis = ageMillis;
        assertThat(assess().severity()).isEqualTo("warning");
        assertThat(ids(false)).contains("ensemble-quorum-unknown");
        assertThat(assess().findings()).noneMatch(line -> line.remedy().contains("recovery.md"));
        assertThat(stops()).doesNotContain("yes");
    }

    @Test
    void withoutAnyAnswerEachStopIsUnknown() {
        all(one -> one.unseen = Optional.of(Mode.SILENT));
        assertThat(assess().title()).isEqualTo("No answer");
        assertThat(stops()).containsOnly("unknown");
    }

    /** Servers 2 and 3 may serve each other's quorum behind a partition or a limit. */
    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE, UNREACHABLE, no",
        "HANGS_UP, WRONG_CERTIFICATE, no",
        "UNREACHABLE, PORT_CLOSED, yes",
        "SILENCE, SILENCE, yes"
    })
    void aServerWithoutALeaderDoesNotShowThatSilentServersAreIdle(
            MemberStatus.Obstacle second, MemberStatus.Obstacle third, String answer) {
        server(1).role = "looking";
        List<MemberStatus> answers =
                List.of(
                        status(1),
                        MemberStatus.of(2, "h2", Mode.SILENT, "").with(second),
                        MemberStatus.of(3, "h3", Mode.SILENT, "").with(third));
        assertThat(Assessment.of(Optional.of(Membership.parse(lines)), answers, Set.of()).servers())
                .map(one -> one.stop().mayStop())
                .containsExactly("yes", answer, answer);
    }

    @Test
    void lateIsNotDown() {
        for (long sid : List.of(3L, 2L, 1L)) {
            server(sid).unseen = Optional.of(Mode.UNKNOWN);
            server(sid).late = true;
            assertThat(assess().title()).isEqualTo("Partly unknown");
            assertThat(ids(false)).containsOnly("server-late");
            assertThat(stops()).containsOnly("unknown");
        }
        assertThat(assess("server-details-unknown").severity()).isEqualTo("ok");
    }

    @Test
    void aZooKeeperMemberIsOneFindingAndMayBeReplaced() {
        all(one -> one.backup = Optional.empty());
        server(3).complete = false;
        server(3).zone = "";
        server(3).logWaitMillis = Optional.empty();
        assertThat(ids(false)).containsExactly("server-details-unknown");
        assertThat(ids(true)).noneMatch(id -> id.startsWith("ensemble"));
        assertThat(stops()).containsOnly("yes");
    }

    @Test
    void onlyTheServerWithTheSlowDiskMayStop() {
        server(2).own = FindingKind.SERVER_DISK_SLOW.found("Waits.");
        assertThat(stops()).containsExactly("no", "yes", "no");
        assertThat(assess().servers().getFirst().stop().stopFindings())
                .containsExactly("ensemble-failover");
    }

    @Test
    void aServerThatServesNobodyMayStopUnlessItWouldNotStart() {
        server(2).role = "looking";
        server(2).own = Findings.restartUnknown("it does not serve", "");
        assertThat(ids(false)).containsExactly("ensemble-at-risk", "server-not-serving");
        assertThat(stops()).containsExactly("no", "yes", "no");
        server(2).own = FindingKind.RESTART_FAILS.found("No myid.");
        assertThat(stops()).containsOnly("no");
    }

    @Test
    void theBrokenLinksOfOneServerAreOneFinding() {
        blocked = List.of("1>2", "3>2", "2>1", "2>3");
        assertThat(ids(false)).containsExactly("ensemble-failover", "ensemble-link");
    }

    @Test
    void aSingleServerBacksUpBesideItself() {
        server(1).role = "standalone";
        server(1).backup = Optional.empty();
        assertThat(Assessment.of(Optional.empty(), List.of(status(1)), Set.of()).findings())
                .anyMatch(line -> line.remedy().contains("beside the server"));
    }

    private List<String> stops() {
        return assess().servers().stream().map(one -> one.stop().mayStop()).toList();
    }

    @Test
    void serversThatAnswerWithoutAQuorumGiveTheirOwnReason() {
        all(one -> one.role = "looking");
        server(2).whyIdle = "the certificate was refused.";
        assertThat(firstText())
                .isEqualTo("Nobody can write. Server 2 says: the certificate was refused.");
    }

    /** Server 2 has lost its disk, and server 3 is away. */
    private void secondWaitsForThird(MemberStatus.Obstacle obstacle) {
        all(one -> one.role = "looking");
        all(one -> one.whyIdle = "it has no leader.");
        server(2).abstains =
                Optional.of(new ServerFacts.Abstains("it has no data", List.of(3L), true));
        server(3).unseen = Optional.of(Mode.SILENT);
        server(3).obstacle = obstacle;
    }

    @ParameterizedTest
    @CsvSource({
        "PORT_CLOSED, Start server 3.",
        "SILENCE, 'Wake or restart server 3, which may be frozen.'",
        "UNREACHABLE, Start or reconnect server 3."
    })
    void anOutageBeginsWithTheActionThatEndsIt(MemberStatus.Obstacle obstacle, String action) {
        secondWaitsForThird(obstacle);
        assertThat(assess().summary()).startsWith(action);
        assertThat(assess().findings().getFirst().remedy()).startsWith(action);
        assertThat(firstText()).contains("Server 2 lacks data, and waits for server 3");
    }

    private Optional<String> whyNotWithout(Long... sids) {
        return new VoterWaits(
                        Optional.of(Membership.parse(lines)),
                        servers.keySet().stream().map(this::status).toList())
                .whyNotWithout(List.of(sids));
    }

    private void assertRefusesToGiveUpThird(String why) {
        assertThat(whyNotWithout(3L).orElseThrow()).contains(why);
        assertThat(assess().findings().getFirst().remedy()).doesNotContain("give-up 3 zoo.cfg");
    }

    @Test
    void theSecondChoiceIsNamedOnlyIfItIsPossible() {
        secondWaitsForThird(MemberStatus.Obstacle.PORT_CLOSED);
        assertThat(whyNotWithout(3L)).isEmpty();
        assertThat(assess().findings().getFirst().remedy())
                .endsWith("may lose writes: zabra ensemble give-up 3 zoo.cfg");

        server(1).abstains =
                Optional.of(new ServerFacts.Abstains("it is damaged", List.of(), false));
        assertRefusesToGiveUpThird("Server 1 does not vote, because it is damaged");
        server(1).abstains = Optional.empty();
        server(2).abstains = Optional.empty();
        assertRefusesToGiveUpThird("No server says that it waits for server 3");
        server(2).whyIdle = "It waits for server 3, which may have writes.";
        assertRefusesToGiveUpThird("Server 2 waits, and runs an older release");
        server(1).unseen = Optional.of(Mode.SILENT);
        assertRefusesToGiveUpThird("are no quorum");
        server(3).unseen = Optional.empty();
        assertRefusesToGiveUpThird("Server 3 runs");
    }

    @Test
    void allAbsentVotersMustBeGivenUpTogether() {
        ensemble(5, "");
        secondWaitsForThird(MemberStatus.Obstacle.PORT_CLOSED);
        server(5).unseen = Optional.of(Mode.SILENT);
        server(2).abstains =
                Optional.of(new ServerFacts.Abstains("it has no data", List.of(3L, 5L), true));
        assertRefusesToGiveUpThird("also wait for server 5");
        assertThat(whyNotWithout(3L, 5L)).isEmpty();
        assertThat(whyNotWithout(3L, 5L, 6L)).contains("Server 6 is no voter of this ensemble.");
        assertThat(assess().findings().getFirst().remedy()).endsWith("give-up 3 5 zoo.cfg");
    }

    @Test
    void theReleasedTextOfAWaitGivesTheSameAction() {
        secondWaitsForThird(MemberStatus.Obstacle.PORT_CLOSED);
        server(2).abstains = Optional.empty();
        // Two voters are a quorum, so the third is not known to end this outage.
        assertThat(assess().summary()).startsWith("The last write");
        server(2).whyIdle =
                "It waits for server 3, which may have writes that the other voters lack.";
        assertThat(assess().summary()).startsWith("Start server 3.");
    }

    @Test
    void anAwaitedServerThatRunsAloneNeedsARestart() {
        secondWaitsForThird(MemberStatus.Obstacle.NONE);
        server(3).unseen = Optional.of(Mode.ELSEWHERE);
        assertThat(assess().summary()).startsWith("Restart server 3 with the server.N lines");
    }

    @Test
    void theActionLeavesOutObservers() {
        ensemble(5, "");
        lines = lines.replace("h5:1:2", "h5:1:2:observer");
        all(one -> one.unseen = Optional.of(Mode.SILENT));
        all(one -> one.obstacle = MemberStatus.Obstacle.PORT_CLOSED);
        assertThat(assess().summary()).startsWith("Start servers 1, 2, 3 and 4.");
        server(4).obstacle = MemberStatus.Obstacle.SILENCE;
        // The fault may be on this machine.
        assertThat(assess().summary()).startsWith("The time of the last write");
        server(1).unseen = Optional.empty();
        server(1).role = "looking";
        assertThat(assess().summary())
                .startsWith(
                        "Start servers 2 and 3, and wake or restart server 4, which may be"
                                + " frozen.");
    }

    @Test
    void findsHowMembersDiffer() {
        server(2).build = "3.9.5-zabra-9999999";
        server(2).zxid -= 10_001;
        server(3).memoryBytes /= 2;
        server(3).tickTime = "3000";
        assertThat(ids(false))
                .containsExactly(
                        "server-lags", "ensemble-versions", "ensemble-settings", "ensemble-memory");
        assertThat(ids(true)).doesNotContain("ensemble-alike");
        server(2).role = "leader";
        assertThat(ids(false)).startsWith("ensemble-leaders");
    }

    @ParameterizedTest
    @CsvSource({
        "60000, true, ''",
        "61000, true, backup-old",
        "86400000, false, ''",
        "93600000, false, backup-old"
    })
    void theNewestBackupCounts(long ageMillis, boolean continuous, String id) {
        all(one -> one.backup = Optional.empty());
        assertThat(ids(false)).containsExactly("backup-none");
        server(1).backup = Optional.of(new Backup(ageMillis + 1, true));
        server(3).backup = Optional.of(new Backup(ageMillis, continuous));
        assertThat(String.join(",", ids(false))).isEqualTo(id);
    }

    @Test
    void aServerThatCouldNotLookIsUnknown() {
        all(one -> one.backup = Optional.empty());
        server(2).complete = false;
        assertThat(ids(false)).containsExactly("server-details-unknown");
    }

    @Test
    void anAcceptedFindingStaysButDoesNotCount() {
        server(2).own = FindingKind.SAVED_COPY.found("One.", "");
        server(3).own = server(2).own;
        assertThat(assess().findings().getFirst().about()).isEqualTo("servers 2 and 3");
        assertThat(assess("saved-copy").severity()).isEqualTo("ok");
        server(1).accepted = List.of("saved-copy");
        assertThat(assess().severity()).isEqualTo("ok");
        assertThat(assess().findings().getLast().accepted()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"''", "'{}'", "'[1]'", "safe is not executed"})
    void otherTextIsNoFacts(String text) {
        assertThatIOException()
                .isThrownBy(() -> Operations.FACTS.call().read(JsonReader.read(text)));
    }

    @Test
    void aQuorumThatNoClientReachesIsCritical() {
        writeAgeMillis = 3_000;
        List<MemberStatus> relayed =
                servers.keySet().stream()
                        .map(sid ->
                                MemberStatus.of(sid, "h" + sid, Mode.SILENT, "refused")
                                        .withRelayed(status(sid).facts().orElseThrow()))
                        .toList();
        Assessment assessment =
                Assessment.of(Optional.of(Membership.parse(lines)), relayed, Set.of());
        assertThat(assessment.severity()).isEqualTo("critical");
        assertThat(assessment.findings())
                .map(Assessment.Line::id)
                .startsWith("ensemble-down", "server-down");
    }

    @Test
    void aBlockedPortBetweenFollowersForbidsTheLossOfTheLeader() {
        blocked = List.of("3>2");
        assertThat(assess().title()).isEqualTo("At risk");
        assertThat(assess().mayFail()).contains(0);
        assertThat(firstText()).startsWith("If server 1 fails");
        assertThat(ids(false)).containsExactly("ensemble-failover", "ensemble-link");
        assertThat(ids(true)).doesNotContain("ensemble-tolerance", "ensemble-zone");
        ensemble(5, "");
        server(5).zone = "z4";
        assertThat(firstText()).contains("zone z4");
    }

    /** Each transaction is one minute older than the next, and transaction 100 is of now. */
    private static LogSpan span(long after, long last) {
        return new LogSpan(
                after, (100 - after) * 60_000, Optional.of(last).filter(_ -> last < 100));
    }

    private Optional<UndoReach> reach() {
        return UndoReach.of(servers.keySet().stream().map(this::status).toList());
    }

    @Test
    void anUndoReachesAsFarAsTheLogsAndTheBackupHaveEachWrite() {
        assertThat(reach()).isEmpty();
        server(1).log = Optional.of(List.of(span(90, 100), span(10, 70)));
        server(2).log = Optional.of(List.of(span(95, 100), span(70, 90)));
        assertThat(reach()).contains(new UndoReach(90 * 60_000, "the files of server 1"));

        server(2).log = Optional.of(List.of(span(95, 100), span(71, 90)));
        assertThat(reach()).contains(new UndoReach(29 * 60_000, "the files of server 2"));

        server(3).store = Optional.of(new ServerFacts.Store(true, 0, Optional.of(9_000_000L)));
        assertThat(reach()).contains(new UndoReach(9_000_000, "the backup of server 3"));

        server(1).store = Optional.of(new ServerFacts.Store(true, 60_001, Optional.of(9_900_000L)));
        assertThat(reach()).contains(new UndoReach(9_000_000, "the backup of server 3"));

        server(3).backup = Optional.of(new Backup(30 * 60_000, true));
        assertThat(reach()).contains(new UndoReach(29 * 60_000, "the files of server 2"));
    }

    @Test
    void oldEvidenceProvesNothing() {
        linkAgeMillis = 60_001;
        all(one -> one.store = Optional.of(new ServerFacts.Store(true, 60_001)));
        assertThat(ids(false))
                .containsExactlyInAnyOrder("ensemble-failover-unknown", "backup-store-unknown");
    }

    @Test
    void onlyAnExpiredCertificateTakesItsServersYesAway() {
        Finding ending = FindingKind.CAPACITY_CERTIFICATE.found("It ends.", "");
        server(2).own = ending;
        assertThat(assess().servers()).allMatch(one -> one.stop().isYes());
        server(2).own = ending.as(Finding.Severity.BLOCKER);
        assertThat(assess().servers()).allMatch(one -> one.stop().isYes() == (one.id() != 2));
    }

    @Test
    void hangingDisksOfAQuorumAreCritical() {
        for (long sid : List.of(2L, 3L)) {
            assertThat(assess().quorum()).isTrue();
            server(sid).logWaitMillis = Optional.of(3_000L);
            server(sid).own = FindingKind.SERVER_DISK_SLOW.found("Waits.", "");
            assertThat(ids(true)).doesNotContain("ensemble-tolerance", "ensemble-zone");
        }
        assertThat(assess().severity()).as("while the leader commits").isEqualTo("warning");
        writeAgeMillis = 3_000;
        assertThat(assess().quorum()).isFalse();
        assertThat(ids(false)).startsWith("ensemble-stalled");
    }

    @Test
    void aRecentBackupIsNotFineIfARestoreWouldRefuseIt() {
        server(2).store = Optional.of(new ServerFacts.Store(false, 0));
        assertThat(ids(false)).containsExactly("backup-unrestorable");
        assertThat(ids(true)).noneMatch(id -> id.startsWith("backup"));
    }

    @Test
    void aServerThatIsNoMemberGetsTheLineThatAddsIt() {
        servers.put(4L, new Server(4));
        assertThat(ids(false)).containsExactly("server-no-member");
        assertThat(assess().findings().getFirst().remedy())
                .contains("zabra ensemble add '4=h:1:2'");
    }

    private void connect(long sid, String address, int count, int max) {
        server(sid).connections =
                Optional.of(
                        ServerFacts.Connections.of(
                                Map.of(InetAddress.ofLiteral(address), count), max, 60));
    }

    @ParameterizedTest
    @CsvSource({"40, 1000, ''", "41, 1000, maxClientCnxns", "30, 45, ''", "31, 45, open files"})
    void aStopNeedsRoomForTheClients(int each, int max, String limit) {
        servers.keySet().forEach(sid -> connect(sid, "10.0.0.7", each, max));
        all(one -> one.own = FindingKind.CAPACITY.fine("No limit is near."));

        assertThat(stops()).containsOnly(limit.isEmpty() ? "yes" : "no");
        assertThat(firstText()).contains(limit);
        assertThat(ids(true).contains("capacity")).isEqualTo(limit.isEmpty());
    }

    @Test
    void busyAddressesOfDifferentClientsFit() {
        servers.keySet().forEach(sid -> connect(sid, "10.0.0." + sid, 59, 1000));
        assertThat(ids(false)).isEmpty();
    }

    @Test
    void onlyTheServerWhoseClientsDoNotFitMustStay() {
        connect(1, "10.0.0.7", 50, 1000);
        connect(2, "10.0.0.7", 5, 20);
        connect(3, "10.0.0.7", 5, 20);
        assertThat(stops()).containsExactly("no", "yes", "yes");
    }

    @Test
    void aServerWhoseRestartIsUnknownGetsNoYes() {
        server(2).own = Findings.restartUnknown("java.env has changed", "");
        assertThat(stops()).containsExactly("yes", "unknown", "yes");
    }

    @Test
    void aYesNamesTheServersThatItExcuses() {
        assertThat(assess().servers()).allMatch(one -> one.stop().excused().isEmpty());
        // ZooKeeper tells no evidence.
        server(3).logWaitMillis = Optional.empty();
        assertThat(assess().servers())
                .allMatch(one -> one.stop().excused().equals(Optional.of(List.of(3L))));
    }

    @Test
    void aVoterMayLeaveIfTheOthersAreAReliableQuorumOfThemselves() {
        ensemble(4, "");
        Membership three = Membership.parse(lines.replaceFirst("server.4=.*", ""));
        for (long slow : List.of(2L, 3L)) {
            server(slow).own = FindingKind.SERVER_DISK_SLOW.found("Waits.");
            Judge judge =
                    Judge.of(
                            Optional.of(Membership.parse(lines)),
                            servers.keySet().stream().map(this::status).toList());
            assertThat(judge.dangerOf(three).isPresent()).isEqualTo(slow == 3);
        }
        all(one -> one.own = FindingKind.SERVER_LATE.found("Late."));
        assertThat(
                        Judge.of(
                                        Optional.of(Membership.parse(lines)),
                                        servers.keySet().stream().map(this::status).toList())
                                .dangerOf(three))
                .isPresent();
    }
}
