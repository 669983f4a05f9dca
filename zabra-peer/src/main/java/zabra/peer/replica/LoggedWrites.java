package zabra.peer.replica;

import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.txn.LoggedTxn;
import zabra.tree.DataTree;
import zabra.tree.Writes;

/**
 * What this server could lose with its files.
 *
 * @param last no later transaction is a write; {@link Writes#NONE} if there is no write at all
 * @param digest that of the tree after the whole log; 0 if it is not known
 */
record LoggedWrites(long last, long digest) {
    /** Of a tree, and of the transactions that are logged but not applied to it. */
    static LoggedWrites of(DataTree tree, Iterable<Proposal> unapplied) {
        long last = tree.lastWrite();
        long digest = tree.digest();
        for (Proposal proposal : unapplied) {
            try {
                LoggedTxn txn = proposal.decoded();
                if (Writes.isWrite(txn, digest)) {
                    last = txn.zxid();
                    digest = txn.digest();
                }
            } catch (MarshallingException e) {
                // A leader of another version may have proposed it.
                last = proposal.zxid();
                digest = 0;
            }
        }
        return new LoggedWrites(last, digest);
    }
}
