package zabra.tree.prepare;

import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.Slice;

/** One write as its request record says it, decoded and nothing else: any field may be nonsense. */
sealed interface WriteOp {
    String path();

    /** The ZooKeeper write that has the same fields: this one, unless it is a variant. */
    default WriteOp base() {
        return this;
    }

    /**
     * @param op any of the creates
     * @param flags the create mode on the wire, see {@link CreateMode}
     * @param ttlMillis 0 unless the op is CREATE_TTL
     */
    record Create(OpCode op, String path, Slice data, List<Acl> acl, int flags, long ttlMillis)
            implements WriteOp {}

    record Delete(String path, int version) implements WriteOp {}

    /**
     * @param mzxid that of the znode when the server found it unused; -1 if the request has none
     */
    record DeleteContainer(String path, long mzxid) implements WriteOp {}

    record SetData(String path, Slice data, int version) implements WriteOp {}

    record SetAcl(String path, List<Acl> acl, int version) implements WriteOp {}

    record Check(String path, int version) implements WriteOp {}

    /** One of ClickHouse Keeper's variants of a write; see {@link KeeperWrites}. */
    record OfKeeper(OpCode op, WriteOp base) implements WriteOp {
        @Override
        public String path() {
            return base.path();
        }
    }

    /**
     * Reads the record of one op.
     *
     * @throws MarshallingException where the bytes are none, or the op is not one of the above
     */
    static WriteOp read(OpCode op, JuteReader in) {
        return switch (op) {
            case CREATE, CREATE2, CREATE_CONTAINER ->
                    new Create(
                            op, in.readString(), in.readSlice(), Acl.readList(in), in.readInt(), 0);
            case CREATE_TTL ->
                    new Create(
                            op,
                            in.readString(),
                            in.readSlice(),
                            Acl.readList(in),
                            in.readInt(),
                            in.readLong());
            case DELETE -> new Delete(in.readString(), in.readInt());
            case DELETE_CONTAINER ->
                    new DeleteContainer(
                            in.readString(), in.remaining() < Long.BYTES ? -1 : in.readLong());
            case SET_DATA -> new SetData(in.readString(), in.readSlice(), in.readInt());
            case SET_ACL -> new SetAcl(in.readString(), Acl.readList(in), in.readInt());
            case CHECK -> new Check(in.readString(), in.readInt());
            default -> {
                if (!op.isOfKeeper()) {
                    throw new MarshallingException(op + " is no write");
                }
                yield new OfKeeper(op, read(op.base(), in));
            }
        };
    }
}
