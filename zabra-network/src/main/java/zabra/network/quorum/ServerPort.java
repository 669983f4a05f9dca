package zabra.network.quorum;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.address.ResolvedName;
import zabra.peer.network.Wire;
import zabra.protocol.quorum.PeerAddress;

/**
 * One of the two ports where other servers connect to this one. It listens on every address that
 * the config gives it; one of several is enough to start, and the others are tried again from time
 * to time. Names are resolved again for each attempt, because DNS may come later than the server.
 */
final class ServerPort {
    private static final Logger LOG = LoggerFactory.getLogger(ServerPort.class);
    private static final String ANY_IP = "0.0.0.0";
    private static final long RETRY_MILLIS_MAX = 60_000;

    /** Which of the two. */
    enum Kind {
        ELECTION,
        QUORUM;

        /** As messages name it. */
        @Override
        public String toString() {
            return this == ELECTION ? "election" : "quorum";
        }
    }

    private final Kind kind;
    private final QuorumLoop loop;
    private final Resolver resolver;
    private final QuorumOptions options;
    private final QuorumTls tls;
    private final QuorumSasl sasl;
    private final Consumer<Wire> accepted;
    private volatile Set<PeerAddress> wanted = Set.of();
    private final Map<PeerAddress, Channel> listeners = new ConcurrentHashMap<>();

    /**
     * @param tls with which connections begin
     * @param sasl what comes next
     * @param accepted gets the connections, on the loop
     */
    ServerPort(
            Kind kind,
            QuorumLoop loop,
            Resolver resolver,
            QuorumOptions options,
            QuorumTls tls,
            QuorumSasl sasl,
            Consumer<Wire> accepted) {
        this.kind = kind;
        this.loop = loop;
        this.resolver = resolver;
        this.options = options;
        this.tls = tls;
        this.sasl = sasl;
        this.accepted = accepted;
    }

    /**
     * Listens; waits while no address can be bound.
     *
     * @throws QuorumBindException where none of them could be bound in the last attempt
     */
    void open(List<PeerAddress> addresses) throws QuorumBindException {
        wanted = distinct(addresses);
        List<PeerAddress> missing = new ArrayList<>(wanted);
        for (int attempt = 1; ; attempt++) {
            QuorumBindException problem = null;
            for (PeerAddress address : List.copyOf(missing)) {
                try {
                    bind(address).join();
                    missing.remove(address);
                } catch (CompletionException e) {
                    problem = problem(address, e.getCause());
                    LOG.warn("{}", problem.getMessage());
                }
            }
            if (!listeners.isEmpty()) {
                missing.forEach(address -> retryLater(address, options.bindPauseMillis()));
                return;
            }
            if (attempt == options.bindAttempts()) {
                throw problem;
            }
            LOG.warn("Trying to open the {} port again soon", kind);
            try {
                TimeUnit.MILLISECONDS.sleep(options.bindPauseMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw problem;
            }
        }
    }

    private Set<PeerAddress> distinct(List<PeerAddress> addresses) {
        Set<PeerAddress> distinct = new LinkedHashSet<>();
        for (PeerAddress address : addresses) {
            distinct.add(
                    options.listenOnAllIps() ? new PeerAddress(ANY_IP, address.port()) : address);
        }
        return distinct;
    }

    /** Listens on these addresses from now on, and on no others. Connections stay. */
    void move(List<PeerAddress> addresses) {
        wanted = distinct(addresses);
        // First, because a new address may overlap an old one.
        for (PeerAddress address : List.copyOf(listeners.keySet())) {
            if (!wanted.contains(address)) {
                LOG.info("The {} port does not listen on {} any more", kind, address);
                listeners.remove(address).close().awaitUninterruptibly();
            }
        }
        for (PeerAddress address : wanted) {
            if (!listeners.containsKey(address)) {
                bind(address)
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                LOG.warn("{}", problem(address, failure).getMessage());
                                retryLater(address, options.bindPauseMillis());
                            }
                        });
            }
        }
    }

    private QuorumBindException problem(PeerAddress address, Throwable cause) {
        String why =
                cause instanceof UnknownHostException
                        ? "the host name cannot be resolved"
                        : cause.getMessage();
        return new QuorumBindException(
                "Cannot open the "
                        + kind
                        + " port on "
                        + address
                        + ": "
                        + why
                        + ". Check that myid names the server line of this machine, and that no"
                        + " other process uses the port",
                cause);
    }

    private CompletableFuture<Channel> bind(PeerAddress address) {
        CompletableFuture<Channel> bound = new CompletableFuture<>();
        if (options.listenOnAllIps()) {
            bind(address, new InetSocketAddress(address.port()), bound);
        } else {
            loop.execute(() ->
                    resolver.resolve(
                            address.host(),
                            found -> {
                                if (found.length == 0) {
                                    bound.completeExceptionally(
                                            new UnknownHostException(address.host()));
                                } else {
                                    bind(
                                            address,
                                            new InetSocketAddress(found[0], address.port()),
                                            bound);
                                }
                            }));
        }
        return bound;
    }

    private void bind(
            PeerAddress configured, InetSocketAddress address, CompletableFuture<Channel> bound) {
        loop.bind(address, channel -> tls.accepted(channel, this::serve))
                .addListener((ChannelFuture result) -> {
                    if (result.isSuccess()) {
                        LOG.info(
                                "The {} port listens on {}", kind, result.channel().localAddress());
                        listeners.put(configured, result.channel());
                        bound.complete(result.channel());
                    } else {
                        String why = result.cause().getMessage() + ResolvedName.note(address);
                        bound.completeExceptionally(new IOException(why, result.cause()));
                    }
                });
    }

    private void serve(Channel channel) {
        sasl.accepted(channel, kind);
        accepted.accept(new NettyWire(loop, channel));
    }

    private void retryLater(PeerAddress address, long millis) {
        loop.execute(() -> loop.after(millis, () -> retry(address, millis)));
    }

    private void retry(PeerAddress address, long waitedMillis) {
        if (wanted.contains(address) && !listeners.containsKey(address)) {
            bind(address)
                    .whenComplete((_, failure) -> {
                        if (failure != null) {
                            retryLater(address, Math.min(2 * waitedMillis, RETRY_MILLIS_MAX));
                        }
                    });
        }
    }

    /** On how many addresses it listens now. */
    int listenerCount() {
        return listeners.size();
    }

    /** The number of the bound port; the first one's where there are several. */
    int number() {
        return ((InetSocketAddress) listeners.values().iterator().next().localAddress()).getPort();
    }

    /** Accepts nothing any more. */
    void close() {
        for (Channel listener : listeners.values()) {
            listener.close().awaitUninterruptibly();
        }
    }
}
