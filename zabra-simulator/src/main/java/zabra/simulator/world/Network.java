package zabra.simulator.world;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Connections between hosts, as TCP gives them: each direction in order, with a delay; nothing is
 * lost but with the connection. While a path is cut, TCP repeats the lost packet and doubles its
 * wait. So each direction of each connection returns at its own time, up to as long after the cut
 * as the cut has lasted.
 */
public final class Network {
    /** TCP repeats an unanswered request for a connection after this time, and doubles the wait. */
    private static final long DIAL_REPEAT_MICROS = 1_000_000;

    /** How often a handshake looks whether the frozen process at the other end runs again. */
    private static final long HANDSHAKE_MICROS = 50_000;

    private static final String LITERAL = "@";

    /** Before a host's name: an address that leads to the host, and that its name does not have. */
    static final String SECOND = "~";

    /** Takes what comes on one side of a connection. */
    public interface Receiver {
        /** The next bytes; the array is the receiver's. */
        void bytes(byte[] bytes);

        /** The other side took some of what was sent. */
        default void taken() {}

        /** The other side closed, or the connection broke: nothing more comes. Once. */
        void closed();
    }

    /** Takes connections. */
    public interface Listener {
        /** Somebody connected; the receiver returned gets what it sends. */
        Receiver accept(Socket socket);
    }

    /**
     * How a process connects.
     *
     * @param handshake whether the other process must answer, as with TLS or SASL. Otherwise its
     *     kernel accepts the connection
     */
    public record Dial(long timeoutMicros, boolean handshake) {
        public static final Dial OF_CLIENT = new Dial(1_000_000, false);
    }

    /** Why a dial has failed. */
    public enum Failure {
        REFUSED,
        NO_ANSWER
    }

    /** Sees the packets of all connections. */
    public interface Observer {
        /** That side has sent bytes, or the end of its stream. */
        default void sent(Socket from) {}

        /**
         * A packet is about to arrive. A fault that the observer causes now precedes it.
         *
         * @param bytes null for the end of the stream
         */
        default void arriving(Socket to, byte[] bytes) {}
    }

    /** One direction between two hosts, or from a host to an address. */
    private record Path(String from, String to) {}

    private record Listening(Incarnation owner, Listener listener) {}

    final VirtualTime time;
    final Dice dice;
    final Trace trace;
    private final long leastMicros;
    private final long mostMicros;
    private final Map<String, Listening> listeners = new TreeMap<>();
    private final Set<Path> cut = new LinkedHashSet<>();
    private final Set<Path> blockedPorts = new LinkedHashSet<>();
    private final Set<Path> secondAddresses = new LinkedHashSet<>();
    private final Map<Path, Long> delayedPorts = new LinkedHashMap<>();
    private final Map<Path, Long> bytesPerSecond = new LinkedHashMap<>();

    /** Until when each path has lately held packets back. */
    private final Map<Path, Long> heldUntilMicros = new LinkedHashMap<>();

    /** The hosts that have lost their power, and answer nothing. */
    private final Set<String> withoutPower = new TreeSet<>();

    /** Until when the names of hosts lead to addresses that they no longer have. */
    private final Map<String, Long> staleUntilMicros = new TreeMap<>();

    /** The end of the last freeze of each host. */
    private final Map<String, Long> frozenMicros = new TreeMap<>();

    private final Set<Socket> open = new LinkedHashSet<>();
    private long connections;
    private boolean needsAcknowledgements;
    Observer observer = new Observer() {};

    /**
     * @param leastMicros the least delay of a packet
     * @param mostMicros the usual most; one in a hundred takes up to ten times as long
     */
    public Network(VirtualTime time, Dice dice, Trace trace, long leastMicros, long mostMicros) {
        this.time = time;
        this.dice = dice;
        this.trace = trace;
        this.leastMicros = leastMicros;
        this.mostMicros = mostMicros;
    }

    public void observe(Observer only) {
        observer = only;
    }

    /** From now on, a cut in one direction soon stops the other one, too, as in TCP. */
    public void needAcknowledgements() {
        needsAcknowledgements = true;
    }

    boolean needsAcknowledgements() {
        return needsAcknowledgements;
    }

    long delay() {
        return dice.between(leastMicros, dice.oneIn(100) ? delayMaxMicros() : mostMicros);
    }

    /** The longest delay of a packet on a path that is not cut. */
    public long delayMaxMicros() {
        return mostMicros * 10;
    }

    /** {@code owner} takes connections at {@code address} as long as it lives. */
    public void listen(Incarnation owner, String address, Listener listener) {
        listeners.put(address, new Listening(owner, listener));
    }

