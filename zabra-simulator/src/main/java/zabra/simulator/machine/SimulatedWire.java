package zabra.simulator.machine;

import java.util.Arrays;
import zabra.peer.network.Piece;
import zabra.peer.network.Receiver;
import zabra.peer.network.Wire;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.QuorumMessage;
import zabra.simulator.world.Network;
import zabra.simulator.world.Socket;

/** A simulated connection as the production rules for connections between servers see it. */
final class SimulatedWire implements Wire, Network.Receiver {
    /** So few that a slow learner is waited for. */
    private static final int PENDING_BYTES_MAX = 16 << 10;

    private final Machine machine;
    private final SimulatedThread loop;
    private final Socket socket;
    private Receiver receiver;
    private boolean told;
    private boolean closedHere;
    private boolean ended;
    private boolean full;

    SimulatedWire(Machine machine, SimulatedThread loop, Socket socket) {
        this.machine = machine;
        this.loop = loop;
        this.socket = socket;
    }

    @Override
    public String remoteHost() {
        return socket.remoteAddress();
    }

    @Override
    public void receive(Receiver taker) {
        receiver = taker;
    }

    @Override
    public void reading(boolean wanted) {
        socket.reading(wanted);
    }

    @Override
    public void send(byte[] bytes, int length, Runnable sent) {
        socket.send(Arrays.copyOf(bytes, length));
        loop.after(0, sent);
    }

    @Override
    public boolean isWritable() {
        full = socket.pendingBytes() > PENDING_BYTES_MAX;
        return !full;
    }

    @Override
    public void write(Piece piece) {
        MessagePiece own = (MessagePiece) piece;
        machine.oldZooKeeper()
                .map(zooKeeper -> zooKeeper.sends(this, own.message()))
                .ifPresentOrElse(
                        messages -> messages.forEach(each -> transmit(new MessagePiece(each))),
                        () -> transmit(own));
    }

    private void transmit(MessagePiece piece) {
        QuorumMessage message = piece.message();
        machine.checks().sent(machine.name(), socket.remoteHost(), socket.connection(), message);
        if (message instanceof QuorumMessage.Snap) {
            machine.checks().copies().sendsState(socket.remoteHost(), this::hasDigestAt);
        }
        machine.traceLazily(() -> text(message) + " to " + socket.remoteHost());
        socket.send(piece.bytes());
    }

    /** Whether this leader looks into its files, and they reach back to that zxid. */
    private boolean hasDigestAt(long zxid) {
        var files = new MachineFiles(machine.name(), machine.disk(), machine.logDisk());
        return !machine.options().tuning().transfers().alwaysSnapshot()
                && !machine.corruption().hasDecayed()
                && files.haveDigestUpTo(zxid);
    }

    /** A part of a state. */
    void writeRaw(byte[] bytes) {
        socket.send(bytes);
    }

    @Override
    public void flush() {}

    @Override
    public long pendingBytes() {
        return socket.pendingBytes();
    }

    @Override
    public boolean isOpen() {
        return !closedHere && !ended;
    }

    @Override
    public void close() {
        if (isOpen()) {
            closedHere = true;
            socket.closeAfter(PENDING_BYTES_MAX);
            loop.after(0, this::tellClosed);
        }
    }

    @Override
    public void breakWhenSilent(int millis) {
        if (machine.options().tuning().connections().linux()) {
            socket.breakWhenSilent(millis * 1_000L);
        }
    }

    @Override
    public String toString() {
        return socket.connection();
    }

    // ---- from the network

    @Override
    public void bytes(byte[] bytes) {
        loop.run(() -> read(bytes));
    }

    private void read(byte[] bytes) {
        if (receiver != null && !closedHere) {
            receiver.bytes(bytes, bytes.length);
            // In production the next bytes come in the same array.
            Arrays.fill(bytes, (byte) -1);
            receiver.endOfRead();
        }
    }

    @Override
    public void taken() {
        if (full && socket.pendingBytes() <= PENDING_BYTES_MAX / 2) {
            full = false;
            loop.after(0, receiver::writable);
        }
    }

    @Override
    public void closed() {
        loop.run(this::tellClosed);
    }

    private void tellClosed() {
        ended = true;
        if (!told && receiver != null) {
            told = true;
            receiver.closed();
        }
    }

    private static String text(QuorumMessage message) {
        return switch (message) {
            case QuorumMessage.Proposal m -> "PROPOSAL " + Zxid.toString(m.zxid());
            case QuorumMessage.Inform(long zxid, _) -> "INFORM " + Zxid.toString(zxid);
            case QuorumMessage.Commit(long zxid) -> "COMMIT " + Zxid.toString(zxid);
            case QuorumMessage.Ack(long zxid) -> "ACK " + Zxid.toString(zxid);
            case QuorumMessage.NewLeader newLeader -> "NEWLEADER " + newLeader.epoch();
            case QuorumMessage.Diff(long zxid) -> "DIFF " + Zxid.toString(zxid);
            case QuorumMessage.Trunc(long zxid) -> "TRUNC " + Zxid.toString(zxid);
            case QuorumMessage.Snap(long zxid, _) -> "SNAP " + Zxid.toString(zxid);
            case QuorumMessage.AckEpoch(long zxid, int epoch) ->
                    "ACKEPOCH " + Zxid.toString(zxid) + " of epoch " + epoch;
            case QuorumMessage.FollowerInfo info -> "FOLLOWERINFO " + info.acceptedEpoch();
            case QuorumMessage.LeaderInfo info -> "LEADERINFO " + info.epoch();
            case QuorumMessage.Request request ->
                    "REQUEST %d of 0x%x".formatted(request.opCode(), request.sessionId());
            default -> message.getClass().getSimpleName();
        };
    }
}
