package zabra.server.console;

import java.util.List;
import zabra.admin.export.ExportWriter;
import zabra.admin.export.Node;
import zabra.peer.load.Accounting;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.OpCode;
import zabra.protocol.Printable;
import zabra.protocol.Slice;
import zabra.protocol.Stat;

/**
 * Exports a subtree with requests in the user's session. The first pass reads the znodes, and the
 * second pass finds out whether they have changed meanwhile. Not thread-safe.
 */
final class SubtreeExport {
    /** The line of a znode can be six times as long, and the memory budget does not count it. */
    private static final int ZNODE_BYTES_MAX = 1 << 20;

    private static final byte[] NOTHING = {};

    private final UserSession user;
    private final TreeBrowser browser;
    private final ExportWriter writer;
    private final ExportOrder firstPass;
    private final ExportOrder secondPass;
    private long laterRevisions;
    private boolean complete;

    SubtreeExport(UserSession user, TreeBrowser browser, String root, String servers) {
        this.user = user;
        this.browser = browser;
        writer = ExportWriter.ofEnsemble(root, servers);
        firstPass = new ExportOrder(root);
        secondPass = new ExportOrder(root);
    }

    /** Handles one znode, and returns the next bytes of the file, if any. A failure is final. */
    byte[] advance() throws ApiException {
        if (firstPass.hasNext()) {
            return visitNext(firstPass);
        }
        if (writer.znodes() == 0) {
            throw ApiException.of(ErrorCode.NONODE);
        }
        if (secondPass.hasNext()) {
            return visitNext(secondPass);
        }
        complete = true;
        return writer.end(isInstant());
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

    private byte[] visitNext(ExportOrder pass) throws ApiException {
        String path = pass.next();
        try {
            Stat stat = TreeApi.stat(user, path);
            Node node = pass.equals(firstPass) ? read(path, stat) : null;
            if (stat.numChildren() > 0
                    && !pass.descend(path, browser.childrenFor(user.identities()))) {
                throw new ApiException(
                        409,
                        "CHANGED",
                        "Another client has just deleted or protected it. Try again.");
            }
            if (node != null) {
                return writer.add(node);
            }
            laterRevisions = Node.Revision.of(stat).hash(laterRevisions, path);
        } catch (ApiException e) {
            // Only a deleted znode may be missing from an export.
            if (!e.code().equals(ErrorCode.NONODE.name())) {
                throw new ApiException(
                        e.status(),
                        e.code(),
                        "The export stopped at "
                                + Printable.line(Accounting.cut(path))
                                + ". "
                                + e.getMessage());
            }
        }
        return NOTHING;
    }

    /** The stat is older than the data and the ACL, so the second pass notices each change. */
    private Node read(String path, Stat stat) throws ApiException {
        JuteReader reply =
                user.request(OpCode.GET_DATA, out -> out.writeString(path).writeBoolean(false));
        byte[] data = reply.readBuffer();
        if (data != null && data.length > ZNODE_BYTES_MAX) {
            throw ApiException.invalid("It is too large for the console. Use zabra export.");
        }
        List<Acl> acl = Acl.readList(user.request(OpCode.GET_ACL, out -> out.writeString(path)));
        Node node =
                Node.of(
                        path,
                        data == null ? null : Slice.of(data),
                        acl,
                        stat,
                        Stat.read(reply).ephemeralOwner());
        if (node.hasHiddenAcl()) {
            throw new ApiException(
                    403, "NOAUTH", "You need the permission admin to read its whole ACL.");
        }
        return node;
    }
}
