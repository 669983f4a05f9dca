package zabra.peer.read;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import zabra.peer.access.AccessControl;
import zabra.peer.access.ClientAccess;
import zabra.peer.access.Need;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.EventGate;
import zabra.peer.exchange.SharedState;
import zabra.peer.exchange.UnrestoredSessions;
import zabra.peer.limits.Limit;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.WatchLimit;
import zabra.peer.output.EventBlock;
import zabra.peer.output.ReplyFrames;
import zabra.peer.output.ReplyPieces;
import zabra.peer.port.PeerEvents;
import zabra.protocol.Acl;
import zabra.protocol.Effect;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MarshallingException;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.SetWatches;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;
import zabra.tree.acl.Acls;
import zabra.tree.watch.WatchMode;
import zabra.tree.watch.WatchReplay;
import zabra.tree.watch.Watches;

/**
 * Answers requests that do not change replicated state: reads, and requests about watches.
 *
 * <p>Any thread that holds either side of the tree lock; each has its own scratch and writer. The
 * answer is appended to the writer, with the events that come before the reply. The rest of a large
 * one is in the pieces of the scratch.
 */
public final class ReadExecutor {
    /** A frame announces its length in 31 bits. */
    private static final long REPLY_BYTES_MAX = 1L << 30;

    private final DataTree tree;
    private final Watches watches;
    private final Acls acls;
    private final AccessControl access;
    private final EventGate eventGate;

    private final MemoryBudget budget;
    private final ReplySizes sizes;
    private final WatchLimit watchLimit;
    private final UnrestoredSessions unrestored;
    private final KeeperReads keeper;
    final ZnodeContent content;
    private final PeerEvents events;

    public ReadExecutor(SharedState shared, PeerEvents events) {
        this.tree = shared.tree();
        this.watches = shared.watches();
        this.unrestored = shared.unrestored();
        this.acls = shared.acls();
        this.access = shared.access();
        this.eventGate = shared.eventGate();
        this.budget = shared.budget();
        this.events = events;
        this.content = new ZnodeContent(tree);
        this.keeper = new KeeperReads(this, tree, acls, shared.extensions());
        this.sizes = new ReplySizes(tree, acls, budget);
        this.watchLimit = new WatchLimit(watches, budget);
    }

    public ReplySizes sizes() {
        return sizes;
    }

    /** See {@link MemoryBudget#replyBytesMax}. */
    public long replyBytesMax() {
        return Math.min(budget.replyBytesMax(), REPLY_BYTES_MAX);
    }

    /**
     * Appends an error instead of a reply of that size.
     *
     * @return as {@link #execute}
     */
    public boolean refuse(
            ClientHandle connection, int xid, OpCode op, long replyBytes, JuteWriter out) {
        events.limitReached(
                replyBytes == ReplySizes.FORBIDDEN ? Limit.MULTI_READ : Limit.REPLY_SIZE,
                connection.remoteAddress());
        if (setsWatches(op)) {
            setUnrestored(connection);
            return false;
        }
        ReplyFrames.writeReply(
                out,
                xid,
                tree.lastZxid(),
                op == OpCode.MULTI_READ ? ErrorCode.BADARGUMENTS : ErrorCode.SYSTEMERROR);
        return true;
    }

    private static boolean needsEarlierWatches(OpCode op) {
        return switch ((Effect.Read) op.effect()) {
            case ADDS_WATCH, CHECKS_WATCHES, REMOVES_WATCHES, RESTORES_WATCHES -> true;
            case DATA, STAT, CHILDREN, ACL, PARTS, EPHEMERALS, DESCENDANT_COUNT, IDENTITIES ->
                    false;
        };
    }

    private static boolean setsWatches(OpCode op) {
        return op.effect() == Effect.Read.RESTORES_WATCHES;
    }

    /**
     * Appends the frames of the answer.
     *
     * @param in positioned at the record of the request
     * @param identities those of the connection when the request was read
     * @return false if the connection must be closed, because its watches were not restored.
     *     Clients ignore an error in that reply
     */
    public boolean execute(
            ClientHandle connection,
            int xid,
            OpCode op,
            JuteReader in,
            List<Id> identities,
            ReadBuffers scratch,
            JuteWriter out) {
        int mark = out.position();
        int record = in.position();
        ReplyPieces pieces = scratch.pieces;
        if (needsEarlierWatches(op)) {
            scratch.watches.register();
        }
        try {
            if (setsWatches(op)) {
                SetWatches request = SetWatches.read(in, op);
                if (!hasRoom(connection, request, scratch.view)) {
                    setUnrestored(connection);
                    return false;
                }
                pieces.begin(out);
                setWatches(connection, request, identities, scratch, out);
                ReplyFrames.writeReply(out, xid, tree.lastZxid(), ErrorCode.OK);
                pieces.end(out);
            } else {
                int frame = beginReply(out, xid);
                pieces.begin(out);
                endReply(out, frame, body(connection, op, in, identities, scratch, out), pieces);
            }
        } catch (MarshallingException e) {
            pieces.discard();
            out.truncate(mark);
            events.undecodable(connection.remoteAddress(), op);
            ReplyFrames.writeReply(out, xid, tree.lastZxid(), ErrorCode.MARSHALLINGERROR);
        }
        scratch.checks.forget();
        scratch.namespaces.add(
                op, in.array(), record, out.position() - mark + pieces.length(), tree);
        return true;
    }

