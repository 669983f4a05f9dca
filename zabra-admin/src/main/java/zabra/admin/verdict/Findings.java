package zabra.admin.verdict;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.admin.survey.MemberStatus;

/** The findings that {@code zabra check} and {@code zabra status} both make, and their wording. */
public final class Findings {

    /**
     * A server gives this advice after a change that only a check can try. A check replaces this
     * advice, so servers and commands of all releases must have the same text.
     */
    public static final String CHECK_THERE =
            "Run zabra check zoo.cfg on its machine, as the server's user. That check tries the"
                    + " next process. Without local access, add --accept=restart-unknown. If nobody"
                    + " meant the change, take it back.";

    /** The same after a failed check. */
    public static final String CHECK_AGAIN =
            "Run zabra check zoo.cfg on its machine, as the server's user, and correct what that"
                    + " check reports. This finding stays until the check passes.";

    private Findings() {}

    /** Whether a finding with this id says that servers run, and that nobody can write. */
    public static boolean isOutage(String id) {
        return id.equals(FindingKind.ENSEMBLE_NO_QUORUM.id())
                || id.equals(FindingKind.ENSEMBLE_STALLED.id());
    }

    /** Whether a finding is about a choice, so that a text leaves it out during an outage. */
    public static boolean canWait(String id, Finding.Severity severity) {
        return severity != Finding.Severity.BLOCKER
                && (FindingKind.isOfSetup(id)
                        || Stream.of(
                                        FindingKind.ENSEMBLE_FRAGILE,
                                        FindingKind.ENSEMBLE_ZONE,
                                        FindingKind.SYNC_OFF)
                                .anyMatch(kind -> kind.id().equals(id)));
    }

    /** For a server that is not {@link MemberStatus#isReachable}. */
    public static Finding absent(MemberStatus server) {
        if (server.isLate()) {
            return FindingKind.SERVER_LATE.found("It has not answered yet.");
        }
        String text = "It " + server.absence() + ".";
        if (server.obstacle() == MemberStatus.Obstacle.OWN_CERTIFICATE) {
            return FindingKind.SERVER_UNASKED.found(
                    text,
                    "Mend the certificate files on this machine, or run zabra status on another"
                            + " server.");
        }
        if (server.mode() == MemberStatus.Mode.UNKNOWN
                || (server.address().equals(MemberStatus.NO_ADDRESS)
                        && server.obstacle() != MemberStatus.Obstacle.PORT_CLOSED)) {
            return FindingKind.SERVER_UNASKED.found(text);
        }
        String check =
                switch (server.obstacle()) {
                    case SILENCE ->
                            "Look at its machine: the process may be frozen, or overloaded.";
                    case HANGS_UP, WRONG_CERTIFICATE, OWN_CERTIFICATE ->
                            "Check its certificate, its authorities and its limits on connections.";
                    case NONE, PORT_CLOSED, UNREACHABLE, LATE, NOT_ALLOWED, LOGIN_REFUSED ->
                            server.hasAnswered()
                                    ? "Check its client address and the firewall."
                                    : FindingKind.SERVER_DOWN.advice();
                };
        if (server.serves() && server.facts().isEmpty()) {
            return FindingKind.SERVER_DOWN.found(
                    "It follows the leader, but takes no new connection"
                            + (server.connectError().isEmpty() ? "" : ": " + server.connectError())
                            + ".",
                    check + " Do not restart it while the quorum needs it.");
        }
        return FindingKind.SERVER_DOWN.found(text, check);
    }

    /** What the judge says about one server from the facts of that server alone. */
    public static List<Finding> ofItself(MemberStatus server) {
        List<Finding> found = FactFindings.own(server);
        if (server.mode() == MemberStatus.Mode.SEARCHING) {
            found.add(notServing(server));
        }
        return found;
    }

    /** Gives a finding to the servers that have it. */
    static Finding about(List<MemberStatus> servers, Finding found) {
        return found.about(names(servers)).of(servers.stream().map(MemberStatus::sid).toList());
    }

