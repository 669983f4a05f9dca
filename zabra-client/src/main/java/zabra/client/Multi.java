package zabra.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.Stat;

/** The bytes of a multi and of its reply. */
final class Multi {
    private Multi() {}

    /**
     * @param absolute makes the path of a client that of the server
     */
    static void write(
            JuteWriter out,
            List<Operation> operations,
            UnaryOperator<String> absolute,
            List<Acl> defaultAcl) {
        for (Operation operation : operations) {
            String path = absolute.apply(operation.path());
            if (operation instanceof Operation.Create create) {
                begin(out, CreateRecord.op(create.mode()));
                List<Acl> acl = Objects.requireNonNullElse(create.acl(), defaultAcl);
                CreateRecord.write(out, path, create.data(), create.mode(), acl);
            } else if (operation instanceof Operation.Delete delete) {
                begin(out, OpCode.DELETE);
                out.writeString(path).writeInt(delete.version());
            } else if (operation instanceof Operation.SetData set) {
                begin(out, OpCode.SET_DATA);
                out.writeString(path).writeBuffer(set.data()).writeInt(set.version());
            } else {
                begin(out, OpCode.CHECK);
                out.writeString(path).writeInt(((Operation.Check) operation).version());
            }
        }
        MultiHeader.END.write(out);
    }

    private static void begin(JuteWriter out, OpCode op) {
        new MultiHeader(op.code(), false, -1).write(out);
    }

    /**
     * @param relative makes the path of a server that of the client
     * @throws MultiException where an operation was refused, and so all
     */
    static List<Operation.Result> read(
            JuteReader in, List<Operation> operations, UnaryOperator<String> relative) {
        List<Operation.Result> results = new ArrayList<>();
        List<Integer> errors = new ArrayList<>();
        for (MultiHeader header = MultiHeader.read(in);
                !header.done();
                header = MultiHeader.read(in)) {
            if (header.type() == OpCode.ERROR.code()) {
                errors.add(in.readInt());
            } else {
                results.add(result(header.type(), in, relative));
            }
        }
        if (!errors.isEmpty()) {
            throw MultiException.of(errors, operations);
        }
        return results;
    }

    private static Operation.Result result(
            int type, JuteReader in, UnaryOperator<String> relative) {
        return switch (Objects.requireNonNullElse(OpCode.of(type), OpCode.ERROR)) {
            case CREATE -> new Operation.Result(relative.apply(in.readString()), null);
            case CREATE2 -> new Operation.Result(relative.apply(in.readString()), Stat.read(in));
            case SET_DATA -> new Operation.Result(null, Stat.read(in));
            case DELETE, CHECK -> new Operation.Result(null, null);
            default -> throw new MarshallingException("a result of type " + type + " in a multi");
        };
    }

    /** Reads many znodes at once, each for itself. */
    static void writeReads(JuteWriter out, List<String> paths) {
        for (String path : paths) {
            begin(out, OpCode.GET_DATA);
            out.writeString(path).writeBoolean(false);
        }
        MultiHeader.END.write(out);
    }

    /** The znodes in their order; null for one that is not there. */
    static List<@Nullable Znode> readReads(JuteReader in) {
        List<@Nullable Znode> znodes = new ArrayList<>();
        for (MultiHeader header = MultiHeader.read(in);
                !header.done();
                header = MultiHeader.read(in)) {
            if (header.type() == OpCode.ERROR.code()) {
                int error = in.readInt();
                if (error != ErrorCode.NONODE.code()) {
                    throw ClientException.refused(OpCode.MULTI_READ, error, null);
                }
                znodes.add(null);
            } else {
                znodes.add(new Znode(in.readBuffer(), Stat.read(in)));
            }
        }
        return znodes;
    }
}
