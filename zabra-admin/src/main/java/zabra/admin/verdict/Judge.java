package zabra.admin.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;
import zabra.consensus.quorum.Membership;

/**
 * Makes the findings from the answers of the members, and says whether a server may stop. The
 * status, the check, {@code zabra ensemble}, the console and the wait before a stop all ask this
 * class. Immutable.
 */
public final class Judge {

    private final QuorumFindings quorum;
    private final List<Finding> findings;

    private Judge(QuorumFindings quorum, List<Finding> findings) {
        this.quorum = quorum;
        this.findings = List.copyOf(findings);
    }

    /**
     * @param members empty for a standalone server, and if they are unknown
     * @param answers one for each member, and for each other server that was asked
     */
    public static Judge of(Optional<Membership> members, List<MemberStatus> answers) {
        QuorumFindings quorum = QuorumFindings.of(members, answers);
        List<Finding> found = new ArrayList<>(quorum.all());
        found.addAll(new FactFindings(members, quorum.servers()).all());
        return new Judge(quorum, found);
    }

    public static Judge of(EnsembleStatus status) {
        return of(Optional.of(status.membership()), status.servers());
    }

    /**
     * Adds the findings of a caller that has looked closer. Each replaces the findings with its
     * rule about the same server.
     */
    public Judge with(List<Finding> closer) {
        List<Finding> all = new ArrayList<>(findings);
        for (Finding one : closer) {
            all.removeIf(
                    known -> known.stop() == one.stop() && known.servers().equals(one.servers()));
        }
        all.addAll(closer);
        return new Judge(quorum, all);
    }

    public List<Finding> findings() {
        return findings;
    }

    /** The answers. A silent server that the leader has just heard counts as its follower. */
    public List<MemberStatus> servers() {
        return quorum.servers();
    }

    QuorumFindings quorum() {
        return quorum;
    }

    /** Whether the answers show a leader with a quorum, or a standalone server. */
    public boolean hasQuorum() {
        return quorum.hasQuorum();
    }

    /** How many more servers may fail; empty without a quorum. */
    public Optional<Integer> failures() {
        return quorum.failures();
    }

    public StopVerdict mayStop(long sid) {
        return mayStop(sid, Set.of(), Set.of());
    }

    /**
     * @param leaving the other servers that will stop first
     * @param accepted the ids of the findings that the user has checked. Nobody can accept the loss
     *     of the quorum
     */
    public StopVerdict mayStop(long sid, Set<Long> leaving, Set<String> accepted) {
        return verdict(List.of(sid), leaving, accepted);
    }

    /** Whether each server may stop, one at a time, and whether all are ready for that. */
    public StopVerdict mayStopEach(Set<String> accepted) {
        List<Long> all = servers().stream().map(MemberStatus::sid).toList();
        Stream<Finding> open =
                findings.stream()
                        .filter(found ->
                                !accepted.contains(found.id()) && concerns(found, all, true));
        return new StopVerdict(
                Stream.concat(open, verdict(all, Set.of(), accepted).findings().stream())
                        .distinct()
                        .toList());
    }

    private StopVerdict verdict(List<Long> sids, Set<Long> leaving, Set<String> accepted) {
        List<Long> serving = sids.stream().filter(sid -> !quorum.isIdle(sid)).toList();
        List<Finding> against = new ArrayList<>();
        findings.stream()
                .filter(found -> concerns(found, sids, !serving.isEmpty()))
                .forEach(against::add);
        if (!serving.isEmpty() && quorum.status().isPresent()) {
            FailoverFindings failover = new FailoverFindings(quorum.status().get(), accepted);
            against.addAll(failover.dangers(serving, leaving));
            failover.unknown(ServerFacts.STOP_EVIDENCE_MILLIS_MAX)
                    .filter(_ -> hasQuorum())
                    .ifPresent(against::add);
        }
        return new StopVerdict(
                against.stream()
                        .filter(found ->
                                found.is(FindingKind.ENSEMBLE_AT_RISK)
                                        || !accepted.contains(found.id()))
                        .distinct()
                        .toList());
    }

    /** The stop of a server that serves nobody harms nobody, and is often the cure. */
    private static boolean concerns(Finding found, List<Long> sids, boolean serve) {
        boolean named = sids.stream().anyMatch(found.servers()::contains);
        return switch (found.stop()) {
            // FailoverFindings decides these for each stop.
            case NONE, DISCOUNTS, ENDANGERS -> false;
            case OUTAGE -> serve && named;
            case UNKNOWN, WAIT, BLOCKS -> serve;
            case FORBIDS, DISQUALIFIES -> serve || named;
        };
    }
}
