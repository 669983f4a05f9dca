package zabra.tools.connect;

import java.util.List;
import java.util.Optional;
import zabra.admin.survey.ClientAddresses;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.Roster;
import zabra.consensus.quorum.Membership;

/**
 * What a command has found out about the servers.
 *
 * @param members empty for a standalone server, and if no server tells them
 * @param servers as {@link Roster#match} lists them
 * @param probes what each client address has answered
 */
public record FoundMembers(
        Optional<Membership> members, List<MemberStatus> servers, List<ServerProbe> probes) {

    /** The id that a standalone server has in reports and in session ids. */
    public static final long STANDALONE_ID = 1;

    public boolean isStandalone() {
        return members.isEmpty()
                && servers.stream().anyMatch(one -> one.mode() == MemberStatus.Mode.ELSEWHERE);
    }

    /** Whether an answer was late, or the leader may have changed between two answers. */
    boolean isInDoubt() {
        return servers.stream().anyMatch(MemberStatus::isSlow)
                || servers.stream().filter(MemberStatus::leads).count() > 1;
    }

    /** False if there may be servers that nobody has named. */
    public boolean knowsServers() {
        return members.isPresent() || isStandalone();
    }

    public Optional<MemberStatus> server(long sid) {
        return servers.stream()
                .filter(one ->
                        isStandalone()
                                ? one.mode() == MemberStatus.Mode.ELSEWHERE
                                : one.sid() == sid)
                .findFirst();
    }

    /** Empty unless the server has answered at its client address. */
    public Optional<ServerProbe> probe(MemberStatus server) {
        return probes.stream()
                .filter(one ->
                        server.isReachable()
                                && ClientAddresses.text(one.target().address())
                                        .equals(server.address()))
                .findFirst();
    }
}
