package zabra.consensus.zab;

import java.util.List;
import zabra.consensus.quorum.Roster;

/** What the phases of a member have in common. */
interface PhaseContext {
    /** Epochs are signed 32-bit numbers in ZooKeeper's arithmetic. */
    long EPOCH_MAX = Integer.MAX_VALUE;

    ZabOptions options();

    EnsembleEffects effects();

    ReplicaQuestions replica();

    History history();

    /** Who belongs to the ensemble now. */
    Roster roster();

    Pace pace();

    Voting voting();

    Prospects prospects();

    Departure departure();

    Refusals refusals();

    Failover failover();

    default long now() {
        return pace().now();
    }

    /**
     * Whether a time-out has passed, and all messages that may have come in time were processed.
     */
    default boolean isOver(long deadline) {
        return pace().isOver(deadline);
    }

    default long ticks(int ticks) {
        return (long) ticks * options().timing().tickMillis();
    }

    /** Begins an election. */
    void elect();

    /**
     * This server was elected.
     *
     * @param callers the servers that have connected already
     */
    void lead(List<Callers.Caller> callers);

    /** Another server leads. */
    void follow(long leader);

    /** This server has joined its leader. The caller starts the new phase. */
    void joined(Following following);

    /**
     * Ends the calling phase, which must not do anything afterwards, and looks for a leader.
     *
     * @param why the reason, for operators
     */
    void look(String why);

    /**
     * Ends the calling phase, which must not do anything afterwards: the present leader has named
     * that server as the next one. Everything that it proposed is delivered.
     *
     * @param round the round of election in which the new leader counts as elected
     */
    void change(long leader, long round);

    /**
     * Ends the calling phase, which must not do anything afterwards, and follows that server, or
     * leads, without an election. Clients have to connect again.
     */
    void turnTo(long leader);

    /**
     * Ends the calling phase for good, because this server stops.
     *
     * @param successor the server to vote for; -1 for none
     * @param zxid the last transaction that the successor is known to have
     */
    void leave(long successor, long zxid);

    /** A voter has accepted this epoch. If this server leads later, it will use a greater one. */
    void sawEpoch(long epoch);
}
