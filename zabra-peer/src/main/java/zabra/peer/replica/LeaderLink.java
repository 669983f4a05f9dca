package zabra.peer.replica;

import zabra.protocol.quorum.QuorumMessage;

/** Sends to the leader. If the leader is gone, the messages are lost. Replica thread only. */
interface LeaderLink {
    void toLeader(QuorumMessage message);

    /** Whether the leader accepts ClickHouse Keeper's writes from this server. */
    boolean acceptsKeeperWrites();
}
