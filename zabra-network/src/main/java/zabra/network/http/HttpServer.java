package zabra.network.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import zabra.network.address.ResolvedName;
import zabra.network.threads.Workers;
import zabra.network.tls.TlsPort;

/**
 * The ports for pages: one event loop for all of them, one request to a connection. {@link #start}
 * may be called for several ports; thread-safe after the last.
 */
public final class HttpServer implements AutoCloseable {
    private final MultiThreadIoEventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("zabra-http", true), NioIoHandler.newFactory());
    private final HttpLimits limits;
    private final List<Channel> bound = new ArrayList<>();

    public HttpServer(HttpLimits limits) {
        this.limits = limits;
    }

    /**
     * Serves these pages, by their paths, on that port.
     *
     * @param what the port's name in messages
     * @param tls lets in who speaks TLS; empty for plain text
     * @return the port bound
     * @throws HttpBindException where it cannot be bound
     */
    public int start(
            String what, HttpPortOptions port, Optional<TlsPort> tls, Map<String, HttpPage> pages)
            throws HttpBindException {
        Accept accept = new Accept(tls, Map.copyOf(pages));
        ServerBootstrap bootstrap =
                new ServerBootstrap()
                        .group(loop)
                        .channel(NioServerSocketChannel.class)
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .option(ChannelOption.SO_BACKLOG, 128)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                        .childHandler(accept);
        ChannelFuture binding = bootstrap.bind(port.address()).awaitUninterruptibly();
        if (!binding.isSuccess()) {
            throw new HttpBindException(
                    what
                            + " "
                            + (port.host().isEmpty() ? "" : port.host() + ":")
                            + port.port()
                            + " cannot be bound: "
                            + binding.cause().getMessage()
                            + ResolvedName.note(port.address())
                            + "; choose another port, or stop the process that uses this one",
                    binding.cause());
        }
        accept.workers.reserve();
        binding.channel().closeFuture().addListener(_ -> accept.workers.release());
        bound.add(binding.channel());
        return ((InetSocketAddress) binding.channel().localAddress()).getPort();
    }

    /** Closes the ports and what is connected. Idempotent. */
    @Override
    public void close() {
        bound.forEach(channel -> channel.close().awaitUninterruptibly());
        loop.shutdownGracefully(0, 2, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /** Accepts for one port. Its loop only. */
    private final class Accept extends ChannelInitializer<Channel> {
        private final Optional<TlsPort> tls;
        private final Map<String, HttpPage> pages;

        /** Each port has its own, so that slow pages of another port do not delay a probe. */
        private final Workers workers = new Workers("zabra-page", 2, limits.connectionsMax());

        /** In the order in which they came. */
        private final SequencedSet<Channel> open = new LinkedHashSet<>();

        Accept(Optional<TlsPort> tls, Map<String, HttpPage> pages) {
            this.tls = tls;
            this.pages = pages;
        }

        @Override
        public boolean isSharable() {
            return true;
        }

        @Override
        protected void initChannel(Channel accepted) {
            if (open.size() >= limits.connectionsMax()) {
                open.removeFirst().close();
            }
            open.add(accepted);
            accepted.closeFuture().addListener(_ -> open.remove(accepted));
            IdleTimeout timeout = new IdleTimeout(accepted, limits.lifeMillis());
            TlsPort.Arrivals pipeline =
                    (channel, secure, certificate) -> {
                        var exchange =
                                new HttpExchange(pages, workers, timeout, secure, certificate);
                        channel.pipeline().addLast(codec(), exchange);
                    };
            if (tls.isPresent()) {
                tls.get().greet(accepted, pipeline);
            } else {
                pipeline.serve(accepted, false, Optional.empty());
            }
        }
    }

    private HttpServerCodec codec() {
        // Lines may end with LF alone. No request can be smuggled in: a connection carries one.
        return new HttpServerCodec(
                new HttpDecoderConfig()
                        .setStrictLineParsing(false)
                        .setMaxInitialLineLength(limits.lineBytesMax())
                        .setMaxHeaderSize(limits.headerBytesMax()));
    }
}
