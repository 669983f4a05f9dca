package zabra.server.console;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import zabra.admin.export.ExportWriter;
import zabra.admin.export.Node;
import zabra.peer.load.Accounting;
import zabra.peer.port.Clock;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.protocol.Slice;
import zabra.protocol.Stat;
import zabra.server.console.ExportOrder.Next;
import zabra.server.console.UserSession.Reply;

/**
 * Exports a subtree with requests in the user's session. The first pass reads the znodes, and the
 * second pass finds out whether they have changed meanwhile. Not thread-safe.
 */
final class SubtreeExport {
    /** The line of a znode can be six times as long, and the memory budget does not count it. */
    private static final int ZNODE_BYTES_MAX = 1 << 20;

    private static final int BATCH_MAX = 128;

    /** One batch reads about this much data, unless a single znode has more. */
    private static final int BATCH_BYTES = 64 << 10;

    /**
     * After a batch that takes longer, the next has one request, because a limit may slow this
     * user.
     */
    private static final int SLOW_BATCH_MILLIS = 100;

    private static final byte[] NOTHING = {};

    /** A znode whose data is still to be read. A deleted znode has no ACL and no stat. */
    private record Described(String path, List<Acl> acl, Stat stat) {}

    private final UserSession user;
    private final TreeBrowser browser;
    private final Clock clock;
    private final ExportWriter writer;
    private final ExportOrder firstPass;
    private final ExportOrder secondPass;
    private final Deque<Described> described = new ArrayDeque<>();
    private int batchSize = 1;

    /** The last znode that the first pass has missed. Its descendants must stay out, too. */
    private String deleted;

    private long laterRevisions;
    private boolean complete;

    SubtreeExport(UserSession user, TreeBrowser browser, Clock clock, String root, String servers) {
        this.user = user;
        this.browser = browser;
        this.clock = clock;
        writer = ExportWriter.ofEnsemble(root, servers);
        firstPass = new ExportOrder(root);
        secondPass = new ExportOrder(root);
    }

    /** Sends one batch of requests, and returns the next bytes of the file. A failure is final. */
    byte[] advance() throws ApiException {
        long begun = clock.monotonicMillis();
        byte[] lines = NOTHING;
        if (!described.isEmpty()) {
            lines = readData();
        } else if (firstPass.hasNext()) {
            readAcls();
        } else if (writer.znodes() == 0) {
            throw ApiException.of(ErrorCode.NONODE);
        } else if (secondPass.hasNext()) {
            readStats();
        } else {
            complete = true;
            lines = writer.end(isInstant());
        }
        boolean slow = clock.monotonicMillis() - begun > SLOW_BATCH_MILLIS;
        batchSize = slow ? 1 : Math.min(BATCH_MAX, 2 * batchSize);
        return lines;
    }

    boolean isComplete() {
        return complete;
    }

    /** Whether the subtree was exactly like this at one instant. False until the end. */
    boolean isInstant() {
        return complete && laterRevisions == writer.revisions();
    }

    long znodes() {
        return writer.znodes();
    }

    /** Reads the ACLs and stats before the data, so the second pass notices each change. */
    private void readAcls() throws ApiException {
        List<Next> batch = take(firstPass);
        List<Reply> replies =
                ask(OpCode.GET_ACL, batch, (znode, out) -> out.writeString(znode.path()));
        for (int i = 0; i < batch.size(); i++) {
            Next znode = batch.get(i);
            if (exists(znode.path(), replies.get(i))) {
                JuteReader reply = replies.get(i).record();
                described.add(new Described(znode.path(), Acl.readList(reply), stat(znode, reply)));
            } else {
                described.add(new Described(znode.path(), null, null));
            }
        }
    }

