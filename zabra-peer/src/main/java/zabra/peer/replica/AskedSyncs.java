package zabra.peer.replica;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.LongConsumer;
import zabra.peer.exchange.ClientRequest;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.txn.RequestRecord;

/**
 * The syncs that a learner has sent to its leader. An answer does not say which sync it belongs to.
 * So each sync keeps its place until it is answered, even if its client is gone. Replica thread
 * only.
 */
final class AskedSyncs {
    private static final byte[] BODY = new JuteWriter().writeString(Paths.ROOT).toByteArray();

    private final ArrayDeque<LongConsumer> waiting = new ArrayDeque<>();

    /** A client's sync is being forwarded. */
    void add(ClientRequest sync) {
        waiting.add(sync::reach);
    }

    /**
     * Sends a sync of this server.
     *
     * @param reached gets the last transaction that is committed when the answer comes
     */
    void ask(LeaderLink leader, long sessionId, LongConsumer reached) {
        waiting.add(reached);
        leader.toLeader(
                new QuorumMessage.Request(
                        sessionId, 0, OpCode.SYNC.code(), RequestRecord.copyOf(BODY), List.of()));
    }

    /** The leader has answered the oldest one. */
    void answered(long committed) {
        LongConsumer oldest = waiting.poll();
        if (oldest != null) {
            oldest.accept(committed);
        }
    }

    /** The link to the leader is gone, so no answer will come. */
    void clear() {
        waiting.clear();
    }
}
