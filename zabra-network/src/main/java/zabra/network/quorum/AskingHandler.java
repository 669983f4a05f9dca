package zabra.network.quorum;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import zabra.network.timer.ChannelTimer;
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.AuthPacket;
import zabra.protocol.quorum.AuthPacket.Status;
import zabra.protocol.quorum.InitialMessage;
import zabra.protocol.quorum.InitialMessageDecoder;

/**
 * Authenticates a server that has connected. It passes on nothing before that, and then removes
 * itself. A server that does not authenticate is accepted, unless this server requires it.
 *
 * <p>On the election port the initial message comes first. It is held back, too, because otherwise
 * anybody could claim a server's number and so close the connection of the real one.
 */
final class AskingHandler extends ChannelInboundHandlerAdapter {
    /** More than a packet of the exchange and what may precede it nobody has reason to send. */
    private static final int HELD_MAX = 128 << 10;

    /** A server that does not authenticate sends its first message at once, if it has any. */
    private static final int SILENCE_MILLIS = 1000;

    private final BooleanSupplier demands;
    private final Runnable passedAnonymous;
    private final AuthSteps steps;
    private final Consumer<String> refused;

    /** Where the initial message ends; null on the quorum port. */
    private InitialMessageDecoder introduction;

    private final ByteBuf introduced = Unpooled.buffer(0);
    private final ByteBuf input = Unpooled.buffer(0);

    /** What the operator is told of it; empty where it has not said. */
    private String who = "";

    private boolean authenticates;
    private boolean over;

    /**
     * @param election whether this is the election port
     * @param demands whether a server that does not authenticate is refused
     * @param passedAnonymous runs if such a server is accepted
     * @param refused takes the reason, for the operator
     */
    AskingHandler(
            boolean election,
            BooleanSupplier demands,
            Runnable passedAnonymous,
            AuthSteps steps,
            Consumer<String> refused) {
        this.introduction = election ? new InitialMessageDecoder() : null;
        this.demands = demands;
        this.passedAnonymous = passedAnonymous;
        this.steps = steps;
        this.refused = refused;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        // A server that only introduces itself closes the connection at once, but must still be
        // called back.
        ctx.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (over) {
                return;
            }
            input.writeBytes(bytes);
        } finally {
            bytes.release();
        }
        if (input.readableBytes() > HELD_MAX) {
            refuse(ctx, "it sent more data than an authentication needs");
        } else {
            proceed(ctx);
        }
    }

    private void proceed(ChannelHandlerContext ctx) {
        if (steps.isBusy() || over) {
            return;
        }
        try {
            if (introduction != null) {
                InitialMessage first = AuthSteps.next(introduction, input, introduced::writeBytes);
                if (first == null) {
                    return;
                }
                who =
                        first.sid() == InitialMessage.PROBE
                                ? "it tests this port; "
                                : "it claims to be server " + first.sid() + "; ";
                introduction = null;
                if (!demands.getAsBoolean()) {
                    ChannelTimer.schedule(
                            ctx.channel(),
                            Duration.ofMillis(SILENCE_MILLIS),
                            () -> passSilent(ctx));
                }
            }
            if (!authenticates) {
                if (!beginsLikeAuthentication()) {
                    pass(ctx);
                    return;
                }
                authenticates = input.readableBytes() >= Long.BYTES;
            }
            AuthPacket packet = authenticates ? steps.next(input) : null;
            if (packet != null) {
                take(ctx, packet);
            }
        } catch (MarshallingException e) {
            refuse(ctx, e.getMessage());
        }
    }

    private boolean beginsLikeAuthentication() {
        for (int i = 0; i < Math.min(Long.BYTES, input.readableBytes()); i++) {
            byte expected = (byte) (AuthPacket.MAGIC >>> (Long.SIZE - Byte.SIZE * (i + 1)));
            if (input.getByte(input.readerIndex() + i) != expected) {
                return false;
            }
        }
        return true;
    }

    private void take(ChannelHandlerContext ctx, AuthPacket packet) {
        if (packet.status() != Status.IN_PROGRESS) {
            refuse(ctx, "it stopped in the middle of its authentication");
            return;
        }
        steps.take(
                ctx,
                packet.token(),
                (token, complete) -> {
                    AuthSteps.send(ctx, complete ? Status.SUCCESS : Status.IN_PROGRESS, token);
                    if (complete) {
                        handOver(ctx);
                    } else {
                        proceed(ctx);
                    }
                },
                why -> {
                    AuthSteps.send(ctx, Status.ERROR, new byte[0]);
                    refuse(ctx, why);
                });
    }

    private void passSilent(ChannelHandlerContext ctx) {
        if (!over && !authenticates && !input.isReadable()) {
            pass(ctx);
        }
    }

    /** It does not authenticate. */
    private void pass(ChannelHandlerContext ctx) {
        if (demands.getAsBoolean()) {
            refuse(
                    ctx,
                    "it does not authenticate; set quorum.auth.learnerRequireSasl=true there, and"
                            + " check its credentials");
        } else {
            passedAnonymous.run();
            handOver(ctx);
        }
    }

    private void handOver(ChannelHandlerContext ctx) {
        over = true;
        ctx.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        ByteBuf all = Unpooled.wrappedBuffer(introduced.retain(), input.retain());
        if (all.isReadable()) {
            ctx.fireChannelRead(all);
            ctx.fireChannelReadComplete();
        } else {
            all.release();
        }
        if (!ctx.isRemoved()) {
            ctx.pipeline().remove(this);
        }
    }

    private void refuse(ChannelHandlerContext ctx, String why) {
        over = true;
        refused.accept(who + why);
        // Behind what was written before.
        ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            boolean onlyIntroduced =
                    introduced.isReadable() && !authenticates && !input.isReadable();
            if (!over && onlyIntroduced && introduction == null) {
                pass(ctx);
            }
            ctx.close();
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        over = true;
        steps.end();
        introduced.release();
        input.release();
    }
}
