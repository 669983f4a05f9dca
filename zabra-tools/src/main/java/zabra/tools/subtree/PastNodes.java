package zabra.tools.subtree;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import zabra.admin.export.Node;
import zabra.tools.history.PastTree;
import zabra.tools.history.SortedTree;

/** Reads a subtree of a past tree. The stream is empty if the root does not exist. */
public final class PastNodes implements Nodes {
    private final SortedTree.Cursor cursor;
    private final List<Node> ancestors = new ArrayList<>();
    private Node next;

    public PastNodes(PastTree<SortedTree> past, String root) throws IOException {
        cursor = past.tree().read(root);
        for (next = read(); next != null && !next.path().equals(root); next = read()) {
            ancestors.add(next);
        }
    }

    /** Fails if the root did not exist. */
    public static PastNodes ofExisting(PastTree<SortedTree> past, String root) throws IOException {
        PastNodes nodes = new PastNodes(past, root);
        if (nodes.isEmpty()) {
            throw new IOException(
                    root
                            + " does not exist in "
                            + past
                            + ". If it was deleted, use before:ZXID with the zxid of the first"
                            + " delete");
        }
        return nodes;
    }

    /** Whether no znode is left. */
    public boolean isEmpty() {
        return next == null;
    }

    /** The znodes above the root, the nearest first. */
    List<Node> ancestors() {
        return ancestors.reversed();
    }

    @Override
    public Node next() throws IOException {
        Node node = next;
        next = read();
        return node;
    }

    private Node read() throws IOException {
        SortedTree.Entry entry = cursor.next();
        while (entry != null && Node.isSystem(entry.path())) {
            entry = cursor.next();
        }
        return entry == null
                ? null
                : Node.of(entry.path(), entry.data(), entry.acl(), entry.stat());
    }
}
