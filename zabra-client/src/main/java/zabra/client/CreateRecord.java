package zabra.client;

import java.util.List;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Acl;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;

/** The request that creates a znode, alone or in a multi. */
final class CreateRecord {
    private CreateRecord() {}

    /** The operation that makes this kind, and replies with the stat. */
    static OpCode op(CreateMode mode) {
        if (mode.hasTtl()) {
            return OpCode.CREATE_TTL;
        }
        return mode.isContainer() ? OpCode.CREATE_CONTAINER : OpCode.CREATE2;
    }

    static void write(
            JuteWriter out, String path, byte @Nullable [] data, CreateMode mode, List<Acl> acl) {
        out.writeString(path).writeBuffer(data);
        Acl.writeList(out, acl);
        out.writeInt(mode.flags());
        if (mode.hasTtl()) {
            out.writeLong(mode.ttlMillis());
        }
    }
}
