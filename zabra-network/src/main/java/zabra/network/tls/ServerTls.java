package zabra.network.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The TLS handler of an accepted connection. It lets the server answer a client that has ended its
 * input with the alert close_notify. BoringSSL, and the JDK with TLS 1.2, send nothing more after
 * they have read that alert, so this handler keeps the alert from them. The channel's loop only.
 */
public final class ServerTls extends SslHandler {
    /** The first byte of an alert. TLS 1.3 hides its alerts after the handshake. */
    static final byte ALERT = 21;

    private boolean ignoresInput;

    ServerTls(SSLEngine engine, Executor work) {
        super(engine, false, work);
        setHandshakeTimeoutMillis(0);
    }

    /**
     * Discards all further records of a connection whose only request is complete. Does nothing to
     * a connection in plain text.
     */
    public static void ignoreInput(Channel channel) {
        ServerTls tls = channel.pipeline().get(ServerTls.class);
        if (tls != null) {
            tls.ignoresInput = true;
        }
    }

    /** Netty calls this method at the start of each record. */
    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
            throws SSLException {
        if (!ignoresInput && endsInput(ctx.channel(), in)) {
            ignoresInput = true;
            ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
        if (ignoresInput) {
            in.skipBytes(in.readableBytes());
        } else {
            super.decode(ctx, in, out);
        }
    }

    /** False between servers, because a server waits for the answer to its alert. */
    private boolean endsInput(Channel channel, ByteBuf in) {
        return in.isReadable()
                && in.getByte(in.readerIndex()) == ALERT
                && handshakeFuture().isSuccess()
                && Boolean.TRUE.equals(
                        channel.config().getOption(ChannelOption.ALLOW_HALF_CLOSURE));
    }
}
