package zabra.admin.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.reports.ServerFacts;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.Evidence;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.consensus.quorum.Membership;

/**
 * Says whether writes are possible, and which failures may follow.
 *
 * @param members empty for a standalone server, and if no server tells them
 */
record QuorumFindings(Optional<Membership> members, List<MemberStatus> servers) {

    /** A shorter wait for a disk is only a warning. */
    private static final long STALL_MILLIS = 3_000;

    /** A server that is more transactions behind the leader is worth a warning. */
    private static final long LAG_MAX = 10_000;

    /** Only the leader knows whether a server follows that takes no new connection. */
    static QuorumFindings of(Optional<Membership> members, List<MemberStatus> answers) {
        List<Long> heard =
                answers.stream()
                        .filter(MemberStatus::leads)
                        .flatMap(leader -> leader.facts().stream())
                        .flatMap(facts -> facts.evidence().followers().orElse(List.of()).stream())
                        .toList();
        return new QuorumFindings(
                members,
                answers.stream()
                        .map(one ->
                                one.mode() == Mode.SILENT && heard.contains(one.sid())
                                        ? one.heardAs(
                                                members.filter(all -> all.isVoter(one.sid()))
                                                                .isPresent()
                                                        ? Mode.FOLLOWING
                                                        : Mode.OBSERVING)
                                        : one)
                        .toList());
    }

    private boolean isAlone() {
        return members.isEmpty() && servers.size() == 1 && in(Mode.ELSEWHERE).size() == 1;
    }

    Optional<EnsembleStatus> status() {
        long leaderZxid =
                in(Mode.LEADING).stream().mapToLong(MemberStatus::zxid).findFirst().orElse(-1);
        return members.map(known -> new EnsembleStatus(known, servers, leaderZxid, 0));
    }

    /** Whether the answers show that writes are possible. */
    boolean hasQuorum() {
        return isAlone() || status().filter(EnsembleStatus::hasQuorum).isPresent();
    }

    /** How many more servers may fail; empty without a quorum, and if evidence is missing. */
    Optional<Integer> failures() {
        if (isAlone()) {
            return Optional.of(0);
        }
        boolean missing =
                servers.stream()
                        .anyMatch(one -> one.mode() != Mode.SILENT && one.evidence().isMissing());
        return status().filter(EnsembleStatus::hasQuorum)
                .map(QuorumFindings::failover)
                .filter(failover ->
                        failover.failures() == 0
                                || (!missing
                                        && failover.unknown(ServerFacts.EVIDENCE_MILLIS_MAX)
                                                .isEmpty()))
                .map(FailoverFindings::failures);
    }

    /**
     * Whether one more server may fail. A server that hides its facts counts by its role, because
     * scripts ask this with an ordinary login.
     */
    boolean survivesOneFailure() {
        boolean hidden =
                servers.stream().anyMatch(one -> one.evidence() == Evidence.HIDDEN)
                        && servers.stream()
                                .noneMatch(one ->
                                        one.mode() != Mode.SILENT
                                                && one.evidence() == Evidence.LATE);
        return failures()
                        .or(() ->
                                status().filter(all -> hidden && all.hasQuorum())
                                        .map(all -> failover(all).failures()))
                        .orElse(0)
                > 0;
    }

    /** A server that has told its facts through another member can elect and commit. */
    private static FailoverFindings failover(EnsembleStatus status) {
        return new FailoverFindings(status, Set.of(FindingKind.SERVER_DOWN.id()));
    }

    /** Whether the answers show that a server serves nobody, and that no quorum needs it. */
    boolean isIdle(long sid) {
        boolean allIdle =
                !in(Mode.SEARCHING).isEmpty() && servers.stream().noneMatch(MemberStatus::serves);
        // Only the leader knows whether a silent server follows.
        boolean leaderKnows =
                hasQuorum()
                        && in(Mode.LEADING).stream().noneMatch(one -> one.evidence().isMissing());
        List<MemberStatus> named = servers.stream().filter(one -> one.sid() == sid).toList();
        return !isAlone()
                && !named.isEmpty()
                && named.stream()
                        .allMatch(one ->
                                one.hasAnswered()
                                        ? !one.serves()
                                        : one.mode() == Mode.SILENT
                                                && (leaderKnows
                                                        || (allIdle && !mayServeUnseen(one))));
    }

