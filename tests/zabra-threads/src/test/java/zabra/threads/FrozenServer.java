package zabra.threads;

import java.util.List;
import java.util.Random;
import zabra.peer.Peer;
import zabra.peer.PeerOptions;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.Journal;
import zabra.peer.exchange.TreeLock;
import zabra.peer.port.Clock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.port.SnapshotPort;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.snapshot.StateImage;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;
import zabra.tree.acl.Acls;
import zabra.tree.prepare.PrepareOptions;

/** A single server whose clock stands still, and whose log keeps nothing. */
final class FrozenServer implements Clock, Journal, SnapshotPort {
    long millis = 1_000_000;

    final Peer peer =
            new Peer(
                    new DataTree(TreeOptions.DEFAULT),
                    new TreeLock(),
                    new Acls(List.of(), false),
                    PeerOptions.defaults(2000),
                    PrepareOptions.DEFAULT,
                    1,
                    null,
                    new PeerPorts(this, this, this, new Random(1), PeerEvents.NONE));

    /** Runs in each call of {@code Replica.work}. */
    Runnable duringWork = () -> {};

    /** The last transaction that the replica has logged. */
    long logged;

    @Override
    public long wallMillis() {
        return 1_700_000_000_000L;
    }

    @Override
    public long monotonicMillis() {
        return millis;
    }

    @Override
    public void append(Proposal txn) {
        logged = txn.zxid();
    }

    @Override
    public long queuedBytes() {
        return 0;
    }

    @Override
    public void roll() {
        throw new IllegalStateException("asked to roll");
    }

    @Override
    public void flush() {
        duringWork.run();
    }

    @Override
    public void perform(DurableStep step) {
        throw new IllegalStateException("asked for " + step);
    }

    @Override
    public boolean isBusy() {
        return true;
    }

    @Override
    public void save(StateImage image) {
        throw new IllegalStateException("asked to save");
    }
}
