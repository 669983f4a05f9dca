package zabra.consensus.zab;

import java.util.Optional;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.PastDigest;

/**
 * What {@link Zab} needs to know about the replica. An answer changes nothing, so it does not
 * matter how often a question is asked. Everything that changes the replica is in {@link
 * EnsembleEffects}.
 */
public interface ReplicaQuestions {
    /** Whether the server has unloaded its tree, and has not got another. */
    boolean isUnloaded();

    /** The id of the ensemble that the tree belongs to; 0 if the tree has none. */
    long ensembleId();

    /** Whether the tree or the log has anything that a client has written. */
    boolean hasWrites();

    /** Whether a digest has shown that the tree is not the one that its history describes. */
    boolean treeDiffers();

    /** Whether {@link #fits} can judge this transaction. A refused write fits every tree. */
    boolean dependsOnTree(Proposal next);

    /**
     * Whether the transaction was made for the tree of this server. All transactions before it must
     * be {@linkplain EnsembleEffects#applyDelivered applied}.
     */
    boolean fits(Proposal next);

    /**
     * How a received snapshot relates to this server's history.
     *
     * @param difference what shows that the leader lacks committed transactions, if anything does
     * @param containsOwn whether the snapshot is known to contain all writes of this server
     * @param sharedUpTo the snapshot is known to contain this server's history up to this zxid; 0
     *     if that history has no write, or may be another one
     */
    record Comparison(Optional<String> difference, boolean containsOwn, long sharedUpTo) {
        /** Nothing is known for or against the snapshot. */
        public static final Comparison UNKNOWN = new Comparison(Optional.empty(), false, 0);
    }

    /**
     * Compares the snapshot of {@link Zab#onSnapshotReceived} with the tree.
     *
     * @param committed the history of this server is committed up to here
     * @param lastLogged the end of that history
     * @param exact whether the snapshot contains nothing of later transactions
     * @param past the earlier digest that the leader has sent with the snapshot
     */
    Comparison compareSnapshot(long committed, long lastLogged, boolean exact, PastDigest past);

    /** Whether so many transactions wait for this server's disk that it proposes no more. */
    boolean isLogQueueFull();
}
