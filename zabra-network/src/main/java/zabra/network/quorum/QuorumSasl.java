package zabra.network.quorum;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.sasl.QuorumLogins;
import zabra.network.threads.Work;
import zabra.network.tls.RefusalLog;

/** Authenticates servers to each other by SASL, when a connection begins. Loop only. */
public final class QuorumSasl {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumSasl.class);

    /** Nobody is asked. */
    public static final QuorumSasl OFF = new QuorumSasl(null, 0);

    private final RefusalLog refusals = new RefusalLog(System::nanoTime, LOG::warn);

    /** Null where nobody asks. */
    private QuorumLogins logins;

    private final OpenChannels open = new OpenChannels();

    private final int timeoutMillis;

    private QuorumSasl(QuorumLogins logins, int timeoutMillis) {
        this.logins = logins;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * @param timeoutMillis for another server to ask this one
     */
    public static QuorumSasl of(QuorumLogins logins, int timeoutMillis) {
        return new QuorumSasl(logins, timeoutMillis);
    }

    boolean losesUsersWith(QuorumLogins next) {
        return !next.dropsUsersOf(logins).isEmpty();
    }

    /** Changes the logins, and closes the connections that do not fit the new modes. */
    void change(QuorumLogins next) {
        boolean switched = logins.proves() != next.proves();
        logins = next;
        open.close(switched, next.demands());
    }

    /** A server connected to this one. The channel has no handler above TLS yet. */
    void accepted(Channel channel, ServerPort.Kind port) {
        if (logins == null) {
            return;
        }
        channel.pipeline()
                .addLast(
                        new AskingHandler(
                                port == ServerPort.Kind.ELECTION,
                                () -> logins.demands(),
                                () -> open.unprotected.add(channel),
                                new AuthSteps(Work.SASL, logins::accept),
                                line(channel, "Refused %s at the %s port: ", port)));
    }

    /**
     * This server connected to another one. The channel has no handler above TLS yet.
     *
     * @param host the other server's, as the config or its last call names it
     */
    void connected(Channel channel, ServerPort.Kind port, String host) {
        QuorumLogins present = logins;
        if (present == null) {
            return;
        }
        open.dialed.add(channel);
        if (present.proves()) {
            channel.pipeline()
                    .addLast(
                            new ProvingHandler(
                                    port == ServerPort.Kind.ELECTION,
                                    timeoutMillis,
                                    new AuthSteps(Work.SASL, () -> present.connect(host)),
                                    line(channel, "Cannot log in to %s, the %s port: ", port)));
        }
    }

    private Consumer<String> line(Channel channel, String begin, ServerPort.Kind port) {
        // A channel that broke at once has no remote address any more.
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
            return _ -> {};
        }
        String host = remote.getAddress().getHostAddress();
        return why ->
                refusals.refused(
                        host, why, begin.formatted(host + ":" + remote.getPort(), port) + why);
    }
}
