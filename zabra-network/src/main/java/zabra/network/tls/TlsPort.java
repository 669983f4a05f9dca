package zabra.network.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections on a port that speaks TLS, or both TLS and plain text. A refused connection
 * is closed without a message, and the log says why. Thread-safe.
 */
public final class TlsPort {
    private static final Logger LOG = LoggerFactory.getLogger(TlsPort.class);

    /**
     * From the connection to the end of the handshake, which may include a request to a service
     * about the certificate. A connection that is silent for this long is closed earlier if others
     * need the room.
     */
    private static final int TIMEOUT_MILLIS = 30_000;

    /** The first byte of every TLS handshake. No request and no four-letter word begins so. */
    private static final byte HANDSHAKE = 22;

    private final Supplier<TlsContext> context;
    private final Handshakes handshakes;
    private final Predicate<InetAddress> plainToo;
    private final Caller caller;
    private final RefusalLog refusals = new RefusalLog(System::nanoTime, LOG::warn);

    /** Serves a connection when it is known whether it uses TLS. On the channel's loop. */
    public interface Arrivals {
        /**
         * Adds the handlers that serve the channel.
         *
         * @param certificate the client's verified certificate; empty if it sent none
         */
        void serve(Channel channel, boolean secure, Optional<ShownCertificate> certificate);
    }

    /**
     * @param context asked for each connection
     * @param plainToo asked for each connection in plain text: whether the connection is served
     * @param caller who connects there
     */
    public TlsPort(
            Supplier<TlsContext> context,
            Handshakes handshakes,
            Predicate<InetAddress> plainToo,
            Caller caller) {
        this.context = context;
        this.handshakes = handshakes;
        this.plainToo = plainToo;
        this.caller = caller;
    }

    /** Takes on an accepted connection that has no handler yet. */
    public void greet(Channel accepted, Arrivals arrivals) {
        accepted.pipeline().addLast(new Door(arrivals));
    }

    /** The first handler of a connection until it is served. On its loop, but where it says so. */
    private final class Door extends ChannelDuplexHandler implements Handshakes.Connection {
        private final Arrivals arrivals;
        private ChannelHandlerContext ctx;
        private Handshakes.Slot slot;
        private Future<?> deadline;

        /** Null until the first byte of TLS, and again when the handshake begins. */
        private FirstRecord hello;

        /** Null until the handshake begins. */
        private TlsContext accepting;

        private boolean done;
        private boolean readWanted;

        /** How many steps of the handshake are running, or have a result that TLS has not taken. */
        private int steps;

        /** Whether the server has answered the ClientHello. */
        private boolean answered;

        private boolean inputEnded;

        Door(Arrivals arrivals) {
            this.arrivals = arrivals;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext added) {
            ctx = added;
            slot = handshakes.arrive(this, client().getAddress().getHostAddress());
            deadline =
                    ctx.executor()
                            .schedule(
                                    () -> refuse(Refusal.tooSlow(TIMEOUT_MILLIS)),
                                    TIMEOUT_MILLIS,
                                    TimeUnit.MILLISECONDS);
        }

        private InetSocketAddress client() {
            return (InetSocketAddress) ctx.channel().remoteAddress();
        }

        /** Who serves the connection hears of it when it is through. */
        @Override
        public void channelActive(ChannelHandlerContext context) {}

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (done || !bytes.isReadable()) {
                bytes.release();
            } else if (accepting != null) {
                ctx.fireChannelRead(bytes);
            } else if (hello != null || bytes.getByte(bytes.readerIndex()) == HANDSHAKE) {
                keep(bytes);
            } else if (bytes.getByte(bytes.readerIndex()) == ServerTls.ALERT) {
                // The client gives up before its handshake, as zabra check does.
                bytes.release();
                hangUp();
            } else if (plainToo.test(client().getAddress())) {
                leave();
                arrivals.serve(ctx.channel(), false, Optional.empty());
                ctx.fireChannelActive();
                ctx.fireChannelRead(bytes);
                ctx.pipeline().remove(this);
            } else {
                bytes.release();
                refuse(Refusal.plainText(caller));
            }
        }

        /** The socket is still read while the handshake waits, so that its end is noticed. */
        private void keep(ByteBuf bytes) {
            if (hello == null) {
                hello = new FirstRecord();
            }
            slot.keep(hello.add(bytes));
            if (hello.isTooLong()) {
                refuse(Refusal.tooMany(caller));
            } else if (hello.isComplete()) {
                slot.enterQueue();
            }
        }

        @Override
        public void begin() {
            onLoop(() -> {
                try {
                    if (!done) {
                        addTls();
                        ctx.fireChannelRead(hello.take());
                        hello = null;
                        ctx.fireChannelReadComplete();
                    }
                } catch (RuntimeException e) {
                    exceptionCaught(ctx, e);
                } finally {
                    slot.begun();
                }
            });
        }

