package zabra.consensus.zab;

import java.util.Set;
import java.util.TreeSet;
import zabra.consensus.election.Election;
import zabra.protocol.quorum.HistoryEnd;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/**
 * Keeps a server that was restored, or has gone back, out of elections until it has heard a quorum
 * of servers that it does not exclude. Otherwise the others would adopt its vote, and could elect
 * no leader among themselves. Safety does not depend on this class: {@link Discovery} checks the
 * real histories.
 */
final class RestoredQuorum {
    private final PhaseContext member;
    private final Set<Long> accepted = new TreeSet<>();
    private final Set<Long> reported = new TreeSet<>();

    RestoredQuorum(PhaseContext member) {
        this.member = member;
    }

    /** Whether this server may vote. */
    boolean isHeard() {
        if (member.history().exclusion().isEmpty()) {
            return true;
        }
        Set<Long> withSelf = new TreeSet<>(accepted);
        withSelf.add(member.options().sid());
        return member.roster().quorums().containsQuorum(withSelf);
    }

    /** Notes a vote. Returns whether the election must ignore it. */
    boolean ignores(long from, Notification vote) {
        if (member.history().exclusion().isEmpty()
                || vote.state() != PeerState.LOOKING
                || !member.roster().isVoter(from)) {
            return false;
        }
        if (excludes(from, new HistoryEnd(vote.peerEpoch(), vote.zxid()))) {
            accepted.remove(from);
            return true;
        }
        accepted.add(from);
        return false;
    }

    /** Whether this server must not join the leader that the others have elected. */
    boolean excludesLeader(Election.Vote elected) {
        return excludes(elected.leader(), new HistoryEnd(elected.peerEpoch(), elected.zxid()));
    }

    private boolean excludes(long sid, HistoryEnd theirs) {
        boolean excluded =
                member.history().exclusion().filter(each -> each.excludes(theirs)).isPresent();
        if (excluded && reported.add(sid)) {
            member.effects().serverExcluded(sid);
        }
        return excluded;
    }
}
