package zabra.tools.access;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import zabra.admin.reports.AccessReports;
import zabra.admin.review.ZnodeTree;
import zabra.peer.access.Need;
import zabra.peer.access.UseRecord;
import zabra.protocol.Paths;

/** Finds the largest subtrees in which the record has no recent use. It changes nothing. */
public final class UnusedSubtrees {

    /**
     * One subtree.
     *
     * @param lastUse milliseconds since 1970; 0 if the record has none
     * @param parentRead whether a client may have seen its name in a list, which can be all it
     *     needs
     */
    public record Row(String path, long znodes, long lastUse, boolean parentRead) {}

    /**
     * @param notExamined children of very large parents
     */
    public record Found(List<Row> unused, long notExamined) {}

    private final ZnodeTree tree;
    private final long beforeMillis;
    private final List<Row> rows = new ArrayList<>();
    private long notExamined;

    private UnusedSubtrees(ZnodeTree tree, long beforeMillis) {
        this.tree = tree;
        this.beforeMillis = beforeMillis;
    }

    /**
     * @param beforeMillis a use before this time does not count; at least 1
     */
    public static Found find(List<UseRecord.Client> clients, ZnodeTree tree, long beforeMillis)
            throws IOException {
        UseTree<String> root = new UseTree<>(Paths.ROOT);
        clients.forEach(client -> client.uses().forEach(use -> root.add("", use)));
        UnusedSubtrees search = new UnusedSubtrees(tree, beforeMillis);
        search.visit(root, 0);
        search.rows.sort(
                Comparator.comparingLong((Row row) -> -row.znodes).thenComparing(Row::path));
        return new Found(search.rows, search.notExamined);
    }

    /**
     * @param inherited the last use that may have been anywhere below an ancestor
     */
    private void visit(UseTree<String> node, long inherited) throws IOException {
        long anywhere = Math.max(inherited, node.lastBelow);
        if (anywhere >= beforeMillis) {
            return;
        }
        boolean read = (node.here.getOrDefault("", 0) & Need.READ.bit()) != 0;
        AccessReports.Children children = tree.children(node.path);
        notExamined += children.more();
        for (AccessReports.Child child : children.children()) {
            String path = Paths.child(node.path, child.name());
            UseTree<String> used = node.children.get(child.name());
            long last = Math.max(anywhere, used == null ? 0 : used.lastOfAll());
            if (UseTree.isSystem(path)) {
                continue;
            }
            if (used == null || last < beforeMillis) {
                rows.add(new Row(path, child.znodes(), last, read));
            } else if (child.znodes() > 1) {
                visit(used, anywhere);
            }
        }
    }
}