        private void addTls() {
            accepting = context.get();
            InetSocketAddress client = client();
            SslHandler tls =
                    new ServerTls(
                            accepting.serverEngine(
                                    client.getAddress().getHostAddress(), client.getPort()),
                            this::work);
            ctx.pipeline().addLast(tls, new Outcome(this));
            // From now on TLS asks for what it needs.
            ctx.channel().config().setAutoRead(false);
        }

        /** Does not read during a step, because TLS would keep all bytes until the step ends. */
        @Override
        public void read(ChannelHandlerContext context) {
            if (steps > 0) {
                readWanted = true;
            } else {
                ctx.read();
            }
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            answered |= message instanceof ByteBuf bytes && bytes.isReadable();
            ctx.write(message, promise);
        }

        /** Any thread. */
        private void onLoop(Runnable action) {
            try {
                ctx.executor().execute(action);
            } catch (RejectedExecutionException e) {
                LOG.debug("The port was closed in the meantime: {}", e.toString());
            }
        }

        /** Runs after TLS has taken the result of a step, and has decoded the waiting bytes. */
        private void stepEnded() {
            if (--steps > 0) {
                return;
            }
            if (inputEnded && done) {
                ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            } else if (inputEnded) {
                hangUp();
            } else if (readWanted) {
                readWanted = false;
                ctx.read();
            }
        }

        private void work(Runnable step) {
            steps++;
            slot.compute(() -> {
                try {
                    step.run();
                } finally {
                    onLoop(this::stepEnded);
                }
            });
        }

        @Override
        public void giveUp() {
            onLoop(() -> refuse(Refusal.tooMany(caller)));
        }

        private void succeeded(SslHandler tls) {
            Optional<ShownCertificate> shown =
                    chain(tls.engine().getSession())
                            .map(chain -> new ShownCertificate(chain, accepting, context));
            // A client decides how long its handshake takes.
            if (shown.filter(own -> !own.isTrusted()).isPresent()) {
                refuse(Refusal.authorityRemoved());
                return;
            }
            slot.finish();
            leave();
            arrivals.serve(ctx.channel(), true, shown);
            ctx.channel().config().setAutoRead(true);
            ctx.pipeline().remove(this);
        }

        private void failed(Throwable cause) {
            Optional<Refusal> refusal = Refusal.of(cause, caller);
            if (refusal.isPresent()) {
                refuse(refusal.get());
            } else {
                LOG.debug("{} left during its TLS handshake", ctx.channel().remoteAddress(), cause);
            }
        }

        /**
         * Closes the socket from here, in front of what does TLS: that would send the client an
         * alert that says what was wrong.
         */
        private void refuse(Refusal refusal) {
            if (!done) {
                leave();
                handshakes.countFailed();
                InetSocketAddress client = client();
                InetSocketAddress server = (InetSocketAddress) ctx.channel().localAddress();
                refusals.refused(
                        client.getAddress().getHostAddress(),
                        client.getPort(),
                        server.getPort(),
                        refusal);
                ctx.close();
            }
        }

        /** Makes room for another. */
        private void leave() {
            if (!done) {
                done = true;
                slot.leave();
                deadline.cancel(false);
            }
        }

        private void hangUp() {
            leave();
            ctx.close();
        }

        /**
         * Closes a connection whose input ends, unless the running step may finish its handshake. A
         * probe sends its last handshake message, its request and its end together. No client can
         * finish before the server's first answer, so a client that leaves earlier costs no work.
         */
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                inputEnded = true;
                if (!answered || steps == 0) {
                    hangUp();
                }
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            leave();
            ctx.fireChannelInactive();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug(
                    "The connection of {} failed before it was served",
                    ctx.channel().remoteAddress(),
                    cause);
            hangUp();
        }
    }

    private static Optional<X509Certificate[]> chain(SSLSession session) {
        try {
            Certificate[] chain = session.getPeerCertificates();
            return Optional.of(Arrays.copyOf(chain, chain.length, X509Certificate[].class));
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /** Stands behind what does TLS until the handshake is over, and hears how it went. */
    private static final class Outcome extends ChannelInboundHandlerAdapter {
        private final Door door;

        Outcome(Door door) {
            this.door = door;
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {}

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
                return;
            }
            if (handshake.isSuccess()) {
                door.succeeded(ctx.pipeline().get(SslHandler.class));
                ctx.fireChannelActive();
                ctx.pipeline().remove(this);
            } else {
                door.failed(handshake.cause());
            }
        }

        /** Told already, by the event. */
        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {}
    }
}