    private int beginReply(JuteWriter out, int xid) {
        int frame = out.beginFrame();
        ReplyHeader.write(out, xid, tree.lastZxid(), 0);
        return frame;
    }

    /** Ends a reply. If there was an error, removes what the body had written. */
    private static void endReply(JuteWriter out, int frame, ErrorCode error, ReplyPieces pieces) {
        if (error != ErrorCode.OK) {
            out.truncate(frame + 4 + ReplyHeader.LENGTH);
            out.patchInt(frame + 16, error.code());
        }
        pieces.end(out);
        out.patchInt(frame, out.position() - frame - 4 + pieces.length());
    }

    private void setUnrestored(ClientHandle connection) {
        long attached = connection.sessionId();
        unrestored.add(attached != 0 ? attached : connection.sessionIdBeforeLogin());
    }

    private boolean hasRoom(ClientHandle watcher, SetWatches request, ZnodeView view) {
        // A persistent watch is in both tables.
        List<String> mayBeMissing =
                Stream.of(
                                request.exist(),
                                request.persistent(),
                                request.persistent(),
                                request.persistentRecursive())
                        .flatMap(List::stream)
                        .toList();
        long bytes =
                weight(request.data().stream())
                        + weight(request.child().stream())
                        + weight(mayBeMissing.stream());
        long missingBytes = weight(mayBeMissing.stream().filter(path -> !tree.find(path, view)));
        return report(
                watcher,
                watchLimit.hasRoom(watcher, bytes, missingBytes, /* restores= */ true),
                Limit.WATCHER);
    }

    private static long weight(Stream<String> paths) {
        return paths.mapToLong(Watches::weight).sum();
    }

    /** Acts on a decision of the {@link WatchLimit}, and returns that decision. */
    private boolean report(ClientHandle watcher, boolean room, Limit otherwise) {
        if (!room) {
            events.limitReached(otherwise, watcher.remoteAddress());
        } else if (watchLimit.toDisconnect() instanceof ClientHandle leaking) {
            // Reads do not wake the replica, which would notice the excess only at its next tick.
            leaking.disconnect(Limit.WATCHER);
        }
        return room;
    }

    /** Sets a standard watch on the data or the children of a znode, unless a limit refuses it. */
    ErrorCode watch(ClientHandle watcher, String path, boolean children, ReadBuffers scratch) {
        return watch(watcher, path, children, /* missing= */ false, scratch);
    }

    private ErrorCode watch(
            ClientHandle watcher,
            String path,
            boolean children,
            boolean missing,
            ReadBuffers scratch) {
        if (watcher.limits().isEmpty() && watchLimit.hasPlenty(Watches.heapBytes(path))) {
            scratch.watches.add(path, watcher, children, missing);
            return ErrorCode.OK;
        }
        // A limit needs exact counts.
        scratch.watches.register();
        ErrorCode error = admitWatch(watcher, path, !children, children, missing);
        if (error == ErrorCode.OK) {
            scratch.watches.add(path, watcher, children, missing);
            scratch.watches.register();
        }
        return error;
    }

    private ErrorCode admitWatch(
            ClientHandle watcher, String path, boolean data, boolean children, boolean missing) {
        int more =
                (data && !watches.has(path, watcher, false) ? 1 : 0)
                        + (children && !watches.has(path, watcher, true) ? 1 : 0);
        if (more == 0) {
            return ErrorCode.OK;
        }
        if (!watcher.limits().isEmpty() && watcher.limits().refusesWatch(path, more)) {
            return ErrorCode.SYSTEMERROR;
        }
        long bytes = more * Watches.weight(path);
        boolean room =
                watchLimit.hasRoom(watcher, bytes, missing ? bytes : 0, /* restores= */ false);
        return report(watcher, room, Limit.WATCHES) ? ErrorCode.OK : ErrorCode.SYSTEMERROR;
    }

