package zabra.bench;

import java.util.List;
import java.util.function.Consumer;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.RequestHeader;
import zabra.protocol.SetWatches;

/** Encodes requests as frames. The sender fills in the xid. */
public final class RequestFrames {
    private static final int EPHEMERAL = 1;

    private RequestFrames() {}

    public static byte[] getData(String path, boolean watch) {
        return frame(OpCode.GET_DATA, out -> out.writeString(path).writeBoolean(watch));
    }

    public static byte[] exists(String path) {
        return frame(OpCode.EXISTS, out -> out.writeString(path).writeBoolean(false));
    }

    public static byte[] getChildren(String path) {
        return frame(OpCode.GET_CHILDREN, out -> out.writeString(path).writeBoolean(false));
    }

    public static byte[] setData(String path, byte[] data) {
        return frame(OpCode.SET_DATA, out -> out.writeString(path).writeBuffer(data).writeInt(-1));
    }

    public static byte[] create(String path, byte[] data, boolean ephemeral) {
        return frame(
                OpCode.CREATE,
                out -> {
                    out.writeString(path).writeBuffer(data);
                    Acl.writeList(out, List.copyOf(Acl.OPEN));
                    out.writeInt(ephemeral ? EPHEMERAL : 0);
                });
    }

    public static byte[] delete(String path) {
        return frame(OpCode.DELETE, out -> out.writeString(path).writeInt(-1));
    }

    /** Restores watches on the data of znodes that have not changed. */
    public static byte[] setWatches(List<String> paths) {
        SetWatches watches =
                new SetWatches(Long.MAX_VALUE, paths, List.of(), List.of(), List.of(), List.of());
        return frame(OpCode.SET_WATCHES, out -> watches.write(out, OpCode.SET_WATCHES));
    }

    /** A ping or the end of a session. */
    public static byte[] bare(OpCode op) {
        return frame(op, out -> {});
    }

    static byte[] frame(OpCode op, Consumer<JuteWriter> body) {
        JuteWriter out = new JuteWriter();
        int mark = out.beginFrame();
        new RequestHeader(0, op.code()).write(out);
        body.accept(out);
        out.endFrame(mark);
        return out.toByteArray();
    }
}
