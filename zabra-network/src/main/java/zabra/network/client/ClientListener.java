package zabra.network.client;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import zabra.network.address.ResolvedName;
import zabra.network.client.EventLoops.LoopContext;
import zabra.network.sasl.SaslProof;
import zabra.network.sasl.SaslServers;
import zabra.network.threads.Work;
import zabra.network.tls.ShownCertificate;
import zabra.network.tls.TlsPort;
import zabra.peer.connection.ClientConnection;
import zabra.protocol.Id;
import zabra.tree.acl.ClientCertificate;
import zabra.tree.acl.X509AuthProvider;

/**
 * The client port: accepts connections within the limits, on a thread of its own, shares them out
 * among the lanes, and keeps the list of them.
 */
public final class ClientListener {
    private static final Logger LOG = LoggerFactory.getLogger(ClientListener.class);

    /**
     * Where none is configured: so many may arrive at once; the kernel takes less where told so.
     */
    private static final int BACKLOG = 4096;

    private final EventLoops loops;

    private final Words words;
    private final X509AuthProvider x509;
    private volatile SaslServers sasl;
    private final RecentClients recent = new RecentClients();
    private final ConnectionLimits admission;
    private final ConcurrentHashMap<ClientConnection, EventExecutor> connections =
            new ConcurrentHashMap<>();

    private final LongAdder sessionlessExpired = new LongAdder();
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile boolean finishing;
    private volatile boolean turningAway;
    private volatile Channel plain;
    private volatile Channel secure;
    private volatile Observer observer = new Observer() {};

    /** Hears of each connection, on its lane. */
    public interface Observer {
        default void opened(ClientConnection connection) {}

        /** The client has logged in with a user's old password. */
        default void usedOldPassword(ClientConnection connection) {}

        /** The connection has left {@link #connections}. */
        default void closed(ClientConnection connection) {}
    }

    /**
     * @param x509 says who a client with a certificate is
     * @param sasl logs clients in; null where they cannot log in by SASL
     */
    public ClientListener(
            EventLoops loops,
            ConnectionOptions limits,
            Words words,
            X509AuthProvider x509,
            SaslServers sasl) {
        this.loops = loops;

        this.admission = new ConnectionLimits(limits, FileHandles.forClients());
        this.words = words;

        this.x509 = x509;
        this.sasl = sasl;
    }

    /**
     * Binds the port for plain text.
     *
     * @throws IOException where it cannot be bound; the message names the address
     */
    public void start(ClientPortOptions port) throws IOException {
        plain = bind(port, accepted -> serve(accepted, false, Optional.empty()));
    }

    /** Closes the TLS port or the other one, if it is open. Its clients stay connected. */
    public void unbind(boolean tls) {
        Channel listening = tls ? secure : plain;
        if (tls) {
            secure = null;
        } else {
            plain = null;
        }
        if (listening != null) {
            listening.close().awaitUninterruptibly();
        }
    }

    /**
     * Binds the port for plain text, and lets in who speaks TLS there, too.
     *
     * @throws IOException where it cannot be bound; the message names the address
     */
    public void start(ClientPortOptions port, TlsPort tls) throws IOException {
        plain = bind(port, greeting(tls));
    }

    /**
     * Binds the port for TLS.
     *
     * @throws IOException where it cannot be bound; the message names the address
     */
    public void startSecure(ClientPortOptions port, TlsPort tls) throws IOException {
        secure = bind(port, greeting(tls));
    }

    private Consumer<Channel> greeting(TlsPort tls) {
        return accepted -> tls.greet(accepted, this::serve);
    }

    private Channel bind(ClientPortOptions port, Consumer<Channel> greeting) throws IOException {
        ServerBootstrap bootstrap =
                bootstrap(List.of(admission), greeting)
                        .channel(loops.serverChannel())
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        bootstrap.option(ChannelOption.SO_BACKLOG, port.backlog() > 0 ? port.backlog() : BACKLOG);
        InetSocketAddress address = port.address();
        if (address.isUnresolved()) {
            throw new IOException(
                    "client port "
                            + port.host()
                            + ":"
                            + port.port()
                            + ": unknown host; correct the name in clientPortAddress,"
                            + " secureClientPortAddress or this server's server line");
        }
        return bind(bootstrap, address);
    }