    private ErrorCode body(
            ClientHandle connection,
            OpCode op,
            JuteReader in,
            List<Id> identities,
            ReadBuffers scratch,
            JuteWriter out) {
        return switch ((Effect.Read) op.effect()) {
            case DATA -> getData(connection, in, identities, scratch, out);
            case STAT -> exists(connection, in, identities, scratch, out);
            case CHILDREN ->
                    op.isOfKeeper()
                            ? keeper.filteredList(connection, in, identities, scratch, out)
                            : getChildren(connection, in, identities, scratch, out, op);
            case ACL -> getAcl(in, identities, scratch, out);
            case PARTS -> multiRead(KeeperReads.formOf(connection), in, identities, scratch, out);
            case ADDS_WATCH -> addWatch(connection, in, scratch.view, out);
            case CHECKS_WATCHES -> matchWatches(connection, in, false);
            case REMOVES_WATCHES -> matchWatches(connection, in, true);
            case EPHEMERALS -> getEphemerals(connection, in, identities, scratch.pieces, out);
            case DESCENDANT_COUNT -> getAllChildrenNumber(in, identities, scratch, out);
            case IDENTITIES -> whoAmI(identities, out);
            case RESTORES_WATCHES -> throw new IllegalArgumentException(op + " has no reply body");
        };
    }

    boolean mayRead(List<Acl> acl, List<Id> identities, ReadBuffers scratch) {
        return scratch.checks.allows(acls, acl, Acl.READ, identities);
    }

    static String string(JuteReader in, int offset, int length) {
        return new String(in.array(), offset, length, StandardCharsets.UTF_8);
    }

    private ErrorCode getData(
            ClientHandle watcher,
            JuteReader in,
            List<Id> identities,
            ReadBuffers scratch,
            JuteWriter out) {
        ZnodeView view = scratch.view;
        int length = ReplySizes.pathLength(in);
        int offset = in.position();
        in.skip(length);
        boolean watch = in.readBoolean();
        if (keeper.isFlags(in.array(), offset, length) && watcher != null) {
            keeper.writeFlags(watcher, watch, out);
            return ErrorCode.OK;
        }
        if (!tree.find(in.array(), offset, length, view)) {
            return ErrorCode.NONODE;
        }
        if (!mayRead(view.acl(), identities, scratch)) {
            return ErrorCode.NOAUTH;
        }
        ErrorCode error =
                watch && watcher != null
                        ? watch(watcher, string(in, offset, length), false, scratch)
                        : ErrorCode.OK;
        if (error != ErrorCode.OK) {
            return error;
        }
        content.writeData(in.array(), offset, length, scratch, out);
        view.writeStat(out);
        return ErrorCode.OK;
    }

    private ErrorCode exists(
            ClientHandle watcher,
            JuteReader in,
            List<Id> identities,
            ReadBuffers scratch,
            JuteWriter out) {
        ZnodeView view = scratch.view;
        int length = ReplySizes.pathLength(in);
        int offset = in.position();
        in.skip(length);
        boolean watch = in.readBoolean();
        for (int i = offset; i < offset + length; i++) {
            if (in.array()[i] == 0) {
                return ErrorCode.BADARGUMENTS;
            }
        }
        boolean found = tree.find(in.array(), offset, length, view);
        if (found && !mayRead(view.acl(), identities, scratch)) {
            return ErrorCode.NOAUTH;
        }
        // Also if the znode does not exist: the watch waits for its creation.
        ErrorCode error =
                watch && watcher != null
                        ? watch(watcher, string(in, offset, length), false, !found, scratch)
                        : ErrorCode.OK;
        if (error != ErrorCode.OK) {
            return error;
        }
        if (!found) {
            return ErrorCode.NONODE;
        }
        view.writeStat(out);
        return ErrorCode.OK;
    }

    private ErrorCode getChildren(
            ClientHandle watcher,
            JuteReader in,
            List<Id> identities,
            ReadBuffers scratch,
            JuteWriter out,
            OpCode op) {
        ZnodeView view = scratch.view;
        int length = ReplySizes.pathLength(in);
        int offset = in.position();
        in.skip(length);
        boolean watch = in.readBoolean();
        if (!tree.find(in.array(), offset, length, view)) {
            return ErrorCode.NONODE;
        }
        if (!mayRead(view.acl(), identities, scratch)) {
            return ErrorCode.NOAUTH;
        }
        ErrorCode error =
                watch && watcher != null
                        ? watch(watcher, string(in, offset, length), true, scratch)
                        : ErrorCode.OK;
        if (error != ErrorCode.OK) {
            return error;
        }
        content.writeChildren(in.array(), offset, length, scratch, out);
        if (op != OpCode.GET_CHILDREN) {
            view.writeStat(out);
        }
        return ErrorCode.OK;
    }

    private ErrorCode getAcl(
            JuteReader in, List<Id> identities, ReadBuffers scratch, JuteWriter out) {
        ZnodeView view = scratch.view;
        int length = ReplySizes.pathLength(in);
        if (!tree.find(in.array(), in.position(), length, view)) {
            return ErrorCode.NONODE;
        }
        List<Acl> acl = view.acl();
        if (!scratch.checks.allows(acls, acl, Acl.READ | Acl.ADMIN, identities)) {
            return ErrorCode.NOAUTH;
        }
        Acl.writeList(out, acls.allows(acl, Acl.ADMIN, identities) ? acl : acls.masked(acl));
        view.writeStat(out);
        return ErrorCode.OK;
    }

