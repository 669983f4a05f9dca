package zabra.network.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts what is accepted and refuses what is over a limit, on the accepting thread, before a lane
 * hears of it: connections are accepted faster than a busy lane takes them on, and those that wait
 * for it have file handles, too.
 *
 * <p>A connection stops counting just before its client can learn that it ends: a client that
 * connects again at once must find the place free.
 */
@Sharable
final class ConnectionLimits extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimits.class);

    /**
     * So many connections at once may stop counting before their last bytes are written. Each keeps
     * its file handle until the client has taken them, so this is far less than {@link FileHandles}
     * reserves.
     */
    private static final int LEAVING_MAX = 16;

    private volatile ConnectionOptions limits;
    private final int handles;
    private final ConcurrentHashMap<InetAddress, Integer> perClient = new ConcurrentHashMap<>();
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger leaving = new AtomicInteger();
    private final LongAdder rejected = new LongAdder();
    private final RareLine refusals =
            new RareLine(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));

    /**
     * @param handles as many connections as there are file handles for
     */
    ConnectionLimits(ConnectionOptions limits, int handles) {
        this.limits = limits;

        this.handles = handles;
    }

    /** Any thread. */
    ConnectionOptions options() {
        return limits;
    }

    /** Applies to those that come from now on. Any thread. */
    void change(ConnectionOptions next) {
        limits = next;
    }

    /** Any thread. */
    Map<InetAddress, Integer> byAddress() {
        return Collections.unmodifiableMap(perClient);
    }

    /** Any thread. */
    int totalMax() {
        int configured = limits.totalMax();
        return configured > 0 ? Math.min(configured, handles) : handles;
    }

    /** Connections refused for a limit, since start. Any thread. */
    long rejectedCount() {
        return rejected.sum();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Channel accepted = (Channel) message;
        InetAddress client = ChannelTransport.remote(accepted).getAddress();
        int total = open.incrementAndGet();
        int ofClient = perClient.merge(client, 1, Integer::sum);
        String refusal = refusal(client, total, ofClient);
        if (refusal == null) {
            Place place = new Place(client);
            accepted.pipeline().addLast(place);
            accepted.closeFuture().addListener(_ -> place.closed());
            context.fireChannelRead(accepted);
        } else {
            reject(accepted, refusal);
            uncount(client);
        }
    }

    /** Why not; null where it may stay. */
    private String refusal(InetAddress client, int total, int ofClient) {
        ConnectionOptions now = limits;
        if (now.totalMax() > 0 && total > now.totalMax()) {
            return "Too many connections - max is " + now.totalMax();
        }
        if (total > handles) {
            return "Too many connections - max is "
                    + handles
                    + " for this limit of open files (ulimit -n)";
        }
        int max = now.perClientMax();
        if (max > 0 && ofClient > max) {
            return "Too many connections from " + client + " - max is " + max;
        }
        return null;
    }

    private void reject(Channel accepted, String why) {
        rejected.increment();
        refusals.write(more -> LOG.warn("{}{}", why, more));
        // A reset, so that a flood of refused clients leaves no socket waiting.
        accepted.config().setOption(ChannelOption.SO_LINGER, 0);
        // No event loop has it yet that could close it.
        accepted.unsafe().closeForcibly();
    }

    private void uncount(InetAddress client) {
        open.decrementAndGet();
        perClient.computeIfPresent(client, (_, count) -> count == 1 ? null : count - 1);
    }

    /**
     * What one connection takes of the limits. The first handler of its channel, so that nothing
     * closes it without passing here; on the channel's event loop.
     */
    final class Place extends ChannelOutboundHandlerAdapter {
        private final InetAddress client;
        private boolean counts = true;
        private boolean leaves;

        private Place(InetAddress client) {
            this.client = client;
        }

        static Place of(Channel connection) {
            return connection.pipeline().get(Place.class);
        }

        /** Whether twice as many connections would exceed a limit. */
        boolean isScarce() {
            return refusal(client, 2 * open.get(), 2 * perClient.getOrDefault(client, 0)) != null;
        }

        /** The next bytes are the last ones: a client that has read them may come again. */
        void beforeLastBytes() {
            if (counts && leaving.incrementAndGet() <= LEAVING_MAX) {
                leaves = true;
                free();
            } else if (counts) {
                leaving.decrementAndGet();
            }
        }

        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            free();
            context.close(promise);
        }

        private void free() {
            if (counts) {
                counts = false;
                uncount(client);
            }
        }

        private void closed() {
            free();
            if (leaves) {
                leaves = false;
                leaving.decrementAndGet();
            }
        }
    }
}
