package zabra.network.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import zabra.peer.Peer;
import zabra.peer.connection.Lane;
import zabra.peer.stats.LaneStats;

/**
 * The event loops, the lane of each, and the loop that accepts: native epoll where there is one,
 * else NIO.
 */
public final class EventLoops {
    /** The default number of loops takes at most a 64th of the heap from the memory budget. */
    private static final long HEAP_BYTES_PER_LOOP = 128L << 20;

    private final MultiThreadIoEventLoopGroup group;
    private final MultiThreadIoEventLoopGroup acceptor;
    private final boolean epoll = Epoll.isAvailable();
    private final IdentityHashMap<EventLoop, LoopContext> contexts = new IdentityHashMap<>();

    /** What the handlers of one loop share. Loop only. */
    static final class LoopContext {
        private final EventLoop loop;
        private final Lane lane;
        private final byte[] scratch = new byte[64 << 10];
        private final ByteBuf input = Unpooled.directBuffer(scratch.length, scratch.length);
        private final Runnable flushing = this::flush;
        private boolean flushIsDue;

        private LoopContext(EventLoop loop, Lane lane) {
            this.loop = loop;
            this.lane = lane;
        }

        Lane lane() {
            return lane;
        }

        byte[] scratch() {
            return scratch;
        }

        /** See {@link LimitedReads#readInto}. */
        ByteBuf input() {
            return input;
        }

        /**
         * Flushes once when all sockets that are ready now were read. A client that gets a reply
         * wakes up, and may take the core from this loop. So the replies of one wake-up are sent
         * together, unless many bytes wait. The replica does not have to wait for this.
         */
        void flushSoon() {
            lane.handOver();
            if (lane.isFull()) {
                lane.flush();
            } else if (!flushIsDue) {
                flushIsDue = true;
                // What a loop gives itself to do follows what it reads.
                loop.execute(flushing);
            }
        }

        private void flush() {
            flushIsDue = false;
            lane.flush();
        }
    }

    /**
     * The number of event loops. One core is left for the replica and log threads. With a loop on
     * each core, the threads displace each other, and every wake-up finds fewer ready sockets,
     * which makes each of them more expensive. The heap bounds the number, so that a server holds
     * about the same tree on a machine with many cores.
     *
     * @param wanted by the configuration; 0 if it does not say
     */
    public static int count(int wanted, int cores, long heapBytes) {
        return wanted > 0
                ? wanted
                : Math.clamp(heapBytes / HEAP_BYTES_PER_LOOP, 1, Math.max(1, cores - 1));
    }

    /** Turns off Netty's leak detection in the whole JVM. Only the launcher may call this. */
    public static void disableLeakDetection() {
        if (System.getProperty("io.netty.leakDetection.level") == null
                && System.getProperty("io.netty.leakDetectionLevel") == null) {
            // Leak detection records the stack of one buffer in a hundred. Switch it on to search
            // for a leak.
            ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
        }
    }

    public EventLoops(Peer peer, int threads) {
        IoHandlerFactory factory = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        group =
                new MultiThreadIoEventLoopGroup(
                        threads, new DefaultThreadFactory("zabra-lane"), factory);
        // If the port's backlog is full, a client tries again after a second or more. A lane that
        // serves thousands of clients would let it fill up, so there is a separate thread.
        acceptor =
                new MultiThreadIoEventLoopGroup(
                        1, new DefaultThreadFactory("zabra-accept"), factory);
        for (EventExecutor executor : group) {
            EventLoop loop = (EventLoop) executor;
            Lane[] lane = new Lane[1];
            Runnable onWakeUp = () -> lane[0].onWakeUp();
            // A loop runs a task that it gives itself at once, and a scheduled one after its
            // sockets.
            lane[0] =
                    peer.newLane(
                            () -> loop.execute(onWakeUp),
                            (task, millis) -> loop.schedule(task, millis, TimeUnit.MILLISECONDS));
            contexts.put(loop, new LoopContext(loop, lane[0]));
            // Netty starts a thread with its first task. Later the machine may refuse a thread.
            loop.execute(() -> {});
        }
    }

    MultiThreadIoEventLoopGroup group() {
        return group;
    }

    /** The one thread that accepts, and refuses, and does nothing else. */
    MultiThreadIoEventLoopGroup acceptor() {
        return acceptor;
    }

    Class<? extends ServerChannel> serverChannel() {
        return epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    Class<? extends ServerChannel> localServerChannel() {
        return epoll ? EpollServerDomainSocketChannel.class : NioServerDomainSocketChannel.class;
    }

    SocketAddress localAddress(Path file) {
        return epoll ? new DomainSocketAddress(file.toString()) : UnixDomainSocketAddress.of(file);
    }

    LoopContext context(EventLoop loop) {
        return contexts.get(loop);
    }

    public List<LaneStats> stats() {
        List<LaneStats> all = new ArrayList<>();
        contexts.values().forEach(context -> all.add(context.lane().stats()));
        return all;
    }

    /**
     * By name; each runs tasks one after the other, between connections or the bytes of its own.
     */
    public Map<String, Executor> executors() {
        Map<String, Executor> all = new LinkedHashMap<>();
        for (EventExecutor executor : group) {
            all.put("event loop " + all.size(), executor);
        }
        all.put("the acceptor", acceptor.next());
        return all;
    }

    public void stop() {
        Future<?> accepting = acceptor.shutdownGracefully(0, 2, TimeUnit.SECONDS);
        group.shutdownGracefully(0, 2, TimeUnit.SECONDS).syncUninterruptibly();
        accepting.syncUninterruptibly();
        contexts.values().forEach(context -> context.input.release());
    }
}
