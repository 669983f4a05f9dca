package zabra.tools.subtree;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.tools.history.PastTree;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/** Reads a subtree of a past tree. The stream is empty if the root does not exist. */
public final class PastNodes implements Nodes {
    private final DataTree tree;
    private final ZnodeView view = new ZnodeView();
    private final Deque<String> paths = new ArrayDeque<>();

    public PastNodes(PastTree past, String root) {
        tree = past.tree();
        if (tree.find(root, view)) {
            paths.push(root);
        }
    }

    /** Fails if the root did not exist. */
    public static PastNodes ofExisting(PastTree past, String root) throws IOException {
        PastNodes nodes = new PastNodes(past, root);
        if (nodes.paths.isEmpty()) {
            throw new IOException(root + " does not exist in " + past);
        }
        return nodes;
    }

    @Override
    public Node next() {
        String path = paths.poll();
        if (path == null) {
            return null;
        }
        tree.find(path, view);
        Slice data =
                view.dataLength() < 0
                        ? null
                        : new Slice(view.dataArray(), view.dataOffset(), view.dataLength());
        Node node = Node.of(path, data, view.acl(), view.stat(), view.ephemeralOwner());
        List<String> children = new ArrayList<>();
        tree.children(
                view,
                (utf8, offset, length) ->
                        children.add(
                                Paths.child(
                                        path,
                                        new String(utf8, offset, length, StandardCharsets.UTF_8))));
        children.removeIf(Node::isSystem);
        children.sort(Comparator.reverseOrder());
        children.forEach(paths::push);
        return node;
    }
}