    private byte[] readData() throws ApiException {
        List<Described> batch = new ArrayList<>();
        for (long bytes = 0;
                !described.isEmpty() && batch.size() < batchSize && bytes < BATCH_BYTES; ) {
            batch.add(described.remove());
            bytes += batch.getLast().stat() == null ? 0 : batch.getLast().stat().dataLength();
        }
        List<Reply> replies =
                ask(OpCode.GET_DATA, batch, (znode, out) -> withoutWatch(znode.path(), out));
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (int i = 0; i < batch.size(); i++) {
            Described znode = batch.get(i);
            if (deleted != null && Paths.isIn(znode.path(), deleted)) {
                continue;
            }
            Node node =
                    exists(znode.path(), replies.get(i)) && znode.stat() != null
                            ? node(znode, replies.get(i).record())
                            : null;
            if (node == null) {
                deleted = znode.path();
            } else {
                lines.writeBytes(writer.add(node));
            }
        }
        return lines.toByteArray();
    }

    private void readStats() throws ApiException {
        List<Next> batch = take(secondPass);
        List<Reply> replies =
                ask(OpCode.EXISTS, batch, (znode, out) -> withoutWatch(znode.path(), out));
        for (int i = 0; i < batch.size(); i++) {
            Next znode = batch.get(i);
            if (exists(znode.path(), replies.get(i))) {
                Stat stat = stat(znode, replies.get(i).record());
                laterRevisions = Node.Revision.of(stat).hash(laterRevisions, znode.path());
            }
        }
    }

    private List<Next> take(ExportOrder pass) throws ApiException {
        ChildSource children = browser.childrenFor(user.identities());
        List<Next> batch = new ArrayList<>();
        while (pass.hasNext() && batch.size() < batchSize) {
            String path = pass.peek();
            try {
                batch.add(pass.next(children));
            } catch (ApiException e) {
                throw stoppedAt(path, e);
            }
        }
        return batch;
    }

    private <T> List<Reply> ask(OpCode op, List<T> batch, BiConsumer<T, JuteWriter> record)
            throws ApiException {
        List<Consumer<JuteWriter>> records = new ArrayList<>();
        batch.forEach(znode -> records.add(out -> record.accept(znode, out)));
        return user.requestAll(op, records);
    }

    private static void withoutWatch(String path, JuteWriter out) {
        out.writeString(path).writeBoolean(false);
    }

    /** Fails for other errors, because only a deleted znode may be missing from an export. */
    private static boolean exists(String path, Reply reply) throws ApiException {
        if (reply.error() != ErrorCode.OK && reply.error() != ErrorCode.NONODE) {
            throw stoppedAt(path, ApiException.of(reply.error()));
        }
        return reply.error() == ErrorCode.OK;
    }

    private static Stat stat(Next znode, JuteReader reply) throws ApiException {
        Stat stat = Stat.read(reply);
        if (stat.numChildren() > 0 && !znode.listed()) {
            throw stoppedAt(
                    znode.path(),
                    new ApiException(
                            409,
                            "CHANGED",
                            "You may not list its children, or another client has just deleted"
                                    + " it."));
        }
        return stat;
    }

    /** Returns null if the znode has been deleted since this reply. */
    private Node node(Described znode, JuteReader reply) throws ApiException {
        byte[] data = reply.readBuffer();
        if (data != null && data.length > ZNODE_BYTES_MAX) {
            throw stoppedAt(
                    znode.path(),
                    ApiException.invalid("It is too large for the console. Use zabra export."));
        }
        Stat now = Stat.read(reply);
        List<Acl> acl = znode.acl();
        if (!Node.keepsAcl(znode.stat(), now)) {
            // Reads the ACL again, because the old one might open the new data to more users.
            Reply again =
                    user.requestAll(OpCode.GET_ACL, List.of(out -> out.writeString(znode.path())))
                            .getFirst();
            if (!exists(znode.path(), again)) {
                return null;
            }
            acl = Acl.readList(again.record());
        }
        Node node =
                Node.of(
                        znode.path(),
                        data == null ? null : Slice.of(data),
                        acl,
                        znode.stat(),
                        now.ephemeralOwner());
        if (node.hasHiddenAcl()) {
            throw stoppedAt(
                    znode.path(),
                    new ApiException(
                            403, "NOAUTH", "You need the permission admin to read its whole ACL."));
        }
        return node;
    }

    private static ApiException stoppedAt(String path, ApiException cause) {
        return new ApiException(
                cause.status(),
                cause.code(),
                "The export stopped at "
                        + Printable.line(Accounting.cut(path))
                        + ". "
                        + cause.getMessage());
    }
}
