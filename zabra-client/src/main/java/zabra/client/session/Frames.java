package zabra.client.session;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;

/** Encodes frames, and splits the input of one connection into frames. */
final class Frames {
    private static final int FRAME_BYTES_MAX = 64 << 20;
    private static final int KEPT_BYTES_MAX = 256 << 10;
    private static final int USUAL_REQUEST_BYTES = 64;

    private final JuteWriter input = new JuteWriter();
    private final JuteReader reader = new JuteReader();
    private int start;
    private boolean tooLong;

    static JuteWriter of(Consumer<JuteWriter> content) {
        JuteWriter out = new JuteWriter(USUAL_REQUEST_BYTES);
        int mark = out.beginFrame();
        content.accept(out);
        out.endFrame(mark);
        return out;
    }

    static JuteWriter request(int xid, OpCode op, Consumer<JuteWriter> body) {
        return of(out -> {
            new RequestHeader(xid, op.code()).write(out);
            body.accept(out);
        });
    }

    /** Whether {@link #next} has failed because a frame is longer than the client reads. */
    boolean wasTooLong() {
        return tooLong;
    }

    void add(byte[] bytes, int length) {
        input.writeBytes(bytes, 0, length);
    }

    /** The next complete frame, which is valid until the next call; or null. */
    @Nullable JuteReader next() {
        int available = input.position() - start;
        if (available >= Integer.BYTES) {
            int length = reader.wrap(input.array(), start, available).readInt();
            if (length < 0 || length > FRAME_BYTES_MAX) {
                tooLong = length > 0;
                throw new MarshallingException(
                        "a reply of "
                                + length
                                + " bytes, and at most "
                                + FRAME_BYTES_MAX
                                + " are read");
            }
            if (length <= available - Integer.BYTES) {
                start += Integer.BYTES + length;
                return reader.wrap(input.array(), start - length, length);
            }
        }
        if (available == 0) {
            input.clearAndShrink(KEPT_BYTES_MAX);
        } else if (start > 0) {
            System.arraycopy(input.array(), start, input.array(), 0, available);
            input.truncate(available);
        }
        start = 0;
        return null;
    }
}