    /** The host has a new address, and for so long its name still leads to the old one. */
    public void moved(String host, long micros) {
        trace.line("network", "does not find " + host + " by its name for " + micros + " µs");
        staleUntilMicros.put(host, time.nowMicros() + micros);
    }

    /** Whether the name of the host leads to an address that the host no longer has. */
    public boolean isStale(String host) {
        return time.nowMicros() < staleUntilMicros.getOrDefault(host, 0L);
    }

    /** What leads to a host whatever its name does. */
    public static String literal(String host) {
        return LITERAL + host;
    }

    /**
     * Dials {@code dialed}, which is a host's name or {@link #literal}, a colon and whatever; later
     * either calls {@code connected} and returns bytes to the receiver it gives, or calls {@code
     * failed}.
     */
    public void dial(
            Incarnation from,
            String dialed,
            Dial how,
            Function<Socket, Receiver> connected,
            Consumer<Failure> failed) {
        new Dialing(from, dialed, how, connected, failed).send(DIAL_REPEAT_MICROS);
    }

    /** One dial, until it succeeds or fails. */
    private final class Dialing {
        private final Incarnation from;
        private final String address;
        private final String host;
        private final boolean misdirected;
        private final boolean handshake;
        private final long endMicros;
        private final Function<Socket, Receiver> connected;
        private final Consumer<Failure> failed;

        Dialing(
                Incarnation from,
                String dialed,
                Dial how,
                Function<Socket, Receiver> connected,
                Consumer<Failure> failed) {
            boolean literal = dialed.startsWith(LITERAL) || dialed.startsWith(SECOND);
            this.from = from;
            address = literal ? dialed.substring(1) : dialed;
            host = address.substring(0, address.indexOf(':'));
            misdirected = isStale(host) && !literal;
            handshake = how.handshake;
            endMicros = from.nowMicros() + how.timeoutMicros;
            this.connected = connected;
            this.failed = failed;
        }

        void send(long repeatMicros) {
            if (misdirected
                    || withoutPower.contains(host)
                    || isCut(from.host(), host)
                    || isCut(host, from.host())
                    || blockedPorts.contains(new Path(from.host(), address))) {
                retry(repeatMicros, () -> send(2 * repeatMicros));
            } else {
                time.after(delay(), this::arrive);
            }
        }

        private void arrive() {
            Listening there = listeners.get(address);
            if (there == null || !there.owner.isAlive() || !from.isAlive()) {
                from.after(delay(), () -> failed.accept(Failure.REFUSED));
            } else if (handshake && there.owner.isPaused()) {
                retry(HANDSHAKE_MICROS, this::arrive);
            } else {
                connect(from, there, address, connected);
            }
        }

        private void retry(long micros, Runnable again) {
            long leftMicros = Math.max(0, endMicros - from.nowMicros());
            from.after(
                    Math.min(micros, leftMicros),
                    micros < leftMicros ? again : () -> failed.accept(Failure.NO_ANSWER));
        }
    }

    private void connect(
            Incarnation from,
            Listening there,
            String address,
            Function<Socket, Receiver> connected) {
        String name = from.name() + ">" + address + "/" + connections++;
        Socket near = new Socket(this, name, from);
        Socket far = new Socket(this, name, there.owner);
        if (secondAddresses.contains(new Path(from.host(), there.owner.host()))) {
            near.useSecondAddress();
        }
        near.pairWith(far);
        far.pairWith(near);
        open.add(near);
        open.add(far);
        trace.line(name, "connects");
        there.owner.after(0, () -> far.receiveWith(there.listener.accept(far)));
        from.after(delay() + queueMicros(near), () -> near.receiveWith(connected.apply(near)));
    }

    void forget(Socket socket) {
        open.remove(socket);
    }

    /**
     * The process is no more: its connections break.
     *
     * @param silently whether nobody is told, as when a machine loses power or its cable
     */
    public void ended(Incarnation process, boolean silently) {
        listeners.values().removeIf(listening -> listening.owner == process);
        if (silently) {
            withoutPower.add(process.host());
        }
        for (Socket socket : sockets()) {
            if (socket.owner() == process) {
                socket.die(silently);
            }
        }
    }

    /** The host has power, so it refuses the connections that it does not know. */
    public void booted(String host) {
        withoutPower.remove(host);
    }

    boolean hasPower(String host) {
        return !withoutPower.contains(host);
    }

    /** The process stops in the middle of an action. What that still sends leaves so much later. */
    public void freeze(Incarnation process, long micros) {
        process.freeze(micros);
        frozenMicros.put(process.host(), process.nowMicros());
    }

    /** Breaks one connection between two servers or to one, if there is any, in mid-sentence. */
    public void breakOne() {
        if (!open.isEmpty()) {
            dice.pick(sockets()).breakOff();
        }
    }

