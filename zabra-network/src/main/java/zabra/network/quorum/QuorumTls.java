package zabra.network.quorum;

import io.netty.channel.Channel;
import java.util.function.Consumer;
import java.util.function.Supplier;
import zabra.network.threads.Work;
import zabra.network.tls.Caller;
import zabra.network.tls.Handshakes;
import zabra.network.tls.MemberNames;
import zabra.network.tls.PortMode;
import zabra.network.tls.TlsContext;
import zabra.network.tls.TlsDialer;
import zabra.network.tls.TlsPort;

/** Whether and how a connection between servers begins with TLS. Loop only. */
public final class QuorumTls {
    /** Servers speak plain text. */
    public static final QuorumTls OFF = new QuorumTls(null, null, null, false, PortMode.PLAIN);

    /** More than there are servers. */
    private static final int HANDSHAKES_MAX = 64;

    /** Null where plain text is all that is taken. */
    private final TlsPort port;

    /** Null without a certificate. */
    private final TlsDialer dialer;

    private final Supplier<TlsContext> context;
    private final MemberNames names;
    private final Handshakes handshakes;
    private final OpenChannels open = new OpenChannels();
    private boolean calls;
    private PortMode accepts;

    private QuorumTls(
            Supplier<TlsContext> context,
            MemberNames names,
            Handshakes handshakes,
            boolean calls,
            PortMode accepts) {
        this.names = names;
        this.context = context;
        this.handshakes = handshakes;
        this.calls = calls;
        this.accepts = accepts;
        port =
                context == null
                        ? null
                        : new TlsPort(
                                context, handshakes, _ -> this.accepts.takesPlain(), Caller.SERVER);
        dialer = context == null ? null : new TlsDialer(context, handshakes);
    }

    /**
     * @param context asked for each connection
     */
    public static QuorumTls of(Supplier<TlsContext> context, boolean calls, PortMode accepts) {
        MemberNames names = new MemberNames();
        // With threads of their own: no storm of clients delays a vote.
        return new QuorumTls(
                () -> context.get().acceptNames(names),
                names,
                new Handshakes(HANDSHAKES_MAX, HANDSHAKES_MAX, Work.MEMBER_TLS),
                calls,
                accepts);
    }

    /** A copy with other modes, for a probe. Any thread. */
    QuorumTls with(QuorumTlsOptions options) {
        return new QuorumTls(context, names, handshakes, options.calls(), options.accepts());
    }

    /** A copy with other certificates, for a probe. Any thread. */
    QuorumTls with(TlsContext other, QuorumTlsOptions options) {
        return handshakes == null
                ? of(() -> other, options.calls(), options.accepts())
                : new QuorumTls(() -> other, names, handshakes, options.calls(), options.accepts());
    }

    /** A copy that calls with TLS, also while this server still calls in plain text. */
    QuorumTls calling() {
        return new QuorumTls(context, names, handshakes, true, accepts);
    }

    /** See {@link MemberNames#whenCallerIsUnknown}. Any thread. */
    void whenCallerIsUnknown(Runnable action) {
        if (names != null) {
            names.whenCallerIsUnknown(action);
        }
    }

    /** Changes the modes, and closes the connections that do not fit the new modes. */
    void change(QuorumTlsOptions options) {
        boolean switched = calls != options.calls();
        calls = options.calls();
        accepts = options.accepts();
        open.close(switched, !accepts.takesPlain());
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
            port.greet(
                    channel,
                    (served, secure, _) -> {
                        if (!secure) {
                            open.unprotected.add(served);
                        }
                        ready.accept(served);
                    });
        }
    }

    /**
     * This server connected to another one. The channel has no handler and does not read yet.
     *
     * @param host the other server's, as the config names it
     */
    void connected(Channel channel, String host, int number, TlsDialer.Outcome outcome) {
        if (dialer != null) {
            open.dialed.add(channel);
        }
        if (calls) {
            dialer.begin(channel, host, number, outcome);
        } else {
            outcome.secured();
        }
    }
}
