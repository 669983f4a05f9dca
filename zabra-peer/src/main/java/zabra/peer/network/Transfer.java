package zabra.peer.network;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;
import zabra.peer.network.SyncStorage.History;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.snapshot.StateImage;
import zabra.storage.StorageException;

/**
 * Data for a learner that takes long to send. Another thread reads and writes it, before anything
 * that follows it on the link.
 */
public sealed interface Transfer extends Outgoing {
    /** The destination of a transfer. */
    interface Output {
        void message(QuorumMessage message) throws IOException;

        /** For the bytes of a state. */
        OutputStream stream();
    }

    /** A name for log messages and threads. */
    String what();

    /** A transfer that has begun. Only {@link #close} gives back the files that it reads. */
    interface Parts extends Closeable {

        /**
         * Writes the next part. May wait for the disk and for the learner.
         *
         * @return false if the transfer is complete
         * @throws IOException if it cannot be read, or if the output fails
         */
        boolean writeNext(Output out) throws IOException;

        @Override
        default void close() throws IOException {}
    }

    /** Begins the transfer. May wait for the disk. */
    Parts open(SyncStorage storage) throws IOException;

    /** The logged transactions in {@code (after, upTo]}, each followed by its commit. */
    record Range(long after, long upTo) implements Transfer {
        @Override
        public String what() {
            return "history";
        }

        @Override
        public Parts open(SyncStorage storage) throws IOException {
            History history = storage.history(after, upTo);
            return new Parts() {
                private long last = after;

                @Override
                public boolean writeNext(Output out) throws IOException {
                    if (next(history)) {
                        last = history.zxid();
                        out.message(new Proposal(last, history.txn()));
                        out.message(new Commit(last));
                        return true;
                    }
                    if (last != upTo) {
                        throw new IOException(
                                "the history after "
                                        + Zxid.toString(after)
                                        + " ends at "
                                        + Zxid.toString(last)
                                        + ", before "
                                        + Zxid.toString(upTo));
                    }
                    return false;
                }

                @Override
                public void close() throws IOException {
                    history.close();
                }
            };
        }

        /** A full disk or a purge may have taken the files. The learner then joins again. */
        private static boolean next(History history) throws IOException {
            try {
                return history.next();
            } catch (StorageException e) {
                throw new IOException(e.problem(), e);
            }
        }
    }

    /** Transactions from memory, each followed by its commit. */
    record Recent(List<Proposal> committed) implements Transfer {
        @Override
        public String what() {
            return "recent history";
        }

        @Override
        public Parts open(SyncStorage storage) {
            Iterator<Proposal> left = committed.iterator();
            return out -> {
                if (left.hasNext()) {
                    Proposal proposal = left.next();
                    out.message(proposal);
                    out.message(new Commit(proposal.zxid()));
                }
                return left.hasNext();
            };
        }
    }

    /** The bytes that follow a SNAP. */
    record State(StateImage image) implements Transfer {
        @Override
        public String what() {
            return "snapshot";
        }

        @Override
        public Parts open(SyncStorage storage) {
            return out -> {
                storage.writeState(image, out.stream());
                return false;
            };
        }
    }
}
