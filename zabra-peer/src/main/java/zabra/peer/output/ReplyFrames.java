package zabra.peer.output;

import zabra.protocol.ErrorCode;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.ReplyHeader;

/** Encodes frames that consist of a few values. */
public final class ReplyFrames {
    private ReplyFrames() {}

    /** A reply that is only a header. */
    public static void writeReply(JuteWriter out, int xid, long zxid, ErrorCode error) {
        int frame = out.beginFrame();
        ReplyHeader.write(out, xid, zxid, error.code());
        out.endFrame(frame);
    }

    /** The result of one part of a multi that has failed. */
    public static void writeFailedPart(JuteWriter out, int code) {
        new MultiHeader(-1, false, code).write(out);
        out.writeInt(code);
    }

    /** The answer to a SASL token: another token, which may be null. */
    public static void writeSasl(JuteWriter out, int xid, ErrorCode error, byte[] token) {
        int frame = out.beginFrame();
        ReplyHeader.write(out, xid, 0, error.code());
        out.writeBuffer(token).endFrame(frame);
    }
}
