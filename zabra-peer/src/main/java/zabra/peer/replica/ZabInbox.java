package zabra.peer.replica;

import java.util.List;
import zabra.consensus.election.Standing;
import zabra.consensus.zab.Zab;
import zabra.peer.ensemble.EnsembleInbox;
import zabra.peer.ensemble.PeerLink;
import zabra.peer.exchange.ReplicaMessage;
import zabra.peer.port.PeerEvents;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.PastDigest;
import zabra.tree.DataTree;

/** Passes what the port to the other servers reports to the replica thread. Any thread. */
record ZabInbox(
        Replica replica,
        KeeperMembers keeper,
        Zab zab,
        LeaderInput input,
        PeerEvents events,
        StateTransfer transfer)
        implements EnsembleInbox {
    @Override
    public void due() {
        // Each turn tells consensus the time.
        replica.enqueue(new ReplicaMessage.Task(() -> {}), 1);
    }

    @Override
    public void vote(long from, Notification notification) {
        events.voted(from, !Standing.abstains(notification));
        replica.execute(() -> {
            keeper.voted(from, notification);
            zab.onVote(from, notification);
        });
    }

    @Override
    public void leaseMessage(long from, LeaseMessage message) {
        replica.execute(() -> zab.onLeaseMessage(from, message));
    }

    @Override
    public void reachable(long server, boolean reachable) {
        replica.execute(() -> zab.onReachable(server, reachable));
    }

    @Override
    public void accepted(PeerLink link) {
        replica.execute(() -> zab.onAccepted(link));
    }

    @Override
    public void dialed(long leader, PeerLink link) {
        replica.execute(() -> zab.onDialed(leader, link));
    }

    @Override
    public void dialFailed(long leader) {
        replica.execute(() -> zab.onDialFailed(leader));
    }

    @Override
    public void messages(PeerLink link, List<QuorumMessage> messages) {
        Runnable turn =
                () -> {
                    for (int i = 0; i < messages.size(); i++) {
                        zab.onMessage(link, messages.get(i));
                    }
                    input.processed(link);
                };
        replica.enqueue(new ReplicaMessage.Task(turn), messages.size());
    }

    @Override
    public void progress(PeerLink link) {
        replica.execute(() -> zab.onProgress(link));
    }

    @Override
    public void snapshotReceived(PeerLink link, DataTree state) {
        replica.execute(() -> transfer.offer(zab, link, state));
    }

    @Override
    public void closed(PeerLink link) {
        replica.execute(() -> zab.onClosed(link));
    }

    @Override
    public void located(PeerLink link, long found, PastDigest past) {
        replica.execute(() -> zab.onLocated(link, found, past));
    }
}
