package zabra.consensus.zab;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import zabra.consensus.election.Remains;
import zabra.consensus.election.Standing;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.PeerState;

/**
 * What the other voters have told a server that has no data. Each server votes for the best history
 * that it knows, so a vote covers the data of its sender.
 *
 * <p>The first vote on a connection proves nothing. A server repeats its last vote on each new
 * connection, and that vote can be from the first election of an ensemble that now has data.
 */
final class Attendance {
    /** What a voter does. */
    enum Presence {
        /** There is no connection. */
        ABSENT,
        /** The voter is connected, and has sent no vote that counts. */
        SILENT,
        /** The voter leads, or has a leader. */
        SETTLED,
        /** The voter has no data, and does not vote. */
        EMPTY,
        /** The voter has only its snapshots or an unfinished copy, and does not vote. */
        WITHOUT_LOG,
        /** The voter has damaged files, or waits after a restore. */
        ABSTAINING,
        /** The voter votes, and knows no server that has had a transaction or a leader. */
        NEW,
        /** The voter votes for a server that has had a transaction or a leader. */
        WITH_DATA
    }

    private final Set<Long> connected = new TreeSet<>();

    /** The voters that have sent a vote on their present connection. */
    private final Set<Long> heard = new TreeSet<>();

    /** The last vote of each connected voter in this election, unless it proves nothing. */
    private final Map<Long, Notification> votes = new TreeMap<>();

    /** The voters that have shown, at any time since the start, that the ensemble is not new. */
    private final Set<Long> witnesses = new TreeSet<>();

    /** The absent voters for which an operator does not want to wait. */
    private final Set<Long> givenUp = new TreeSet<>();

    private boolean knowsSingleServers;

    /** A new election begins. Each voter must vote again. */
    void clear() {
        votes.clear();
    }

    void reachable(long voter, boolean reachable) {
        heard.remove(voter);
        votes.remove(voter);
        if (reachable) {
            connected.add(voter);
        } else {
            connected.remove(voter);
        }
    }

    void voted(long voter, Notification vote) {
        connected.add(voter);
        givenUp.remove(voter);
        if (!heard.add(voter) || vote.state() != PeerState.LOOKING) {
            votes.put(voter, vote);
        }
        if (vote.zxid() > 0 || vote.peerEpoch() > 0) {
            witnesses.add(voter);
        }
    }

    /** See {@link Zab#onSingleServers}. */
    void singleServers(Set<Long> withData) {
        witnesses.addAll(withData);
        knowsSingleServers = true;
    }

    boolean knowsSingleServers() {
        return knowsSingleServers;
    }

    /** See {@link Zab#giveUp}. */
    void giveUp(Set<Long> voters) {
        givenUp.addAll(voters);
    }

    boolean hasGivenUp() {
        return !givenUp.isEmpty();
    }

    long greatestEpoch() {
        return votes.values().stream().mapToLong(Notification::peerEpoch).max().orElse(0);
    }

    boolean isGivenUp(long voter) {
        return givenUp.contains(voter);
    }

    /** Whether that voter has other voters in its file, and no version says which list is later. */
    boolean listsOtherVoters(long voter, Membership own) {
        try {
            return vote(voter)
                    .map(Notification::config)
                    .map(Membership::parse)
                    .filter(theirs ->
                            theirs.version() == own.version()
                                    && !theirs.voters().equals(own.voters()))
                    .isPresent();
        } catch (InvalidMembershipException e) {
            return false;
        }
    }

    boolean isWitness(long voter) {
        return witnesses.contains(voter);
    }

    /** Whether the voter must be asked for another vote. */
    boolean needsAnswer(long voter) {
        return heard.contains(voter) && !votes.containsKey(voter);
    }

    Optional<Notification> vote(long voter) {
        return Optional.ofNullable(votes.get(voter));
    }

    Presence presence(long voter) {
        Notification vote = votes.get(voter);
        if (vote == null) {
            return connected.contains(voter) ? Presence.SILENT : Presence.ABSENT;
        }
        if (vote.state() != PeerState.LOOKING) {
            return Presence.SETTLED;
        }
        return Standing.of(vote).map(Attendance::presence).orElse(Presence.SILENT);
    }

    private static Presence presence(Standing standing) {
        return switch (standing) {
            case Standing.Votes(long zxid, long epoch) ->
                    zxid > 0 || epoch > 0 ? Presence.WITH_DATA : Presence.NEW;
            case Standing.Withdraws(_, long epoch) -> epoch > 0 ? Presence.WITH_DATA : Presence.NEW;
            case Standing.Supports supports -> presence(supports.own());
            case Standing.Abstains abstains -> presence(abstains.own());
        };
    }

    private static Presence presence(Remains remains) {
        return switch (remains) {
            case Remains.Nothing _ -> Presence.EMPTY;
            case Remains.Snapshot _ -> Presence.WITHOUT_LOG;
            case Remains.Unknown _ -> Presence.ABSTAINING;
        };
    }
}
