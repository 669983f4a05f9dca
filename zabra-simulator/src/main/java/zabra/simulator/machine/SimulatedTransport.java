package zabra.simulator.machine;

import java.util.ArrayDeque;
import zabra.peer.connection.ClientConnection;
import zabra.peer.connection.Lane;
import zabra.peer.port.Transport;
import zabra.protocol.JuteWriter;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;

/** A client's connection at the server: what the event loop and its channel are in production. */
final class SimulatedTransport implements Transport, Network.Receiver {
    private final Incarnation process;
    private final Socket socket;
    private final Lane lane;
    private final ClientConnection connection;
    private final JuteWriter queued = new JuteWriter();
    private final ArrayDeque<byte[]> held = new ArrayDeque<>();
    private boolean reading = true;
    private boolean closed;

    /** Decides when the socket is full for a moment; null for never. */
    private final Dice congestion;

    private boolean full;

    SimulatedTransport(
            Incarnation process, Socket socket, Lane lane, Tampering tampering, Dice congestion) {

        this.congestion = congestion;
        this.process = process;
        this.socket = socket;
        this.lane = lane;
        this.connection = new ClientConnection(lane, tampering.transport(this));
    }

    // From the network.

    @Override
    public void bytes(byte[] bytes) {
        held.add(bytes);
        read();
    }

    private void read() {
        byte[] bytes;
        while (reading && !closed && (bytes = held.poll()) != null) {
            connection.onBytes(bytes, 0, bytes.length);
            lane.flush();
        }
    }

    @Override
    public void closed() {
        gone();
    }

    private void gone() {
        if (!closed) {
            closed = true;
            connection.onClosed();
        }
    }

    /** The server stops. */
    void finish() {
        if (!closed) {
            connection.finish();
        }
    }

    // From the connection.

    @Override
    public void send(byte[] bytes, int offset, int length) {
        queued.writeBytes(bytes, offset, length);
    }

    @Override
    public void flush() {
        if (!full && congestion != null && queued.position() > 0 && congestion.oneIn(8)) {
            full = true;
            process.after(
                    congestion.between(10L, 20_000L),
                    () -> {
                        full = false;
                        if (!closed) {
                            write();
                            connection.onWritable();
                        }
                    });
        }
        if (!full) {
            write();
        }
    }

    private void write() {
        byte[] bytes = queued.toByteArray();
        queued.clear();
        socket.send(bytes);
    }

    @Override
    public long pendingBytes() {
        return queued.position();
    }

    @Override
    public void closeAfterFlush() {
        write();
        socket.close();
        process.after(0, this::gone);
    }

    @Override
    public void abort() {
        queued.clear();
        socket.abort();
        process.after(0, this::gone);
    }

    @Override
    public void setReading(boolean wanted) {
        reading = wanted;
        if (wanted) {
            process.after(0, this::read);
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
