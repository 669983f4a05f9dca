package zabra.protocol.quorum;

import java.util.OptionalLong;
import zabra.protocol.JuteWriter;

/**
 * A call of one member to another, or its reply. It has the form of a quorum packet with a type of
 * its own, so ZooKeeper closes the connection. Calls never share a connection with the messages of
 * Zab.
 *
 * @param sender the number of a server that probes the port
 */
public record CallPacket(byte[] data, OptionalLong sender) {
    /** The first four bytes of each packet. */
    public static final int TYPE = 0x5a80;

    public CallPacket(byte[] data) {
        this(data, OptionalLong.empty());
    }

    public void write(JuteWriter out) {
        // It has no identities. The place of the zxid has the sender's complement, or 0.
        out.writeInt(TYPE).writeLong(~sender.orElse(-1)).writeBuffer(data).writeInt(-1);
    }
}
