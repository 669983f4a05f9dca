package zabra.protocol.quorum;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.txn.LongMessages;

/**
 * Finds the messages of a connection on the quorum port. The bytes after a {@link
 * QuorumMessage.Snap} are not messages: the caller passes them to the reader of the snapshot, and
 * then continues here.
 *
 * <p>The data of a packet, and its identities together, may have {@code lengthMax} bytes each. More
 * is refused as soon as the length has arrived.
 */
public final class QuorumDecoder extends StreamDecoder<QuorumMessage> {
    /** What ZooKeeper accepts unless told otherwise: twice {@code jute.maxbuffer}. */
    public static final int LENGTH_MAX_DEFAULT = 2 * 0xfffff;

    /** No setting makes a packet larger than what the lengths below can add up to. */
    private static final int LENGTH_MAX_MAX = 1 << 29;

    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    /** Type, zxid and the data's length. */
    private static final int HEAD = 16;

    /** Room for what follows the data of a long packet, such as identities. */
    private static final int TRAILER_BYTES = 256;

    /** What is asked next of the bytes that {@link #extend} sees. */
    private enum Stage {
        DATA_LENGTH,
        IDENTITY_COUNT,
        STRING_LENGTH,
        END
    }

    private int lengthMax;
    private Stage stage = Stage.DATA_LENGTH;
    private int stringsLeft;
    private int identitiesFrom;

    /**
     * @param lengthMax {@code jute.maxbuffer} and its extra size, in bytes; more than 2^29 counts
     *     as that
     */
    public QuorumDecoder(int lengthMax) {
        super(HEAD);
        if (lengthMax < 0) {
            throw new IllegalArgumentException("negative length limit " + lengthMax);
        }
        this.lengthMax = Math.min(lengthMax, LENGTH_MAX_MAX);
    }

    /** Accepts longer packets from now on. A lower limit changes nothing. */
    public void raiseLengthMax(long bytes) {
        lengthMax = Math.clamp(bytes, lengthMax, LENGTH_MAX_MAX);
    }

    @Override
    int extend(byte[] bytes, int base, int need) {
        int last = (int) INT.get(bytes, base + need - 4);
        return switch (stage) {
            case DATA_LENGTH -> {
                int type = (int) INT.get(bytes, base);
                if (PacketType.of(type) == null) {
                    throw new MarshallingException("quorum packet of type " + type);
                }
                stage = Stage.IDENTITY_COUNT;
                yield need + checkLength(last, lengthMax) + 4;
            }
            case IDENTITY_COUNT -> {
                if (last <= 0) {
                    yield end(need);
                }
                // Each is two strings, each with its length.
                if (last > lengthMax / 8) {
                    throw new MarshallingException("quorum packet with " + last + " identities");
                }
                identitiesFrom = need;
                stringsLeft = 2 * last;
                stage = Stage.STRING_LENGTH;
                yield need + 4;
            }
            case STRING_LENGTH -> {
                stringsLeft--;
                int room = lengthMax - (need - identitiesFrom) - 4 * stringsLeft;
                int length = checkLength(last, room);
                if (stringsLeft > 0) {
                    yield need + length + 4;
                }
                if (length == 0) {
                    yield end(need);
                }
                stage = Stage.END;
                yield need + length;
            }
            case END -> end(need);
        };
    }

    private int end(int need) {
        stage = Stage.DATA_LENGTH;
        return need;
    }

    private static int checkLength(int length, int max) {
        if (length < -1 || length > max) {
            throw new MarshallingException(
                    "length " + length + " in a quorum packet, expected -1.." + max);
        }
        return Math.max(length, 0);
    }

    @Override
    QuorumMessage decode(JuteReader in) {
        return QuorumCodec.read(in);
    }

    @Override
    QuorumMessage decodeAndKeep(JuteReader in) {
        return QuorumCodec.read(in, true);
    }

    @Override
    int capacityFor(int arrived, int need, int capacity) {
        // The need can grow in many small steps.
        return LongMessages.deservesWholeArray(arrived, need)
                ? Math.max(need + TRAILER_BYTES, capacity + capacity / 8)
                : super.capacityFor(arrived, need, capacity);
    }
}
