package zabra.consensus.zab;

import java.util.Set;
import java.util.TreeSet;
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
        History history = member.history();
        boolean looks = vote.state() == PeerState.LOOKING;
        // A leader of an earlier epoch is refused after the election, with a better message.
        if (history.exclusion().isEmpty()
                || !member.roster().isVoter(from)
                || (!looks && vote.peerEpoch() < history.currentEpoch())) {
            return false;
        }
        if (!history.exclusion().get().excludes(new HistoryEnd(vote.peerEpoch(), vote.zxid()))) {
            if (looks) {
                accepted.add(from);
            }
            return false;
        }
        accepted.remove(from);
        if (reported.add(from)) {
            member.effects().serverExcluded(from);
        }
        return true;
    }
}
