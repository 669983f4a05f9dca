package zabra.network.quorum;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import zabra.network.tls.TlsDialer;
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.AuthPacket;
import zabra.protocol.quorum.AuthPacket.Status;

/**
 * Authenticates this server to the one that it has connected to. It holds back other messages until
 * then, and removes itself afterwards.
 *
 * <p>On the election port the initial message is sent together with the first step, because a
 * server that only introduces itself would be refused. It counts as sent when the authentication is
 * over: a server that has nothing else to send then closes the connection.
 */
final class ProvingHandler extends ChannelDuplexHandler {
    private static final AttributeKey<String> FAILURE =
            AttributeKey.valueOf(ProvingHandler.class, "failure");
    private static final AttributeKey<Boolean> TIMED_OUT =
            AttributeKey.valueOf(ProvingHandler.class, "timedOut");

    private final AuthSteps steps;
    private final int timeoutMillis;
    private final Consumer<String> failed;
    private final ByteBuf input = Unpooled.buffer(0);

    /** Whether the initial message is still to come from above. */
    private boolean awaitsIntroduction;

    /** The initial message, until it leaves; else null. */
    private Object introduction;

    /** Of the initial message; null for none. */
    private ChannelPromise introduced;

    private PendingWriteQueue held;
    private Future<?> deadline;
    private boolean proved;

    /** The other server is content, and may close the connection. */
    private boolean accepted;

    private boolean over;

    /**
     * @param election whether this is the other server's election port
     * @param timeoutMillis for the whole exchange
     * @param failed takes the reason, for the operator
     */
    ProvingHandler(boolean election, int timeoutMillis, AuthSteps steps, Consumer<String> failed) {
        this.awaitsIntroduction = election;
        this.timeoutMillis = timeoutMillis;
        this.steps = steps;
        this.failed = failed;
    }

    /** Why the login on that connection has failed, if it has. */
    static Optional<String> failure(Channel channel) {
        return Optional.ofNullable(channel.attr(FAILURE).get());
    }

    /** Whether the login on that connection has failed, because no answer came in time. */
    static boolean hasTimedOut(Channel channel) {
        return channel.hasAttr(TIMED_OUT);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        held = new PendingWriteQueue(ctx);
        if (!awaitsIntroduction) {
            begin(ctx);
        }
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (awaitsIntroduction) {
            awaitsIntroduction = false;
            introduced = promise;
            introduction = message;
            begin(ctx);
        } else if (over && held.isEmpty()) {
            // The end of one write can start the next while this handler is being removed.
            ctx.write(message, promise);
        } else {
            held.add(message, promise);
        }
    }

    private void begin(ChannelHandlerContext ctx) {
        deadline =
                ctx.executor().schedule(() -> timeOut(ctx), timeoutMillis, TimeUnit.MILLISECONDS);
        step(ctx, null);
    }

    private void timeOut(ChannelHandlerContext ctx) {
        if (!over) {
            ctx.channel().attr(TIMED_OUT).set(true);
            fail(ctx, "no answer in " + timeoutMillis + " ms");
        }
    }

    private void step(ChannelHandlerContext ctx, byte[] token) {
        steps.take(
                ctx,
                token,
                (answer, complete) -> {
                    proved = complete;
                    if (introduction != null) {
                        ctx.write(introduction);
                        introduction = null;
                    }
                    AuthSteps.send(ctx, Status.IN_PROGRESS, answer);
                    ctx.read();
                    proceed(ctx);
                },
                why -> fail(ctx, why));
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (!over) {
                input.writeBytes(bytes);
            }
        } finally {
            bytes.release();
        }
        proceed(ctx);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (!over) {
            ctx.read();
        }
        ctx.fireChannelReadComplete();
    }

    private void proceed(ChannelHandlerContext ctx) {
        if (steps.isBusy() || over) {
            return;
        }
        try {
            AuthPacket packet = steps.next(input);
            if (packet != null) {
                take(ctx, packet);
            }
        } catch (MarshallingException _) {
            fail(
                    ctx,
                    "it does not ask this server to authenticate; set quorum.auth.enableSasl=true"
                            + " there");
        }
    }

    private void take(ChannelHandlerContext ctx, AuthPacket packet) {
        switch (packet.status()) {
            case IN_PROGRESS -> step(ctx, packet.token());
            case ERROR ->
                    fail(
                            ctx,
                            "it rejects this server's credentials; see its log, and check the"
                                    + " section for learners in this server's JAAS file");
            case SUCCESS -> {
                accepted = true;
                if (proved) {
                    handOver(ctx);
                } else {
                    checkLast(ctx, packet.token());
                }
            }
        }
    }

    /** With passwords, the other server proves in its last word that it knows this one's. */
    private void checkLast(ChannelHandlerContext ctx, byte[] token) {
        steps.take(
                ctx,
                token,
                (_, complete) -> {
                    if (complete) {
                        handOver(ctx);
                    } else {
                        fail(ctx, "it has not proved that it knows this server's password");
                    }
                },
                why -> fail(ctx, why));
    }

    private void handOver(ChannelHandlerContext ctx) {
        over = true;
        if (introduced != null) {
            introduced.trySuccess();
        }
        held.removeAndWriteAll();
        ctx.flush();
        if (input.isReadable()) {
            ctx.fireChannelRead(input.retain());
            ctx.fireChannelReadComplete();
        }
        if (!ctx.isRemoved()) {
            ctx.pipeline().remove(this);
        }
    }

    private void fail(ChannelHandlerContext ctx, String why) {
        if (!over) {
            over = true;
            ctx.channel().attr(FAILURE).set(why);
            failed.accept(why);
            ctx.close();
        }
    }

    /** From above: this server does not want the connection any more. */
    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        over = true;
        ctx.close(promise);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (!accepted) {
            fail(
                    ctx,
                    TlsDialer.refusal(ctx.channel())
                            .orElse(
                                    "it closed the connection; its log says why. A server without"
                                            + " quorum.auth.enableSasl=true does that, too"));
        }
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        over = true;
        if (deadline != null) {
            deadline.cancel(false);
        }
        steps.end();
        ReferenceCountUtil.release(introduction);
        ClosedChannelException closed = new ClosedChannelException();
        if (introduced != null) {
            introduced.tryFailure(closed);
        }
        held.removeAndFailAll(closed);
        input.release();
    }
}
