package zabra.peer.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.peer.ensemble.LinkStats;
import zabra.peer.ensemble.PeerLink;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.quorum.QuorumMessage.Snap;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.PastDigest;

/**
 * The replica's side of a link. It collects what the replica queues in a turn, and passes it to the
 * loop at once when the turn is over. Replica thread only, unless a method says otherwise.
 */
final class QueuedLink implements PeerLink {
    /** Up to this many transactions are sent like other messages. */
    private static final int FEW = 64;

    private final ServerConnections connections;
    private final LinkConnection link;
    private final LinkStats stats = new LinkStats();
    private List<Object> queued = new ArrayList<>();
    private volatile boolean closed;

    QueuedLink(ServerConnections connections, LinkConnection link) {
        this.connections = connections;
        this.link = link;
    }

    @Override
    public void send(QuorumMessage message) {
        queue(message);
    }

    @Override
    public void sendHistory(long after, long upTo) {
        queue(new Transfer.Range(after, upTo));
    }

    @Override
    public void sendHistory(List<Proposal> committed) {
        if (committed.size() <= FEW) {
            PeerLink.super.sendHistory(committed);
        } else {
            queue(new Transfer.Recent(committed));
        }
    }

    @Override
    public void sendSnapshot(StateImage image, PastDigest past) {
        link.output().expectState();
        queue(new Snap(image.lastZxid(), past));
        queue(new Transfer.State(image));
    }

    private void queue(Object item) {
        if (closed) {
            return;
        }
        if (queued.isEmpty()) {
            connections.hasQueued(this);
        }
        queued.add(item);
        link.log().sending(this, item);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            queued.clear();
            link.closeSoon();
        }
    }

    @Override
    public Optional<String> whyClosed() {
        return link.wire().whyClosed();
    }

    @Override
    public void processed() {
        link.processed();
    }

    /** Removes and returns what was queued: messages and {@link Transfer}s. */
    List<Object> takeQueued() {
        List<Object> taken = queued;
        queued = new ArrayList<>();
        stats.countSent(taken.size());
        return taken;
    }

    /** Whether the replica has closed it. Any thread. */
    boolean isClosed() {
        return closed;
    }

    LinkConnection link() {
        return link;
    }

    @Override
    public LinkStats stats() {
        return stats;
    }

    @Override
    public String remoteAddress() {
        return link.remoteAddress();
    }

    @Override
    public String toString() {
        return "link with " + remoteAddress();
    }
}
