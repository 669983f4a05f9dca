package zabra.simulator.search;

import java.util.Locale;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;
import zabra.protocol.quorum.QuorumCodec;
import zabra.simulator.world.Socket;

/** How a schedule names a packet: by what it is, and by its two hosts. */
record Packet(String kind, String from, String to) {
    private static final String PING = "PING";
    private static final int FRAME_HEADER_BYTES = 12;

    /**
     * @param bytes null for the end of the stream
     */
    static Packet arriving(Socket at, byte[] bytes) {
        String to = at.owner().host();
        String kind;
        if (bytes == null) {
            kind = "CLOSE";
        } else if (at.connection().contains(":client")) {
            kind = ofClient(bytes, to.startsWith("s"));
        } else {
            kind = at.connection().contains(":3888") ? "VOTE" : ofLink(bytes);
        }
        return new Packet(kind, at.remoteHost(), to);
    }

    /** How a schedule names the packet that is the {@code count}th like this one. */
    String text(int count) {
        return kind + (count == 1 ? "" : " " + count) + " from " + from + " to " + to;
    }

    /** Whether hosts also send it when nothing happens. */
    boolean isPing() {
        return kind.equals(PING) || kind.equals("PINGREPLY") || kind.equals("LEASE");
    }

    private static String ofClient(byte[] bytes, boolean isRequest) {
        if (bytes.length < FRAME_HEADER_BYTES) {
            return "BYTES";
        }
        JuteReader in = new JuteReader().wrap(bytes, Integer.BYTES, bytes.length - Integer.BYTES);
        int xid = in.readInt();
        if (xid == RequestHeader.PING_XID) {
            return PING;
        } else if (!isRequest) {
            return "REPLY";
        }
        // A ConnectRequest begins with a version of 0 and an epoch.
        OpCode op = xid == 0 ? null : OpCode.of(in.readInt());
        return op == null ? "BYTES" : op.name();
    }

    private static String ofLink(byte[] bytes) {
        try {
            String name = QuorumCodec.read(new JuteReader(bytes)).getClass().getSimpleName();
            return name.toUpperCase(Locale.ROOT);
        } catch (RuntimeException _) {
            // A part of a snapshot is no message.
            return "BYTES";
        }
    }
}
