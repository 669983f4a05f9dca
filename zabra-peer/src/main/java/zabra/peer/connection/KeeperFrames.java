package zabra.peer.connection;

import java.util.List;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.load.RequestClass;
import zabra.peer.read.ReadBuffers;
import zabra.peer.read.ReplySizes;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.Route;

/** All that a connection does differently for ClickHouse Keeper's requests. */
final class KeeperFrames {
    private KeeperFrames() {}

    /** ClickHouse puts any number of paths into one multiRead, which is never logged. */
    static long frameBytesMax(ConnectionContext context, ClientHandle client) {
        int usual = context.limits.maxFrameBytes();
        return client.hasKeeperForm() ? Math.max(usual, context.reads.replyBytesMax() / 4) : usual;
    }

    /** Whether the frame may be longer than those of ZooKeeper's requests. */
    static boolean mayBeLong(OpCode op) {
        return op == OpCode.MULTI_READ;
    }

    /** The expected size of a read's reply, in the form that the client has chosen. */
    static long replyBytes(
            ReplySizes sizes,
            ClientHandle client,
            OpCode op,
            JuteReader in,
            List<Id> identities,
            ReadBuffers scratch) {
        return op == OpCode.MULTI_READ && client.hasKeeperForm()
                ? sizes.ofKeeperMultiRead(in, identities, scratch)
                : sizes.ofRead(client.sessionId(), op, in, identities, scratch);
    }

    /**
     * Whether a request has writes of Keeper.
     *
     * @param classified the request that the lane has classified last, which may be another one
     */
    static boolean isWrite(ConnectionContext context, OpCode op, RequestClass classified) {
        return classified.isOfKeeper()
                && op == classified.op()
                && Route.of(op) == Route.ORDERED
                && context.shared.extensions().hasKeeper();
    }
}
