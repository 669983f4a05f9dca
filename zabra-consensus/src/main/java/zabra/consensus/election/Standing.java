package zabra.consensus.election;

import java.util.Optional;
import zabra.consensus.election.Election.Vote;
import zabra.protocol.quorum.Notification;

/**
 * The part that a voter takes in an election. ZooKeeper's votes have no field for that part, so it
 * travels as special zxids and epochs, and as marks. Only this type knows those numbers.
 */
public sealed interface Standing {
    /** The zxid in the vote of a voter that abstains. ZooKeeper uses it, too. */
    long NO_DATABASE = -1;

    /** The voter votes for its own history, or for a better one. */
    record Votes(long zxid, long epoch) implements Standing {}

    /**
     * The voter has data, and lets each other history of its epoch win.
     *
     * @param turn among voters that all withdraw, the lowest turn wins; 0 or more
     */
    record Withdraws(long turn, long epoch) implements Standing {}

    /**
     * The voter has lost its data. It votes for that history of another voter, or for a better one.
     *
     * @param isChecked whether the leader must compare the real histories of the voters with data.
     *     The voter says that in ACKEPOCH, and not in its vote
     */
    record Supports(Vote least, Remains own, boolean isChecked) implements Standing {}

    /** The voter counts for nobody, and only wants to know the leader. */
    record Abstains(Remains own, long epoch) implements Standing {}

    /** The choice with which the voter begins that round. */
    default Vote firstChoice(long sid, long round) {
        return switch (this) {
            case Votes(long zxid, long epoch) -> new Vote(sid, zxid, epoch, round);
            case Withdraws(long turn, long epoch) ->
                    new Vote(sid, NO_DATABASE - 1 - turn, epoch, round);
            case Supports supports -> supports.least.inRound(round);
            case Abstains(Remains.Nothing(), long epoch) ->
                    new Vote(sid, NO_DATABASE, epoch, round);
            // Epoch 0 would say that this voter is empty, and others could begin anew.
            case Abstains(_, long epoch) -> new Vote(sid, NO_DATABASE, Math.max(epoch, 1), round);
        };
    }

    /**
     * The vote that tells this standing. An epoch cannot show that the sender is empty, because an
     * interrupted copy leaves an epoch, and a supporter names the epoch of its candidate.
     *
     * @param choice names the present choice of the voter
     */
    default Notification toVote(Notification choice) {
        return switch (this) {
            case Votes _, Withdraws _, Abstains(Remains.Unknown(), _) -> choice;
            case Supports(_, Remains.Snapshot(long zxid), _) -> choice.withSnapshot(zxid);
            case Abstains(Remains.Snapshot(long zxid), _) -> choice.withSnapshot(zxid);
            case Supports _, Abstains _ -> choice.peerEpoch() > 0 ? choice.withEmpty() : choice;
        };
    }

    /**
     * What a vote shows of its sender. The history is that of the sender's choice.
     *
     * @return empty for an observer, which names the lowest zxid whatever data it has
     */
    static Optional<Standing> of(Notification vote) {
        long zxid = vote.zxid();
        long epoch = vote.peerEpoch();
        if (zxid == NO_DATABASE || vote.snapshotZxid() >= 0 || vote.empty()) {
            Remains own = remains(vote);
            return Optional.of(
                    zxid == NO_DATABASE
                            ? new Abstains(own, epoch)
                            : new Supports(Ballot.of(vote).vote(), own, false));
        }
        if (zxid == Long.MIN_VALUE) {
            return Optional.empty();
        }
        return Optional.of(
                zxid < NO_DATABASE
                        ? new Withdraws(NO_DATABASE - 1 - zxid, epoch)
                        : new Votes(zxid, epoch));
    }

    private static Remains remains(Notification vote) {
        if (vote.snapshotZxid() >= 0) {
            return new Remains.Snapshot(vote.snapshotZxid());
        }
        return vote.empty() || vote.peerEpoch() <= 0
                ? new Remains.Nothing()
                : new Remains.Unknown();
    }

    /** Whether that choice is a voter that withdraws. */
    static boolean isWithdrawn(Vote choice) {
        return choice.zxid() < NO_DATABASE;
    }

    /** Whether the sender of that vote abstains. */
    static boolean abstains(Notification vote) {
        return vote.zxid() == NO_DATABASE;
    }
}
