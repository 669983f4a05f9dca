package zabra.consensus.zab.handover;

import zabra.consensus.quorum.Roster;
import zabra.protocol.quorum.QuorumMessage.HandOver;

/** This server, in any role, as a handover sees it. Times are monotonic milliseconds. */
public interface Server {
    /** Epochs are signed 32-bit numbers in ZooKeeper's arithmetic. */
    long EPOCH_MAX = Integer.MAX_VALUE;

    /** The transaction log and the stored epoch. */
    interface Log {
        long lastLogged();

        /** Everything up to here is on disk. */
        long durable();

        /** Everything up to here was delivered to the replica. */
        long delivered();

        /** Whether all transactions are on disk. */
        boolean isDurable();

        /** Whether a durable step, such as storing an epoch, is in progress. */
        boolean hasSteps();

        /** As on disk. */
        long acceptedEpoch();

        void storeAcceptedEpoch(long epoch);
    }

    long sid();

    long now();

    /** The length of that many ticks. */
    long ticks(int ticks);

    /** Who belongs to the ensemble now. */
    Roster roster();

    Log history();

    HandoverEffects effects();

    Shutdown shutdown();

    Preferences preferences();

    /**
     * Opens the connections for the next leader, while the present one still leads.
     *
     * @param epoch the epoch that this server reserves for it; 0 for none
     */
    void expectLeader(long leader, long epoch);

    /**
     * Ends the calling phase, which must not do anything afterwards, and looks for a leader.
     *
     * @param why the reason, for operators
     */
    void look(String why);

    /**
     * Ends the calling phase, which must not do anything afterwards: the present leader has named
     * the next one. Everything that it proposed is delivered.
     */
    void change(HandOver message);

    /**
     * Ends the calling phase for good, because this server stops.
     *
     * @param successor the server to vote for; -1 for none
     * @param zxid the last transaction that the successor is known to have
     */
    void leave(long successor, long zxid);
}
