package zabra.consensus.zab;

import java.util.List;
import zabra.consensus.zab.handover.DiskLag;
import zabra.consensus.zab.handover.Server;

/** What the phases of a member have in common. */
interface PhaseContext extends Server {
    ZabOptions options();

    @Override
    EnsembleEffects effects();

    ReplicaQuestions replica();

    @Override
    History history();

    Pace pace();

    Voting voting();

    NextLeader nextLeader();

    ClosingLinks closingLinks();

    OutgoingCopies outgoingCopies();

    Failover failover();

    StartWaits startWaits();

    @Override
    default long sid() {
        return options().sid();
    }

    @Override
    default long now() {
        return pace().now();
    }

    /**
     * Whether a time-out has passed, and all messages that may have come in time were processed.
     */
    default boolean isOver(long deadline) {
        return pace().isOver(deadline);
    }

    @Override
    default long ticks(int ticks) {
        return (long) ticks * options().timing().tickMillis();
    }

    /** Begins to measure the disk, for one phase. */
    default DiskLag newDiskLag() {
        return new DiskLag(history(), pace()::running, failover()::stallTimeoutMillis);
    }

    @Override
    default void expectLeader(long leader, long epoch) {
        nextLeader().expect(leader, epoch);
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

    /** Whether that phase is the present one. */
    boolean isIn(Phase phase);

    /** This server has joined its leader. The caller starts the new phase. */
    void joined(Following following);

    /**
     * Ends the calling phase, which must not do anything afterwards, and follows that server, or
     * leads, without an election. Clients have to connect again.
     */
    void turnTo(long leader);

    /** A voter has accepted this epoch. If this server leads later, it will use a greater one. */
    void sawEpoch(long epoch);
}