    /** The hidden servers may be a quorum that neither we nor the answering servers reach. */
    private boolean mayServeUnseen(MemberStatus server) {
        Set<Long> hidden = new TreeSet<>();
        servers.stream().filter(QuorumFindings::isHidden).forEach(one -> hidden.add(one.sid()));
        return isHidden(server)
                && members.map(all -> all.quorums().containsQuorum(hidden)).orElse(true);
    }

    /** Whether a server has not answered, and nothing shows that it is stopped or frozen. */
    private static boolean isHidden(MemberStatus server) {
        return !server.hasAnswered()
                && server.obstacle() != MemberStatus.Obstacle.PORT_CLOSED
                && server.obstacle() != MemberStatus.Obstacle.SILENCE;
    }

    /** A write that the leader has just committed refutes that requests fail. */
    private boolean hasJustCommitted() {
        return (isAlone() ? servers : in(Mode.LEADING))
                .stream()
                        .flatMap(leader -> leader.facts().stream())
                        .flatMap(facts -> facts.state().writeAgeMillis().stream())
                        .anyMatch(age -> age < STALL_MILLIS);
    }

    boolean commits() {
        return hasQuorum() && stall().isEmpty();
    }

    /** Empty unless so many disks stand still that no write commits. */
    private Optional<Finding> stall() {
        List<MemberStatus> stalled = stalled();
        Set<Long> left =
                new TreeSet<>(status().map(EnsembleStatus::servingVoters).orElse(Set.of()));
        stalled.forEach(server -> left.remove(server.sid()));
        return stalled.isEmpty()
                        || !hasQuorum()
                        || hasJustCommitted()
                        || members.filter(all -> all.quorums().containsQuorum(left)).isPresent()
                ? Optional.empty()
                : Optional.of(
                        FindingKind.ENSEMBLE_STALLED.found(
                                "Writes stand still, because the log waits for the disk on "
                                        + Findings.names(stalled)
                                        + "."));
    }

    private List<MemberStatus> stalled() {
        return servers.stream()
                .filter(server ->
                        server.facts().flatMap(facts -> facts.evidence().logWaitMillis()).orElse(0L)
                                >= STALL_MILLIS)
                .toList();
    }

    private LostQuorum lostQuorum() {
        return new LostQuorum(members, servers, hasJustCommitted());
    }

    /** See {@link Judge#action}. */
    Optional<String> action() {
        if (hasQuorum()) {
            return stall().map(_ ->
                    "Look at the disk of dataLogDir on " + Findings.names(stalled()) + ".");
        }
        // If no server answers, only closed ports show that the fault is not on this machine.
        boolean areStopped =
                servers.stream()
                        .allMatch(one -> one.obstacle() == MemberStatus.Obstacle.PORT_CLOSED);
        return lostQuorum()
                .finding()
                .filter(found -> areStopped || found.is(FindingKind.ENSEMBLE_NO_QUORUM))
                .flatMap(_ -> lostQuorum().action());
    }

    private List<MemberStatus> in(Mode mode) {
        return servers.stream().filter(server -> server.mode() == mode).toList();
    }

    List<Finding> all() {
        List<Finding> found = new ArrayList<>(ofRoles());
        stall().ifPresent(found::add);
        for (MemberStatus server : servers) {
            if (!server.isReachable()) {
                found.add(Findings.about(List.of(server), absent(server)));
            }
        }
        if (hasQuorum()
                && !hasJustCommitted()
                && servers.stream()
                        .noneMatch(one ->
                                one.isReachable()
                                        || one.address().equals(MemberStatus.NO_ADDRESS))) {
            found.add(
                    FindingKind.ENSEMBLE_DOWN.found(
                            "No server answers at its client address.",
                            "Look at the network. If the servers need another certificate, use"
                                    + " --tls."));
        }
        return found;
    }

