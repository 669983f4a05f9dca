package zabra.simulator.check;

import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.MarshallingException;
import zabra.protocol.MultiHeader;
import zabra.protocol.Slice;
import zabra.protocol.Stat;

/**
 * The reply that the model expects.
 *
 * @param fields what follows the header, in order
 */
record Answer(ErrorCode error, List<Object> fields) {
    /** The data of a znode, which may be null. */
    record Data(Slice bytes) {}

    /** Sorted, because a server sends them in any order. */
    record Names(List<String> sorted) {}

    record AclEntries(List<Acl> entries) {}

    static Answer ok(Object... fields) {
        return new Answer(ErrorCode.OK, List.of(fields));
    }

    static Answer of(ErrorCode error) {
        return new Answer(error, List.of());
    }

    boolean isOk() {
        return error == ErrorCode.OK;
    }

    /** Throws unless the operation got exactly this reply. */
    void check(String rule, Operation operation) {
        if (operation.error() != error.code()) {
            throw new Violation(rule, operation + ", but the model has " + this);
        }
        JuteReader in = operation.reply();
        try {
            for (Object expected : fields) {
                Object actual = read(expected, in);
                if (!expected.equals(actual)) {
                    throw new Violation(rule, operation + " has " + actual + ", not " + expected);
                }
            }
        } catch (MarshallingException e) {
            throw new Violation(rule, operation + " does not have the form of " + this, e);
        }
        if (in.remaining() > 0) {
            throw new Violation(rule, operation + " has more than " + this);
        }
    }

    private static Object read(Object like, JuteReader in) {
        return switch (like) {
            case Integer _ -> in.readInt();
            case String _ -> in.readString();
            case Stat _ -> Stat.read(in);
            case MultiHeader _ -> MultiHeader.read(in);
            case Data _ -> new Data(in.readSlice());
            case AclEntries _ -> new AclEntries(Acl.readList(in));
            case Names _ -> new Names(in.readStrings().stream().sorted().toList());
            case Id _ -> Id.read(in);
            default -> throw new IllegalArgumentException("no field of a reply: " + like);
        };
    }
}