    /**
     * One connection stands on both sides and carries nothing any more, as behind a firewall that
     * forgot it.
     */
    public void swallowOne() {
        if (!open.isEmpty()) {
            dice.pick(sockets()).swallow();
        }
    }

    /** Both ends learn that their swallowed connections are dead. */
    public void endSwallowed() {
        sockets().forEach(Socket::timeOut);
    }

    /**
     * Until {@link #mendAll}, a firewall drops all packets between a host and a port.
     *
     * @param address a host's name, a colon and a number
     */
    public void blockPort(String from, String address) {
        blockNewConnections(from, address);
        sockets().stream()
                .filter(socket -> isEndOf(new Path(from, address), socket))
                .forEach(Socket::swallow);
    }

    /** The same with a firewall that lets the open connections pass. */
    public void blockNewConnections(String from, String address) {
        trace.line("network", "blocks " + from + ">" + address);
        blockedPorts.add(new Path(from, address));
    }

    /** Until {@link #mendAll}, a new route gives the new connections of a host another address. */
    public void callFromSecondAddress(String from, String to) {
        trace.line("network", "gives " + from + " a second address towards " + to);
        secondAddresses.add(new Path(from, to));
    }

    /**
     * Until {@link #mendAll}, all that comes from that port to the host waits so long, as behind
     * much data. The other connections between the two hosts stay fast.
     */
    public void delayPort(String host, String address, long micros) {
        trace.line("network", "delays " + address + ">" + host + " by " + micros + " µs");
        delayedPorts.put(new Path(host, address), micros);
    }

    /** How long a packet for this end waits because of {@link #delayPort}. */
    long queueMicros(Socket to) {
        for (Map.Entry<Path, Long> port : delayedPorts.entrySet()) {
            if (isEndOf(port.getKey(), to)) {
                return port.getValue();
            }
        }
        return 0;
    }

    private static boolean isEndOf(Path toPort, Socket socket) {
        return socket.owner().host().equals(toPort.from())
                && socket.connection().contains(">" + toPort.to() + "/");
    }

    /** Nothing goes from one host to the other until {@link #mend}. */
    public void cut(String from, String to) {
        if (cut.add(new Path(from, to))) {
            trace.line("network", "cut " + from + ">" + to);
        }
    }

    public void mend(String from, String to) {
        if (cut.remove(new Path(from, to))) {
            heldUntil(from, to, time.nowMicros());
            trace.line("network", "mended " + from + ">" + to);
        }
    }

    void heldUntil(String from, String to, long micros) {
        heldUntilMicros.merge(new Path(from, to), micros, Math::max);
    }

    /**
     * Each connection from one host to the other carries only so many bytes a second, until {@link
     * #mendAll}. As with TCP, a busy connection leaves the others their share.
     */
    public void throttle(String from, String to, long bytes) {
        bytesPerSecond.put(new Path(from, to), bytes);
        trace.line("network", "carries " + bytes + " B/s on " + from + ">" + to);
    }

    /** How long that path takes to carry so many bytes, besides its delay. */
    long transferMicros(String from, String to, int bytes) {
        Long rate = bytesPerSecond.isEmpty() ? null : bytesPerSecond.get(new Path(from, to));
        return rate == null ? 0 : bytes * 1_000_000L / rate;
    }

    /** All paths are whole and fast, and new connections reach all ports. */
    public void mendAll() {
        blockedPorts.clear();
        secondAddresses.clear();
        if (isSlow()) {
            bytesPerSecond.clear();
            delayedPorts.clear();
            sockets().forEach(Socket::hurry);
        }
        cut.forEach(path -> heldUntil(path.from, path.to, time.nowMicros()));
        cut.clear();
        trace.line("network", "whole");
    }

    /** Whether data may pile up on some path. */
    public boolean isSlow() {
        return !bytesPerSecond.isEmpty() || !delayedPorts.isEmpty();
    }

    public boolean isCut(String from, String to) {
        return !cut.isEmpty() && cut.contains(new Path(from, to));
    }

    /**
     * Whether either direction between two hosts was cut within that time, or the second has frozen
     * while it sent.
     */
    public boolean wasCut(String one, String other, long withinMicros) {
        if (frozenMicros.getOrDefault(other, Long.MIN_VALUE) > time.nowMicros() - withinMicros) {
            return true;
        }
        return Stream.of(new Path(one, other), new Path(other, one))
                .anyMatch(path ->
                        cut.contains(path)
                                || heldUntilMicros.getOrDefault(path, Long.MIN_VALUE)
                                        > time.nowMicros() - withinMicros);
    }

    /** The open ends of all connections, oldest first. */
    public List<Socket> sockets() {
        return List.copyOf(open);
    }
}
