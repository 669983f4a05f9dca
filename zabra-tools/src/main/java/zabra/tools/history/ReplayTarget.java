package zabra.tools.history;

import java.io.Closeable;
import java.io.IOException;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.txn.LoggedTxn;
import zabra.tree.DataTree;
import zabra.tree.TreeListener;

/** Takes a snapshot and the transactions after it, and builds a tree of type {@code T}. */
interface ReplayTarget<T> extends Closeable {
    StateVisitor load(long zxid);

    /** Returns whether the transaction may have changed a znode. */
    boolean apply(LoggedTxn txn);

    long digest() throws IOException;

    T tree();

    /** Builds the tree of a server, in the heap. */
    record InHeap(DataTree tree) implements ReplayTarget<DataTree> {
        InHeap() {
            this(new DataTree(PastTree.OPTIONS));
        }

        @Override
        public StateVisitor load(long zxid) {
            return tree.load(zxid);
        }

        @Override
        public boolean apply(LoggedTxn txn) {
            long before = tree.digest();
            tree.apply(txn, TreeListener.NONE);
            return tree.digest() != before;
        }

        @Override
        public long digest() {
            return tree.digest();
        }

        @Override
        public void close() {}
    }
}
