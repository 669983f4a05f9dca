package zabra.simulator.check;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.JuteReader;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.SetWatches;
import zabra.protocol.Slice;

/** The fields of a request, decoded from the bytes that its client has sent. */
final class RequestBody {
    final OpCode op;
    String path;
    Slice data;
    List<Acl> acl;

    /** The flags of a create, a version, a limit, a filter, or the type or mode of a watch. */
    int number;

    long ttlMillis;
    boolean watch;
    List<RequestBody> parts = List.of();
    SetWatches watches;

    RequestBody(OpCode op, JuteReader in) {
        this.op = op;
        switch (op) {
            case MULTI, MULTI_READ -> readParts(in);
            case SET_WATCHES, SET_WATCHES2 -> watches = SetWatches.read(in, op);
            case WHO_AM_I, CLOSE_SESSION, RECONFIG -> {}
            default -> {
                path = in.readString();
                readRest(in);
            }
        }
    }

    private void readParts(JuteReader in) {
        parts = new ArrayList<>();
        for (var next = MultiHeader.read(in); !next.done(); next = MultiHeader.read(in)) {
            parts.add(new RequestBody(OpCode.of(next.type()), in));
        }
    }

    private void readRest(JuteReader in) {
        switch (op.base()) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL -> {
                data = in.readSlice();
                acl = Acl.readList(in);
                number = in.readInt();
                ttlMillis = op == OpCode.CREATE_TTL ? in.readLong() : 0;
            }
            case SET_DATA -> {
                data = in.readSlice();
                number = in.readInt();
            }
            case SET_ACL -> {
                acl = Acl.readList(in);
                number = in.readInt();
            }
            case DELETE, CHECK, ADD_WATCH, CHECK_WATCHES, REMOVE_WATCHES -> number = in.readInt();
            case GET_DATA, EXISTS, GET_CHILDREN, GET_CHILDREN2 -> {
                watch = in.readBoolean();
                number = op == OpCode.FILTERED_LIST ? in.readByte() : 0;
            }
            default -> {}
        }
    }

    /** The parts of a multi or multiRead; otherwise the request itself. */
    List<RequestBody> operations() {
        return op == OpCode.MULTI || op == OpCode.MULTI_READ ? parts : List.of(this);
    }

    boolean isEphemeral() {
        return acl != null && op != OpCode.SET_ACL && (number == 1 || number == 3);
    }

    boolean isSequential() {
        return number == 2 || number == 3 || number == 6;
    }
}
