package zabra.server.selfcheck.capacity;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Arguments;
import zabra.admin.reports.Reports;
import zabra.peer.Peer;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Id;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/** Lists children in pages, for a parent whose list does not fit into one reply. Any thread. */
public final class ChildPages {
    /** Only names of several kilobytes make a page so long. */
    private static final int PAGE_BYTES_MAX = 2 << 20;

    private final List<String> names = new ArrayList<>();
    private long bytes;
    private long next;

    private ChildPages() {}

    /** Checks the ACL as getChildren does. */
    public static Reports.ChildPage read(Peer peer, Arguments.Page asked, List<Id> identities)
            throws AdminException {
        ChildPages page = new ChildPages();
        ErrorCode result =
                peer.readTree(tree ->
                        page.fill(
                                tree,
                                asked.parent(),
                                asked.cursor(),
                                acl -> peer.acls().allows(acl, Acl.READ, identities)));
        return switch (result) {
            case OK -> new Reports.ChildPage(page.names, page.next);
            case NONODE ->
                    throw new AdminException(AdminException.Kind.NOT_FOUND, "it has no such znode");
            case NOAUTH ->
                    throw new AdminException(
                            AdminException.Kind.NOT_ALLOWED, "the ACL does not allow this");
            default ->
                    throw new AdminException(
                            AdminException.Kind.FAILED,
                            "it is loading its tree, or the page is too long");
        };
    }

    private ErrorCode fill(DataTree tree, String path, long cursor, Predicate<List<Acl>> mayRead) {
        ZnodeView parent = new ZnodeView();
        if (tree.isUnloaded()) {
            return ErrorCode.SYSTEMERROR;
        }
        if (!tree.find(path, parent)) {
            return ErrorCode.NONODE;
        }
        if (!mayRead.test(parent.acl())) {
            return ErrorCode.NOAUTH;
        }
        next = parent.childSlice(cursor, (utf8, from, to, _) -> add(utf8, from, to - from));
        return bytes <= PAGE_BYTES_MAX ? ErrorCode.OK : ErrorCode.SYSTEMERROR;
    }

    private void add(byte[] utf8, int from, int length) {
        bytes += length;
        if (bytes <= PAGE_BYTES_MAX) {
            names.add(new String(utf8, from, length, StandardCharsets.UTF_8));
        }
    }
}
