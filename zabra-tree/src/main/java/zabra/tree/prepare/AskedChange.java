package zabra.tree.prepare;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.txn.RequestRecord;

/**
 * One change as a client asks for it, in the words of ZooKeeper's audit log.
 *
 * @param operation {@code create}, {@code delete}, {@code setData}, {@code setAcl}, {@code
 *     reconfig}; empty for what changes nothing
 * @param path as asked for, without the number of a sequential one; null where none was given
 * @param mode of a create, {@code persistent_sequential} for one; else empty
 * @param acl of a setAcl; else empty
 */
public record AskedChange(String operation, String path, String mode, List<Acl> acl) {
    private static final String CONFIG = "/zookeeper/config";

    /**
     * The changes that a request asks for: several for a multi, none where it cannot be read.
     *
     * @param body the record behind the request's header
     */
    public static List<AskedChange> of(OpCode op, RequestRecord body) {
        JuteReader in = new JuteReader(body.bytes());
        try {
            if (op == OpCode.RECONFIG) {
                return List.of(new AskedChange("reconfig", CONFIG, "", List.of()));
            }
            List<WriteOp> asked = MultiRequest.partsOf(op, in);
            List<AskedChange> changes = new ArrayList<>(asked.size());
            asked.forEach(one -> changes.add(of(one)));
            return changes;
        } catch (MarshallingException e) {
            return List.of();
        }
    }

    private static AskedChange of(WriteOp op) {
        return switch (op) {
            case WriteOp.Create create ->
                    new AskedChange(
                            "create", create.path(), CreateMode.text(create.flags()), List.of());
            case WriteOp.Delete delete -> plain("delete", delete.path());
            case WriteOp.DeleteContainer delete -> plain("delete", delete.path());
            case WriteOp.SetData setData -> plain("setData", setData.path());
            case WriteOp.SetAcl setAcl ->
                    new AskedChange(
                            "setAcl",
                            setAcl.path(),
                            "",
                            setAcl.acl() == null ? List.of() : setAcl.acl());
            case WriteOp.Check _ -> plain("", op.path());
            case WriteOp.OfKeeper variant -> of(variant.base());
        };
    }

    private static AskedChange plain(String operation, String path) {
        return new AskedChange(operation, path, "", List.of());
    }

    /** The same with the path that it came to have. */
    public AskedChange at(String actual) {
        return new AskedChange(operation, actual, mode, acl);
    }
}