    /** With the server's own reason, if it has told one. */
    public static Finding notServing(MemberStatus server) {
        return server.facts()
                .map(facts -> facts.state().whyIdle())
                .filter(why -> !why.isEmpty())
                .map(why ->
                        FindingKind.SERVER_NOT_SERVING.found(
                                "It answers, but serves nobody: "
                                        + why
                                        + (why.endsWith(".") ? "" : "."),
                                ""))
                .orElse(
                        server.role().equals("read-only")
                                ? notServing()
                                        .saying(
                                                outside(server.role()).text(),
                                                notServing().remedy())
                                : notServing());
    }

    public static Finding notServing() {
        return FindingKind.SERVER_NOT_SERVING.found(
                "It answers, but serves nobody: it has found no leader, or still reads its data.");
    }

    /** For a server that follows without a vote, such as an old member after a rescue. */
    static Finding noMember(MemberStatus server) {
        String line =
                server.facts()
                        .map(facts -> facts.evidence().ownLine())
                        .filter(own -> !own.isEmpty())
                        .orElse("HOST:2888:3888;2181");
        return FindingKind.SERVER_NO_MEMBER.found(
                "It follows the leader, but is no member, and does not vote.",
                "Stop it, or add it: zabra ensemble add '"
                        + server.sid()
                        + "="
                        + line.replaceAll("[^\\w.:;|\\[\\]%-]", "?")
                        + "' zoo.cfg");
    }

    static Finding outside(String mode) {
        return FindingKind.SERVER_OUTSIDE.found("It is not in a quorum: its mode is " + mode + ".");
    }

    /** {@code how} says how far the server is behind. */
    public static Finding lags(String how) {
        return FindingKind.SERVER_LAGS.found("It lags behind: " + how + ".");
    }

    public static Finding digestMismatches(long count) {
        return FindingKind.SERVER_DIGEST.found(
                "It has found "
                        + count
                        + " times that its state is not the leader's (digest mismatches).");
    }

    public static Finding membersUnknown() {
        return FindingKind.ENSEMBLE_MEMBERS_UNKNOWN.found(
                "No server tells its members, so the quorum is unknown.");
    }

    static Finding otherMembers(Collection<Long> theirs) {
        return FindingKind.ENSEMBLE_MEMBERS_DIFFER.found(
                "Its server lines are not the others': it has servers "
                        + theirs
                        + " with other addresses or roles.");
    }

    /** For a server whose next start would have other members than the server has now. */
    public static Finding otherMembersInFiles() {
        return FindingKind.ENSEMBLE_MEMBERS_DIFFER.found(
                "A restart would change its server lines, so it may stay out of the ensemble.",
                "To change the members, follow docs/members.md#without-reconfiguration. If nobody"
                        + " meant the change, take it back.");
    }

    public static Finding severalLeaders(List<MemberStatus> leaders) {
        return FindingKind.ENSEMBLE_LEADERS.found(
                "More than one server says that it leads: "
                        + names(leaders)
                        + ". They are of different ensembles, or the leader changes just now.");
    }

    public static Finding versionsDiffer(Collection<String> versions) {
        return FindingKind.ENSEMBLE_VERSIONS.found(
                "The servers are of different versions: " + String.join(", ", versions) + ".");
    }

    public static Finding restartFails(String why, String remedy) {
        return FindingKind.RESTART_FAILS.found(
                "A restart would fail: " + why + (why.endsWith(".") ? "" : "."), remedy);
    }

    public static Finding restartUnknown(String why, String remedy) {
        return FindingKind.RESTART_UNKNOWN.found(
                "It is unknown whether the server would restart: " + why + ".", remedy);
    }

    /** Such as {@code servers 1 and 3}. A server without a known id has its address instead. */
    static String names(List<MemberStatus> servers) {
        return named("server", servers.stream().map(MemberStatus::name).toList(), "and");
    }

    /** Such as {@code zone a}, or {@code zones a, b or c}. */
    public static String named(String noun, Collection<?> items, String conjunction) {
        List<String> all = items.stream().map(Object::toString).toList();
        if (all.size() == 1) {
            return noun + " " + all.getFirst();
        }
        return all.stream()
                        .limit(all.size() - 1L)
                        .collect(Collectors.joining(", ", noun + "s ", " " + conjunction + " "))
                + all.getLast();
    }

    static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
