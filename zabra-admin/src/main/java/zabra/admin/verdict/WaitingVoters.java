package zabra.admin.verdict;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.MemberStatus;
import zabra.consensus.quorum.Membership;

/**
 * The voters that have lost their data, and the voters for which they wait.
 *
 * @param members empty if no server tells them
 */
public record WaitingVoters(Optional<Membership> members, List<MemberStatus> servers) {

    public List<MemberStatus> waiting() {
        return servers.stream().filter(one -> !one.awaited().isEmpty()).toList();
    }

    /** The voters for which any server waits. */
    SortedSet<Long> awaited() {
        return servers.stream()
                .flatMap(one -> one.awaited().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether a server runs alone, or with other members than a voter that waits. */
    boolean hasOtherLines(MemberStatus server) {
        return server.mode() == MemberStatus.Mode.ELSEWHERE
                || waiting().stream()
                        .flatMap(one -> linesOf(one).stream())
                        .anyMatch(theirs ->
                                linesOf(server)
                                        .filter(own -> !own.hasSameMembers(theirs))
                                        .isPresent());
    }

    private static Optional<Membership> linesOf(MemberStatus server) {
        return server.facts().flatMap(ServerFacts::membership);
    }

    /** Says who waits for whom. Call it only if a server waits. */
    String sentences() {
        return Findings.capitalized(Findings.names(waiting()))
                + (waiting().size() == 1 ? " lacks data, and waits" : " lack data, and wait")
                + " for "
                + Findings.named("server", awaited(), "and")
                + ", which may have writes that the other voters lack.";
    }
}
