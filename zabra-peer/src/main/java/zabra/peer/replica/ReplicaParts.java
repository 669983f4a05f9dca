package zabra.peer.replica;

import zabra.peer.exchange.ClientLease;
import zabra.peer.exchange.Extensions;
import zabra.peer.port.PeerPorts;
import zabra.peer.stats.ReplicaStats;
import zabra.tree.DataTree;
import zabra.tree.prepare.Preparer;

/** The parts that a replica has with any kind of consensus. */
record ReplicaParts(
        DataTree tree,
        PeerPorts ports,
        Preparer preparer,
        Sessions sessions,
        Applier applier,
        PendingSyncs barriers,
        ReplicaMemory memory,
        ReplicaStats stats,
        ClientLease lease,
        Extensions extensions) {}
