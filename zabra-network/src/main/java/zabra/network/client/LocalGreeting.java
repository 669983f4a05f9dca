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
    private final LocalSocket.Service service;
    private boolean isClient;

    LocalGreeting(ClientListener listener, LocalSocket.Service service) {
        this.listener = listener;
        this.service = service;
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
            service.onClient().run();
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
            if (text.equals(LocalSocket.WHOSE)) {
                answer(context, text + service.directory());
            } else {
                String request = text.substring(LocalSocket.CALL.length());
                Work.REPORT.execute(() -> answer(context, service.calls().apply(request)));
            }
        }

        private void answer(ChannelHandlerContext context, String text) {
            byte[] reply = text.getBytes(StandardCharsets.UTF_8);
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
