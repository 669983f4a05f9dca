package zabra.simulator.world;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.zip.CRC32;

/** One side of a connection: what is sent here is received at the other. */
public final class Socket {
    /** Bytes under way; null for the end of the stream. */
    private record Packet(long dueMicros, long unthrottledMicros, byte[] bytes) {}

    /** Until a machine that lost power is up again and refuses what it does not know. */
    private static final long RESET_MICROS_MAX = 3_000_000;

    private final Network network;
    private final String connection;
    private final Incarnation owner;
    private final ArrayDeque<Packet> incoming = new ArrayDeque<>();
    private long incomingBytes;
    private boolean reading = true;
    private Socket other;
    private String address;
    private Network.Receiver receiver;
    private long lastDueMicros;
    private long lateMicros;
    private boolean closed;
    private boolean deaf;

    /** Nothing comes any more, not even the end. */
    private boolean swallowed;

    /** The other side is gone without a word. */
    private boolean orphaned;

    Socket(Network network, String connection, Incarnation owner) {
        this.network = network;
        this.connection = connection;
        this.owner = owner;
        this.address = Network.literal(owner.host());
    }

    void pairWith(Socket peer) {
        other = peer;
    }

    void receiveWith(Network.Receiver taker) {
        receiver = taker;
        pump();
    }

    public Incarnation owner() {
        return owner;
    }

    /** The host at the other end. */
    public String remoteHost() {
        return other.owner.host();
    }

    /** The address that the other end has on this connection. */
    public String remoteAddress() {
        return other.address;
    }

    void useSecondAddress() {
        address = Network.SECOND + owner.host();
    }

