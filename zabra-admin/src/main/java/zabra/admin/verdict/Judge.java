package zabra.admin.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.findings.StopRule;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.Evidence;
import zabra.admin.survey.MemberStatus;
import zabra.consensus.quorum.Membership;

/**
 * Makes the findings from the answers of the members, and says whether a server may stop. The
 * status, the check, {@code zabra ensemble}, the console, the alerts, the scaling and the wait
 * before a stop all ask this class. Immutable.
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
        if (found.stream().anyMatch(one -> one.is(FindingKind.CAPACITY_CONNECTIONS))) {
            // Each server has looked only at its own limits.
            found.removeIf(one -> one.is(FindingKind.CAPACITY));
        }
        return new Judge(quorum, found);
    }

    public static Judge of(EnsembleStatus status) {
        return of(Optional.of(status.membership()), status.servers());
    }

    public List<Finding> findings() {
        return findings;
    }

    /**
     * The sentence that says what ends the outage, such as "Start server 3." Empty without an
     * outage, and if the answers do not show its cause.
     */
    public Optional<String> action() {
        return quorum.action();
    }

    /** The answers. A silent server that the leader has just heard counts as its follower. */
    public List<MemberStatus> servers() {
        return quorum.servers();
    }

    /** See {@link QuorumFindings#survivesOneFailure}. It is no answer about a stop. */
    public boolean survivesOneFailure() {
        return quorum.survivesOneFailure();
    }

    QuorumFindings quorum() {
        return quorum;
    }

    /** The servers that cannot tell their facts. */
    public List<Long> excused() {
        return servers().stream()
                .filter(one -> one.evidence() == Evidence.CANNOT_TELL)
                .map(MemberStatus::sid)
                .toList();
    }

    /**
     * Why the voters of these members may be unable to go on, if they replace the present voters.
     */
    public Optional<Finding> dangerOf(Membership next) {
        return new FailoverFindings(new EnsembleStatus(next, servers(), -1, 0), Set.of())
                .presentDanger()
                .or(() ->
                        findings.stream()
                                .filter(found ->
                                        found.stop() == StopRule.UNKNOWN
                                                && !isExcused(found)
                                                && found.servers().stream().anyMatch(next::isVoter))
                                .findFirst()
                                .map(found ->
                                        found.saying(
                                                "It is unknown whether the voters that remain could"
                                                        + " go on.",
                                                "See zabra status.")));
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
                    .filter(_ -> quorum.hasQuorum())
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
    private boolean concerns(Finding found, List<Long> sids, boolean serve) {
        boolean named = sids.stream().anyMatch(found.servers()::contains);
        return !isExcused(found)
                && switch (found.stop()) {
                    // FailoverFindings decides these for each stop.
                    case NONE, DISCOUNTS, ENDANGERS -> false;
                    case OUTAGE, DOUBTS, OVERLOADS -> serve && named;
                    case WAIT, BLOCKS -> serve;
                    case UNKNOWN, FORBIDS, DISQUALIFIES -> serve || named;
                };
    }

    /** ZooKeeper proves nothing, which must not prevent its replacement. */
    private boolean isExcused(Finding found) {
        return (found.is(FindingKind.SERVER_DETAILS_UNKNOWN)
                        || found.is(FindingKind.RESTART_UNKNOWN))
                && servers().stream()
                        .filter(one -> found.servers().contains(one.sid()))
                        .allMatch(one -> one.evidence() == Evidence.CANNOT_TELL);
    }
}
