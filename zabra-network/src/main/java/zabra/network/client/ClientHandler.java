package zabra.network.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.unix.Errors;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.client.EventLoops.LoopContext;
import zabra.network.tls.ServerTls;
import zabra.network.tls.ShownCertificate;
import zabra.peer.connection.ClientConnection;
import zabra.protocol.Id;

/**
 * Connects a channel with its {@code ClientConnection}. It checks the first four bytes for a
 * four-letter word, and passes on everything after that.
 */
final class ClientHandler extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ClientHandler.class);

    /** Without {@code srvr}, which every {@code zabra} command sends. */
    private static final Set<String> MONITOR_WORDS = Set.of("mntr", "ruok", "stat", "isro");

    private final ClientListener listener;
    private final LoopContext loop;
    private final boolean secure;
    private final List<Id> proved;
    private final Optional<ShownCertificate> certificate;
    private ChannelTransport transport;
    private ClientConnection connection;
    private ScheduledFuture<?> sessionlessTimeout;

    // Until it is known what the client speaks.
    private final byte[] first = new byte[12];
    private int firstLength;
    private boolean decided;
    private boolean answering;
    private boolean turnedAway;

    /**
     * @param secure whether TLS is between this and the socket
     * @param proved who the client is beside its address
     */
    ClientHandler(
            ClientListener listener,
            LoopContext loop,
            boolean secure,
            List<Id> proved,
            Optional<ShownCertificate> certificate) {
        this.listener = listener;
        this.loop = loop;
        this.secure = secure;
        this.proved = proved;
        this.certificate = certificate;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        transport =
                new ChannelTransport(
                        ctx.channel(),
                        () -> connection.onWritable(),
                        secure,
                        proved,
                        certificate,
                        listener::sasl,
                        () -> listener.usedOldPassword(connection));
        connection = new ClientConnection(loop.lane(), transport);
        LimitedReads reads = ctx.channel().config().getRecvByteBufAllocator();
        reads.limitTo(connection::readBytesMax);
        if (!secure) {
            // TLS keeps the buffer of an incomplete record.
            reads.readInto(loop.input());
        }
        listener.opened(connection, ctx.executor());
        int timeout = listener.limits().sessionlessTimeoutMillis();
        if (timeout > 0) {
            sessionlessTimeout =
                    ctx.executor().schedule(this::closeSessionless, timeout, TimeUnit.MILLISECONDS);
        }
    }

    private void closeSessionless() {
        if (connection.isSessionless()) {
            listener.sessionlessExpired();
            transport.abort();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (answering || turnedAway) {
                // Whatever follows means nothing.
                return;
            }
            if (!decided) {
                decide(ctx, bytes);
            }
            byte[] scratch = loop.scratch();
            while (decided && bytes.isReadable()) {
                int length = Math.min(bytes.readableBytes(), scratch.length);
                bytes.readBytes(scratch, 0, length);
                connection.onBytes(scratch, 0, length);
            }
        } finally {
            bytes.release();
        }
    }

    private void noteMonitor(String word) {
        if (!secure && MONITOR_WORDS.contains(word) && !connection.isLocal()) {
            listener.recent().add(RecentClients.Client.monitor(transport.remoteHost(), word));
        }
    }

    private Words.Sender sender(Channel channel) {
        return new Words.Sender(
                connection.remoteAddress(),
                isFromThisMachine(channel),
                secure ? List.of() : proved);
    }

    private static boolean isFromThisMachine(Channel channel) {
        return !(channel.remoteAddress() instanceof InetSocketAddress remote)
                || remote.getAddress().isLoopbackAddress()
                || remote.getAddress()
                        .equals(((InetSocketAddress) channel.localAddress()).getAddress());
    }

    /** Collects the first bytes until they are a word with its argument, or are none. */
    private void decide(ChannelHandlerContext ctx, ByteBuf bytes) {
        while (bytes.isReadable() && !decided) {
            first[firstLength++] = bytes.readByte();
            if (firstLength < 4) {
                continue;
            }
            int word = ByteBuffer.wrap(first).getInt(0);
            if (!listener.words().isWord(word) && listener.isTurningAway()) {
                turnedAway = true;
                ctx.close();
                return;
            } else if (!listener.words().isWord(word)) {
                decided = true;
                connection.onBytes(first, 0, firstLength);
            } else if (firstLength == 4 + listener.words().argumentBytes(word)) {
                long argument = firstLength == 12 ? ByteBuffer.wrap(first).getLong(4) : 0;
                answering = true;
                noteMonitor(listener.words().name(word));
                bytes.skipBytes(bytes.readableBytes());
                ctx.channel().config().setAutoRead(false);
                ServerTls.ignoreInput(ctx.channel());
                listener.answerWord(
                        word,
                        argument,
                        sender(ctx.channel()),
                        answer ->
                                ctx.executor()
                                        .execute(() ->
                                                transport.closeAfter(
                                                        Unpooled.wrappedBuffer(answer))));
                return;
            }
        }
    }

    /** A client that ends its input, by TCP or by TLS, may still wait for its answers. */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        boolean ended =
                event instanceof ChannelInputShutdownEvent
                        || (event instanceof SslCloseCompletionEvent tls && tls.isSuccess());
        if (ended && !answering) {
            endInput(ctx);
        }
    }

    /** What the client's last bytes asked for is answered first. */
    private void endInput(ChannelHandlerContext ctx) {
        if (connection.onInputEnded()) {
            connection.closeAfterReplies();
        } else {
            ctx.executor().schedule(() -> endInput(ctx), 0, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        loop.flushSoon();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (sessionlessTimeout != null) {
            sessionlessTimeout.cancel(false);
        }
        if (connection != null) {
            if (connection.sessionId() != 0 && !connection.isLocal()) {
                listener.recent().add(RecentClients.Client.of(connection));
            }
            transport.release();
            connection.onClosed();
            listener.closed(connection);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (isSocketFailure(cause)) {
            LOG.debug("Connection {} failed: {}", ctx.channel().remoteAddress(), cause.toString());
        } else {
            LOG.error(
                    "Closing the connection of {} after an internal error",
                    ctx.channel().remoteAddress(),
                    cause);
        }
        ctx.close();
    }

    /**
     * Netty's epoll throws the unchecked one if a paused connection resumes after its client has
     * closed it.
     */
    static boolean isSocketFailure(Throwable cause) {
        return cause instanceof IOException
                || (cause instanceof UncheckedIOException
                        && cause.getCause() instanceof Errors.NativeIoException);
    }
}
