package zabra.network.quorum;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.tls.TlsDialer;
import zabra.peer.network.Piece;
import zabra.peer.network.Receiver;
import zabra.peer.network.Wire;

/** A channel as the rules for connections between servers see it. Loop only. */
final class NettyWire extends ChannelInboundHandlerAdapter implements Wire {
    private static final Logger LOG = LoggerFactory.getLogger(NettyWire.class);

    private final QuorumLoop loop;
    private final Channel channel;
    private final String host;
    private final String text;
    private Receiver receiver;

    /** Written since the last flush. */
    private long unflushed;

    private boolean told;

    /** With TLS the channel stays open for a moment longer. */
    private boolean closing;

    NettyWire(QuorumLoop loop, Channel channel) {
        this.loop = loop;
        this.channel = channel;
        // A channel that broke at once has no remote address any more.
        InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
        this.host = remote == null ? "" : remote.getAddress().getHostAddress();
        this.text = remote == null ? "a closed connection" : text(remote);
    }

    private static String text(InetSocketAddress address) {
        String whole = address.toString();
        return whole.substring(whole.lastIndexOf('/') + 1);
    }

    Channel channel() {
        return channel;
    }

    @Override
    public String remoteHost() {
        return host;
    }

    @Override
    public Optional<String> whyClosed() {
        return TlsDialer.refusal(channel).or(() -> ProvingHandler.failure(channel));
    }

    @Override
    public boolean hasTimedOut() {
        return ProvingHandler.hasTimedOut(channel);
    }

    @Override
    public void receive(Receiver taker) {
        receiver = taker;
        channel.pipeline().addLast(this);
        if (channel.isActive()) {
            channel.config().setAutoRead(true);
        } else {
            loop.execute(this::tellClosed);
        }
    }

    @Override
    public void reading(boolean wanted) {
        channel.config().setAutoRead(wanted);
    }

    @Override
    public void send(byte[] bytes, int length, Runnable sent) {
        ByteBuf buffer = channel.alloc().directBuffer(length).writeBytes(bytes, 0, length);
        channel.writeAndFlush(buffer)
                .addListener((ChannelFuture written) -> {
                    if (written.isSuccess()) {
                        sent.run();
                    } else {
                        channel.close();
                    }
                });
    }

    @Override
    public boolean isWritable() {
        return channel.isWritable();
    }

    @Override
    public void write(Piece piece) {
        unflushed += piece.length();
        channel.write(((BufferPiece) piece).bytes(), channel.voidPromise());
        if (unflushed >= QuorumLoop.WRITABLE_BYTES_MAX) {
            // What waits for TLS to encrypt it does not count for the channel before.
            flush();
        }
    }

    @Override
    public void flush() {
        unflushed = 0;
        channel.flush();
    }

    @Override
    public long pendingBytes() {
        ChannelOutboundBuffer queued = channel.unsafe().outboundBuffer();
        return queued == null ? 0 : queued.totalPendingWriteBytes();
    }

    @Override
    public boolean isOpen() {
        return !closing && channel.isActive();
    }

    @Override
    public void close() {
        closing = true;
        channel.close();
    }

    @Override
    public void breakWhenSilent(int millis) {
        loop.breakWhenSilent(channel, millis);
    }

    @Override
    public String toString() {
        return text;
    }

    // ---- from Netty

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            byte[] scratch = loop.scratch();
            while (bytes.isReadable() && isOpen()) {
                int length = Math.min(bytes.readableBytes(), scratch.length);
                bytes.readBytes(scratch, 0, length);
                receiver.bytes(scratch, length);
            }
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        receiver.endOfRead();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (channel.isWritable()) {
            // Not at once: Netty may be in the middle of this channel's flush.
            ctx.executor().execute(receiver::writable);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        tellClosed();
    }

    private void tellClosed() {
        if (!told) {
            told = true;
            receiver.closed();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.debug("The connection with {} failed: {}", this, cause.toString());
        } else {
            LOG.error("Closing the connection with {} after an internal error", this, cause);
        }
        ctx.close();
    }
}
