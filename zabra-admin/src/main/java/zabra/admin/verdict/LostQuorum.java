package zabra.admin.verdict;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.consensus.quorum.Membership;

/**
 * Explains answers that show no quorum. Silence alone does not show that writes fail: the servers
 * may reach each other although we do not reach them.
 *
 * @param members empty if no server tells them
 * @param commits whether a leader has just committed a write
 */
record LostQuorum(Optional<Membership> members, List<MemberStatus> servers, boolean commits) {

    /** Empty if the findings about late servers say all that is known. */
    Optional<Finding> finding() {
        if (all(this::isSilent).size() == servers.size()) {
            return Optional.of(FindingKind.ENSEMBLE_DOWN.found("No server answers."));
        }
        if (members.isEmpty()
                && !all(one -> one.serves() || one.mode() == Mode.ELSEWHERE).isEmpty()) {
            return Optional.of(Findings.membersUnknown());
        }
        if (!commits && !mayHaveQuorum()) {
            return Optional.of(lost());
        }
        return all(this::isLate).isEmpty() ? Optional.of(unknown()) : Optional.empty();
    }

    private boolean mayHaveQuorum() {
        if (all(MemberStatus::hasAnswered).isEmpty()) {
            return members.isEmpty() || isQuorum(this::isUnseen);
        }
        if (all(MemberStatus::serves).isEmpty()) {
            return isQuorum(this::isLate);
        }
        // If the leader has heard a silent server, that server counts as a follower already.
        boolean leaderHasTold =
                all(MemberStatus::leads).stream()
                        .flatMap(leader -> leader.facts().stream())
                        .anyMatch(facts -> facts.evidence().followers().isPresent());
        return isQuorum(
                one -> one.acknowledges() || isUnseen(one) || (isSilent(one) && !leaderHasTold));
    }

    private Finding unknown() {
        String text = "It is unknown whether there is a quorum.";
        if (!all(this::isUnseen).isEmpty()) {
            return FindingKind.ENSEMBLE_QUORUM_UNKNOWN.found(
                    text, "Ask " + Findings.names(all(this::isUnseen)) + ", too.");
        }
        return FindingKind.ENSEMBLE_QUORUM_UNKNOWN.found(
                (text
                                + " "
                                + silence()
                                + (commits ? "But the leader has just committed a write." : ""))
                        .strip());
    }

    private Finding lost() {
        if (!all(MemberStatus::serves).isEmpty()) {
            return FindingKind.ENSEMBLE_NO_QUORUM.found(
                    "Writes have stopped. " + silence() + "Too few servers follow a leader.",
                    action().orElse("Look at the network between the servers."));
        }
        String text = "Nobody can write. " + silence();
        if (areTooFew()) {
            return FindingKind.ENSEMBLE_NO_QUORUM.found(
                    text + "The others are too few.",
                    action().orElse("Bring back the missing servers.")
                            + " If too many servers are lost for good, see"
                            + " docs/recovery.md#the-quorum-is-lost-for-good");
        }
        if (action().isPresent() && !waits().waiting().isEmpty()) {
            return FindingKind.ENSEMBLE_NO_QUORUM.found(
                    text + waits().sentences(), action().get() + " " + waits().secondChoice());
        }
        // The command may reach servers that cannot reach each other.
        return FindingKind.ENSEMBLE_NO_QUORUM.found(
                text + MemberStatus.whyIdle(servers).orElse("No leader with a quorum answers."),
                action().orElse(FindingKind.ENSEMBLE_NO_QUORUM.advice()));
    }

    private boolean areTooFew() {
        return !silence().isEmpty()
                && members.isPresent()
                && !isQuorum(one -> one.mode() == Mode.SEARCHING);
    }

    private VoterWaits waits() {
        return new VoterWaits(members, servers);
    }

    /** The sentence that says what ends the outage; empty if the answers do not show that. */
    Optional<String> action() {
        Map<String, List<MemberStatus>> byCure = new LinkedHashMap<>();
        for (MemberStatus server : needed()) {
            cure(server)
                    .ifPresent(cure ->
                            byCure.computeIfAbsent(cure, _ -> new ArrayList<>()).add(server));
        }
        return byCure.entrySet().stream()
                .map(each -> each.getKey().formatted(Findings.names(each.getValue())))
                .reduce((first, second) -> first + ", and " + second)
                .map(text -> Findings.capitalized(text) + ".");
    }

    /** A quorum that answers, and waits for nobody, has another problem than a silent voter. */
    private List<MemberStatus> needed() {
        Set<Long> awaited = waits().awaited();
        boolean hasOtherCause =
                all(MemberStatus::serves).isEmpty()
                        && !areTooFew()
                        && MemberStatus.whyIdle(servers).isPresent();
        return all(one ->
                awaited.contains(one.sid())
                        || (!hasOtherCause
                                && isSilent(one)
                                && members.map(known -> known.isVoter(one.sid())).orElse(true)));
    }

    /** An order with a place for the names of servers; empty if this server seems sound. */
    private Optional<String> cure(MemberStatus server) {
        if (server.hasAnswered()) {
            return Optional.of("restart %s with the server.N lines of the waiting voters")
                    .filter(_ -> waits().hasOtherLines(server));
        }
        return Optional.of(
                switch (server.obstacle()) {
                    case PORT_CLOSED -> "start %s";
                    case SILENCE -> "wake or restart %s, which may be frozen";
                    default -> "start or reconnect %s";
                });
    }

    /** A sentence and a space; empty if all servers answer. */
    private String silence() {
        List<MemberStatus> silent = all(this::isSilent);
        return silent.isEmpty()
                ? ""
                : Findings.capitalized(Findings.names(silent))
                        + (silent.size() == 1 ? " does" : " do")
                        + " not answer. ";
    }

    private boolean isSilent(MemberStatus server) {
        return server.mode() == Mode.SILENT;
    }

    private boolean isUnseen(MemberStatus server) {
        return server.mode() == Mode.UNKNOWN;
    }

    private boolean isLate(MemberStatus server) {
        return isUnseen(server) && server.isLate();
    }

    private List<MemberStatus> all(Predicate<MemberStatus> wanted) {
        return servers.stream().filter(wanted).toList();
    }

    private boolean isQuorum(Predicate<MemberStatus> counted) {
        Set<Long> sids = new TreeSet<>(all(counted).stream().map(MemberStatus::sid).toList());
        return members.filter(known -> known.quorums().containsQuorum(sids)).isPresent();
    }
}
