package zabra.peer.ensemble;

import zabra.consensus.zab.Link;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.PastDigest;

/**
 * A link, as the port to the other servers makes it. Its methods only queue. {@link
 * EnsemblePort#flush} sends what is queued, at the end of the replica's turn.
 */
public interface PeerLink extends Link {
    /** Queues a SNAP with the image's last zxid and that digest, followed by the image. */
    void sendSnapshot(StateImage image, PastDigest past);

    /**
     * The replica has processed the oldest list of messages of this link. The port stops reading
     * while too many messages of a link wait for the replica.
     */
    default void processed() {}

    /** What went over it; nothing where it does not count. Any thread. */
    default LinkStats stats() {
        return new LinkStats();
    }

    /** The other side's address and port, as operators see it. */
    String remoteAddress();
}
