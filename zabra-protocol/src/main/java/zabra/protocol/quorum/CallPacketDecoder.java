package zabra.protocol.quorum;

import java.nio.ByteBuffer;
import java.util.OptionalLong;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;

/** Finds the {@link CallPacket}s of a connection. */
public final class CallPacketDecoder extends StreamDecoder<CallPacket> {
    /** Type, zxid and the data's length. */
    private static final int HEAD = 16;

    private final int dataBytesMax;

    public CallPacketDecoder(int dataBytesMax) {
        super(HEAD);
        this.dataBytesMax = dataBytesMax;
    }

    @Override
    int extend(byte[] bytes, int base, int need) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int length = in.getInt(base + HEAD - Integer.BYTES);
        if (in.getInt(base) != CallPacket.TYPE || length < 0 || length > dataBytesMax) {
            throw new MarshallingException(
                    "expected a call packet of at most " + dataBytesMax + " bytes");
        }
        return HEAD + length + Integer.BYTES;
    }

    @Override
    CallPacket decode(JuteReader in) {
        in.skip(Integer.BYTES);
        long sender = ~in.readLong();
        return new CallPacket(
                in.readBuffer(), sender < 0 ? OptionalLong.empty() : OptionalLong.of(sender));
    }
}
