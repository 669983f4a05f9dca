package zabra.peer;

import java.util.ArrayList;
import java.util.List;
import zabra.peer.ensemble.PeerLink;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.txn.PastDigest;

/** A link to another server that only records what the peer does with it. */
class FakeLink implements PeerLink {
    final List<QuorumMessage> sent = new ArrayList<>();

    /** "history" or "snapshot" for each that the peer has sent. */
    final List<String> transfers = new ArrayList<>();

    int processed;
    boolean closed;

    <T extends QuorumMessage> T last(Class<T> kind) {
        return sent.stream().filter(kind::isInstance).map(kind::cast).toList().getLast();
    }

    @Override
    public void send(QuorumMessage message) {
        sent.add(message);
    }

    @Override
    public void sendHistory(long after, long upTo) {
        transfers.add("history");
    }

    @Override
    public void sendSnapshot(StateImage image, PastDigest past) {
        transfers.add("snapshot");
    }

    @Override
    public void processed() {
        processed++;
    }

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public String remoteAddress() {
        return "another server";
    }
}