    private ErrorCode multiRead(
            MultiReadForm form,
            JuteReader in,
            List<Id> identities,
            ReadBuffers scratch,
            JuteWriter out) {
        MultiHeader header = MultiHeader.read(in);
        while (!header.done()) {
            int mark = out.position();
            out.writeInt(header.type()).writeBoolean(false).writeInt(0);
            OpCode part = OpCode.of(header.type());
            if (!form.allows(part)) {
                throw new MarshallingException("multiRead of type " + header.type());
            }
            // Without a watcher, because the watch flag of a part is ignored.
            ErrorCode error = body(null, part, in, identities, scratch, out);
            if (error != ErrorCode.OK) {
                out.truncate(mark);
                form.writeError(part, error, out);
            }
            scratch.pieces.moveIfLong(out);
            header = MultiHeader.read(in);
        }
        MultiHeader.END.write(out);
        return ErrorCode.OK;
    }

    private ErrorCode addWatch(
            ClientHandle watcher, JuteReader in, ZnodeView view, JuteWriter out) {
        String path = in.readString();
        WatchMode mode =
                switch (in.readInt()) {
                    case 0 -> WatchMode.PERSISTENT;
                    case 1 -> WatchMode.PERSISTENT_RECURSIVE;
                    default -> throw new MarshallingException("unknown watch mode");
                };
        if (path != null) {
            boolean missing = !tree.find(path, view);
            ErrorCode error =
                    admitWatch(watcher, path, true, mode == WatchMode.PERSISTENT, missing);
            if (error != ErrorCode.OK) {
                return error;
            }
            watches.addPersistent(path, watcher, mode);
            if (missing) {
                watches.setMissing(path);
            }
        }
        out.writeInt(0);
        return ErrorCode.OK;
    }

    /** The events that the client has missed are sent before the reply. */
    private void setWatches(
            ClientHandle watcher,
            SetWatches request,
            List<Id> identities,
            ReadBuffers scratch,
            JuteWriter out) {
        new WatchReplay(
                        WatchReplay.Znodes.of(
                                tree, scratch.view, acl -> mayRead(acl, identities, scratch)),
                        watches,
                        watcher,
                        (type, path) -> {
                            if (eventGate.passes(watcher, type, path)) {
                                EventBlock.writeFrame(out, type, path, WatchReplay.REPLAY_ZXID);
                                scratch.pieces.moveIfLong(out);
                            }
                        },
                        request.relativeZxid())
                .replay(
                        request.data(),
                        request.exist(),
                        request.child(),
                        request.persistent(),
                        request.persistentRecursive());
    }

    private ErrorCode matchWatches(ClientHandle watcher, JuteReader in, boolean remove) {
        String path = in.readString();
        int type = in.readInt();
        if (type < 1 || type > 5) {
            throw new MarshallingException("unknown watcher type " + type);
        }
        return path != null && watches.match(path, watcher, type, remove)
                ? ErrorCode.OK
                : ErrorCode.NOWATCHER;
    }

    private ErrorCode getEphemerals(
            ClientHandle connection,
            JuteReader in,
            List<Id> identities,
            ReplyPieces pieces,
            JuteWriter out) {
        String prefix = ReplySizes.prefix(in);
        List<String> paths = tree.ephemerals(connection.sessionId(), prefix);
        if (!access.state().isIdle()) {
            ClientAccess rights = connection.access(access, identities);
            paths = paths.stream().filter(path -> rights.allows(path, Need.STAT)).toList();
        }
        out.writeInt(paths.size());
        paths.forEach(path -> pieces.moveIfLong(out.writeString(path)));
        return ErrorCode.OK;
    }

    private ErrorCode getAllChildrenNumber(
            JuteReader in, List<Id> identities, ReadBuffers scratch, JuteWriter out) {
        ZnodeView view = scratch.view;
        String path = in.readString();
        if (path == null) {
            throw new MarshallingException("null path");
        }
        if (!tree.find(path, view)) {
            return ErrorCode.NONODE;
        }
        if (!mayRead(view.acl(), identities, scratch)) {
            return ErrorCode.NOAUTH;
        }
        out.writeInt(tree.countDescendants(path));
        return ErrorCode.OK;
    }

    private ErrorCode whoAmI(List<Id> identities, JuteWriter out) {
        List<Id> shown = acls.whoAmI(identities);
        out.writeInt(shown.size());
        for (Id id : shown) {
            id.write(out);
        }
        return ErrorCode.OK;
    }
}
