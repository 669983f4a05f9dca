package zabra.tools.subtree;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import zabra.admin.export.Node;
import zabra.tools.text.TreeOrder;

/** A stream of znodes in {@link zabra.tools.text.TreeOrder}. One thread. */
public interface Nodes {
    /** Returns null at the end. */
    Node next() throws IOException, InterruptedException;

    /** Gets the znodes of one path from two streams. One of them may be null. */
    interface PairVisitor {
        void visit(Node left, Node right) throws IOException, InterruptedException;
    }

    /** Visits each path of two streams once, in order. */
    static void join(Nodes lefts, Nodes rights, PairVisitor visitor)
            throws IOException, InterruptedException {
        Node left = lefts.next();
        Node right = rights.next();
        while (left != null || right != null) {
            int order = left == null ? 1 : -1;
            if (left != null && right != null) {
                order = TreeOrder.compare(left.path(), right.path());
            }
            visitor.visit(order <= 0 ? left : null, order >= 0 ? right : null);
            if (order <= 0) {
                left = lefts.next();
            }
            if (order >= 0) {
                right = rights.next();
            }
        }
    }

    /** The same stream, which reports how far it is. */
    default Nodes reporting(String verb, Consumer<String> progress) {
        AtomicLong count = new AtomicLong();
        return () -> {
            if (count.incrementAndGet() % 10_000 == 0) {
                progress.accept(verb + " " + count + " znodes");
            }
            return next();
        };
    }
}