    public String connection() {
        return connection;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Whether to hand over what comes; what is not handed over waits at the sender. */
    public void reading(boolean wanted) {
        reading = wanted;
        pump();
    }

    /** What was sent here and not taken at the other side. */
    public long pendingBytes() {
        return other.incomingBytes;
    }

    /** Sends bytes, which must not change any more; nothing where this side is closed. */
    public void send(byte[] bytes) {
        if (!closed && bytes.length > 0) {
            CRC32 crc = new CRC32();
            crc.update(bytes);
            long sum = crc.getValue();
            network.trace.line(
                    owner.name(),
                    sum + connection.hashCode(),
                    () -> "sends %d %x on %s".formatted(bytes.length, sum, connection));
            other.arrive(bytes);
            if (orphaned) {
                orphaned = false;
                network.time.after(network.dice.between(0L, RESET_MICROS_MAX), this::reset);
            }
        }
    }

    /** Nobody knows this connection there: so much one learns by sending. */
    private void reset() {
        arrive(null);
    }

    private void arrive(byte[] bytes) {
        network.observer.sent(other);
        // News of the end comes through even so; said twice it does no harm.
        if (closed || swallowed || (deaf && bytes != null)) {
            return;
        }
        long unthrottled = other.owner.nowMicros() + network.delay();
        long due =
                Math.max(lastDueMicros, unthrottled + network.queueMicros(this))
                        + network.transferMicros(
                                other.owner.host(), owner.host(), bytes == null ? 0 : bytes.length);
        lastDueMicros = due;
        incoming.add(new Packet(due, unthrottled, bytes));
        incomingBytes += bytes == null ? 0 : bytes.length;
        pumpAt(due);
    }

    /** The path is fast again, also for the packets on their way. */
    void hurry() {
        lastDueMicros = 0;
        for (int left = incoming.size(); left > 0; left--) {
            Packet packet = incoming.remove();
            lastDueMicros = Math.max(lastDueMicros, packet.unthrottledMicros);
            incoming.add(new Packet(lastDueMicros, packet.unthrottledMicros, packet.bytes));
            pumpAt(lastDueMicros);
        }
    }

    private void pumpAt(long dueMicros) {
        network.time.after(
                Math.max(0, dueMicros + lateMicros - network.time.nowMicros()), this::pump);
    }

    /** Packets arrive here that much later, also those on their way. 0 ends it. */
    public void delayBy(long micros) {
        network.trace.line("network", "delays " + connection + " by " + micros + " µs");
        lateMicros = micros;
        incoming.forEach(packet -> pumpAt(packet.dueMicros));
    }

    /** Closes: what was sent still arrives, and then the news. This side gets no event. */
    public void close() {
        if (!closed) {
            closed = true;
            incoming.clear();
            incomingBytes = 0;
            network.forget(this);
            other.arrive(null);
        }
    }

    /**
     * Closes as TCP does: where something comes that nobody will read any more, the other side
     * loses what it has not read yet.
     */
    public void closeOrReset() {
        if (incoming.isEmpty()) {
            close();
        } else {
            abort();
        }
    }

    /** Closes and takes back what did not arrive yet, from some message on. */
    public void abort() {
        if (!closed) {
            other.loseSome();
            close();
        }
    }

    /** The connection breaks in both directions: both sides get the news, if they can. */
    void breakOff() {
        network.trace.line("network", "breaks " + connection);
        for (Socket side : new Socket[] {this, other}) {
            if (!side.closed) {
                side.loseSome();
                side.arrive(null);
                side.deaf = true;
            }
        }
    }

    /** The connection breaks, and all bytes on their way to this side are lost. */
    public void breakBeforeArrival() {
        incoming.clear();
        incomingBytes = 0;
        breakOff();
    }

    /** Something between the two forgets the connection: nothing comes through, nobody is told. */
    public void swallow() {
        network.trace.line("network", "swallows " + connection);
        for (Socket side : new Socket[] {this, other}) {
            side.loseSome();
            side.swallowed = true;
        }
    }

    /** TCP gives up a swallowed connection. */
    void timeOut() {
        if (swallowed) {
            swallowed = false;
            arrive(null);
            deaf = true;
        }
    }

    void die(boolean silently) {
        if (silently) {
            closed = true;
            incoming.clear();
            incomingBytes = 0;
            network.forget(this);
            other.loseSome();
            other.deaf = true;
            other.orphaned = true;
        } else {
            abort();
        }
    }

    private void loseSome() {
        int kept = network.dice.nextInt(incoming.size() + 1);
        while (incoming.size() > kept) {
            byte[] lost = incoming.removeLast().bytes;
            incomingBytes -= lost == null ? 0 : lost.length;
        }
    }

    /** Hands over what is due, if the path is whole. */
    void pump() {
        while (mayHandOver()) {
            network.observer.arriving(this, incoming.peek().bytes);
            if (!mayHandOver()) {
                return;
            }
            byte[] bytes = incoming.poll().bytes;
            incomingBytes -= bytes == null ? 0 : bytes.length;
            if (!other.closed && other.receiver != null) {
                other.receiver.taken();
            }
            owner.after(0, () -> hand(bytes));
        }
    }

    private boolean mayHandOver() {
        return !closed
                && !incoming.isEmpty()
                && incoming.peek().dueMicros + lateMicros <= network.time.nowMicros()
                && receiver != null
                && reading
                && !network.isCut(other.owner.host(), owner.host());
    }

    private void hand(byte[] bytes) {
        if (closed) {
            return;
        }
        if (bytes == null) {
            closed = true;
            network.forget(this);
            network.trace.line(owner.name(), "lost " + connection);
            other.arrive(null);
            receiver.closed();
        } else if (bytes.length > 1 && network.dice.oneIn(16)) {
            // Streams know no messages: their bytes come in any pieces.
            int at = network.dice.between(1, bytes.length - 1);
            receiver.bytes(Arrays.copyOfRange(bytes, 0, at));
            if (!closed) {
                receiver.bytes(Arrays.copyOfRange(bytes, at, bytes.length));
            }
        } else {
            receiver.bytes(bytes);
        }
    }
}
