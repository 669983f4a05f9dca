package zabra.peer.network;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.Executor;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.PastDigest;
import zabra.tree.DataTree;

/**
 * Reads from this server's disk what a learner lacks, and makes a tree of what another server
 * sends. Every method may wait, and several threads may call at a time.
 */
public interface SyncStorage {
    /**
     * The logged transactions with zxids in {@code (after, upTo]}.
     *
     * @throws IOException if they cannot be read, now or later in {@link History#next}
     */
    History history(long after, long upTo) throws IOException;

    /** Answers the question of {@link zabra.consensus.zab.Zab#onLocated} for {@code zxid}. */
    long locate(long zxid) throws IOException;

    /** The digest after the last transaction up to {@code zxid} that the files have. */
    PastDigest digestAt(long zxid) throws IOException;

    /** Writes and deletes a file in the way in which an epoch is stored. One thread at a time. */
    void probe() throws IOException;

    /** Writes the bytes that follow a SNAP, with the signature. */
    void writeState(StateImage image, OutputStream out) throws IOException;

    /**
     * Reads the bytes that follow a SNAP, with the signature.
     *
     * @param zxid the one in the SNAP
     * @param writer writes the bytes to a temporary file, also after this call
     * @throws IOException if they end early
     * @throws zabra.protocol.MarshallingException if they are invalid
     */
    ReceivedState readState(long zxid, InputStream in, Executor writer) throws IOException;

    /** Transactions in order, one at a time. */
    interface History extends Closeable {
        /** Moves to the next one. Returns false after the last. */
        boolean next() throws IOException;

        long zxid();

        /** The {@link zabra.protocol.txn.LoggedTxn}. The array belongs to the caller. */
        byte[] txn();
    }

    /**
     * A state that a leader sent.
     *
     * @param tree the state
     * @param length its number of bytes; more may have been read
     */
    record ReceivedState(DataTree tree, long length) {}
}
