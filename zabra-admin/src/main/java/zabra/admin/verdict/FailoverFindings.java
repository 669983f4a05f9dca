package zabra.admin.verdict;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.ServerFacts;
import zabra.admin.reports.ServerFacts.Link;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.Evidence;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.consensus.quorum.Member;

/**
 * Says whether the other servers could hold an election and commit after a loss. Any of them may be
 * elected, so each must reach both ports of each voter, and must be able to write.
 */
final class FailoverFindings {
    private final EnsembleStatus status;
    private final Set<String> accepted;
    private final Set<Long> voters;

    /** The results for the members that still serve. */
    private final List<Link> links;

    /** The voters that serve, and on which the others can rely. */
    private final Tolerance reliable;

    /**
     * @param accepted the ids of the faults to disregard
     */
    FailoverFindings(EnsembleStatus status, Set<String> accepted) {
        this.status = status;
        this.accepted = accepted;
        voters = status.servingVoters();
        Set<Long> serving =
                status.servers().stream()
                        .filter(MemberStatus::serves)
                        .map(MemberStatus::sid)
                        .filter(status::isMember)
                        .collect(Collectors.toSet());
        links =
                status
                        .leader()
                        .flatMap(MemberStatus::facts)
                        .map(facts -> facts.evidence().links())
                        .orElse(List.of())
                        .stream()
                        .filter(link ->
                                serving.contains(link.from()) && serving.contains(link.to()))
                        .toList();
        Set<Long> sids = new TreeSet<>(voters);
        status.servers().stream().filter(this::isDiscounted).forEach(one -> sids.remove(one.sid()));
        reliable = new Tolerance(status.membership(), sids);
    }

    /** One server usually causes all its broken links, so they share a finding. */
    List<Finding> brokenLinks() {
        List<Link> broken = new ArrayList<>(links.stream().filter(Link::fails).toList());
        List<Finding> found = new ArrayList<>();
        while (!broken.isEmpty()) {
            List<Link> most =
                    status.membership().members().keySet().stream()
                            .map(sid ->
                                    broken.stream()
                                            .filter(link -> link.from() == sid || link.to() == sid)
                                            .toList())
                            .max(Comparator.comparingInt(List::size))
                            .orElseThrow();
            found.add(FindingKind.ENSEMBLE_LINK.found(describe(most)));
            broken.removeAll(most);
        }
        return found;
    }

    /** One sentence for each port and problem. */
    private String describe(List<Link> broken) {
        Map<String, List<Long>> callers = new TreeMap<>();
        broken.forEach(link ->
                callers.computeIfAbsent(port(link) + ": " + link.problem(), _ -> new ArrayList<>())
                        .add(link.from()));
        return callers.entrySet().stream()
                .map(each ->
                        Findings.capitalized(Findings.named("server", each.getValue(), "and"))
                                + " cannot open a new connection to "
                                + each.getKey()
                                + ".")
                .collect(Collectors.joining(" "));
    }

    private String port(Link link) {
        Member.Endpoint at =
                Objects.requireNonNull(status.membership().members().get(link.to()))
                        .endpoints()
                        .getFirst();
        return "the "
                + (link.election() ? "election" : "quorum")
                + " port of server "
                + link.to()
                + " ("
                + (link.election() ? at.electionAddress() : at.quorumAddress())
                + ")";
    }

    /** How many more voters may fail, whichever they are. */
    int failures() {
        return dangers().isEmpty() ? reliable.failures() : 0;
    }

    private boolean isDiscounted(MemberStatus server) {
        if (!server.isReachable() && server.facts().isEmpty()) {
            // Only the leader has heard of it.
            return true;
        }
        return Stream.concat(
                        server.facts().stream()
                                .flatMap(facts -> facts.findings().stream())
                                .map(ServerFacts.OwnFinding::finding),
                        server.isReachable() ? Stream.of() : Stream.of(Findings.absent(server)))
                .anyMatch(found -> found.stop().discounts() && !accepted.contains(found.id()));
    }

    /** The dangers of the loss of each server that serves, and of each zone. */
    List<Finding> dangers() {
        Map<String, Set<Long>> zones = new TreeMap<>();
        MemberStatus.zones(status.servers())
                .forEach((sid, zone) -> zones.computeIfAbsent(zone, _ -> new TreeSet<>()).add(sid));
        zones.values().removeIf(sids -> sids.size() == 1 || !isRisky(sids));
        return dangers(voters, Set.of(), zones.keySet());
    }

    /** The dangers of the loss of each of these servers that serves, after others have left. */
    List<Finding> dangers(Collection<Long> sids, Set<Long> leaving) {
        return dangers(sids, leaving, Set.of());
    }

