package zabra.server.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import zabra.consensus.quorum.Member;
import zabra.server.findings.Finding;
import zabra.server.findings.FindingKind;
import zabra.server.reports.ServerFacts;
import zabra.server.reports.ServerFacts.Link;
import zabra.server.survey.EnsembleStatus;
import zabra.server.survey.MemberStatus;

/**
 * Says whether the servers that serve could hold the next election, and commit. Any of them may be
 * elected, so each must reach both ports of each voter, and must be able to write.
 */
public record FailoverFindings(EnsembleStatus status) {

    /** The results for the members that still serve. */
    private List<Link> links() {
        return status
                .leader()
                .flatMap(MemberStatus::facts)
                .map(facts -> facts.evidence().links())
                .orElse(List.of())
                .stream()
                .filter(link ->
                        Stream.of(link.from(), link.to())
                                .allMatch(sid ->
                                        status.isMember(sid)
                                                && status.server(sid)
                                                        .filter(MemberStatus::serves)
                                                        .isPresent()))
                .toList();
    }

    /** One finding for each port and problem. */
    public List<Finding> brokenLinks() {
        Map<String, List<Long>> callers = new TreeMap<>();
        links().stream()
                .filter(Link::fails)
                .forEach(link ->
                        callers.computeIfAbsent(
                                        port(link) + ": " + link.problem(), _ -> new ArrayList<>())
                                .add(link.from()));
        return callers.entrySet().stream()
                .map(each ->
                        FindingKind.ENSEMBLE_LINK.found(
                                Findings.capitalized(
                                                Findings.named("server", each.getValue(), "and"))
                                        + " cannot open a new connection to "
                                        + each.getKey()
                                        + "."))
                .toList();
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

    /** The voters that serve, and whose disks work. */
    Set<Long> writers() {
        Set<Long> writers = new TreeSet<>(status.servingVoters());
        writers.removeIf(sid ->
                status.server(sid)
                        .flatMap(MemberStatus::facts)
                        .filter(facts ->
                                facts.hasFound(FindingKind.SERVER_DISK_SLOW)
                                        || facts.hasFound(FindingKind.SERVER_DISK_FAILS))
                        .isPresent());
        return writers;
    }

    /**
     * Names the servers and zones whose loss the numbers would allow, but the evidence does not.
     */
    public Optional<Finding> risk() {
        List<Long> servers =
                new TreeSet<>(status.servingVoters())
                        .stream().filter(sid -> isRisky(Set.of(sid))).toList();
        Map<String, Set<Long>> zones = new TreeMap<>();
        MemberStatus.zones(status.servers())
                .forEach((sid, zone) -> zones.computeIfAbsent(zone, _ -> new TreeSet<>()).add(sid));
        zones.values().removeIf(sids -> sids.size() == 1 || !isRisky(sids));
        List<String> losses = new ArrayList<>();
        if (!servers.isEmpty()) {
            losses.add(Tolerance.either("server", servers));
        }
        if (!zones.isEmpty()) {
            losses.add(Tolerance.either("zone", zones.keySet()));
        }
        return losses.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        FindingKind.ENSEMBLE_FAILOVER.found(
                                "If "
                                        + String.join(", or ", losses)
                                        + " fails, the others may be unable to elect a leader or to"
                                        + " commit.",
                                "Mend the connections and disks below before you stop any"
                                        + " server."));
    }

    private boolean isRisky(Set<Long> lost) {
        Set<Long> left = new TreeSet<>(status.servingVoters());
        left.removeAll(lost);
        Set<Long> writing = writers();
        writing.removeAll(lost);
        var quorums = status.membership().quorums();
        return quorums.containsQuorum(left)
                && (!quorums.containsQuorum(writing)
                        || links().stream()
                                .anyMatch(link ->
                                        link.fails()
                                                && left.contains(link.from())
                                                && left.contains(link.to())));
    }

    /** The voters that serve, and have not told that they take part in the probes. */
    public List<MemberStatus> outsiders() {
        return status.servers().stream()
                .filter(server ->
                        status.servingVoters().contains(server.sid())
                                && server.facts().filter(ServerFacts::predicts).isEmpty())
                .toList();
    }

    /** Empty if each link between the voters has a result of this age at most. */
    public Optional<Finding> unknown(long ageMillisMax) {
        Set<Long> voters = status.servingVoters();
        long results =
                links().stream()
                        .filter(link ->
                                voters.contains(link.from())
                                        && voters.contains(link.to())
                                        && link.ageMillis() <= ageMillisMax)
                        .count();
        String text = "It is unknown whether the others could elect a leader after a failure: ";
        if (!outsiders().isEmpty()) {
            return Optional.of(
                    FindingKind.ENSEMBLE_FAILOVER_UNKNOWN.found(
                            text + "there is no proof from " + Findings.names(outsiders()) + ".",
                            "Every voter must run Zabra 0.5.0 or later, and show you its"
                                    + " findings. If that is so, ask again."));
        }
        return results == 2L * voters.size() * (voters.size() - 1)
                ? Optional.empty()
                : Optional.of(
                        FindingKind.ENSEMBLE_FAILOVER_UNKNOWN.found(
                                text + "not all new connections have been answered yet."));
    }
}
