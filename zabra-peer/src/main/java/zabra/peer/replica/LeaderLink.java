package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.LongConsumer;
import zabra.consensus.zab.Zab;
import zabra.peer.exchange.ClientRequest;
import zabra.protocol.Id;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.RequestRecord;

/**
 * Sends a learner's requests to its leader. If the leader is gone, they are lost. Replica thread
 * only.
 */
final class LeaderLink {
    private static final byte[] SYNC_BODY = new JuteWriter().writeString(Paths.ROOT).toByteArray();

    private final Zab zab;
    private final KeeperMembers keeper;

    /**
     * An answer does not say which sync it belongs to. So each sync keeps its place until it is
     * answered or the link ends, even if its client is gone.
     */
    private final ArrayDeque<LongConsumer> syncs = new ArrayDeque<>();

    LeaderLink(Zab zab, KeeperMembers keeper) {
        this.zab = zab;
        this.keeper = keeper;
    }

    /** Whether the leader accepts ClickHouse Keeper's writes from this server. */
    boolean acceptsKeeperWrites() {
        return keeper.isSharedWith(zab.leader());
    }

    /** Sends a client's write or sync. */
    void forward(ClientRequest request) {
        if (request.op() == OpCode.SYNC) {
            syncs.add(request::reach);
        }
        request.body().share();
        send(
                request.sessionId(),
                request.xid(),
                request.op(),
                request.body(),
                request.identities());
    }

    void createSession(long sessionId, int timeoutMillis) {
        send(sessionId, 0, OpCode.CREATE_SESSION, OwnWrites.createSessionBody(timeoutMillis), null);
    }

    /** Asks whether a session is alive, and moves it to this server. */
    void revalidate(long sessionId, int timeoutMillis) {
        zab.toLeader(new QuorumMessage.Revalidate(sessionId, timeoutMillis));
    }

    /**
     * Sends a sync of this server.
     *
     * @param reached gets the last transaction that is committed when the answer comes
     */
    void sync(long sessionId, LongConsumer reached) {
        syncs.add(reached);
        send(sessionId, 0, OpCode.SYNC, RequestRecord.copyOf(SYNC_BODY), List.of());
    }

    private void send(long sessionId, int xid, OpCode op, RequestRecord body, List<Id> identities) {
        zab.toLeader(new QuorumMessage.Request(sessionId, xid, op.code(), body, identities));
    }

    /** The leader has answered the oldest sync. */
    void synced(long committed) {
        LongConsumer oldest = syncs.poll();
        if (oldest != null) {
            oldest.accept(committed);
        }
    }

    /** The link has ended, so no more answers come. */
    void closed() {
        syncs.clear();
    }

    /** See {@link Zab#isLinkDelayed}. */
    boolean isDelayed() {
        return zab.isLinkDelayed();
    }
}
