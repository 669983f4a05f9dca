package zabra.server.selfcheck.forecast;

import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.admin.findings.FindingKind;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.quorum.PeerAddress;

/**
 * How the {@code server.N} lines of another server differ from this server's lines.
 *
 * @param dangerous false for the change of one voter, which is the safe way to change members
 * @param text completes "The lines of server 2 differ from this server's: …"
 */
record LineDifference(boolean dangerous, String text, String advice) {
    private static final int NAMED_MAX = 12;

    private static final String TWO_LEADERS =
            " So two leaders can be elected, and acknowledged writes can be lost.";

    private static final String SAME_LINES =
            "Give all servers the same lines, and each machine the myid of its own line. Then"
                    + " restart the servers whose files you have changed, one at a time.";

    /** One server's view of the ensemble. */
    record View(long sid, Membership lines) {
        Optional<Member> line(long of) {
            return Optional.ofNullable(lines.members().get(of));
        }

        Member voter(long of) {
            return line(of).orElseThrow();
        }
    }

    /**
     * Observers need not be in all lists, and one machine may have several names. A sender that
     * votes in neither list elects no leader, so its lines do not matter.
     *
     * @param tunneled the servers behind tunnels: see {@link #isTunneled}
     * @param names looks a host up; empty if that fails
     */
    static Optional<LineDifference> of(
            View own, View other, Set<Long> tunneled, Function<String, List<InetAddress>> names) {
        if (!own.lines.isVoter(other.sid) && !other.lines.isVoter(other.sid)) {
            return Optional.empty();
        }
        if (tunneled.contains(other.sid)) {
            return renumbered(own, other, _ -> true).or(() -> ofVoters(own, other, List.of()));
        }
        List<Long> moved =
                moved(own, other, names).stream().filter(sid -> !tunneled.contains(sid)).toList();
        return renumbered(own, other, tunneled::contains).or(() -> ofVoters(own, other, moved));
    }

    /**
     * Whether a tunnel or a sidecar stands between two servers. They are connected, although
     * neither line leads to the port at which the other server listens. Such servers have their own
     * addresses for everybody, so only their numbers can be compared.
     */
    static boolean isTunneled(View own, View other) {
        return isIndirect(own, other) && isIndirect(other, own);
    }

    private static boolean isIndirect(View caller, View called) {
        if (caller.line(called.sid).isEmpty() || called.line(called.sid).isEmpty()) {
            return false;
        }
        return caller.voter(called.sid).endpoints().stream()
                .allMatch(dialed ->
                        called.voter(called.sid).endpoints().stream()
                                .allMatch(open ->
                                        misses(dialed.electionAddress(), open.electionAddress())));
    }

    /**
     * Whether the dialed address cannot be the open one. Another host name alone is not enough,
     * because a stale name may lead to another ensemble.
     */
    private static boolean misses(PeerAddress dialed, PeerAddress open) {
        return dialed.port() != open.port()
                || (dialed.isLoopback()
                        && !open.isWildcard()
                        && !loopbackHost(dialed).equals(loopbackHost(open)));
    }

    private static String loopbackHost(PeerAddress address) {
        return address.host().equalsIgnoreCase("localhost") ? "127.0.0.1" : address.host();
    }

