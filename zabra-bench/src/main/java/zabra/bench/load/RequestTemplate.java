package zabra.bench.load;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Function;
import zabra.protocol.RequestHeader;

/**
 * One encoded request frame whose xid, and a decimal number at the end of its path, are patched
 * before each copy. Not thread-safe: each load thread has its own.
 */
final class RequestTemplate {
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final int XID_OFFSET = 4;
    private static final int PATH_OFFSET = 4 + RequestHeader.LENGTH;

    private final byte[] bytes;
    private final int numberEnd;
    private final int digits;

    /** Takes a frame of {@code RequestFrames} whose path ends with {@code digits} digits. */
    RequestTemplate(byte[] frame, int digits) {
        this.bytes = frame;
        this.numberEnd = digits == 0 ? 0 : PATH_OFFSET + 4 + (int) INT.get(frame, PATH_OFFSET);
        this.digits = digits;
    }

    /** The request that {@code encode} makes for the path {@code prefix} + number. */
    static RequestTemplate of(String prefix, int digits, Function<String, byte[]> encode) {
        return new RequestTemplate(encode.apply(prefix + "0".repeat(digits)), digits);
    }

    /** Bytes of the frame, length prefix included. */
    int length() {
        return bytes.length;
    }

    /** Appends the request; {@code number} must fit the digits (higher ones are cut off). */
    void put(ByteBuffer out, int xid, long number) {
        INT.set(bytes, XID_OFFSET, xid);
        long rest = number;
        int from = numberEnd - digits;
        for (int i = numberEnd - 1; i >= from; i--) {
            long tenth = rest / 10;
            bytes[i] = (byte) ('0' + (rest - tenth * 10));
            rest = tenth;
        }
        out.put(bytes);
    }
}
