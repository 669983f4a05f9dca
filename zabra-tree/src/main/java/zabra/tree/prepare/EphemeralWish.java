package zabra.tree.prepare;

import java.util.List;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.txn.RequestRecord;

/** Whether a request would make an ephemeral, as a server with local sessions must know. */
public final class EphemeralWish {
    private EphemeralWish() {}

    /**
     * Only reads the request. For a malformed one it returns false, because that will be refused.
     *
     * @param body the bytes of the request after the header
     */
    public static boolean isIn(OpCode op, RequestRecord body) {
        try {
            return switch (op.base()) {
                case CREATE, CREATE2 -> isEphemeral(WriteOp.read(op, new JuteReader(body.bytes())));
                case MULTI -> isAnyEphemeral(MultiRequest.read(new JuteReader(body.bytes())));
                default -> false;
            };
        } catch (MarshallingException e) {
            return false;
        }
    }

    private static boolean isAnyEphemeral(List<WriteOp> parts) {
        for (WriteOp part : parts) {
            if (isEphemeral(part)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isEphemeral(WriteOp part) {
        return part.base() instanceof WriteOp.Create create
                && (create.op() == OpCode.CREATE || create.op() == OpCode.CREATE2)
                && CreateMode.isEphemeral(create.flags());
    }
}
