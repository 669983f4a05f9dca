package zabra.peer.read;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.Extensions;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.KeeperFlags;
import zabra.protocol.MarshallingException;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.Stat;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;
import zabra.tree.acl.Acls;

/**
 * The reads that only ClickHouse Keeper has: its feature flags, its filtered list and its form of
 * multiRead. The caller holds the tree lock.
 */
record KeeperReads(ReadExecutor reads, DataTree tree, Acls acls, Extensions extensions) {
    /** The filters of a list. The third one selects the other children. */
    static final int ALL = 0;

    private static final int EPHEMERALS = 2;

    private static final byte[] FLAGS = KeeperFlags.PATH.getBytes(StandardCharsets.UTF_8);
    private static final int WRITES =
            KeeperFlags.CHECK_NOT_EXISTS
                    | KeeperFlags.CREATE_IF_NOT_EXISTS
                    | KeeperFlags.REMOVE_RECURSIVE;

    private static final MultiReadForm FORM =
            new MultiReadForm() {
                @Override
                boolean allows(OpCode part) {
                    return super.allows(part)
                            || (part != null && part.part() == OpCode.Part.OF_KEEPER_READ);
                }

                @Override
                void writeError(OpCode part, ErrorCode error, JuteWriter out) {
                    new MultiHeader(part.code(), false, error.code()).write(out);
                }
            };

    /** The form of multiRead that this client expects. */
    static MultiReadForm formOf(ClientHandle connection) {
        return connection.hasKeeperForm() ? FORM : MultiReadForm.ZOOKEEPER;
    }

    boolean isFlags(byte[] text, int offset, int length) {
        return extensions.hasKeeper()
                && Arrays.equals(text, offset, offset + length, FLAGS, 0, FLAGS.length);
    }

    /**
     * ClickHouse asks in its first request, without a watch. Other clients keep ZooKeeper's
     * multiRead.
     */
    void writeFlags(ClientHandle connection, boolean watch, JuteWriter out) {
        if (!watch) {
            connection.askForKeeperForm();
        }
        int flags =
                KeeperFlags.FILTERED_LIST
                        | (connection.hasKeeperForm() ? KeeperFlags.MULTI_READ : 0)
                        | (extensions.hasKeeperOnAllVoters() ? WRITES : 0);
        out.writeBuffer(new byte[] {(byte) flags});
        new Stat(0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0).write(out);
    }

    /**
     * @param watcher null in a multiRead, which sets no watches
     */
    ErrorCode filteredList(
            ClientHandle watcher,
            JuteReader in,
            List<Id> identities,
            ReadBuffers scratch,
            JuteWriter out) {
        int length = ReplySizes.pathLength(in);
        int offset = in.position();
        in.skip(length);
        boolean watch = in.readBoolean();
        int filter = readFilter(in);
        if (!tree.find(in.array(), offset, length, scratch.view)) {
            return ErrorCode.NONODE;
        }
        if (!reads.mayRead(scratch.view.acl(), identities, scratch)) {
            return ErrorCode.NOAUTH;
        }
        int matching = filter == ALL ? 0 : count(filter, identities, scratch);
        if (matching < 0) {
            return ErrorCode.NOAUTH;
        }
        if (watch && watcher != null) {
            ErrorCode error =
                    reads.watch(watcher, ReadExecutor.string(in, offset, length), true, scratch);
            if (error != ErrorCode.OK) {
                return error;
            }
        }
        if (filter == ALL) {
            reads.content.writeChildren(in.array(), offset, length, scratch, out);
        } else {
            writeNames(filter, scratch, out.writeInt(matching));
        }
        scratch.view.writeStat(out);
        return ErrorCode.OK;
    }

    private static int readFilter(JuteReader in) {
        int filter = in.readByte();
        if (filter < ALL || filter > EPHEMERALS) {
            throw new MarshallingException("unknown filter " + filter);
        }
        return filter;
    }

    /**
     * Counts the matching children of the view's znode. Returns -1 unless the client may read all
     * children.
     */
    private int count(int filter, List<Id> identities, ReadBuffers scratch) {
        int[] count = {0};
        tree.children(
                scratch.view,
                scratch.child,
                (_, _, _) -> {
                    if (count[0] < 0
                            || !scratch.checks.allows(
                                    acls, scratch.child.acl(), Acl.READ, identities)) {
                        count[0] = -1;
                    } else if (matches(filter, scratch.child)) {
                        count[0]++;
                    }
                });
        return count[0];
    }

    private void writeNames(int filter, ReadBuffers scratch, JuteWriter out) {
        tree.children(
                scratch.view,
                scratch.child,
                (name, from, length) -> {
                    if (matches(filter, scratch.child)) {
                        scratch.pieces.writeBuffer(out, name, from, length);
                    }
                });
    }

    private static boolean matches(int filter, ZnodeView child) {
        return child.isEphemeral() == (filter == EPHEMERALS);
    }
}
