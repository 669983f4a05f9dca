package zabra.admin.survey;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import zabra.admin.survey.MemberStatus.Mode;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.Zxid;

/**
 * The servers of an ensemble at one moment, and the rules for leader, lag and quorum.
 *
 * @param servers the servers that were asked, which need not all be members
 * @param leaderZxid the last transaction of the leader; -1 if that is unknown
 * @param unseen how many more servers follow without a vote, by the leader's count
 */
public record EnsembleStatus(
        Membership membership, List<MemberStatus> servers, long leaderZxid, long unseen) {
    public EnsembleStatus {
        servers = List.copyOf(servers);
    }

    public Optional<MemberStatus> leader() {
        return servers.stream().filter(MemberStatus::leads).findFirst();
    }

    public Optional<MemberStatus> server(long sid) {
        return servers.stream().filter(server -> server.sid() == sid).findFirst();
    }

    public boolean isMember(long sid) {
        return membership.members().containsKey(sid);
    }

    /** How many transactions a server lacks. Those of an older epoch cannot be counted. */
    public Optional<Long> behind(MemberStatus server) {
        return !server.serves() || server.zxid() < 0 || leaderZxid < 0
                ? Optional.empty()
                : Optional.of(behind(server.zxid(), leaderZxid));
    }

    /** The same for two zxids. A new epoch has no transaction until somebody writes. */
    public static long behind(long zxid, long leaderZxid) {
        return Zxid.epoch(zxid) < Zxid.epoch(leaderZxid)
                ? Zxid.counter(leaderZxid)
                : Math.max(0, leaderZxid - zxid);
    }

    /** A server's mode as text, with the error or the lag. */
    public String state(MemberStatus server) {
        String mode = server.mode().text();
        if (!server.connectError().isEmpty()) {
            return (server.hasAnswered() ? mode + ". It " : "") + server.absence();
        }
        long behind = behind(server).orElse(0L);
        return behind == 0 ? mode : mode + ", " + behind + " transactions behind";
    }

    /** Whether a server that follows has all that the leader had when it was asked. */
    public boolean hasCaughtUp(long sid) {
        return server(sid).filter(one -> one.serves() && behind(one).orElse(0L) == 0).isPresent();
    }

    private List<MemberStatus> acknowledging() {
        return servers.stream().filter(MemberStatus::acknowledges).toList();
    }

    /** If a server has not told its number, the servers can only be counted. */
    private boolean isQuorum(List<MemberStatus> some) {
        List<Long> sids = some.stream().map(MemberStatus::sid).toList();
        return sids.contains(-1L)
                ? sids.size() > membership.voters().size() / 2
                : membership.quorums().containsQuorum(new TreeSet<>(sids));
    }

    /** Whether there is a leader with a quorum, and so writes are possible. */
    public boolean hasQuorum() {
        return leader().isPresent() && isQuorum(acknowledging());
    }

    public boolean hasUnknownAddress() {
        return servers.stream().anyMatch(server -> server.mode() == Mode.UNKNOWN);
    }

    /** Whether no server answered us at its client address. */
    public boolean isSilent() {
        return servers.stream().allMatch(server -> server.mode() == Mode.SILENT);
    }

    /** Whether a server follows a leader that did not answer us. */
    public boolean hasUnseenLeader() {
        return leader().isEmpty() && servers.stream().anyMatch(MemberStatus::serves);
    }

    /** The voters that serve. */
    public Set<Long> servingVoters() {
        return acknowledging().stream()
                .map(MemberStatus::sid)
                .filter(membership::isVoter)
                .collect(Collectors.toSet());
    }

    /** The voters that do not serve. */
    public List<Long> missing() {
        Set<Long> serving = servingVoters();
        return membership.voters().stream().filter(sid -> !serving.contains(sid)).toList();
    }

    /**
     * Whether the servers that serve would be a quorum of other members, as the leader counts:
     * present observers do not count, even if they are to vote.
     *
     * @param newcomer a server that will follow by then; empty for none
     */
    public boolean canDecide(Membership next, Optional<Member> newcomer) {
        Set<Long> serving = new TreeSet<>(servingVoters());
        acknowledging().stream()
                .map(MemberStatus::sid)
                .filter(sid -> !isMember(sid))
                .forEach(serving::add);
        newcomer.filter(one -> !isMember(one.sid())).ifPresent(one -> serving.add(one.sid()));
        return next.quorums().containsQuorum(serving);
    }
}