    /** Binds a Unix domain socket. The greeting gets the connections that the guards let in. */
    Channel bindLocal(Path file, List<ChannelHandler> guards, Consumer<Channel> greeting)
            throws IOException {
        return bind(
                bootstrap(guards, greeting).channel(loops.localServerChannel()),
                loops.localAddress(file));
    }

    private ServerBootstrap bootstrap(List<ChannelHandler> guards, Consumer<Channel> greeting) {
        return new ServerBootstrap()
                .group(loops.acceptor(), loops.group())
                .handler(
                        new ChannelInitializer<Channel>() {
                            @Override
                            protected void initChannel(Channel listening) {
                                listening.pipeline().addLast(new AcceptFailures());
                                guards.forEach(listening.pipeline()::addLast);
                            }
                        })
                .childHandler(
                        new ChannelInitializer<Channel>() {
                            @Override
                            protected void initChannel(Channel accepted) {
                                limitReads(accepted);
                                greeting.accept(accepted);
                            }
                        });
    }

    private static Channel bind(ServerBootstrap bootstrap, SocketAddress address)
            throws IOException {
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw bindFailure(
                    bound.cause(),
                    address instanceof InetSocketAddress port ? ResolvedName.note(port) : "");
        }
        return bound.channel();
    }

    private static void limitReads(Channel accepted) {
        accepted.config()
                .setRecvByteBufAllocator(
                        new LimitedReads()
                                .maxMessagesPerRead(
                                        accepted.metadata().defaultMaxMessagesPerRead()));
    }

    private void serve(Channel accepted, boolean secure, Optional<ShownCertificate> certificate) {
        List<Id> proved =
                certificate
                        .map(shown -> x509.identities(ClientCertificate.of(shown.certificate())))
                        .orElse(List.of());
        serve(accepted, secure, proved, certificate);
    }

    void serve(Channel accepted, boolean secure, List<Id> proved) {
        serve(accepted, secure, proved, Optional.empty());
    }

    private void serve(
            Channel accepted,
            boolean secure,
            List<Id> proved,
            Optional<ShownCertificate> certificate) {
        LoopContext loop = loops.context(accepted.eventLoop());
        accepted.pipeline().addLast(new ClientHandler(this, loop, secure, proved, certificate));
    }

    /** As a plain socket says it, whichever transport it was. */
    private static IOException bindFailure(Throwable cause, String note) {
        if (!(cause instanceof IOException)) {
            return new IOException("the client port cannot be bound: " + cause, cause);
        }
        String message = String.valueOf(cause.getMessage());
        BindException failure =
                new BindException(message.substring(message.lastIndexOf(": ") + 1).strip() + note);
        failure.initCause(cause);
        return failure;
    }

    /** The port for plain text; -1 where there is none. */
    public int port() {
        return port(plain);
    }

    /** The port for TLS; -1 where there is none. */
    public int securePort() {
        return port(secure);
    }

    private static int port(Channel listening) {
        return listening == null ? -1 : ((InetSocketAddress) listening.localAddress()).getPort();
    }

    /**
     * Connects a client of this process, without a socket. The caller limits the number of such
     * connections. Any thread.
     */
    public LocalConnection connect(LocalConnection.Client client) {
        EventLoop loop = loops.group().next();
        return LocalConnection.open(this, loop, loops.context(loop), client);
    }

    /** Whether clients can log in by SASL with a password. */
    public boolean takesSaslPasswords() {
        return sasl != null && !sasl.isKerberos();
    }

    /** Whether a SASL login with this password would succeed now. */
    public boolean acceptsPassword(String user, String password) {
        SaslServers logins = sasl;
        return logins != null && logins.accepts(user, Optional.of(password));
    }

    /** Whether the login has used what is now the user's old password. */
    public boolean hasOldPassword(SaslProof login) {
        SaslServers logins = sasl;
        return logins != null && logins.hasOldPassword(login);
    }

    /** Empty for the console, and for the server's own user. Any thread. */
    public static Optional<Credentials> credentials(ClientConnection connection) {
        return connection.transport() instanceof ChannelTransport socket
                ? socket.credentials()
                : Optional.empty();
    }

    /** Call it before a port opens. */
    public void observe(Observer next) {
        observer = next;
    }

    SaslServers sasl() {
        return sasl;
    }

    ConnectionOptions limits() {
        return admission.options();
    }

    void opened(ClientConnection connection, EventExecutor lane) {
        connections.put(connection, lane);
        observer.opened(connection);
        if (finishing) {
            connection.finish();
        }
    }

    void usedOldPassword(ClientConnection connection) {
        observer.usedOldPassword(connection);
    }

    void closed(ClientConnection connection) {
        connections.remove(connection);
        observer.closed(connection);
        if (finishing && connections.isEmpty()) {
            finished.countDown();
        }
    }

    void sessionlessExpired() {
        sessionlessExpired.increment();
    }

    Words words() {
        return words;
    }

    /** Answers on another thread: some words read directories or walk all watches. */
    void answerWord(int word, long argument, Words.Sender sender, Consumer<byte[]> answer) {
        LOG.atLevel(words.changes(word) ? Level.INFO : Level.DEBUG)
                .log("Processing {} command from {}", words.name(word), sender.address());
        if (!Work.WORD.offer(() -> answer.accept(bytesOf(word, argument, sender)))) {
            answer.accept(new byte[0]);
        }
    }

    private byte[] bytesOf(int word, long argument, Words.Sender sender) {
        try {
            return words.answer(word, argument, sender);
        } catch (RuntimeException e) {
            LOG.error("{} failed", words.name(word), e);
            return new byte[0];
        }
    }

    public Set<ClientConnection> connections() {
        return connections.keySet();
    }

    /** The clients and monitors that have left. */
    public RecentClients recent() {
        return recent;
    }

    /** Applies to clients that connect from now on. The arguments are those of the constructor. */
    public void change(ConnectionOptions limits, SaslServers logins) {
        admission.change(limits);
        sasl = logins;
    }

    /**
     * Runs something on the thread of a connection; nothing where that has gone. Any thread.
     *
     * @param action {@link ClientConnection#closeSession} for one
     */
    public void onLane(ClientConnection connection, Consumer<ClientConnection> action) {
        EventExecutor lane = connections.get(connection);
        if (lane != null) {
            lane.execute(() -> action.accept(connection));
        }
    }

    /** The connections that count for the limits. Any thread. */
    public Map<InetAddress, Integer> connectionsByAddress() {
        return admission.byAddress();
    }

    /** By the configuration, and by the limit of open files. */
    public int connectionsMax() {
        return admission.totalMax();
    }

    /** {@link Integer#MAX_VALUE} without that limit. */
    public int connectionsOfAddressMax() {
        return limits().perClientMax() > 0 ? limits().perClientMax() : Integer.MAX_VALUE;
    }

    /** Connections refused for a limit, since start. */
    public long rejectedCount() {
        return admission.rejectedCount();
    }

    /** Connections closed for not asking for a session, since start. */
    public long sessionlessExpiredCount() {
        return sessionlessExpired.sum();
    }

    /** Stops listening; connections live on until the event loops stop. */
    public void stop() {
        for (Channel listening : Arrays.asList(plain, secure)) {
            if (listening != null) {
                listening.close().awaitUninterruptibly();
            }
        }
    }

    /** Disconnects a client as soon as everything that it has sent is answered. */
    public void finish(ClientConnection connection) {
        onLane(connection, ClientConnection::finish);
    }

    /**
     * Sends all clients to other servers, or serves them again. Those that are connected go as soon
     * as all they have sent is answered. Four-letter words are still answered. Any thread.
     */
    public void turnAway(boolean on) {
        turningAway = on;
        if (on) {
            letGo();
        }
    }

    boolean isTurningAway() {
        return turningAway;
    }

    private void letGo() {
        connections.forEach((connection, lane) -> lane.execute(connection::finish));
    }

    /**
     * Lets the clients go, each as soon as all it has sent is answered; returns when all are gone.
     *
     * @param millis how long it waits for that at most
     * @return whether it came to that
     */
    public boolean finish(int millis) throws InterruptedException {
        finishing = true;
        letGo();
        if (connections.isEmpty()) {
            return true;
        }
        return finished.await(millis, TimeUnit.MILLISECONDS);
    }
}
