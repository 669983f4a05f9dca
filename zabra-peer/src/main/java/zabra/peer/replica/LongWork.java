package zabra.peer.replica;

import zabra.protocol.OpCode;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.Txn;
import zabra.tree.DataTree;

/**
 * Decides which requests and transactions a {@linkplain Replica#help helping thread} leaves to the
 * replica thread. Their work can take seconds, and the helping thread's own work would wait. The
 * quorum loop could then not tell the learners that their leader is alive. Replica thread only.
 */
final class LongWork {
    /** About 300 operations in a multi. */
    private static final int BYTES_MAX = 16 << 10;

    private static final int EPHEMERALS_MAX = 300;

    private final DataTree tree;
    private boolean helping;

    LongWork(DataTree tree) {
        this.tree = tree;
    }

    /** Whether another thread than the replica thread has the turn. */
    boolean isHelping() {
        return helping;
    }

    void setHelping(boolean is) {
        helping = is;
    }

    /**
     * Whether this request must wait for the replica thread.
     *
     * @param keeper whether it may have ClickHouse Keeper's writes, which can remove a subtree
     */
    boolean defers(OpCode op, long sessionId, int bodyBytes, boolean keeper) {
        return helping
                && (bodyBytes > BYTES_MAX
                        || (op == OpCode.CLOSE_SESSION && hasManyEphemerals(sessionId))
                        || (keeper && (op == OpCode.MULTI || op == OpCode.REMOVE_RECURSIVE)));
    }

    /** Whether only the replica thread may apply this transaction. */
    boolean defers(Proposal proposal) {
        return helping
                && (proposal.txn().length() > BYTES_MAX
                        || (proposal.decoded().txn() instanceof Txn.CloseSession
                                && hasManyEphemerals(proposal.decoded().sessionId())));
    }

    private boolean hasManyEphemerals(long sessionId) {
        return tree.ephemeralCount(sessionId) > EPHEMERALS_MAX;
    }
}
