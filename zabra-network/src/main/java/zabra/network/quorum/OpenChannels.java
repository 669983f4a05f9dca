package zabra.network.quorum;

import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;

/**
 * The connections between servers that a change of one protection, TLS or the login, may end. Loop
 * only.
 */
final class OpenChannels {
    /** All connections that this server has opened. */
    final ChannelGroup dialed = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);

    /** The connections that other servers have opened without the protection. */
    final ChannelGroup unprotected = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);

    /**
     * Closes the connections that could not be made any more. The servers then open new ones.
     *
     * @param switched whether this server has begun or ended to use the protection when it connects
     * @param required whether this server requires the protection of others
     */
    void close(boolean switched, boolean required) {
        if (switched) {
            dialed.close();
        }
        if (required) {
            unprotected.close();
        }
    }
}