    private List<Finding> dangers(Collection<Long> sids, Set<Long> leaving, Set<String> zones) {
        Tolerance whole = Tolerance.of(status.membership());
        Set<Long> possible = new TreeSet<>(whole.voters());
        possible.removeAll(missing());
        Tolerance atBest = new Tolerance(status.membership(), possible);
        List<Long> needed = new ArrayList<>();
        List<Long> risky = new ArrayList<>();
        for (long sid : new TreeSet<>(sids)) {
            Set<Long> lost = new TreeSet<>(leaving);
            lost.add(sid);
            // If even all other voters are too few, no fault is to blame.
            if (voters.contains(sid) && whole.survives(Set.of(sid))) {
                if (!atBest.survives(lost)) {
                    needed.add(sid);
                } else if (isRisky(lost)) {
                    risky.add(sid);
                }
            }
        }
        List<Finding> found = new ArrayList<>();
        if (!needed.isEmpty()) {
            found.add(atRisk(needed, leaving));
        }
        if (!risky.isEmpty() || !zones.isEmpty()) {
            found.add(risk(risky, zones));
        }
        return found;
    }

    /** The voters that do not serve. A voter that was not seen may well serve. */
    private List<Long> missing() {
        return status.missing().stream()
                .filter(sid ->
                        status.server(sid).filter(one -> one.mode() == Mode.UNKNOWN).isEmpty())
                .toList();
    }

    private Finding atRisk(List<Long> needed, Set<Long> leaving) {
        Set<Long> away = new TreeSet<>(missing());
        away.addAll(leaving);
        return FindingKind.ENSEMBLE_AT_RISK
                .found(
                        "All writes stop if " + Tolerance.either("server", needed) + " fails.",
                        "Bring back "
                                + Findings.named("server", away, "and")
                                + " before you stop any other.")
                .of(needed);
    }

    private Finding risk(List<Long> servers, Set<String> zones) {
        List<String> losses = new ArrayList<>();
        if (!servers.isEmpty()) {
            losses.add(Tolerance.either("server", servers));
        }
        if (!zones.isEmpty()) {
            losses.add(Tolerance.either("zone", zones));
        }
        boolean unreached =
                status.servers().stream()
                        .anyMatch(one -> one.serves() && !one.isReachable() && isDiscounted(one));
        return FindingKind.ENSEMBLE_FAILOVER
                .found(
                        "If "
                                + String.join(", or ", losses)
                                + " fails, the others may be unable to elect a leader"
                                + (unreached
                                        ? ", to commit or to take the clients."
                                        : " or to commit."))
                .of(servers);
    }

    /** Whether the numbers would allow this loss, but the evidence does not. */
    private boolean isRisky(Set<Long> lost) {
        Set<Long> left = new TreeSet<>(voters);
        left.removeAll(lost);
        boolean cut =
                !accepted.contains(FindingKind.ENSEMBLE_LINK.id())
                        && links.stream()
                                .anyMatch(link ->
                                        link.fails()
                                                && left.contains(link.from())
                                                && left.contains(link.to()));
        return status.membership().quorums().containsQuorum(left)
                && (cut || !reliable.survives(lost));
    }

    /** Empty if these voters can elect a leader and commit, as far as the evidence shows. */
    Optional<Finding> presentDanger() {
        return Optional.of(
                        FindingKind.ENSEMBLE_FAILOVER.found(
                                "The voters that remain may be unable to elect a leader or to"
                                        + " commit.",
                                "See zabra status."))
                .filter(_ -> isRisky(Set.of()));
    }

    /** The voters that serve, and have this kind of evidence. */
    Set<Long> voters(Evidence kind) {
        return status.servers().stream()
                .filter(one -> one.evidence() == kind)
                .map(MemberStatus::sid)
                .filter(voters::contains)
                .collect(Collectors.toSet());
    }

    /**
     * Empty if each link between the voters that have told their facts has a result of this age at
     * most. Only the leader has these results. Other findings name the voters without facts.
     */
    Optional<Finding> unknown(long ageMillisMax) {
        Set<Long> told = voters(Evidence.TOLD);
        long results =
                links.stream()
                        .filter(link ->
                                told.contains(link.from())
                                        && told.contains(link.to())
                                        && link.ageMillis() <= ageMillisMax)
                        .count();
        return status.leader().filter(one -> told.contains(one.sid())).isEmpty()
                        || results == 2L * told.size() * (told.size() - 1)
                ? Optional.empty()
                : Optional.of(
                        FindingKind.ENSEMBLE_FAILOVER_UNKNOWN.found(
                                "It is unknown whether the others could elect a leader after a"
                                    + " failure: not all new connections have been answered yet."));
    }
}
