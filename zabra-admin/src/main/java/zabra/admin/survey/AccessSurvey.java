package zabra.admin.survey;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import zabra.admin.operations.Operation;
import zabra.admin.operations.Operations;
import zabra.admin.reports.AccessReports;
import zabra.admin.reports.AccessReports.Member;
import zabra.admin.reports.Reports;
import zabra.json.JsonRecords;
import zabra.peer.access.Need;
import zabra.peer.access.Refusals;
import zabra.peer.access.RuleText;
import zabra.peer.access.UseRecord;
import zabra.protocol.Paths;
import zabra.protocol.Printable;

/** Merges the access reports of all members, for the command and the console. One thread. */
public final class AccessSurvey {

    /**
     * What one client does in one child of the root. The path is the deepest common ancestor of the
     * uses.
     */
    public record Summary(String client, String path, String permissions, long last) {}

    /** See {@link AccessReports.Gap}. */
    public record ServerGap(long server, @JsonRecords.Inline AccessReports.Gap gap) {}

    /**
     * Everything that {@code zabra access} shows.
     *
     * @param complete whether all servers have answered
     * @param revertsInMillis -1 without a trial
     * @param reverted when the last trial was reverted; 0 if it was not
     */
    public record Overview(
            boolean complete,
            List<String> problems,
            @JsonRecords.Inline AccessReports.Texts rules,
            long revertsInMillis,
            long reverted,
            List<ServerGap> gaps,
            List<Summary> uses,
            Refusals.Report refused,
            Refusals.Report wouldRefuse) {}

    private static final AccessReports.State NO_STATE =
            new AccessReports.State(-1, "", -1, 0, List.of(), List.of());

    private final ReportSource source;
    private final List<Member> members;

    /** Why each server's reports are missing. */
    private final Map<Long, String> missing = new TreeMap<>();

    /** The reports of the servers that have answered. Empty until they are needed. */
    private final Map<Long, AccessReports.Uses> uses = new TreeMap<>();

    private final Map<String, AccessReports.Children> listings = new HashMap<>();

    /** Asks all members for their states. */
    public AccessSurvey(ReportSource source) throws IOException {
        this.source = source;
        members = withFollowers(source.askAll(Operations.ACCESS_STATE.call()));
        members.stream()
                .filter(member -> !member.hasAnswered())
                .forEach(member -> missing.put(member.server(), member.silence()));
    }

    /** Adds the servers that follow without being members. */
    private static List<Member> withFollowers(List<Answer<AccessReports.State>> answers) {
        Map<Long, Member> all = new TreeMap<>();
        for (Answer<AccessReports.State> each : answers) {
            AccessReports.State state = each.report().orElse(NO_STATE);
            all.put(each.sid(), new Member(each.sid(), each.problem(), state));
            for (long sid : state.connected()) {
                all.putIfAbsent(
                        sid, new Member(sid, "it follows the leader, but is no member", NO_STATE));
            }
        }
        return List.copyOf(all.values());
    }

    /**
     * Of the members with the newest rules, one that has a leader or followers, and reports most.
     */
    private Member newest() {
        return members.stream()
                .filter(Member::hasAnswered)
                .max(
                        Comparator.comparingLong((Member each) -> each.state().zxid())
                                .thenComparing(each -> !each.state().connected().isEmpty())
                                .thenComparingInt(each -> each.state().connected().size()))
                .orElseThrow();
    }

    public AccessReports.Texts rules() throws IOException {
        return source.call(newest().server(), Operations.ACCESS_RULES.call());
    }

    public AccessReports.Children children(String path) throws IOException {
        AccessReports.Children children = listings.get(path);
        if (children == null) {
            children = source.call(newest().server(), Operations.ACCESS_CHILDREN.with(path));
            listings.put(path, children);
        }
        return children;
    }

    public List<Member> members() {
        return members;
    }

    /** Whether another server says that this one serves clients. */
    public boolean serves(long sid) {
        return members.stream().anyMatch(member -> member.state().connected().contains(sid));
    }

    /** Whether all reports so far have come from all servers. */
    public boolean isComplete() {
        return missing.isEmpty();
    }

