package zabra.peer.replica;

import zabra.consensus.zab.ReplicaQuestions;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.PastDigest;
import zabra.protocol.txn.Txn;
import zabra.tree.EnsembleId;
import zabra.tree.Writes;
import zabra.tree.prepare.DigestForecast;

/** Answers the questions of consensus. It only reads. Replica thread only. */
record ReplicaAnswers(ReplicaParts parts, StateTransfer transfer) implements ReplicaQuestions {
    @Override
    public boolean isUnloaded() {
        return parts.tree().isUnloaded();
    }

    @Override
    public long ensembleId() {
        return EnsembleId.of(parts.tree());
    }

    @Override
    public boolean hasWrites() {
        return parts.tree().lastWrite() != Writes.NONE
                || parts.applier().loggedWrites().last() != Writes.NONE;
    }

    @Override
    public boolean treeDiffers() {
        return parts.tree().differs();
    }

    @Override
    public boolean dependsOnTree(QuorumMessage.Proposal next) {
        return !(next.decoded().txn() instanceof Txn.Failed);
    }

    @Override
    public boolean fits(QuorumMessage.Proposal next) {
        LoggedTxn txn = next.decoded();
        boolean comparable =
                txn.hasDigest()
                        && parts.tree().digest() != 0
                        && txn.zxid() > parts.applier().comparableAfter();
        return !comparable || DigestForecast.matches(parts.tree(), txn);
    }

    @Override
    public Comparison compareSnapshot(
            long committed, long lastLogged, boolean exact, PastDigest past) {
        boolean localSessions = parts.sessions().options().localSessions();
        StateComparison comparison =
                new StateComparison(
                        parts.tree(),
                        transfer.received(),
                        committed,
                        lastLogged,
                        exact,
                        localSessions);
        LoggedWrites own = parts.applier().loggedWrites();
        return new Comparison(
                comparison.difference(),
                comparison.containsOwn(own, past),
                comparison.sharedUpTo(own, past));
    }

    @Override
    public boolean isLogQueueFull() {
        return parts.memory().isDiskBehind();
    }
}
