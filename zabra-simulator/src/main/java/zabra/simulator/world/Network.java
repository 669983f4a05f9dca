package zabra.simulator.world;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Connections between hosts, as TCP gives them: each direction in order, with a delay; nothing is
 * lost but with the connection. Where a path is cut, what was sent waits, dials run into their
 * timeout, and nobody is told of anything until the path is whole again.
 */
public final class Network {
    /** What a dial over a path that is cut waits before it fails. */
    private static final long DIAL_TIMEOUT_MICROS = 1_000_000;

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
    private final Map<Path, Long> mendedMicros = new LinkedHashMap<>();

    /** Until when the names of hosts lead to addresses that they no longer have. */
    private final Map<String, Long> staleUntilMicros = new TreeMap<>();

    /** The end of the last freeze of each host. */
    private final Map<String, Long> frozenMicros = new TreeMap<>();

    private final Set<Socket> open = new LinkedHashSet<>();
    private long connections;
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
            java.util.function.Function<Socket, Receiver> connected,
            Runnable failed) {
        boolean literal = dialed.startsWith(LITERAL) || dialed.startsWith(SECOND);
        String address = literal ? dialed.substring(1) : dialed;
        String host = address.substring(0, address.indexOf(':'));
        if ((isStale(host) && !literal)
                || isCut(from.host(), host)
                || isCut(host, from.host())
                || blockedPorts.contains(new Path(from.host(), address))) {
            from.after(DIAL_TIMEOUT_MICROS, failed);
            return;
        }
        time.after(
                delay(),
                () -> {
                    Listening there = listeners.get(address);
                    if (there == null || !there.owner.isAlive() || !from.isAlive()) {
                        from.after(delay(), failed);
                        return;
                    }
                    connect(from, there, address, connected);
                });
    }

    private void connect(
            Incarnation from,
            Listening there,
            String address,
            java.util.function.Function<Socket, Receiver> connected) {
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
        from.after(delay(), () -> near.receiveWith(connected.apply(near)));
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
        for (Socket socket : sockets()) {
            if (socket.owner() == process) {
                socket.die(silently);
            }
        }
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
            mendedMicros.put(new Path(from, to), time.nowMicros());
            trace.line("network", "mended " + from + ">" + to);
            pump();
        }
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
        cut.forEach(path -> mendedMicros.put(path, time.nowMicros()));
        cut.clear();
        trace.line("network", "whole");
        pump();
    }

    private void pump() {
        for (Socket socket : sockets()) {
            time.after(delay(), socket::pump);
        }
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
                                || mendedMicros.getOrDefault(path, Long.MIN_VALUE)
                                        > time.nowMicros() - withinMicros);
    }

    /** The open ends of all connections, oldest first. */
    public List<Socket> sockets() {
        return List.copyOf(open);
    }
}
