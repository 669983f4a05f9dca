package zabra.simulator.check;

import java.util.List;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;

/** A watch, as a client or as its server has it. */
public record Watch(Kind kind, String path) {
    /** Which changes a watch waits for. */
    public enum Kind {
        DATA,
        /** A data watch on a missing znode. Only clients know the difference. */
        CREATE,
        CHILDREN,
        PERSISTENT,
        RECURSIVE
    }

    /** The watch that an answered request has set; null for none. */
    static Watch setBy(Operation operation) {
        RequestBody request = operation.request();
        if (request.op == OpCode.ADD_WATCH && operation.isOk()) {
            return new Watch(request.number == 0 ? Kind.PERSISTENT : Kind.RECURSIVE, request.path);
        }
        if (request.watch && operation.isOk()) {
            boolean ofData = request.op == OpCode.GET_DATA || request.op == OpCode.EXISTS;
            return new Watch(ofData ? Kind.DATA : Kind.CHILDREN, request.path);
        }
        boolean absent =
                request.op == OpCode.EXISTS && operation.error() == ErrorCode.NONODE.code();
        return request.watch && absent ? new Watch(Kind.CREATE, request.path) : null;
    }

    /** The watches that a checkWatches or removeWatches means. */
    static List<Watch> namedBy(RequestBody request) {
        return at(
                request.path,
                switch (request.number) {
                    case 1 -> List.of(Kind.CHILDREN);
                    case 2 -> List.of(Kind.DATA, Kind.CREATE);
                    case 4 -> List.of(Kind.PERSISTENT);
                    case 5 -> List.of(Kind.RECURSIVE);
                    default -> List.of(Kind.values());
                });
    }

    /** The standard watches that such an event ends. */
    static List<Watch> endedBy(int type, String path) {
        return at(
                path,
                switch (type) {
                    case Effect.CHILDREN_CHANGED -> List.of(Kind.CHILDREN);
                    case Effect.DELETED -> List.of(Kind.DATA, Kind.CREATE, Kind.CHILDREN);
                    default -> List.of(Kind.DATA, Kind.CREATE);
                });
    }

    private static List<Watch> at(String path, List<Kind> kinds) {
        Watch[] watches = new Watch[kinds.size()];
        for (int i = 0; i < watches.length; i++) {
            watches[i] = new Watch(kinds.get(i), path);
        }
        return List.of(watches);
    }
}
