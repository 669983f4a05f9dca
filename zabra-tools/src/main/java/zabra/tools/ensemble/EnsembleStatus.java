package zabra.tools.ensemble;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.server.reports.Survey;

/**
 * The status of all servers of an ensemble at one moment.
 *
 * @param membership who belongs to it
 * @param servers all members, and other servers that were asked and follow; by their numbers
 * @param unseen how many more servers follow without a vote, by the leader's count
 */
public record EnsembleStatus(
        Membership membership, SortedMap<Long, MemberStatus> servers, long unseen) {
    public EnsembleStatus {
        servers = Collections.unmodifiableSortedMap(new TreeMap<>(servers));
    }

    /** The member that leads. */
    Optional<MemberStatus> leader() {
        return servers.values().stream()
                .filter(server -> server.mode() == MemberStatus.Mode.LEADING)
                .findFirst();
    }

    Optional<MemberStatus> server(long sid) {
        return Optional.ofNullable(servers.get(sid));
    }

    boolean isMember(long sid) {
        return membership.members().containsKey(sid);
    }

    /** Whether a server that follows has all that the leader had when it was asked. */
    boolean hasCaughtUp(long sid) {
        return server(sid).filter(server -> server.serves() && server.behind() == 0).isPresent();
    }

    /** Voters that serve. */
    SortedSet<Long> servingVoters() {
        SortedSet<Long> serving = new TreeSet<>();
        for (long sid : membership.voters()) {
            if (server(sid).filter(MemberStatus::acknowledges).isPresent()) {
                serving.add(sid);
            }
        }
        return serving;
    }

    /** Whether there is a leader with a quorum, and so writes are possible. */
    public boolean hasQuorum() {
        return leader().isPresent() && membership.quorums().containsQuorum(servingVoters());
    }

    boolean hasUnknownAddress() {
        return servers.values().stream()
                .anyMatch(server -> server.mode() == MemberStatus.Mode.UNKNOWN);
    }

    /** Whether no server answered us at its client address. */
    boolean isSilent() {
        return servers.values().stream()
                .allMatch(server -> server.mode() == MemberStatus.Mode.SILENT);
    }

    /** Whether a server follows a leader that did not answer us. */
    boolean hasUnseenLeader() {
        return leader().isEmpty() && servers.values().stream().anyMatch(MemberStatus::serves);
    }

    /** The voters that serve, and without which the others would be no quorum. */
    List<Long> needed() {
        return Survey.needed(membership.quorums(), servingVoters());
    }

    /** The voters that do not serve. */
    List<Long> missing() {
        Set<Long> serving = servingVoters();
        return membership.voters().stream().filter(sid -> !serving.contains(sid)).toList();
    }

    /**
     * Whether the servers that serve would be a quorum of other members, as the leader counts:
     * present observers do not count, even if they are to vote.
     *
     * @param newcomer a server that will follow by then; empty for none
     */
    boolean canDecide(Membership next, Optional<Member> newcomer) {
        Set<Long> serving = servingVoters();
        servers.values().stream()
                .filter(server -> !isMember(server.sid()) && server.acknowledges())
                .forEach(server -> serving.add(server.sid()));
        newcomer.filter(one -> !isMember(one.sid())).ifPresent(one -> serving.add(one.sid()));
        return next.quorums().containsQuorum(serving);
    }
}