    /** A zoo.cfg or a command may still name a server that was removed. */
    private Finding absent(MemberStatus server) {
        Finding found = Findings.absent(server);
        boolean isRemoved =
                hasQuorum()
                        && server.sid() >= 0
                        && status().filter(all -> !all.isMember(server.sid())).isPresent();
        return isRemoved
                ? found.saying(
                        found.text(),
                        "It is no member of the ensemble. If you have removed it, also remove its"
                                + " line from zoo.cfg.")
                : found;
    }

    private List<Finding> ofRoles() {
        if (isAlone()) {
            return List.of(
                    FindingKind.SERVER_ALONE
                            .found("The server runs alone. If it fails, no other takes over.")
                            .of(List.of(servers.getFirst().sid())));
        }
        List<Finding> found = new ArrayList<>();
        if (in(Mode.LEADING).size() > 1) {
            found.add(Findings.severalLeaders(in(Mode.LEADING)));
        }
        if (hasQuorum()) {
            found.addAll(tolerance(status().orElseThrow()));
        } else {
            lostQuorum().finding().ifPresent(found::add);
        }
        for (MemberStatus server : servers) {
            of(server).ifPresent(one -> found.add(Findings.about(List.of(server), one)));
        }
        return found;
    }

    private Optional<Finding> of(MemberStatus server) {
        if (server.serves()
                && server.sid() >= 0
                && status().filter(all -> !all.isMember(server.sid())).isPresent()) {
            return Optional.of(Findings.noMember(server));
        }
        return switch (server.mode()) {
            case SILENT, UNKNOWN -> Optional.empty();
            case SEARCHING -> Optional.of(Findings.notServing(server));
            case ELSEWHERE -> Optional.of(Findings.outside(server.role()));

            case LEADING, FOLLOWING, OBSERVING ->
                    status().flatMap(all -> all.behind(server))
                            .filter(behind -> behind > LAG_MAX)
                            .filter(_ ->
                                    server.facts()
                                            .filter(told -> told.hasFound(FindingKind.SERVER_LAGS))
                                            .isEmpty())
                            .map(behind -> Findings.lags("it lacks " + behind + " transactions"));
        };
    }

    private List<Finding> tolerance(EnsembleStatus status) {
        List<Finding> found =
                new ArrayList<>(Tolerance.of(status.membership()).singleServer().stream().toList());
        FailoverFindings failover = failover(status);
        found.addAll(failover.dangers());
        int failures = failover.failures();
        failover.unknown(ServerFacts.EVIDENCE_MILLIS_MAX)
                .filter(_ -> failures > 0)
                .ifPresent(found::add);
        boolean proven =
                failures().orElse(0) > 0 && failover.voters(Evidence.CANNOT_TELL).isEmpty();
        if (proven) {
            String count = failures + (failures == 1 ? " more server" : " more servers");
            found.add(FindingKind.ENSEMBLE_TOLERANCE.fine(count + " may fail."));
        }
        new Tolerance(status.membership(), status.servingVoters())
                .zones(MemberStatus.zones(servers))
                .filter(zone ->
                        switch (zone.severity()) {
                            case OK -> proven;
                            case UNKNOWN -> lacksZone(status);
                            case WARNING, BLOCKER -> true;
                        })
                .ifPresent(found::add);
        found.addAll(failover.brokenLinks());
        found.addAll(new ConnectionFindings(status).all());
        return found;
    }

    /** A server that has not told its facts may well have a zone. */
    private boolean lacksZone(EnsembleStatus status) {
        return servers.stream()
                .filter(server -> status.servingVoters().contains(server.sid()))
                .flatMap(server -> server.facts().stream())
                .anyMatch(facts -> facts.complete() && facts.zone().isEmpty());
    }
}
