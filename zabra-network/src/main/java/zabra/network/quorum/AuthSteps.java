package zabra.network.quorum;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;
import zabra.network.sasl.QuorumExchange;
import zabra.protocol.JuteWriter;
import zabra.protocol.quorum.AuthPacket;
import zabra.protocol.quorum.AuthPacket.Status;
import zabra.protocol.quorum.AuthPacketDecoder;
import zabra.protocol.quorum.StreamDecoder;

/**
 * The SASL exchange on a connection between servers, for both sides. Its steps run on separate
 * threads, because Kerberos may wait for the network. Everything else runs on the loop.
 */
final class AuthSteps {
    /** No mechanism needs more; Kerberos needs three. */
    private static final int ROUNDS_MAX = 5;

    private static final byte[] EMPTY = {};

    private final Executor threads;
    private final Begin begin;
    private final AuthPacketDecoder decoder = new AuthPacketDecoder();
    private QuorumExchange exchange;
    private int rounds;
    private boolean busy;
    private boolean ended;

    /** Begins this side of the exchange. May wait for the network. */
    interface Begin {
        QuorumExchange exchange() throws SaslException;
    }

    /** Receives the result of a successful step. Loop only. */
    interface Outcome {
        /**
         * @param token null for none
         * @param complete whether this side has nothing left to prove or to ask
         */
        void answer(byte[] token, boolean complete);
    }

    AuthSteps(Executor threads, Begin begin) {
        this.threads = threads;
        this.begin = begin;
    }

    /** Whether a step is being taken: what comes meanwhile has to wait. */
    boolean isBusy() {
        return busy;
    }

    /** The next packet of the other side; null where it is not there yet. */
    AuthPacket next(ByteBuf input) {
        return next(decoder, input, _ -> {});
    }

    /**
     * Takes one message from the start of the input; null where it is not complete yet.
     *
     * @param taken sees the bytes that were taken
     */
    static <M> M next(StreamDecoder<M> decoder, ByteBuf input, Consumer<ByteBuf> taken) {
        M message = null;
        if (input.isReadable()) {
            byte[] bytes = new byte[input.readableBytes()];
            input.getBytes(input.readerIndex(), bytes);
            int used = 0;
            while (message == null && used < bytes.length) {
                used += decoder.feed(bytes, used, bytes.length - used);
                message = decoder.take();
            }
            taken.accept(input.readSlice(used));
        }
        return message;
    }

    /** Takes a step with the other side's token; null for none. */
    void take(ChannelHandlerContext ctx, byte[] token, Outcome outcome, Consumer<String> failed) {
        if (++rounds > ROUNDS_MAX) {
            failed.accept("the exchange has no end");
            return;
        }
        busy = true;
        threads.execute(() -> {
            try {
                if (exchange == null) {
                    exchange = begin.exchange();
                }
                byte[] answer = exchange.answer(token == null ? EMPTY : token);
                boolean complete = exchange.isComplete();
                ctx.executor().execute(() -> done(() -> outcome.answer(answer, complete)));
            } catch (SaslException | RuntimeException e) {
                String why = e.getMessage() == null ? e.toString() : e.getMessage();
                ctx.executor().execute(() -> done(() -> failed.accept(why)));
            }
        });
    }

    private void done(Runnable report) {
        busy = false;
        if (ended) {
            release();
        } else {
            report.run();
        }
    }

    /** The exchange is over, or the connection. */
    void end() {
        ended = true;
        if (!busy) {
            release();
        }
    }

    private void release() {
        if (exchange != null) {
            exchange.end();
            exchange = null;
        }
    }

    static ChannelFuture send(ChannelHandlerContext ctx, Status status, byte[] token) {
        JuteWriter out = new JuteWriter();
        new AuthPacket(status, token).write(out);
        ByteBuf bytes = ctx.alloc().buffer(out.position());
        return ctx.writeAndFlush(bytes.writeBytes(out.array(), 0, out.position()));
    }
}
