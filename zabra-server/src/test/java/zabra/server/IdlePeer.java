package zabra.server;

import java.util.List;
import java.util.Random;
import zabra.peer.Peer;
import zabra.peer.PeerOptions;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.Journal;
import zabra.peer.exchange.TreeLock;
import zabra.peer.port.PeerEvents;
import zabra.peer.port.PeerPorts;
import zabra.peer.port.SnapshotPort;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.protocol.snapshot.StateImage;
import zabra.server.run.SystemClock;
import zabra.tree.DataTree;
import zabra.tree.TreeOptions;
import zabra.tree.acl.Acls;
import zabra.tree.prepare.PrepareOptions;

/** An empty server without a disk, for tests in which nobody gets as far as a session. */
public final class IdlePeer {
    private IdlePeer() {}

    public static Peer create() {
        return new Peer(
                new DataTree(TreeOptions.DEFAULT),
                new TreeLock(),
                new Acls(List.of(), false),
                PeerOptions.defaults(2000),
                PrepareOptions.DEFAULT,
                1,
                null,
                new PeerPorts(
                        new SystemClock(),
                        new UnusedJournal(),
                        new UnusedSnapshots(),
                        new Random(1),
                        PeerEvents.NONE));
    }

    private static final class UnusedJournal implements Journal {
        @Override
        public void append(Proposal txn) {
            throw new IllegalStateException("asked to log " + txn.zxid());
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
            // Each turn of the replica ends with it.
        }

        @Override
        public void perform(DurableStep step) {
            throw new IllegalStateException("asked for " + step);
        }
    }

    private static final class UnusedSnapshots implements SnapshotPort {
        @Override
        public boolean isBusy() {
            return true;
        }

        @Override
        public void save(StateImage image) {
            throw new IllegalStateException("asked to save");
        }
    }
}
