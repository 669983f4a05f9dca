package zabra.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import zabra.bench.PartialFrame;
import zabra.bench.SessionHandshake;
import zabra.bench.StreamChannel;
import zabra.protocol.ConnectResponse;
import zabra.protocol.MarshallingException;

/**
 * One session of the generator: its socket, and what is in flight on it, oldest first. Belongs to
 * one load thread.
 */
final class LoadConnection {

    private final int index;
    private final int connections;
    private final InetSocketAddress server;
    private final StreamChannel channel;
    private final SessionHandshake handshake;
    private final PartialFrame partial = new PartialFrame();

    // What is in flight: a ring, slot = count & mask.
    private final long[] dueNanos;
    private final byte[] kinds;
    private final int mask;
    private long sent;
    private long answered;

    private int nextXid = 1;
    private int answeredXid;
    private long sequence;
    private boolean ready;
    private int controlsInFlight;
    private long lastSentNanos;

    /**
     * @param index of this connection among all {@code connections} of all threads
     */
    LoadConnection(
            int index,
            int connections,
            int outstanding,
            InetSocketAddress server,
            StreamChannel channel,
            SessionHandshake handshake) {
        this.handshake = handshake;
        this.index = index;
        this.connections = connections;
        this.server = server;
        this.channel = channel;
        int capacity = Math.max(2, Integer.highestOneBit(outstanding * 2 - 1));
        dueNanos = new long[capacity];
        kinds = new byte[capacity];
        mask = capacity - 1;
    }

    int index() {
        return index;
    }

    InetSocketAddress server() {
        return server;
    }

    StreamChannel channel() {
        return channel;
    }

    /** Whether the session is there. */
    boolean isReady() {
        return ready;
    }

    /** Handles a frame that arrives before the session is ready. */
    void onHandshakeFrame(byte[] frame) throws IOException {
        try {
            ConnectResponse response = handshake.onFrame(frame);
            if (response != null && response.isRefused()) {
                throw LoadErrors.sessionRefused(this);
            }
            ready = response != null;
        } catch (MarshallingException e) {
            throw LoadErrors.notTheProtocol(this, e);
        }
    }

    /** Forgets the last phase's count. */
    void beginPhase() {
        sequence = 0;
    }

    /** Requests sent in this phase. */
    long sequence() {
        return sequence;
    }

    /** Deals 0, 1, 2 … out among all connections: each has its own residue. */
    long globalSequence() {
        return sequence * connections + index;
    }

    int nextXid() {
        return nextXid;
    }

    int inFlight() {
        return (int) (sent - answered);
    }

    /** Nothing more can be sent until the socket takes what it refused. */
    boolean isClogged() {
        return channel.isClogged();
    }

    long lastSentNanos() {
        return lastSentNanos;
    }

    /** The request just encoded was due at {@code due}. */
    void onSent(int kind, long due, long now) {
        int slot = (int) sent & mask;
        dueNanos[slot] = due;
        kinds[slot] = (byte) kind;
        sent++;
        sequence++;
        nextXid = nextXid == Integer.MAX_VALUE ? 1 : nextXid + 1;
        lastSentNanos = now;
    }

    /** A ping or the like went out; it is not measured. */
    void onControlSent(long now) {
        controlsInFlight++;
        lastSentNanos = now;
    }

    void onControlAnswered() {
        controlsInFlight--;
    }

    boolean awaitsControl() {
        return controlsInFlight > 0;
    }

    /** The xid the next reply must carry. */
    int awaitedXid() {
        return answeredXid == Integer.MAX_VALUE ? 1 : answeredXid + 1;
    }

    int oldestKind() {
        return kinds[(int) answered & mask];
    }

    long oldestDueNanos() {
        return dueNanos[(int) answered & mask];
    }

    void onAnswered(int xid) {
        answeredXid = xid;
        answered++;
    }

    PartialFrame partial() {
        return partial;
    }
}
