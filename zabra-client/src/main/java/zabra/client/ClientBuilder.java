package zabra.client;

import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;

/** How a {@link ZabraClient} is to be. Not thread-safe. */
public final class ClientBuilder {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int REPLY_MAX = 64 << 20;

    private final ConnectString servers;
    private Duration timeout = TIMEOUT;
    private Duration connectionWait;
    private boolean readOnly;
    private Sockets sockets = Socket::new;
    private Optional<Login> login = Optional.empty();
    private SessionListener listener = (_, _) -> {};
    private Optional<Executor> events = Optional.empty();

    ClientBuilder(ConnectString servers) {
        this.servers = servers;
    }

    /**
     * The servers end the session when they did not hear from it for so long; 30 s unless set. They
     * may choose another one: {@link ZabraClient#timeoutMillis}.
     */
    public ClientBuilder timeout(Duration value) {
        timeout = value;
        return this;
    }

    /**
     * So long a request waits for a connection before it fails; the timeout unless set. All servers
     * are tried at least once.
     */
    public ClientBuilder patience(Duration value) {
        connectionWait = value;
        return this;
    }

    /** A server without quorum will do; it only answers reads. */
    public ClientBuilder readOnly(boolean value) {
        readOnly = value;
        return this;
    }

    /** Connects by TLS; the server's certificate must name the host that is connected. */
    public ClientBuilder tls(SSLContext context) {
        return sockets(Sockets.tls(context, true));
    }

    /** Where connections come from, for other rules than those of {@link #tls}. */
    public ClientBuilder sockets(Sockets value) {
        sockets = value;
        return this;
    }

    /** Logs in by SASL. A server that does not know it serves the client all the same. */
    public ClientBuilder login(Login value) {
        login = Optional.of(value);
        return this;
    }

    /** Is told how the session fares. */
    public ClientBuilder listener(SessionListener value) {
        listener = value;
        return this;
    }

    /**
     * Calls the listener and watchers; unless set, a thread of the client does. With {@code
     * Runnable::run} they are called before any later reply is there, by the thread that reads:
     * they must not wait.
     */
    public ClientBuilder events(Executor value) {
        events = Optional.of(value);
        return this;
    }

    /** Begins to connect; requests may follow at once. */
    public ZabraClient connect() {
        return new ZabraClient(
                new SessionOptions(
                        servers,
                        timeout,
                        readOnly,
                        sockets,
                        login,
                        connectionWait == null ? timeout : connectionWait,
                        REPLY_MAX,
                        listener,
                        events));
    }
}
