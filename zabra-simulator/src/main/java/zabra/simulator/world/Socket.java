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

    /** TCP's first wait before it repeats a packet, on a fast network. */
    private static final long REPEAT_MICROS_MIN = 200_000;

    private static final long FIRST_REPEAT_MICROS_MAX = 300_000;
    private static final long REPEAT_MICROS_MAX = 120_000_000;

    /** So many packets leave without an acknowledgement. */
    private static final int WINDOW_PACKETS = 10;

    /** Keepalive looks so often within its limit. */
    private static final int SILENT_PROBES = 3;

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

    /** When the other side repeats the packet that a cut has lost; 0 if none is lost. */
    private long repeatMicros;

    /** The packets that came here while the way back was cut. */
    private int unacknowledged;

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
        if (network.hasPower(remoteHost())) {
            arrive(null);
        } else if (!closed) {
            network.time.after(RESET_MICROS_MAX, this::reset);
        }
    }

    /** Breaks the connection if the other machine does not answer for that time, as Linux can. */
    public void breakWhenSilent(long micros) {
        probe(micros / SILENT_PROBES, 0);
    }

    private void probe(long pauseMicros, int unanswered) {
        if (closed) {
            return;
        }
        boolean answers =
                !swallowed
                        && !deaf
                        && !isCutTowards(this)
                        && !isCutTowards(other)
                        && other.repeatMicros == 0;
        if (answers || unanswered < SILENT_PROBES) {
            network.time.after(pauseMicros, () -> probe(pauseMicros, answers ? 0 : unanswered + 1));
        } else {
            other.loseSome();
            owner.after(0, () -> hand(null));
        }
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

    /** Closes, and loses the bytes behind so many, because the kernel has not taken those yet. */
    public void closeAfter(long bytes) {
        while (other.incomingBytes > bytes && !other.incoming.isEmpty()) {
            other.loseAllBut(other.incoming.size() - 1);
        }
        closeOrReset();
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
        loseAllBut(0);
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
        loseAllBut(network.dice.nextInt(incoming.size() + 1));
    }

    private void loseAllBut(int kept) {
        while (incoming.size() > kept) {
            byte[] lost = incoming.removeLast().bytes;
            incomingBytes -= lost == null ? 0 : lost.length;
        }
        lastDueMicros = incoming.isEmpty() ? 0 : incoming.getLast().dueMicros;
    }

    /** Hands over what is due, unless a cut loses it. */
    void pump() {
        while (isDue() && !isLost()) {
            network.observer.arriving(this, incoming.peek().bytes);
            if (!isDue() || isLost()) {
                return;
            }
            byte[] bytes = takePackets();
            unacknowledged = isCutTowards(other) ? unacknowledged + 1 : 0;
            owner.after(0, () -> hand(bytes));
        }
    }

    /** The next packet. Sometimes one read also gets the one behind it. */
    private byte[] takePackets() {
        byte[] first = incoming.remove().bytes;
        if (first == null || !isDue() || incoming.peek().bytes == null || !network.dice.oneIn(4)) {
            return first;
        }
        byte[] second = incoming.remove().bytes;
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    private boolean isDue() {
        return !closed
                && !incoming.isEmpty()
                && incoming.peek().dueMicros + lateMicros <= network.time.nowMicros()
                && receiver != null
                && reading;
    }

    private boolean isCutTowards(Socket to) {
        return network.isCut(to.remoteHost(), to.owner.host());
    }

    private boolean isBlocked() {
        return isCutTowards(this)
                || (network.needsAcknowledgements()
                        && unacknowledged >= WINDOW_PACKETS
                        && isCutTowards(other));
    }

    /** Whether the next packet waits for its repetition. */
    private boolean isLost() {
        if (repeatMicros == 0 && isBlocked()) {
            repeatAfter(network.dice.between(REPEAT_MICROS_MIN, FIRST_REPEAT_MICROS_MAX));
        }
        return repeatMicros != 0;
    }

    private void repeatAfter(long micros) {
        long due = network.time.nowMicros() + micros;
        repeatMicros = due;
        network.heldUntil(remoteHost(), owner.host(), due);
        network.time.after(
                micros,
                () -> {
                    if (repeatMicros == due && !closed && isBlocked()) {
                        repeatAfter(Math.min(2 * micros, REPEAT_MICROS_MAX));
                    } else if (repeatMicros == due) {
                        repeatMicros = 0;
                        pump();
                    }
                });
    }

    /** A frozen process reads nothing, so its bytes fill the sender's buffer until now. */
    private void hand(byte[] bytes) {
        if (closed) {
            return;
        }
        incomingBytes -= bytes == null ? 0 : bytes.length;
        if (!other.closed && other.receiver != null) {
            other.receiver.taken();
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
