package zabra.network.quorum;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ConnectTimeoutException;
import io.netty.util.NetUtil;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.tls.TlsDialer;
import zabra.peer.network.Dialer;
import zabra.peer.network.Loop;
import zabra.protocol.quorum.PeerAddress;

/** Connects by Netty to one kind of port: to every address of every name. Loop only. */
final class NettyDialer implements Dialer {
    private static final Logger LOG = LoggerFactory.getLogger(NettyDialer.class);
    private static final String NO_ANSWER = "no answer";

    private final QuorumLoop loop;
    private final Resolver resolver;
    private final ServerPort.Kind port;
    private final QuorumTls tls;
    private final QuorumSasl sasl;
    private final int timeoutMillis;

    NettyDialer(
            QuorumLoop loop,
            Resolver resolver,
            ServerPort.Kind port,
            QuorumTls tls,
            QuorumSasl sasl,
            int timeoutMillis) {
        this.loop = loop;
        this.resolver = resolver;
        this.port = port;
        this.tls = tls;
        this.sasl = sasl;
        this.timeoutMillis = timeoutMillis;
    }

    @Override
    public void dial(List<PeerAddress> addresses, Outcome outcome) {
        new Attempt(null, addresses, outcome).start();
    }

    @Override
    public void dialAs(String name, List<PeerAddress> addresses, Outcome outcome) {
        new Attempt(isNumeric(name) ? null : name, addresses, outcome).start();
    }

    @Override
    public boolean hasAddress(String host, String address) {
        return !address.isEmpty()
                && resolver.hasAddress(
                        host, InetAddress.ofLiteral(address.replaceFirst("%.*", "")));
    }

    @Override
    public boolean hasLookedUp(String host) {
        return resolver.hasLookedUp(host);
    }

    private static boolean isNumeric(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    private static String problem(Throwable cause) {
        return switch (cause) {
            case ConnectTimeoutException _ -> NO_ANSWER;
            case NoRouteToHostException _ -> "no route to host";
            default -> isRefusal(cause) ? REFUSED : cause.toString();
        };
    }

    private static boolean isRefusal(Throwable cause) {
        return cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException);
    }

    private final class Attempt {
        /** The name that a server at a numeric address must prove; null for that address. */
        private final String name;

        private final List<PeerAddress> addresses;
        private final Outcome outcome;
        private final Set<String> problems = new LinkedHashSet<>();
        private final Set<String> lookingUp = new LinkedHashSet<>();
        private Loop.Timer deadline;
        private int pending;
        private boolean done;

        /** Whether an address or DNS has not answered in time. */
        private boolean timedOut;

        /** The addresses that have not refused the connection. */
        private int notRefused;

        Attempt(String name, List<PeerAddress> addresses, Outcome outcome) {
            this.name = name;
            this.addresses = addresses;
            this.outcome = outcome;
        }

        void start() {
            // Counted before anything can answer.
            pending = addresses.size();
            if (addresses.isEmpty()) {
                deadline = loop.after(0, () -> fail("no address is known"));
            } else {
                deadline = loop.after(timeoutMillis, this::timeOut);
            }
            for (PeerAddress address : addresses) {
                lookingUp.add(address.host());
                resolver.resolve(address.host(), found -> connect(address, found));
            }
        }

        private void connect(PeerAddress address, InetAddress[] found) {
            if (done) {
                return;
            }
            lookingUp.remove(address.host());
            if (found.length == 0) {
                problems.add("host name " + address.host() + " cannot be resolved");
            } else {
                // The time of the look-up does not count against the server.
                deadline.cancel();
                deadline = loop.after(timeoutMillis, this::timeOut);
            }
            pending += found.length;
            notRefused += Math.max(1, found.length);
            for (InetAddress host : found) {
                loop.connect(new InetSocketAddress(host, address.port()), timeoutMillis)
                        .addListener((ChannelFuture connected) -> connected(address, connected));
            }
            answered();
        }

        private void connected(PeerAddress address, ChannelFuture connected) {
            if (!connected.isSuccess()) {
                LOG.debug("No connection to {}: {}", address, connected.cause().toString());
                problems.add(problem(connected.cause()));
                timedOut |= connected.cause() instanceof ConnectTimeoutException;
                if (isRefusal(connected.cause())) {
                    notRefused--;
                }
                answered();
            } else if (done) {
                connected.channel().close();
            } else {
                Channel channel = connected.channel();
                String host = name != null && isNumeric(address.host()) ? name : address.host();
                tls.connected(
                        channel,
                        host,
                        address.port(),
                        new TlsDialer.Outcome() {
                            @Override
                            public void secured() {
                                ready(channel, host);
                            }

                            @Override
                            public void failed(String problem) {
                                problems.add(problem);
                                answered();
                            }
                        });
            }
        }

        private void ready(Channel channel, String host) {
            if (done) {
                channel.close();
            } else {
                finish();
                sasl.connected(channel, port, host);
                outcome.connected(new NettyWire(loop, channel));
            }
        }

        private void answered() {
            if (--pending == 0 && !done) {
                finish();
                if (notRefused == 0) {
                    outcome.refused();
                } else {
                    report();
                }
            }
        }

        private void timeOut() {
            timedOut = true;
            fail(
                    lookingUp.isEmpty()
                            ? NO_ANSWER
                            : "DNS has not answered for " + String.join(", ", lookingUp));
        }

        private void fail(String problem) {
            problems.add(problem);
            finish();
            report();
        }

        private void report() {
            String all = String.join(", ", problems);
            if (timedOut) {
                outcome.timedOut(all);
            } else {
                outcome.failed(all);
            }
        }

        private void finish() {
            done = true;
            deadline.cancel();
        }
    }
}
