package zabra.server.selfcheck.forecast;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.findings.Finding;
import zabra.admin.findings.FindingKind;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.peer.ensemble.Claim;
import zabra.protocol.Printable;
import zabra.server.selfcheck.forecast.LineDifference.View;

/**
 * Finds where other servers contradict this server about who is who.
 *
 * @param learns whether this server takes later members from the others
 * @param names looks a host up; empty if that fails
 */
record Contradictions(View own, boolean learns, Function<String, List<InetAddress>> names) {
    /** Anybody who reaches the election port can make a claim. */
    private static final int FINDINGS_MAX = 8;

    private static final int SERVERS_MAX = 8;
    private static final int TEXT_LENGTH_MAX = 1_000;

    private static final String ONE_NUMBER =
            " Two machines with one number push each other out of the ensemble, and acknowledged"
                    + " writes can be lost.";

    /** The dangerous findings come first. A harmless difference has the severity ok. */
    List<Finding> in(List<Claim> claims) {
        List<Finding> found = new ArrayList<>();
        Map<LineDifference, List<String>> differing = new LinkedHashMap<>();
        Set<Long> tunneled = tunneled(claims);
        for (Claim claim : claims) {
            switch (claim) {
                case Claim.OwnNumber same -> found.add(ownNumber(same));
                case Claim.TwoHosts two -> found.add(twoHosts(two));
                case Claim.Members vote ->
                        comparable(vote)
                                .ifPresent(other ->
                                        LineDifference.of(own, other, tunneled, names)
                                                .map(how ->
                                                        differing.computeIfAbsent(
                                                                how, _ -> new ArrayList<>()))
                                                .ifPresent(all -> all.add(name(other, vote))));
            }
        }
        differing.forEach((how, servers) -> found.add(finding(how, servers)));
        found.sort((one, other) -> other.severity().compareTo(one.severity()));
        return found.stream().limit(FINDINGS_MAX).toList();
    }

    private Set<Long> tunneled(List<Claim> claims) {
        return claims.stream()
                .flatMap(claim ->
                        claim instanceof Claim.Members vote
                                ? comparable(vote).stream()
                                : Stream.empty())
                .filter(other -> LineDifference.isTunneled(own, other))
                .map(View::sid)
                .collect(Collectors.toSet());
    }

    /** With reconfiguration, a vote of another version is merely out of date. */
    private Optional<View> comparable(Claim.Members vote) {
        try {
            return Optional.of(Membership.parse(vote.text()))
                    .filter(theirs -> !learns || theirs.version() == own.lines().version())
                    .map(theirs -> new View(vote.sid(), theirs));
        } catch (InvalidMembershipException e) {
            return Optional.empty();
        }
    }

    /** The host is that of the connection, because the line of a copied machine names another. */
    private static String name(View other, Claim.Members vote) {
        String port =
                other.line(other.sid())
                        .map(line -> ", port " + LineDifference.address(line).port())
                        .orElse("");
        return "server " + other.sid() + " (" + vote.host() + port + ")";
    }

    private Finding finding(LineDifference how, List<String> servers) {
        String text =
                "The lines of "
                        + String.join(" and ", servers.stream().limit(SERVERS_MAX).toList())
                        + " differ from those of this server "
                        + own.sid()
                        + ": "
                        + how.text();
        String shown = text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX));
        Finding found =
                FindingKind.ENSEMBLE_CONTRADICTION.found(Printable.line(shown), how.advice());
        return how.dangerous() ? found : found.as(Finding.Severity.OK);
    }

    private Finding ownNumber(Claim.OwnNumber claim) {
        return FindingKind.ENSEMBLE_CONTRADICTION.found(
                "Connections from %s have this server's own number %d.%s"
                        .formatted(String.join(" and ", claim.hosts()), own.sid(), ONE_NUMBER),
                "Stop the machine with the wrong myid, and give it the number of its own line. If"
                        + " all have the right myid, the line of another server leads to this"
                        + " machine: correct that line, or its host in DNS.");
    }

    private static Finding twoHosts(Claim.TwoHosts claim) {
        return FindingKind.ENSEMBLE_CONTRADICTION.found(
                "The machines %s and %s both connect as server %d.%s"
                        .formatted(claim.host(), claim.otherHost(), claim.sid(), ONE_NUMBER),
                "Stop the machine that the line server.%d does not name. Before it starts again, give it a myid and server lines of its own."
                        .formatted(claim.sid()));
    }
}
