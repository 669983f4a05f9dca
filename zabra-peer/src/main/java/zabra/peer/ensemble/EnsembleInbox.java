package zabra.peer.ensemble;

import java.util.List;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.PastDigest;
import zabra.tree.DataTree;

/**
 * Receives what the port to the other servers reports. Any thread; nothing here blocks. Reports
 * about one link must come in the order in which things happened there.
 */
public interface EnsembleInbox {
    /** The time of {@link EnsemblePort#remindAfter} has come. */
    default void due() {}

    /** A vote came from that server. */
    void vote(long from, Notification notification);

    /** A ping, a reply or a lease came from that server on the election connection. */
    void leaseMessage(long from, LeaseMessage message);

    /** See {@link zabra.consensus.zab.Zab#onReachable}. */
    void reachable(long sid, boolean reachable);

    /** A server connected to this server's quorum port. */
    void accepted(PeerLink link);

    void dialed(long leader, PeerLink link);

    void dialFailed(long leader);

    /** These messages came on the link, in this order. The list must not be changed afterwards. */
    void messages(PeerLink link, List<QuorumMessage> messages);

    /** See {@link zabra.consensus.zab.Zab#onProgress}. */
    void progress(PeerLink link);

    /** The complete state after a SNAP has come. The tree belongs to the replica from now on. */
    void snapshotReceived(PeerLink link, DataTree tree);

    /** The link is closed, but not because the replica asked for it. At most once, and last. */
    void closed(PeerLink link);

    void located(PeerLink link, long found, PastDigest past);
}
