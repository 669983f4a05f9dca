package zabra.peer.replica;

import zabra.peer.exchange.SharedState;
import zabra.peer.port.PeerPorts;
import zabra.peer.stats.ReplicaStats;
import zabra.tree.DataTree;
import zabra.tree.prepare.Preparer;

/** The parts that a replica has with any kind of consensus. */
record ReplicaParts(
        SharedState shared,
        PeerPorts ports,
        ServingState serving,
        Preparer preparer,
        Sessions sessions,
        Applier applier,
        PendingSyncs barriers,
        ReplicaMemory memory,
        LongWork longWork,
        ReplicaStats stats) {

    DataTree tree() {
        return shared.tree();
    }

    LeaderSessions leaderSessions() {
        return sessions.leader();
    }
}
