package zabra.consensus.zab;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import zabra.consensus.quorum.Quorums;
import zabra.consensus.quorum.Roster;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.Exclusion;
import zabra.protocol.quorum.HistoryEnd;
import zabra.protocol.quorum.QuorumMessage.AckEpoch;

/**
 * How a new leader gets its epoch. The epoch is greater than all that a quorum has accepted before,
 * a quorum accepts it, and no server in that quorum has a newer history than the leader. Servers
 * without a vote do not count, nor do those that a restore has excluded.
 *
 * <p>A voter that has lost its data may help. Its promise says nothing about its lost writes, so
 * each quorum must then also include a voter that has promised with its real history.
 */
final class Discovery {
    private final Roster roster;
    private final long ownEpoch;
    private final long ownZxid;
    private final Optional<Exclusion> exclusion;
    private final Set<Long> reported = new TreeSet<>();
    private final Set<Long> promised = new TreeSet<>();

    /** The voters among {@link #promised} that rely on the others to have their lost writes. */
    private final Set<Long> withoutHistory = new TreeSet<>();

    private long greatest;

    /**
     * @param greatest the greatest epoch that any server is known to have accepted
     */
    Discovery(PhaseContext member, long greatest) {
        History history = member.history();
        roster = member.roster();
        ownEpoch = history.currentEpoch();
        ownZxid = history.lastLogged();
        exclusion = history.exclusion();
        this.greatest = Math.max(greatest, history.acceptedEpoch());
        reported.add(member.options().sid());
    }

    void reported(LearnerState learner) {
        if (learner.isVoter()) {
            reported.add(learner.sid());
            greatest = Math.max(greatest, learner.acceptedEpoch());
        }
    }

    boolean hasReports() {
        return roster.quorums().containsQuorum(reported);
    }

    /** The new epoch, when enough servers have reported. */
    long nextEpoch() {
        if (greatest >= PhaseContext.EPOCH_MAX) {
            throw new IllegalStateException("no epoch is left after " + PhaseContext.EPOCH_MAX);
        }
        return greatest + 1;
    }

    /** This server has stored the accepted epoch. */
    void promisedHere(long sid) {
        promised.add(sid);
    }

    /** Counts an ACKEPOCH, if it is a promise. */
    void promised(LearnerState learner, AckEpoch ack) throws Breach {
        // A server that had accepted this epoch before may have promised it to another leader with
        // the same number.
        if (!learner.isVoter() || ack.currentEpoch() == AckEpoch.ALREADY_ACCEPTED) {
            return;
        }
        boolean newer =
                ack.currentEpoch() == ownEpoch
                        ? ack.lastZxid() > ownZxid
                        : ack.currentEpoch() > ownEpoch;
        if (newer) {
            throw new Breach(
                    "it has a newer history than this leader: up to "
                            + Zxid.toString(ack.lastZxid())
                            + " in epoch "
                            + ack.currentEpoch());
        }
        HistoryEnd theirs = new HistoryEnd(ack.currentEpoch(), ack.lastZxid());
        if (ack.lastZxid() >= 0 && exclusion.filter(each -> each.excludes(theirs)).isEmpty()) {
            promised.add(learner.sid());
            if (ack.currentEpoch() == AckEpoch.WITHOUT_HISTORY) {
                withoutHistory.add(learner.sid());
            }
        }
    }

    /**
     * The link of that voter has closed. The voter may lose its disk, and so forget its promise.
     */
    void forget(long sid) {
        promised.remove(sid);
        withoutHistory.remove(sid);
    }

    boolean isPromised() {
        return isEnough(roster.quorums(), promised, withoutHistory);
    }

    /** Whether a leader may begin its epoch with these promises. */
    static boolean isEnough(Quorums quorums, Set<Long> promised, Set<Long> withoutHistory) {
        Set<Long> compared = new TreeSet<>(promised);
        compared.removeAll(withoutHistory);
        return quorums.containsQuorum(promised) && quorums.meetsEachQuorum(compared);
    }
}
