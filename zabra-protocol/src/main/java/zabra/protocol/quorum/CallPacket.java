package zabra.protocol.quorum;

import zabra.protocol.JuteWriter;

/**
 * A call of one member to another, or its reply. It has the form of a quorum packet with a type of
 * its own, so ZooKeeper and older releases close the connection. Calls never share a connection
 * with the messages of Zab.
 */
public record CallPacket(byte[] data) {
    /** The first four bytes of each packet. */
    public static final int TYPE = 0x5a80;

    public void write(JuteWriter out) {
        // It has no zxid and no identities.
        out.writeInt(TYPE).writeLong(0).writeBuffer(data).writeInt(-1);
    }
}
