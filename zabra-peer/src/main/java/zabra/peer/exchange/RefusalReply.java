package zabra.peer.exchange;

import zabra.peer.load.RequestClass;
import zabra.peer.output.ReplyFrames;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;

/**
 * Encodes the reply to a request that a limit or a rule refuses as a whole. ZooKeeper gives a multi
 * these errors only in the results of its parts, and its C client aborts the process at a reply
 * without results. Any thread.
 */
public final class RefusalReply {
    private RefusalReply() {}

    /** Whether the reply has a result for each part, and no error in its header. */
    public static boolean hasParts(OpCode op, ErrorCode error) {
        return op == OpCode.MULTI
                && (error == ErrorCode.NOAUTH
                        || error == ErrorCode.SYSTEMERROR
                        || error == ErrorCode.BADARGUMENTS);
    }

    /**
     * @param refusedPart the index of the part of a multi that gets the error
     */
    public static void write(
            JuteWriter out,
            int xid,
            long zxid,
            ErrorCode error,
            RequestClass request,
            int refusedPart) {
        // An empty list of results would mean success, and a malformed multi has no list.
        if (!hasParts(request.op(), error) || request.parts() == 0 || !request.isComplete()) {
            ReplyFrames.writeReply(out, xid, zxid, error);
            return;
        }
        int frame = out.beginFrame();
        ReplyHeader.write(out, xid, zxid, 0);
        for (int part = 0; part < request.parts(); part++) {
            ErrorCode later = part == refusedPart ? error : ErrorCode.RUNTIMEINCONSISTENCY;
            ReplyFrames.writeFailedPart(out, part < refusedPart ? 0 : later.code());
        }
        MultiHeader.END.write(out);
        out.endFrame(frame);
    }
}
