package zabra.network.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LineBasedFrameDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.UnaryOperator;
import zabra.network.threads.Work;
import zabra.network.timer.ChannelTimer;

/**
 * Tells by its first byte what a connection at the {@link LocalSocket} wants: a session, a
 * four-letter word, or a call. A call is no client of the peer, so an election does not close it.
 */
final class LocalGreeting extends ChannelInboundHandlerAdapter {

    private static final int CALL_BYTES_MAX = 1 << 20;

    /** A call and a silent connection end after this time. No operation takes so long. */
    private static final Duration LIFETIME = Duration.ofSeconds(30);

    private final ClientListener listener;
    private final Runnable onClient;
    private final UnaryOperator<String> calls;
    private boolean isClient;

    LocalGreeting(ClientListener listener, Runnable onClient, UnaryOperator<String> calls) {
        this.listener = listener;
        this.onClient = onClient;
        this.calls = calls;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        ChannelTimer.schedule(
                context.channel(),
                LIFETIME,
                () -> {
                    if (!isClient) {
                        context.channel().close();
                    }
                });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        byte first = bytes.getByte(bytes.readerIndex());
        isClient = first != LocalSocket.CALL.charAt(0);
        if (!Character.isLowerCase(first)) {
            onClient.run();
        }
        if (isClient) {
            listener.serve(context.channel(), false, LocalSocket.identities());
            context.fireChannelActive();
        } else {
            context.pipeline()
                    .addLast(new LineBasedFrameDecoder(CALL_BYTES_MAX, true, true), new OneCall());
        }
        context.fireChannelRead(message);
        context.pipeline().remove(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }

    private final class OneCall extends SimpleChannelInboundHandler<ByteBuf> {

        private boolean answering;

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf line) {
            String text = line.toString(StandardCharsets.UTF_8);
            if (answering || !text.startsWith(LocalSocket.CALL)) {
                context.close();
                return;
            }
            answering = true;
            Work.REPORT.execute(() -> answer(context, text.substring(LocalSocket.CALL.length())));
        }

        private void answer(ChannelHandlerContext context, String request) {
            byte[] reply = calls.apply(request).getBytes(StandardCharsets.UTF_8);
            if (context.channel().isActive()) {
                context.writeAndFlush(Unpooled.wrappedBuffer(reply))
                        .addListener(ChannelFutureListener.CLOSE);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
