package zabra.peer.access;

import java.nio.charset.StandardCharsets;
import zabra.peer.load.RequestClass;
import zabra.protocol.Effect;
import zabra.protocol.JuteReader;
import zabra.protocol.Layout;
import zabra.protocol.MarshallingException;
import zabra.protocol.OpCode;
import zabra.protocol.SetWatches;
import zabra.tree.prepare.CreateMode;

/** Derives the needs of a request from the description in {@link OpCode}. */
final class RequestNeeds {
    private static final byte[] CONFIG = "/zookeeper/config".getBytes(StandardCharsets.UTF_8);

    /** The mode of an addWatch. */
    private static final int PERSISTENT = 0;

    /** Takes one need. The path is UTF-8, and need not be valid. */
    interface Visitor {
        /** Returns false to stop. */
        boolean visit(byte[] path, int from, int end, Need need);
    }

    private RequestNeeds() {}

    /**
     * Whether the visitor accepts each need of the request.
     *
     * @throws MarshallingException if not all needs can be known
     */
    static boolean all(RequestClass request, Visitor visitor) {
        OpCode op = request.op();
        if (!request.isComplete()) {
            throw new MarshallingException("the paths of " + op + " cannot be read");
        }
        if (op.effect() == Effect.Write.CHANGES_MEMBERS) {
            return visitor.visit(CONFIG, 0, CONFIG.length, Need.WRITE);
        }
        if (op.layout() == Layout.PREFIX) {
            String prefix = request.record().readString();
            boolean all = prefix == null || prefix.isBlank();
            return visit(all ? "" : prefix.replaceFirst("/$", ""), Need.STAT, visitor);
        }
        for (int part = 0; part < request.parts(); part++) {
            if (!part(request, part, visitor)) {
                return false;
            }
        }
        return true;
    }

    /** The same for one part of a complete request. */
    static boolean part(RequestClass request, int part, Visitor visitor) {
        Need need = needOf(request, part);
        int from = request.pathFrom(part);
        int end = request.pathEnd(part);
        if (need == Need.CREATE_SEQUENTIAL) {
            end = parentEnd(request.array(), from, end);
        }
        return visitor.visit(request.array(), from, end, need);
    }

    /**
     * Passes on the watches of a setWatches. The rules never refuse that request, because clients
     * ignore the error. They hold back the events instead.
     */
    static void restoredWatches(RequestClass request, Visitor visitor) {
        SetWatches watches = SetWatches.read(request.record(), request.op());
        watches.data().forEach(path -> visit(path, Need.WATCH, visitor));
        watches.exist().forEach(path -> visit(path, Need.WATCH, visitor));
        watches.child().forEach(path -> visit(path, Need.WATCH, visitor));
        watches.persistent().forEach(path -> visit(path, Need.WATCH, visitor));
        watches.persistentRecursive().forEach(path -> visit(path, Need.READ_SUBTREE, visitor));
    }

    static boolean visit(String path, Need need, Visitor visitor) {
        byte[] utf8 = path.getBytes(StandardCharsets.UTF_8);
        return visitor.visit(utf8, 0, utf8.length, need);
    }

    /** The end of the parent's path. The root's path is then empty. */
    static int parentEnd(byte[] path, int from, int end) {
        int at = end - 1;
        while (at > from && path[at] != '/') {
            at--;
        }
        return Math.max(from, at);
    }

    private static Need needOf(RequestClass request, int part) {
        OpCode op = request.op(part);
        return switch (op.effect()) {
            case Effect.Read read -> ofRead(read, request, part);
            case Effect.Write write -> ofWrite(write, request, part);
            case Effect.Other other ->
                    switch (other) {
                        case SYNCS -> Need.STAT;
                        case LOGS_IN, NONE -> throw noPath(op);
                    };
        };
    }

    private static Need ofRead(Effect.Read read, RequestClass request, int part) {
        return switch (read) {
            case DATA, CHILDREN -> Need.READ;
            case STAT -> request.behindPath(part).readBoolean() ? Need.WATCH : Need.STAT;
            case ACL -> Need.READ_ACL;
            case DESCENDANT_COUNT -> Need.READ_SUBTREE;
            case ADDS_WATCH ->
                    request.behindPath(part).readInt() == PERSISTENT
                            ? Need.WATCH
                            : Need.READ_SUBTREE;
            case CHECKS_WATCHES, REMOVES_WATCHES -> Need.WATCH;
            case EPHEMERALS, IDENTITIES, PARTS, RESTORES_WATCHES -> throw noPath(request.op(part));
        };
    }

    private static Need ofWrite(Effect.Write write, RequestClass request, int part) {
        OpCode op = request.op(part);
        return switch (write) {
            case CREATES -> ofCreate(op, request.behindPath(part));
            case DELETES -> op == OpCode.REMOVE_RECURSIVE ? Need.DELETE_SUBTREE : Need.DELETE;
            case SETS_DATA -> Need.WRITE;
            case SETS_ACL -> Need.SET_ACL;
            case CHECKS -> Need.READ;
            case PARTS, CHANGES_MEMBERS, OPENS_SESSION, CLOSES_SESSION -> throw noPath(op);
        };
    }

    private static Need ofCreate(OpCode op, JuteReader behindPath) {
        boolean empty = behindPath.remaining() >= Integer.BYTES && behindPath.peekInt() <= 0;
        int flags = Layout.readCreateFlags(behindPath);
        if (CreateMode.isSequential(flags)) {
            return Need.CREATE_SEQUENTIAL;
        }
        if (CreateMode.isEphemeral(flags)) {
            return Need.CREATE_EPHEMERAL;
        }
        return empty && op != OpCode.CREATE_TTL ? Need.CREATE_EMPTY : Need.CREATE;
    }

    private static MarshallingException noPath(OpCode op) {
        return new MarshallingException(op + " has no path");
    }
}
