package zabra.admin.verdict;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;
import zabra.consensus.quorum.Membership;
import zabra.json.JsonRecords;
import zabra.protocol.Zxid;

/**
 * The answer of {@code zabra status} and of the console's overview. The components are the fields
 * of the JSON.
 *
 * @param severity that of the worst finding that is not accepted
 * @param quorum whether the answers show that writes are possible
 * @param mayFail how many more servers may fail; empty without a quorum, and if that is unknown
 * @param findings the worst first
 */
public record Assessment(
        String severity,
        String title,
        String summary,
        boolean quorum,
        Optional<Integer> mayFail,
        Optional<Long> lastWriteAgeMillis,
        Optional<Long> backupAgeMillis,
        Optional<Long> undoReachMillis,
        List<Line> findings,
        List<Server> servers) {

    /** A {@link Finding}. An accepted one keeps its severity. */
    public record Line(
            String severity,
            String id,
            String about,
            String text,
            String remedy,
            boolean accepted) {

        public boolean is(FindingKind kind) {
            return id.equals(kind.id());
        }
    }

    /**
     * @param id -1 if it is unknown
     * @param behind how many transactions of the leader it lacks
     * @param member whether the server lines list it; empty without known members
     */
    public record Server(
            long id,
            String address,
            String mode,
            String zone,
            String version,
            Optional<String> zxid,
            Optional<Long> behind,
            Optional<MemberStatus.Counters> counters,
            Optional<Boolean> member,
            @JsonRecords.Inline Stop stop) {}

    /**
     * The verdict of the {@link Judge} about one server.
     *
     * @param stopFindings the ids of the findings behind that verdict
     * @param excused the servers that cannot tell all facts behind a yes; empty if there are none
     */
    public record Stop(String mayStop, List<String> stopFindings, Optional<List<Long>> excused) {

        public boolean isYes() {
            return mayStop.equals(StopVerdict.Answer.YES.word());
        }
    }

    /**
     * @param members empty for a standalone server, and if they are unknown
     * @param answers one for each member, and for each other server that was asked
     * @param accepted ids of findings, beside those that the servers accept
     */
    public static Assessment of(
            Optional<Membership> members, List<MemberStatus> answers, Set<String> accepted) {
        return of(Judge.of(members, answers), accepted);
    }

    public static Assessment of(Judge judge, Set<String> accepted) {
        QuorumFindings quorum = judge.quorum();
        List<MemberStatus> servers = judge.servers();
        FactFindings facts = new FactFindings(quorum.members(), servers);
        Set<String> ids = new HashSet<>(accepted);
        ids.addAll(facts.accepted());
        if (ids.contains(FindingKind.SERVER_DETAILS_UNKNOWN.id())) {
            // A late answer also leaves the details unknown, so the same id accepts both.
            ids.add(FindingKind.SERVER_LATE.id());
        }
        List<Line> lines = lines(judge.findings(), ids);
        String leads =
                servers.stream()
                        .filter(server -> server.leads() && quorum.hasQuorum())
                        .map(server -> "Server " + server.name() + " leads. ")
                        .findFirst()
                        .orElse("");
        return new Assessment(
                worst(lines).word(),
                title(lines),
                judge.action().map(action -> action + " ").orElse("") + leads + facts.lastWrite(),
                quorum.commits(),
                quorum.failures(),
                facts.writeAgeMillis(),
                facts.newestBackup().map(ServerFacts.Backup::ageMillis),
                UndoReach.of(servers).map(UndoReach::millis),
                lines,
                servers.stream().map(server -> server(server, judge)).toList());
    }

    /** For a caller that sees only one server. It has only these findings. */
    public static Assessment of(List<Finding> found, Set<String> accepted) {
        List<Line> lines = lines(found, accepted);
        return new Assessment(
                worst(lines).word(),
                title(lines),
                "This shows only a part of one server's state.",
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                lines,
                List.of());
    }

    /** Nobody can accept that requests fail. */
    private static List<Line> lines(List<Finding> found, Set<String> accepted) {
        return found.stream()
                .map(one ->
                        new Line(
                                one.severity().word(),
                                one.id(),
                                one.about(),
                                one.text(),
                                one.remedy(),
                                accepted.contains(one.id())
                                        && one.severity() != Severity.BLOCKER
                                        && one.severity() != Severity.OK))
                .sorted(
                        Comparator.comparing(Assessment::weight)
                                .reversed()
                                .thenComparing(Line::accepted)
                                .thenComparingInt(Assessment::urgency))
                .toList();
    }

    private static int urgency(Line line) {
        return Severity.of(line.severity) == Severity.OK
                ? 0
                : FindingKind.of(line.id).map(FindingKind::ordinal).orElse(Integer.MAX_VALUE);
    }

    private static Severity weight(Line line) {
        return line.accepted ? Severity.OK : Severity.of(line.severity);
    }

    private static Severity worst(List<Line> lines) {
        return lines.isEmpty() ? Severity.OK : weight(lines.getFirst());
    }

    /** The worst line that has one of these kinds. */
    public Optional<Line> first(FindingKind... kinds) {
        return findings.stream().filter(line -> Stream.of(kinds).anyMatch(line::is)).findFirst();
    }

    private static String title(List<Line> lines) {
        Predicate<FindingKind> isOpen =
                kind -> lines.stream().anyMatch(line -> line.is(kind) && !line.accepted);
        if (isOpen.test(FindingKind.ENSEMBLE_DOWN)) {
            return "No answer";
        }
        if (isOpen.test(FindingKind.ENSEMBLE_NO_QUORUM)) {
            return "No quorum";
        }
        return switch (worst(lines)) {
            case BLOCKER -> "Critical";
            case WARNING ->
                    Stream.of(
                                            FindingKind.ENSEMBLE_AT_RISK,
                                            FindingKind.ENSEMBLE_FAILOVER,
                                            FindingKind.CAPACITY_CONNECTIONS,
                                            FindingKind.RESTART_FAILS)
                                    .anyMatch(isOpen)
                            ? "At risk"
                            : "Needs attention";
            case UNKNOWN -> "Partly unknown";
            case OK -> "Healthy";
        };
    }

    private static Server server(MemberStatus server, Judge judge) {
        Optional<EnsembleStatus> status = judge.quorum().status();
        StopVerdict stop = judge.mayStop(server.sid());
        return new Server(
                server.sid(),
                server.address(),
                server.role().isEmpty() ? server.as(server.mode()).role() : server.role(),
                server.facts().map(ServerFacts::zone).orElse(""),
                server.version(),
                Optional.of(server.zxid()).filter(zxid -> zxid >= 0).map(Zxid::toString),
                status.filter(_ -> server.serves()).flatMap(all -> all.behind(server)),
                Optional.of(server.counters()).filter(known -> known.millis() != -1),
                status.filter(_ -> server.sid() >= 0).map(all -> all.isMember(server.sid())),
                new Stop(
                        stop.answer().word(),
                        stop.findings().stream().map(Finding::id).distinct().toList(),
                        Optional.of(judge.excused())
                                .filter(some -> stop.isYes() && !some.isEmpty())));
    }
}