    /** One line for each server that lacks a report, or that cannot use the stored rules. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        missing.forEach((sid, why) ->
                problems.add(
                        "server "
                                + sid
                                + " is not included: "
                                + why
                                + (serves(sid)
                                        ? ". It serves clients, so it may record nothing and ignore"
                                                + " the rules"
                                        : "")));
        members.stream()
                .map(member -> member.state().problem())
                .filter(problem -> !problem.isEmpty())
                .distinct()
                .forEach(problem -> problems.add("/zookeeper/access: " + problem));
        return problems.stream().map(Printable::line).toList();
    }

    public List<ServerGap> gaps() {
        return members.stream()
                .flatMap(member ->
                        member.state().gaps().stream()
                                .map(gap -> new ServerGap(member.server(), gap)))
                .toList();
    }

    private <R extends Record> Map<Long, R> askEach(Operation<Reports.None, R> operation) {
        Map<Long, R> reports = new TreeMap<>();
        for (Member member : members) {
            try {
                if (member.hasAnswered()) {
                    reports.put(member.server(), source.call(member.server(), operation.call()));
                }
            } catch (IOException e) {
                missing.put(member.server(), String.valueOf(e.getMessage()));
            }
        }
        return reports;
    }

    /** The records of all servers. A client appears once for each server that it has used. */
    public List<UseRecord.Client> clients() {
        return uses().values().stream().flatMap(each -> each.clients().stream()).toList();
    }

    /** The clients with a session now. */
    public List<UseRecord.Client> connected() {
        return uses().values().stream().flatMap(each -> each.connected().stream()).toList();
    }

    /** See {@link AccessReports.Uses}. */
    public List<String> operators() {
        return uses().values().stream()
                .flatMap(each -> each.operators().stream())
                .distinct()
                .toList();
    }

    private Map<Long, AccessReports.Uses> uses() {
        if (uses.isEmpty()) {
            uses.putAll(askEach(Operations.ACCESS_USES));
        }
        return uses;
    }

    /** What the rules have refused since the last trial began. */
    public Refusals.Report refused() {
        return refusals(Operations.ACCESS_REFUSED);
    }

    private Refusals.Report refusals(Operation<Reports.None, Refusals.Report> operation) {
        Map<List<String>, Refusals.Row> rows = new LinkedHashMap<>();
        long dropped = 0;
        for (Refusals.Report report : askEach(operation).values()) {
            dropped += report.dropped();
            for (Refusals.Row row : report.rows()) {
                rows.merge(
                        List.of(row.client(), row.action(), row.path()), row, Refusals.Row::plus);
            }
        }
        Comparator<Refusals.Row> order =
                Comparator.comparing(Refusals.Row::client)
                        .thenComparing(Refusals.Row::path)
                        .thenComparing(Refusals.Row::action);
        return new Refusals.Report(rows.values().stream().sorted(order).toList(), dropped);
    }

    public Overview overview() throws IOException {
        AccessReports.Texts rules = rules();
        List<Summary> uses = summarize(clients());
        Refusals.Report refused = refused();
        Refusals.Report wouldRefuse = refusals(Operations.ACCESS_WOULD_REFUSE);
        AccessReports.State newest =
                members.stream()
                        .map(Member::state)
                        .max(
                                Comparator.comparingLong(AccessReports.State::zxid)
                                        .thenComparingLong(AccessReports.State::reverted))
                        .orElseThrow();
        return new Overview(
                isComplete(),
                problems(),
                rules,
                newest.revertsInMillis(),
                newest.reverted(),
                gaps(),
                uses,
                refused,
                wouldRefuse);
    }

    private record Total(String path, int needs, long last) {
        Total plus(Total more) {
            return new Total(
                    shared(path, more.path), needs | more.needs, Math.max(last, more.last));
        }

        private static String shared(String one, String other) {
            return Paths.isIn(other, one) ? one : shared(Paths.parent(one), other);
        }
    }

    static List<Summary> summarize(List<UseRecord.Client> clients) {
        Map<String, Map<String, Total>> byClient = new TreeMap<>();
        for (UseRecord.Client client : clients) {
            Map<String, Total> byTop =
                    byClient.computeIfAbsent(
                            Printable.line(client.key().name()), _ -> new TreeMap<>());
            for (UseRecord.Use use : client.uses()) {
                Total total = new Total(use.path(), use.needs(), use.last());
                byTop.merge(use.path().split("/", 3)[1], total, Total::plus);
            }
        }
        List<Summary> rows = new ArrayList<>();
        byClient.forEach((client, byTop) -> {
            for (Total total : byTop.values()) {
                String permissions = RuleText.words(Need.permissions(total.needs));
                rows.add(new Summary(client, total.path, permissions, total.last));
            }
        });
        return rows;
    }
}
