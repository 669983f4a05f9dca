package zabra.peer.read;

import zabra.protocol.ErrorCode;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;

/** Which parts a multiRead may have, and how its reply reports a failed part. */
class MultiReadForm {
    static final MultiReadForm ZOOKEEPER = new MultiReadForm();

    /**
     * @param part null for an unknown operation
     */
    boolean allows(OpCode part) {
        return part != null && part.part() == OpCode.Part.OF_MULTI_READ;
    }

    void writeError(OpCode part, ErrorCode error, JuteWriter out) {
        new MultiHeader(-1, false, error.code()).write(out);
        out.writeInt(error.code());
    }
}
