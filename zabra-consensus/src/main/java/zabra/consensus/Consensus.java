package zabra.consensus;

import zabra.protocol.quorum.QuorumMessage.Proposal;

/**
 * Decides when a transaction is committed. This is the interface between the replica and the
 * ensemble. It is a pure state machine: events come in as calls, and effects go out during the
 * call, through the {@link Effects} that the machine was made with. Transactions are opaque bytes
 * with a zxid.
 *
 * <p>Replica thread only. {@link Alone} commits what is durable on this server; {@link
 * zabra.consensus.zab.Zab} agrees with an ensemble.
 */
public interface Consensus {
    /** True while this server may propose: it leads an established epoch, or is a single server. */
    boolean isPrimary();

    /** The zxid of the next proposal. Only while primary. */
    long nextZxid();

    /** Proposes a transaction, with {@link #nextZxid}. Only while primary. */
    void propose(Proposal proposal);

    /** All transactions up to {@code zxid} are on this server's disk. */
    void durable(long zxid);

    /**
     * Asks for {@link Effects#reached}. The answer comes when this server has proof, newer than
     * this call, that it is still primary, and when all earlier proposals are delivered. Only while
     * primary; a server that loses this role in the meantime never answers.
     *
     * @param token passed back; tokens are answered in the order of the calls
     */
    void barrier(long token);

    /**
     * The same for a sync that a learner has forwarded. The proof only has to be newer than the
     * sync's arrival at that learner.
     */
    default void barrier(long token, long learnerSid) {
        barrier(token);
    }
}
