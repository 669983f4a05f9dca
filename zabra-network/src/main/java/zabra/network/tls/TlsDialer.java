package zabra.network.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.AttributeKey;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Begins TLS on connections that this server made to others. Thread-safe. */
public final class TlsDialer {
    /** How long a connection that is closed here waits for the other side to have read all. */
    private static final int FAREWELL_MILLIS = 1_000;

    /** Is set from the end of a handshake until the other server sends anything. */
    private static final AttributeKey<X509Certificate> UNCONFIRMED =
            AttributeKey.valueOf(TlsDialer.class, "unconfirmed");

    private final Supplier<TlsContext> context;
    private final Executor work;

    /** What became of it. Once, on the channel's loop. */
    public interface Outcome {
        /** The channel speaks TLS, and reads. */
        void secured();

        /**
         * @param problem why not, in plain words for operators; the channel is closed
         */
        void failed(String problem);
    }

    /**
     * @param context asked for each connection
     * @param handshakes whose threads do the arithmetic
     */
    public TlsDialer(Supplier<TlsContext> context, Handshakes handshakes) {
        this.context = context;
        this.work = handshakes.work();
    }

    /**
     * Takes on a connected channel that has no handler and does not read yet.
     *
     * @param host the other server's name or address, which its certificate must have
     */
    public void begin(Channel connected, String host, int port, Outcome outcome) {
        TlsContext present = context.get();
        SslHandler tls = new SslHandler(present.clientEngine(host, port), false, work);
        // Who closes at once, with unread tickets of the other side, takes back its last words.
        tls.setCloseNotifyReadTimeoutMillis(FAREWELL_MILLIS);
        connected.pipeline().addLast(tls, new Answer(outcome, tls, present.callerCertificate()));
        connected.config().setAutoRead(true);
    }

    /**
     * Why the other server has closed a connection, if that was this server's certificate. With TLS
     * 1.3, the handshake ends here before the other server checks the certificate. A server that
     * accepts it sends a ticket.
     */
    public static Optional<String> refusal(Channel closed) {
        return Optional.ofNullable(closed.attr(UNCONFIRMED).get())
                .map(own ->
                        "it ends the connection when it sees the certificate "
                                + own.getSubjectX500Principal().getName()
                                + ", so it probably does not trust the authority "
                                + own.getIssuerX500Principal().getName()
                                + "; add that authority to its trust store, or see its log");
    }

    /** Stands before the handler of TLS, and so also sees a ticket. */
    private static final class Confirmation extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            if (((ByteBuf) message).isReadable()) {
                ctx.channel().attr(UNCONFIRMED).set(null);
                ctx.pipeline().remove(this);
            }
            ctx.fireChannelRead(message);
        }
    }

    private static String problem(Throwable cause) {
        if (cause instanceof NotSslRecordException) {
            return "it does not speak TLS; set portUnification=true there first, then"
                    + " sslQuorum=true on every server";
        }
        return Refusal.of(cause, Caller.SERVER)
                .map(Refusal::text)
                .orElse("it closed the connection during the TLS handshake; its log says why");
    }

    private static final class Answer extends ChannelInboundHandlerAdapter {
        private final Outcome outcome;
        private final SslHandler tls;
        private final X509Certificate own;
        private boolean told;

        Answer(Outcome outcome, SslHandler tls, X509Certificate own) {
            this.outcome = outcome;
            this.tls = tls;
            this.own = own;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake && !told) {
                told = true;
                if (handshake.isSuccess()) {
                    if (tls.engine().getSession().getProtocol().equals("TLSv1.3")) {
                        ctx.channel().attr(UNCONFIRMED).set(own);
                        ctx.pipeline().addFirst(new Confirmation());
                    }
                    ctx.pipeline().remove(this);
                    outcome.secured();
                } else {
                    ctx.close();
                    outcome.failed(problem(handshake.cause()));
                }
            }
        }

        /** Told already, by the event. */
        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {}
    }
}
