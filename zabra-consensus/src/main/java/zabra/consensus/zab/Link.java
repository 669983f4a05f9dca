package zabra.consensus.zab;

import java.util.List;
import java.util.Optional;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Commit;
import zabra.protocol.quorum.QuorumMessage.Proposal;

/**
 * A connection between a leader and a learner, seen from either side. Messages leave in the order
 * of the calls, and not before the replica has done everything else of the same turn. Messages on a
 * closed link are lost silently. Replica thread only.
 *
 * <p>A link is identified by the object: each connection is another link.
 */
public interface Link {
    /** Queues a message. */
    void send(QuorumMessage message);

    /**
     * Queues the logged transactions with zxids in {@code (after, upTo]}, each as a proposal
     * followed by its commit. They are read from this server's log as fast as the learner takes
     * them. All of them are committed, and on this server's disk. If they cannot be read, the link
     * is closed.
     */
    void sendHistory(long after, long upTo);

    /**
     * The same for transactions in memory, oldest first. There may be many, so they must be encoded
     * where nobody has to wait for it.
     */
    default void sendHistory(List<Proposal> committed) {
        for (Proposal proposal : committed) {
            send(proposal);
            send(new Commit(proposal.zxid()));
        }
    }

    /** Closes the link at once, and drops what is queued. {@link Zab} gets no event for it. */
    void close();

    /** Why the other server has closed the link, such as a wrong login; empty if not known. */
    default Optional<String> whyClosed() {
        return Optional.empty();
    }
}
