package zabra.client;

import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import zabra.client.session.Address;
import zabra.client.session.Driver;
import zabra.client.session.SessionKey;
import zabra.client.session.SessionOptions;
import zabra.client.socket.SocketDriver;
import zabra.protocol.Acl;

/** The settings of a {@link ZabraClient}. Not thread-safe. */
public final class ClientBuilder {
    private static final Duration LONGEST = Duration.ofMillis(Integer.MAX_VALUE);
    private static final long REPLY_MILLIS_DEFAULT = 60_000;

    private final ConnectString servers;
    private int sessionTimeoutMillis = 30_000;
    private @Nullable Duration connectionWait;
    private int requestTimeoutMillis;
    private int silenceMillis;
    private long pendingBytesMax = Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 4);
    private List<Acl> defaultAcl = Acl.OPEN;
    private boolean readOnly;
    private boolean autoRecover;
    private Sockets sockets = Socket::new;
    private SessionOptions.@Nullable SaslSource sasl;
    private boolean saslRequired;
    private SessionKey key = SessionKey.NONE;
    private SessionListener listener = (state, reason) -> {};
    private @Nullable Executor events;

    ClientBuilder(ConnectString servers) {
        this.servers = servers;
    }

    /**
     * The servers expire the session after this time without a message; 30 s by default. They may
     * choose another value: see {@link ZabraClient#sessionTimeout}.
     */
    public ClientBuilder sessionTimeout(Duration value) {
        sessionTimeoutMillis = positiveMillis("sessionTimeout", value);
        return this;
    }

    /**
     * How long a request waits for a connection; the session timeout by default. The client tries
     * every server at least once.
     */
    public ClientBuilder connectionWait(Duration value) {
        connectionWait = value;
        return this;
    }

    /**
     * A request fails if it has no reply this long after the call. If it was sent, the client also
     * reconnects. The default is one minute more than {@link #connectionWait}.
     */
    public ClientBuilder requestTimeout(Duration value) {
        requestTimeoutMillis = positiveMillis("requestTimeout", value);
        return this;
    }

    /**
     * The client leaves a server that owes an answer and sends nothing for this time. The default
     * is 1 s if the client knows several servers. The time doubles while servers are slow. It is at
     * most two thirds of the session timeout, which is also the default for a single server.
     */
    public ClientBuilder silenceTimeout(Duration value) {
        silenceMillis = positiveMillis("silenceTimeout", value);
        return this;
    }

    /**
     * Limits the requests without a reply; by default to a quarter of the heap, at most 256 MiB.
     * Each counts its size plus 256 bytes. Further requests fail at once with {@code THROTTLEDOP}.
     */
    public ClientBuilder maxPendingBytes(long value) {
        if (value <= 0) {
            throw new IllegalArgumentException("maxPendingBytes must be positive: " + value);
        }
        pendingBytesMax = value;
        return this;
    }

    /**
     * Opens a new session when the old one expires, and repeats reads that lose their connection.
     * Watches, identities, caches, groups and waiting candidates move to the new session. Locks,
     * other ephemeral znodes and pending writes do not.
     *
     * <p>The listener gets {@link SessionState#EXPIRED} for each lost session, and then {@link
     * SessionState#CONNECTING}. A repeated read may see a write that was requested after it.
     */
    public ClientBuilder autoRecover(boolean value) {
        autoRecover = value;
        return this;
    }

    /**
     * The ACL of each new znode whose request or recipe names none. By default such znodes are open
     * to everybody.
     */
    public ClientBuilder defaultAcl(List<Acl> value) {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("defaultAcl must have at least one entry");
        }
        defaultAcl = List.copyOf(value);
        return this;
    }

    /** Also accepts a server without a quorum, which only answers reads. */
    public ClientBuilder readOnly(boolean value) {
        readOnly = value;
        return this;
    }

    /** Connects by TLS. The server's certificate must name the host of the connect string. */
    public ClientBuilder tls(SSLContext context) {
        return sockets(Sockets.tls(Objects.requireNonNull(context, "context"), true));
    }

    /**
     * Takes unconnected sockets from this factory. Unlike {@link #tls}, it adds no check of host
     * names.
     */
    public ClientBuilder socketFactory(SocketFactory factory) {
        return sockets(factory::createSocket);
    }

    /** Like {@link #socketFactory}, for a lambda. */
    public ClientBuilder sockets(Sockets value) {
        sockets = value;
        return this;
    }

    /**
     * Logs in by SASL. If a server refuses the login or has no SASL, the state becomes {@link
     * SessionState#AUTH_FAILED}.
     */
    public ClientBuilder login(Login value) {
        sasl = value::begin;
        saslRequired = true;
        return this;
    }

    /** Like {@link #login}, but the client stays anonymous on a server that has no SASL. */
    public ClientBuilder loginIfOffered(Login value) {
        sasl = value::begin;
        saslRequired = false;
        return this;
    }

    /** Continues the session of another client, which must no longer run. */
    public ClientBuilder resume(long sessionId, byte[] password) {
        key = new SessionKey(sessionId, password.clone());
        return this;
    }

    /** Sets the listener for changes of the session's state. */
    public ClientBuilder listener(SessionListener value) {
        listener = value;
        return this;
    }

    /**
     * Calls the listener and the watchers on this executor instead of the client's event thread.
     * Replies then do not wait for them. With {@code Runnable::run} they run on the reply thread,
     * in strict order, and must not wait.
     */
    public ClientBuilder events(Executor value) {
        events = Objects.requireNonNull(value);
        return this;
    }

    /** Starts to connect, and returns at once. Requests wait for the connection. */
    public ZabraClient connect() {
        return connect(new SocketDriver(sockets::make, events));
    }

    ZabraClient connect(Driver driver) {
        long waitMillis = connectionWait == null ? sessionTimeoutMillis : millis(connectionWait);
        List<Address> addresses =
                servers.servers().stream()
                        .map(server -> new Address(ConnectString.name(server), server, false))
                        .toList();
        SessionOptions options =
                new SessionOptions(
                        addresses,
                        sessionTimeoutMillis,
                        waitMillis,
                        requestTimeoutMillis > 0
                                ? requestTimeoutMillis
                                : waitMillis + REPLY_MILLIS_DEFAULT,
                        silenceMillis,
                        readOnly,
                        sasl,
                        saslRequired,
                        key);
        return new ClientSession(
                        options,
                        driver,
                        new Chroot(servers.chroot()),
                        listener,
                        autoRecover,
                        defaultAcl)
                .start(pendingBytesMax);
    }

    private static int millis(Duration value) {
        return (int) (value.compareTo(LONGEST) > 0 ? LONGEST : value).toMillis();
    }

    private static int positiveMillis(String name, Duration value) {
        if (value.isNegative() || millis(value) == 0) {
            throw new IllegalArgumentException(name + " must be at least 1 ms: " + value);
        }
        return millis(value);
    }
}
