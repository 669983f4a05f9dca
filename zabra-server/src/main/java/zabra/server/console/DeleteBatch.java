package zabra.server.console;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import zabra.peer.load.Accounting;
import zabra.protocol.Paths;
import zabra.protocol.Printable;
import zabra.tree.ZnodeView;

/**
 * Collects the paths for one step of a recursive delete, children before their parent. Its work
 * does not grow with the subtree.
 */
final class DeleteBatch {
    private static final int PATHS_MAX = 500;
    private static final int CHARACTERS_MAX = 16_000;
    private static final int DEPTH_MAX = 200;

    private record Child(String name, boolean isParent) {}

    /** The first children of a parent: all, or more than a batch can take. */
    private static final class FirstChildren implements ZnodeView.ChildVisitor {
        private final List<Child> found = new ArrayList<>();
        private long characters;

        @Override
        public void child(byte[] utf8, int from, int to, boolean hasChildren) {
            if (!isFull(found.size(), characters)) {
                found.add(
                        new Child(
                                new String(utf8, from, to - from, StandardCharsets.UTF_8),
                                hasChildren));
                characters += found.getLast().name().length();
            }
        }
    }

    private final ChildSource children;
    private final Predicate<String> isGone;
    private final List<String> paths = new ArrayList<>();
    private long characters;

    DeleteBatch(ChildSource children, Predicate<String> isGone) {
        this.isGone = isGone;
        this.children = children;
    }

    /** Ends with the top if the batch has the whole rest of the subtree. */
    List<String> of(String top) throws ApiException {
        addBelow(top, 0);
        if (!isFull(paths.size(), characters)) {
            paths.add(top);
        }
        return paths;
    }

    /** Refuses a parent that lies too deep below the top of a delete. */
    static void checkDepth(String parent, int depth) throws ApiException {
        if (depth > DEPTH_MAX || parent.length() > CHARACTERS_MAX) {
            throw ApiException.invalid(
                    "This subtree is too deep for the console. Use deleteall in the shell.");
        }
    }

    private void addBelow(String parent, int depth) throws ApiException {
        checkDepth(parent, depth);
        FirstChildren first = new FirstChildren();
        if (!children.visit(parent, first, () -> isFull(first.found.size(), first.characters))
                && !isGone.test(parent)) {
            throw new ApiException(
                    403,
                    "NOAUTH",
                    "You may not list " + Printable.line(Accounting.cut(parent)) + ".");
        }
        for (Child child : first.found) {
            String path = Paths.child(parent, child.name());
            if (child.isParent()) {
                addBelow(path, depth + 1);
            }
            if (isFull(paths.size(), characters)) {
                return;
            }
            paths.add(path);
            characters += path.length();
        }
    }

    private static boolean isFull(int count, long characters) {
        return count >= PATHS_MAX || characters >= CHARACTERS_MAX;
    }
}
