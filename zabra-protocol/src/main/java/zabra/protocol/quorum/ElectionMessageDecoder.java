package zabra.protocol.quorum;

import java.nio.ByteBuffer;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;

/**
 * Finds the messages in the frames of an election connection. A frame with a forbidden length is
 * refused. An invalid message is silently ignored, so that a newer or broken server does not lose
 * its connection because of it.
 */
public final class ElectionMessageDecoder extends StreamDecoder<ElectionMessage> {
    private static final int HEAD = 4;

    public ElectionMessageDecoder() {
        super(HEAD);
    }

    @Override
    int extend(byte[] bytes, int base, int need) {
        int length = ByteBuffer.wrap(bytes).getInt(base);
        if (length < 1 || length > Notification.FRAME_LENGTH_MAX) {
            throw new MarshallingException(
                    "frame of " + length + " bytes, expected 1.." + Notification.FRAME_LENGTH_MAX);
        }
        return HEAD + length;
    }

    @Override
    ElectionMessage decode(JuteReader in) {
        in.skip(HEAD);
        try {
            return LeaseMessage.isKind(in.peekInt())
                    ? LeaseMessage.read(in)
                    : Notification.read(in);
        } catch (MarshallingException malformed) {
            return null;
        }
    }
}
