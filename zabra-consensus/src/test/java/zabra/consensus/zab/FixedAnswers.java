package zabra.consensus.zab;

import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.PastDigest;

/** A replica without a tree or clients. A test sets what it says about the leader's history. */
public final class FixedAnswers implements ReplicaQuestions {
    boolean logQueueFull;
    boolean fits = true;
    boolean unloaded;
    boolean treeDiffers;
    boolean hasWrites = true;
    long ensembleId;
    Comparison comparison = Comparison.UNKNOWN;

    @Override
    public boolean isUnloaded() {
        return unloaded;
    }

    @Override
    public long ensembleId() {
        return ensembleId;
    }

    @Override
    public boolean hasWrites() {
        return hasWrites;
    }

    @Override
    public boolean treeDiffers() {
        return treeDiffers;
    }

    @Override
    public boolean dependsOnTree(Proposal next) {
        return true;
    }

    @Override
    public boolean fits(Proposal next) {
        return fits;
    }

    @Override
    public Comparison compareSnapshot(
            long committed, long lastLogged, boolean exact, PastDigest past) {
        return comparison;
    }

    @Override
    public boolean isLogQueueFull() {
        return logQueueFull;
    }
}
