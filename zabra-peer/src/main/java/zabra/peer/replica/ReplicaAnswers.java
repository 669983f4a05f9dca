package zabra.peer.replica;

import zabra.consensus.zab.ReplicaQuestions;
import zabra.peer.exchange.ClientHandle;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.LoggedTxn;
import zabra.protocol.txn.Txn;
import zabra.tree.prepare.DigestForecast;

/** Answers the questions of consensus. It only reads. Replica thread only. */
record ReplicaAnswers(ReplicaParts parts, StateTransfer transfer) implements ReplicaQuestions {
    @Override
    public boolean isUnloaded() {
        return parts.tree().isUnloaded();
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
    public Comparison compareSnapshot(long committed, long lastLogged, boolean exact) {
        boolean localSessions = parts.sessions().options().localSessions();
        StateComparison comparison =
                new StateComparison(
                        parts.tree(),
                        transfer.received(),
                        committed,
                        lastLogged,
                        exact,
                        localSessions);
        return new Comparison(comparison.difference(), comparison.containsOwn());
    }

    @Override
    public long clientsCanWaitMillis() {
        long[] least = {Long.MAX_VALUE};
        parts.sessions()
                .forEachConnection(
                        connection -> least[0] = Math.min(least[0], canWaitMillis(connection)));
        return least[0];
    }

    /**
     * A client gives up its connection after two thirds of its timeout. Without a lease, a server
     * that looks for a leader disconnects it at once. While the disk stops all writes, a handover
     * is better even for a client that may give up.
     */
    private long canWaitMillis(ClientHandle connection) {
        if (!parts.shared().lease().isLimited()) {
            return 0;
        }
        if (parts.memory().isDiskBehind()) {
            return Long.MAX_VALUE;
        }
        return Math.min(
                parts.serving().holdMillisMax(), connection.session().timeoutMillis() * 2L / 3);
    }
}
