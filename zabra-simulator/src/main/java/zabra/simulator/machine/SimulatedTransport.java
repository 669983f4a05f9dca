package zabra.simulator.machine;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import zabra.peer.connection.ClientConnection;
import zabra.peer.port.Delivery;
import zabra.peer.port.Transport;
import zabra.protocol.JuteWriter;
import zabra.simulator.check.Violation;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;

/** A client's connection at the server: what the event loop and its channel are in production. */
final class SimulatedTransport implements Transport, Network.Receiver {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final long LINGER_MICROS = 10_000_000;

    /** The time until a closed socket has answered new output with a reset. */
    private static final long RESET_MICROS = 1_000_000;

    private final Socket socket;
    private final SimulatedLane lane;
    private final SimulatedThread thread;
    private final Dice dice;
    private final boolean congested;
    private final OnlyAskedReplies rule;

    /** The kernel takes no more output while so many bytes are under way. */
    private final int bufferBytes;

    private final JuteWriter queued = new JuteWriter();
    private final ArrayDeque<byte[]> unread = new ArrayDeque<>();
    private final Runnable read = this::read;

    /** Null until the lane has got the socket. */
    private ClientConnection connection;

    /** How much of the first unread array was read. */
    private int readBytes;

    private long sentBytes;
    private boolean reading = true;
    private boolean inputEnded;
    private boolean wroteAfterClose;
    private boolean wasReset;
    private boolean closing;
    private boolean closed;

    /** Whether the kernel refuses output for a moment, whatever is under way. */
    private boolean full;

    private boolean awaitsRoom;

    /**
     * @param congested whether the socket often takes only a part of the output
     */
    SimulatedTransport(
            Socket socket,
            SimulatedLane lane,
            Dice dice,
            boolean congested,
            OnlyAskedReplies rule) {
        this.socket = socket;
        this.lane = lane;
        this.thread = lane.thread();
        this.dice = dice;
        this.congested = congested;
        this.rule = rule;
        this.bufferBytes = congested && dice.oneIn(2) ? dice.between(256, 4096) : BUFFER_BYTES;
    }

    /** The accepting thread passes the socket to the lane. */
    void open(Tampering tampering) {
        thread.after(
                0,
                () -> {
                    connection = new ClientConnection(lane.lane(), tampering.transport(this));
                    read();
                });
    }

    /** The requests and pings of the session that the server has taken from this connection. */
    long requestsTaken(long sessionId) {
        boolean isOfSession = connection != null && connection.sessionId() == sessionId;
        // The first packet is the ConnectRequest.
        return isOfSession ? connection.stats().received() - 1 : 0;
    }

    // From the network.

    @Override
    public void bytes(byte[] bytes) {
        rule.received(bytes);
        unread.add(bytes);
        thread.run(read);
    }

    private void read() {
        boolean any = false;
        while (mayRead() && !unread.isEmpty()) {
            byte[] bytes = unread.element();
            int from = readBytes;
            int length = Math.clamp(connection.readBytesMax(), 1, bytes.length - from);
            readBytes += length;
            if (readBytes == bytes.length) {
                unread.remove();
                readBytes = 0;
            }
            connection.onBytes(bytes, from, length);
            any = true;
        }
        if (any) {
            lane.flushSoon();
        }
        if (inputEnded && mayRead() && unread.isEmpty()) {
            endInput();
        }
    }

    private boolean mayRead() {
        return connection != null && reading && !closing && !closed;
    }

    /** The client has closed its socket, or the connection was reset. */
    @Override
    public void closed() {
        inputEnded = true;
        boolean reset = dice.oneIn(3);
        thread.run(() -> {
            if (connection != null && (reset || closing || awaitsRoom)) {
                gone();
            } else {
                read();
            }
        });
    }

    private void endInput() {
        if (closed) {
            return;
        }
        if (connection.onInputEnded()) {
            connection.closeAfterReplies();
        } else {
            thread.after(0, this::endInput);
        }
    }

    private void gone() {
        if (!closed) {
            closed = true;
            connection.onClosed();
        }
    }

    @Override
    public void taken() {
        if (awaitsRoom) {
            awaitsRoom = false;
            thread.after(0, this::writeRest);
        }
    }

    /** The server stops. */
    void finish() {
        thread.after(
                0,
                () -> {
                    if (connection != null && !closed) {
                        connection.finish();
                    }
                });
    }

    // From the connection.

    @Override
    public void send(byte[] bytes, int offset, int length) {
        queued.writeBytes(bytes, offset, length);
        try {
            rule.sent(Arrays.copyOfRange(bytes, offset, offset + length), socket.connection());
        } catch (Violation violation) {
            // The connection would catch the exception here.
            thread.after(
                    0,
                    () -> {
                        throw violation;
                    });
        }
    }

    @Override
    public void flush() {
        if (full || awaitsRoom || queued.position() == 0) {
            return;
        }
        if (congested && dice.oneIn(8)) {
            write(dice.between(0, queued.position() - 1));
            full = true;
            thread.after(
                    dice.between(10L, 20_000L),
                    () -> {
                        full = false;
                        writeRest();
                    });
        } else {
            fillBuffer();
        }
    }

    private void fillBuffer() {
        write(queued.position());
        awaitsRoom = queued.position() > 0;
    }

    private void write(int wanted) {
        long room = socket.isClosed() ? wanted : bufferBytes - socket.pendingBytes();
        int taken = Math.clamp(room, 0, wanted);
        sentBytes += taken;
        byte[] bytes = queued.toByteArray();
        queued.clear();
        queued.writeBytes(bytes, taken, bytes.length - taken);
        socket.send(taken == bytes.length ? bytes : Arrays.copyOf(bytes, taken));
        if (inputEnded && taken > 0) {
            writeToClosedSocket();
        }
    }

    /** As in TCP, the first write causes a reset, and the next write after that reset fails. */
    private void writeToClosedSocket() {
        if (wasReset) {
            thread.after(0, this::gone);
        } else if (!wroteAfterClose) {
            wroteAfterClose = true;
            thread.after(RESET_MICROS, () -> wasReset = true);
        }
    }

    private void writeRest() {
        if (closed || full) {
            return;
        }
        fillBuffer();
        if (!awaitsRoom && closing) {
            close();
        } else if (!awaitsRoom) {
            connection.onWritable();
        }
    }

    @Override
    public Optional<Delivery> delivery() {
        long underWay = socket.pendingBytes();
        return Optional.of(
                new Delivery(
                        sentBytes - underWay,
                        underWay > 0 ? Delivery.State.UNDER_WAY : Delivery.State.DONE,
                        0));
    }

    @Override
    public long pendingBytes() {
        return queued.position();
    }

    @Override
    public void closeAfterFlush() {
        closing = true;
        writeRest();
        if (!socket.isClosed()) {
            thread.after(LINGER_MICROS, this::abort);
        }
    }

    /** Input that nobody has read makes the kernel reset the connection. */
    private void close() {
        if (unread.isEmpty()) {
            socket.closeOrReset();
        } else {
            socket.abort();
        }
        thread.after(0, this::gone);
    }

    @Override
    public void abort() {
        closing = true;
        queued.clear();
        socket.abort();
        thread.after(0, this::gone);
    }

    @Override
    public void setReading(boolean wanted) {
        reading = wanted;
        if (wanted) {
            thread.after(0, read);
        }
    }

    @Override
    public String remoteHost() {
        return "127.0.0.1";
    }

    @Override
    public String remoteAddress() {
        return socket.connection();
    }
}
