package zabra.peer.network;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import zabra.protocol.quorum.CallPacket;
import zabra.protocol.quorum.PeerAddress;

/**
 * Sends calls to other members. It keeps a connection for the next call, because TLS and SASL make
 * a new one expensive. Loop only.
 */
final class OutgoingCalls {
    static final int IDLE_MILLIS = IncomingCalls.IDLE_MILLIS / 3;

    /**
     * A server that closes two connections in a row without a reply is not asked for this long,
     * because ZooKeeper logs each call. One closed connection may be a fault of the network.
     */
    static final int PAUSE_MILLIS = 15_000;

    private static final String REFUSES = "it closed the connection. It may be ZooKeeper";

    private final Loop loop;
    private final Dialer dialer;
    private final List<Connection> idle = new ArrayList<>();

    /** Why each of these servers has closed the last connection. */
    private final Map<List<PeerAddress>, String> paused = new HashMap<>();

    /** The servers that have recently closed a connection without a reply. */
    private final Set<List<PeerAddress>> closedOnce = new HashSet<>();

    OutgoingCalls(Loop loop, Dialer dialer) {
        this.loop = loop;
        this.dialer = dialer;
    }

    void call(List<PeerAddress> to, byte[] data, int timeoutMillis, MemberCalls.Outcome outcome) {
        if (to.isEmpty() || paused.containsKey(to)) {
            outcome.failed(to.isEmpty() ? "its address is not known" : paused.get(to));
            return;
        }
        Call call = new Call(to, data, timeoutMillis, outcome);
        idle.reversed().stream()
                .filter(each -> each.to.equals(to) && each.wire.isOpen())
                .findFirst()
                .ifPresentOrElse(each -> each.begin(call), () -> dialer.dial(to, call));
    }

    private final class Call implements Dialer.Outcome {
        private final List<PeerAddress> to;
        private final byte[] data;
        private final MemberCalls.Outcome outcome;
        private final Loop.Timer timeout;
        private final boolean isSecondAttempt;

        /** Null while it connects. */
        private Wire wire;

        private boolean done;

        Call(List<PeerAddress> to, byte[] data, int timeoutMillis, MemberCalls.Outcome outcome) {
            this.to = to;
            this.data = data;
            this.outcome = outcome;
            this.timeout = loop.after(timeoutMillis, () -> failed("timed out"));
            this.isSecondAttempt = closedOnce.contains(to);
        }

        @Override
        public void connected(Wire opened) {
            if (done) {
                opened.close();
                return;
            }
            Connection connection = new Connection(opened, to);
            opened.receive(connection);
            connection.begin(this);
        }

        @Override
        public void failed(String problem) {
            if (!done) {
                end();
                if (wire != null) {
                    wire.close();
                }
                outcome.failed(problem);
            }
        }

        void end() {
            done = true;
            timeout.cancel();
        }
    }

    private final class Connection extends CallConnection {
        private final List<PeerAddress> to;
        private Call last;

        /** Null before the first reply. */
        private Loop.Timer idleTimeout;

        Connection(Wire wire, List<PeerAddress> to) {
            super(wire, MemberCalls.REPLY_BYTES_MAX);
            this.to = to;
        }

        void begin(Call call) {
            if (idle.remove(this)) {
                idleTimeout.cancel();
            }
            last = call;
            call.wire = wire;
            send(call.data, () -> {});
        }

        @Override
        void received(CallPacket reply) {
            if (last.done) {
                wire.close();
                return;
            }
            last.end();
            closedOnce.remove(to);
            idle.add(this);
            idleTimeout = loop.after(IDLE_MILLIS, wire::close);
            last.outcome.replied(reply.data());
        }

        @Override
        public void closed() {
            idle.remove(this);
            if (idleTimeout != null) {
                last.failed("connection lost");
            } else if (!last.done) {
                String why = wire.whyClosed().orElse(REFUSES);
                if (last.isSecondAttempt) {
                    paused.put(to, why);
                    loop.after(PAUSE_MILLIS, () -> paused.remove(to));
                } else if (closedOnce.add(to)) {
                    loop.after(PAUSE_MILLIS, () -> closedOnce.remove(to));
                }
                last.failed(why);
            }
        }
    }
}
