package zabra.peer.network;

import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.quorum.CallPacket;
import zabra.protocol.quorum.ElectionMessageDecoder;
import zabra.protocol.quorum.InitialMessage;
import zabra.protocol.quorum.InitialMessageDecoder;
import zabra.protocol.quorum.LeaseMessage;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.StreamDecoder;

/**
 * Decodes the input of one election connection. If a server sends more notifications than any
 * election needs, it is read more slowly, so that it cannot flood the replica.
 */
final class ElectionReceiver implements Receiver {
    private static final int BURST_MAX = 100;
    private static final int BURST_MILLIS = 100;

    private final ElectionPort port;
    private final Wire wire;
    private final InitialMessageDecoder initial = new InitialMessageDecoder();
    private final ElectionMessageDecoder notifications = new ElectionMessageDecoder();

    /** The connection to the other server; null until that server has introduced itself. */
    private ElectionConnection connection;

    private int burst;
    private boolean probed;

    /**
     * @param connection null if the other server opened the connection
     */
    ElectionReceiver(ElectionPort port, Wire wire, ElectionConnection connection) {
        this.port = port;
        this.wire = wire;
        this.connection = connection;
    }

    @Override
    public void bytes(byte[] bytes, int length) {
        try {
            int offset = 0;
            while (offset < length && wire.isOpen()) {
                StreamDecoder<?> decoder = connection == null ? initial : notifications;
                offset += decoder.feed(bytes, offset, length - offset);
                switch (decoder.take()) {
                    case InitialMessage first when probed || first.sid() == InitialMessage.PROBE ->
                            answerProbe(first);
                    case InitialMessage first -> connection = port.introduced(wire, first);
                    case Notification notification -> {
                        connection.received(wire, notification);
                        countMessage();
                    }
                    case LeaseMessage message -> {
                        connection.received(wire, message);
                        countMessage();
                    }
                    case null -> {
                        // Incomplete, or an invalid notification, which is ignored.
                    }
                    default -> throw new IllegalStateException("unknown message");
                }
            }
        } catch (MarshallingException e) {
            port.log().warn("Closing the election connection with " + wire + ": " + e.getMessage());
            wire.close();
        }
    }

    /** The caller closes the connection. Until then it has the time limit of a stranger. */
    private void answerProbe(InitialMessage probe) {
        if (probed) {
            wire.close();
            return;
        }
        probed = true;
        JuteWriter out = new JuteWriter();
        new CallPacket(PortProbe.reply(port.sid(), probe.probeSender(), wire, port::admits))
                .write(out);
        wire.send(out.array(), out.position(), () -> {});
    }

    private void countMessage() {
        if (burst == 0) {
            port.loop().after(BURST_MILLIS, this::endBurst);
        }
        burst++;
        if (burst == BURST_MAX) {
            wire.reading(false);
        }
    }

    private void endBurst() {
        if (burst >= BURST_MAX) {
            wire.reading(true);
        }
        burst = 0;
    }

    @Override
    public void closed() {
        if (connection == null) {
            port.strangers().remove(wire);
        } else {
            connection.closed(wire);
        }
    }
}
