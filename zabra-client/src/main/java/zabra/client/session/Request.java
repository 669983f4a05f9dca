package zabra.client.session;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;

/** An encoded request. Unless it is withdrawn, it gets exactly one reply or one failure. */
public abstract class Request {
    private static final int XID_AT = Integer.BYTES;

    private final OpCode op;
    final JuteWriter frame;
    int xid;
    long submittedMillis;
    int sends;

    boolean replyTooLong;
    Lease.@Nullable Stamp stamp;

    protected Request(OpCode op, Consumer<JuteWriter> body) {
        this.op = op;
        frame = Frames.request(op == OpCode.AUTH ? RequestHeader.AUTH_XID : 0, op, body);
    }

    public final OpCode op() {
        return op;
    }

    /** The size in bytes, as a server counts it. */
    public final int length() {
        return frame.position() - XID_AT;
    }

    final void number(int value) {
        xid = value;
        frame.patchInt(XID_AT, value);
    }

    /** Whether the request passes those that are not sent yet. */
    protected abstract boolean isUrgent();

    /** Whether the request may be sent again, on another connection or in another session. */
    protected abstract boolean isRepeatable();

    /** If false, this request and later ones wait for {@link SessionMachine#sendWaiting}. */
    protected abstract boolean prepare();

    /** Called just before the request is first sent. Returns false to withdraw it. */
    protected abstract boolean onSend();

    /** Reads the reply, and returns whether the operation succeeded. */
    protected abstract boolean onReply(int error, JuteReader body);

    /** Whether a reply that was too long has broken a connection while this request waited. */
    protected final boolean metLongReply() {
        return replyTooLong;
    }

    /** No reply will come. A request that was sent may have been executed. */
    protected abstract void onFailure(ErrorCode code, String reason, boolean sent);
}
