package zabra.server.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import zabra.consensus.quorum.Membership;
import zabra.server.findings.Finding;
import zabra.server.findings.FindingKind;
import zabra.server.reports.ServerFacts;
import zabra.server.survey.EnsembleStatus;
import zabra.server.survey.MemberStatus;
import zabra.server.survey.MemberStatus.Mode;

/**
 * Says whether writes are possible, and which failures may follow. Only a server's own answer
 * counts: a leader goes on counting a frozen follower for seconds.
 *
 * @param members empty for a standalone server, and if no server tells them
 */
record QuorumFindings(Optional<Membership> members, List<MemberStatus> servers) {

    /** A shorter wait for a disk is only a warning. */
    private static final long STALL_MILLIS = 3_000;

    /** A server that is more transactions behind the leader is worth a warning. */
    private static final long LAG_MAX = 10_000;

    boolean isAlone() {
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

    /** How many more servers may fail; empty without a quorum. */
    Optional<Integer> failures() {
        return isAlone()
                ? Optional.of(0)
                : status().filter(EnsembleStatus::hasQuorum)
                        .map(all -> failures(new FailoverFindings(all)));
    }

    private static int failures(FailoverFindings failover) {
        return failover.risk().isPresent()
                ? 0
                : new Tolerance(failover.status().membership(), failover.writers()).failures();
    }

    boolean commits() {
        return hasQuorum() && stall().isEmpty();
    }

    /** Empty unless so many disks stand still that no write commits. */
    private Optional<Finding> stall() {
        List<MemberStatus> stalled =
                servers.stream()
                        .filter(server ->
                                server.facts()
                                                .flatMap(facts -> facts.evidence().logWaitMillis())
                                                .orElse(0L)
                                        >= STALL_MILLIS)
                        .toList();
        Set<Long> left =
                new TreeSet<>(status().map(EnsembleStatus::servingVoters).orElse(Set.of()));
        stalled.forEach(server -> left.remove(server.sid()));
        return stalled.isEmpty()
                        || !hasQuorum()
                        || members.filter(all -> all.quorums().containsQuorum(left)).isPresent()
                ? Optional.empty()
                : Optional.of(
                        FindingKind.ENSEMBLE_STALLED.found(
                                "Writes stand still, because the log waits for the disk on "
                                        + Findings.names(stalled)
                                        + "."));
    }

    private static Tolerance serving(EnsembleStatus status) {
        return new Tolerance(status.membership(), status.servingVoters());
    }

    private List<MemberStatus> in(Mode mode) {
        return servers.stream().filter(server -> server.mode() == mode).toList();
    }

    List<Finding> all() {
        List<Finding> found = new ArrayList<>(ofRoles());
        stall().ifPresent(found::add);
        for (MemberStatus server : servers) {
            if (!server.isReachable()) {
                found.add(Findings.absent(server).about(Findings.names(List.of(server))));
            }
        }
        if (hasQuorum()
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

    private List<Finding> ofRoles() {
        if (isAlone()) {
            return List.of(
                    FindingKind.SERVER_ALONE.found(
                            "The server runs alone. If it fails, no other takes over."));
        }
        List<Finding> found = new ArrayList<>();
        if (in(Mode.LEADING).size() > 1) {
            found.add(Findings.severalLeaders(in(Mode.LEADING)));
        }
        if (hasQuorum()) {
            found.addAll(tolerance(status().orElseThrow()));
        } else {
            found.add(withoutQuorum());
        }
        for (MemberStatus server : servers) {
            of(server).ifPresent(one -> found.add(one.about(Findings.names(List.of(server)))));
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
                            .map(behind -> Findings.lags("it lacks " + behind + " transactions"));
        };
    }

    private List<Finding> tolerance(EnsembleStatus status) {
        Tolerance now = serving(status);
        Tolerance whole = Tolerance.of(status.membership());
        List<Finding> found = new ArrayList<>(whole.singleServer().stream().toList());
        FailoverFindings failover = new FailoverFindings(status);
        int failures = failures(failover);
        if (failures > 0) {
            String count = failures + (failures == 1 ? " more server" : " more servers");
            found.add(FindingKind.ENSEMBLE_TOLERANCE.fine(count + " may fail."));
        } else if (!now.needed().equals(whole.needed())) {
            String risk = Tolerance.either("server", now.needed());
            found.add(
                    in(Mode.UNKNOWN).isEmpty()
                            ? FindingKind.ENSEMBLE_AT_RISK.found(
                                    "All writes stop if " + risk + " fails.",
                                    "Bring back "
                                            + Findings.named("server", status.missing(), "and")
                                            + " before you stop any other.")
                            : quorumUnknown("another server may fail"));
        }
        now.zones(MemberStatus.zones(servers)).map(this::withZoneRemedy).ifPresent(found::add);
        Optional<Finding> doubt =
                failover.risk()
                        .or(() ->
                                failover.unknown(ServerFacts.EVIDENCE_MILLIS_MAX)
                                        .filter(_ -> failures > 0));
        if (doubt.isPresent()) {
            found.removeIf(one -> one.severity() == Finding.Severity.OK);
            found.add(doubt.get());
        }
        found.addAll(failover.brokenLinks());
        return found;
    }

    /** A server that hides its facts may well have a zone. */
    private Finding withZoneRemedy(Finding found) {
        boolean unset =
                servers.stream()
                        .flatMap(server -> server.facts().stream())
                        .anyMatch(facts -> facts.complete() && facts.zone().isEmpty());
        return unset || found.severity() != Finding.Severity.UNKNOWN
                ? found
                : found.saying(found.text(), "First see the finding server-details-unknown.");
    }

    private Finding quorumUnknown(String question) {
        return FindingKind.ENSEMBLE_QUORUM_UNKNOWN.found(
                "It is unknown whether " + question + ".",
                "Ask " + Findings.names(in(Mode.UNKNOWN)) + ", too.");
    }

    private Finding withoutQuorum() {
        if (in(Mode.SILENT).size() == servers.size()) {
            return FindingKind.ENSEMBLE_DOWN.found("No server answers.");
        }
        if (servers.stream().anyMatch(MemberStatus::serves)) {
            if (members.isEmpty()) {
                return Findings.membersUnknown();
            }
            if (!in(Mode.UNKNOWN).isEmpty() && mayBeQuorum(Mode.UNKNOWN)) {
                return quorumUnknown("there is a quorum");
            }
        } else if (members.isEmpty() && !in(Mode.ELSEWHERE).isEmpty()) {
            return Findings.membersUnknown();
        }
        List<MemberStatus> silent = in(Mode.SILENT);
        String cause =
                silent.isEmpty()
                        ? ""
                        : Findings.capitalized(Findings.names(silent))
                                + (silent.size() == 1 ? " does" : " do")
                                + " not answer. ";
        boolean tooFew = !silent.isEmpty() && !mayBeQuorum(Mode.SEARCHING);
        return FindingKind.ENSEMBLE_NO_QUORUM.found(
                (servers.stream().anyMatch(MemberStatus::serves)
                                ? "Writes have probably stopped. "
                                : "Nobody can write. ")
                        + cause
                        + (tooFew ? "The others are too few." : ownReason()),
                tooFew
                        ? "Bring back the missing servers. If they are lost for good, see"
                                + " docs/recovery.md#the-quorum-is-lost-for-good"
                        : "Mend the cause that the servers name below. If they name none, read"
                                + " their logs.");
    }

    /** Whether the servers that acknowledge, with those in another mode, could be a quorum. */
    private boolean mayBeQuorum(Mode more) {
        Set<Long> sids = new TreeSet<>();
        servers.stream()
                .filter(server -> server.acknowledges() || server.mode() == more)
                .forEach(server -> sids.add(server.sid()));
        return members.map(known -> known.quorums().containsQuorum(sids)).orElse(true);
    }

    /**
     * A server's own reason for having no quorum. The command may reach servers that cannot reach
     * each other.
     */
    private String ownReason() {
        return MemberStatus.whyIdle(servers).orElse("No leader with a quorum answers.");
    }
}
