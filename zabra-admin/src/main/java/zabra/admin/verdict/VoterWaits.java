package zabra.admin.verdict;

import java.util.List;
import java.util.Optional;
import java.util.Set;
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
public record VoterWaits(Optional<Membership> members, List<MemberStatus> servers) {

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

    /** The awaited voters that do not answer. */
    List<Long> absent() {
        return awaited().stream().filter(sid -> !hasAnswered(sid)).toList();
    }

    private boolean hasAnswered(long sid) {
        return servers.stream().anyMatch(one -> one.sid() == sid && one.hasAnswered());
    }

    /** The voters that answer as members of this ensemble. */
    public List<MemberStatus> running() {
        return servers.stream()
                .filter(one -> one.hasAnswered() && one.mode() != MemberStatus.Mode.ELSEWHERE)
                .filter(one -> members.filter(all -> all.isVoter(one.sid())).isPresent())
                .toList();
    }

    /** Why the ensemble cannot go on without these voters; empty if it can. */
    public Optional<String> whyNotWithout(List<Long> sids) {
        for (long sid : sids) {
            if (members.filter(all -> all.isVoter(sid)).isEmpty()) {
                return Optional.of("Server " + sid + " is no voter of this ensemble.");
            }
            if (hasAnswered(sid)) {
                return Optional.of("Server " + sid + " runs. See zabra status.");
            }
        }
        Set<Long> running = running().stream().map(MemberStatus::sid).collect(Collectors.toSet());
        if (members.filter(all -> all.quorums().containsQuorum(running)).isEmpty()) {
            return Optional.of(
                    "The voters that run are no quorum. Start more voters, or see \"The quorum is"
                            + " lost for good\" in docs/recovery.md.");
        }
        return sids.stream()
                .filter(sid -> !awaited().contains(sid))
                .map(sid ->
                        "No server says that it waits for server " + sid + ". See zabra status.")
                .findFirst()
                .or(() ->
                        absent().stream()
                                .filter(sid -> !sids.contains(sid))
                                .map(sid ->
                                        "The voters also wait for server %d. Start it, or name it, too."
                                                .formatted(sid))
                                .findFirst())
                .or(() -> running().stream().flatMap(one -> whyUnable(one).stream()).findFirst());
    }

    private static Optional<String> whyUnable(MemberStatus voter) {
        if (voter.abstains().isEmpty() && !voter.awaited().isEmpty()) {
            return Optional.of(
                    "Server %d waits, and runs an older release, which cannot give up a voter. Update it first."
                            .formatted(voter.sid()));
        }
        return voter.abstains()
                .filter(own -> !own.canGiveUp())
                .map(own ->
                        "Server %d does not vote, because %s. See docs/recovery.md."
                                .formatted(voter.sid(), own.reason()));
    }

    /** The choice that remains if the awaited voters cannot come back. */
    String secondChoice() {
        List<Long> absent = absent();
        if (absent.isEmpty() || whyNotWithout(absent).isPresent()) {
            return "If that data is lost for good, see docs/recovery.md#a-server-waits-for-others";
        }
        return "If that is impossible, you can go on, and may lose writes: zabra ensemble give-up "
                + absent.stream().map(String::valueOf).collect(Collectors.joining(" "))
                + " zoo.cfg";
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