    /**
     * @param tunneled the servers whose loopback addresses are not compared
     */
    private static Optional<LineDifference> renumbered(
            View own, View other, LongPredicate tunneled) {
        for (Member here : own.lines.members().values()) {
            for (Member there : other.lines.members().values()) {
                PeerAddress address = address(here);
                // Many servers call themselves 0.0.0.0 or localhost.
                boolean ownLines = here.sid() == own.sid && there.sid() == other.sid;
                if (here.sid() != there.sid()
                        && address.toString().equalsIgnoreCase(address(there).toString())
                        && !address.isWildcard()
                        && !(address.isLoopback() && tunneled.test(here.sid()))
                        && !(ownLines && address.isLoopback())
                        && !(hasLine(own, there) && hasLine(other, here))) {
                    String text =
                            "%s is server %d there, and server %d here. Two machines can vote with one number."
                                    .formatted(address, there.sid(), here.sid());
                    return Optional.of(new LineDifference(true, text + TWO_LEADERS, SAME_LINES));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean hasLine(View view, Member line) {
        return view.line(line.sid())
                .filter(known -> address(known).equals(address(line)))
                .isPresent();
    }

    /**
     * The voters of both lists that have other addresses there. Behind NAT, each server has another
     * address in its own line, so it means nothing if only these two lines differ.
     */
    private static List<Long> moved(
            View own, View other, Function<String, List<InetAddress>> names) {
        // A stranger's names must not reach DNS, so only its ports are compared.
        BiPredicate<String, String> sameHost =
                (here, there) ->
                        own.line(other.sid).isEmpty()
                                || !Collections.disjoint(names.apply(here), names.apply(there));
        List<Long> moved =
                own.lines.voters().stream()
                        .filter(other.lines::isVoter)
                        .filter(sid -> !isSameMachine(own.voter(sid), other.voter(sid), sameHost))
                        .toList();
        return moved.stream().allMatch(sid -> sid == own.sid || sid == other.sid)
                ? List.of()
                : moved;
    }

    private static boolean isSameMachine(
            Member here, Member there, BiPredicate<String, String> sameHost) {
        PeerAddress one = address(here);
        PeerAddress other = address(there);
        if (!Collections.disjoint(here.endpoints(), there.endpoints())) {
            return true;
        }
        return one.port() == other.port()
                && here.endpoints().getFirst().quorumPort()
                        == there.endpoints().getFirst().quorumPort()
                && (one.isWildcard()
                        || other.isWildcard()
                        || one.host().equalsIgnoreCase(other.host())
                        || sameHost.test(one.host(), other.host()));
    }

    private static Optional<LineDifference> ofVoters(View own, View other, List<Long> moved) {
        int changed = own.lines.differingVoters(other.lines.voters());
        Stream<String> addresses =
                moved.stream()
                        .limit(2)
                        .map(sid ->
                                "server %d is %s there, and %s here"
                                        .formatted(
                                                sid,
                                                other.voter(sid).endpoints().getFirst(),
                                                own.voter(sid).endpoints().getFirst()));
        String voters =
                "the voters are %s there, and %s here"
                        .formatted(numbers(other.lines.voters()), numbers(own.lines.voters()));
        String text =
                Stream.concat(changed == 0 ? Stream.empty() : Stream.of(voters), addresses)
                        .collect(Collectors.joining("; ", "", "."));
        if (changed + moved.size() > 1) {
            return Optional.of(
                    new LineDifference(
                            true,
                            text + " The lists differ by more than one voter." + TWO_LEADERS,
                            moved.isEmpty()
                                    ? FindingKind.ENSEMBLE_CONTRADICTION.advice()
                                    : "If a server belongs to another ensemble, stop it, and"
                                            + " correct its lines. Otherwise give all servers the"
                                            + " same addresses."));
        }
        if (hasOtherQuorums(own.lines, other.lines, changed)) {
            return Optional.of(
                    new LineDifference(
                            true, "the groups or weights differ." + TWO_LEADERS, SAME_LINES));
        }
        return changed + moved.size() == 0
                ? Optional.empty()
                : Optional.of(
                        new LineDifference(
                                false,
                                text + " That is safe during the change of one voter.",
                                "Finish that change on all servers before you begin the next."));
    }

    /** A voter that comes or goes also changes its group. */
    private static boolean hasOtherQuorums(Membership own, Membership other, int changedVoters) {
        if (changedVoters == 0) {
            return !own.quorums().equals(other.quorums());
        }
        return own.quorums().getClass() != other.quorums().getClass()
                || own.voters().stream()
                        .filter(other::isVoter)
                        .anyMatch(sid -> own.quorums().weight(sid) != other.quorums().weight(sid));
    }

    private static String numbers(Set<Long> voters) {
        return voters.stream()
                .limit(NAMED_MAX)
                .map(String::valueOf)
                .collect(Collectors.joining(",", "", voters.size() > NAMED_MAX ? ",..." : ""));
    }

    static PeerAddress address(Member line) {
        return line.endpoints().getFirst().electionAddress();
    }
}
