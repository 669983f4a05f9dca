package zabra.network.quorum;

import io.netty.channel.Channel;
import java.util.function.Consumer;
import java.util.function.Supplier;
import zabra.network.tls.Caller;
import zabra.network.tls.Handshakes;
import zabra.network.tls.PortMode;
import zabra.network.tls.TlsContext;
import zabra.network.tls.TlsDialer;
import zabra.network.tls.TlsPort;

/** Whether and how a connection between servers begins with TLS. Loop only. */
public final class QuorumTls {
    /** Servers speak plain text. */
    public static final QuorumTls OFF = new QuorumTls(null, null);

    /** More than there are servers. */
    private static final int HANDSHAKES_MAX = 64;

    /** Null where plain text is all that is taken. */
    private final TlsPort port;

    /** Null where this server speaks plain text when it connects. */
    private final TlsDialer dialer;

    private QuorumTls(TlsPort port, TlsDialer dialer) {
        this.port = port;
        this.dialer = dialer;
    }

    /**
     * @param context asked for each connection
     */
    public static QuorumTls of(Supplier<TlsContext> context, boolean calls, PortMode accepts) {
        // With threads of their own: no storm of clients delays a vote.
        Handshakes handshakes = new Handshakes(HANDSHAKES_MAX);
        return new QuorumTls(
                new TlsPort(context, handshakes, accepts.takesPlain(), Caller.SERVER),
                calls ? new TlsDialer(context, handshakes) : null);
    }

    /**
     * A server connected to this one.
     *
     * @param ready gets the channel once it can be served
     */
    void accepted(Channel channel, Consumer<Channel> ready) {
        if (port == null) {
            ready.accept(channel);
        } else {
            port.greet(channel, (served, _, _) -> ready.accept(served));
        }
    }

    /**
     * This server connected to another one. The channel has no handler and does not read yet.
     *
     * @param host the other server's, as the config names it
     */
    void connected(Channel channel, String host, int number, TlsDialer.Outcome outcome) {
        if (dialer == null) {
            outcome.secured();
        } else {
            dialer.begin(channel, host, number, outcome);
        }
    }
}
