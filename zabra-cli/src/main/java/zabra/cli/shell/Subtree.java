package zabra.cli.shell;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import zabra.client.Children;
import zabra.client.ClientException;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;

/**
 * Walks through a znode and all below it. It skips znodes that are deleted meanwhile. Not
 * thread-safe.
 */
final class Subtree {
    /** So many requests are sent before the first reply is needed. */
    private static final int AHEAD = 200;

    /**
     * A visited znode.
     *
     * @param depth 0 for the root of the walk
     * @param last whether it is the last of its siblings
     * @param stat empty if the client may not read it
     * @param children their sorted paths; none at the deepest level of the walk
     */
    record Node(String path, int depth, boolean last, Optional<Stat> stat, List<String> children) {}

    private static final class Pending {
        private final String path;
        private final int depth;
        private final boolean last;

        /** Null until the request is sent. */
        private Answer answer;

        Pending(String path, int depth, boolean last) {
            this.path = path;
            this.depth = depth;
            this.last = last;
        }
    }

    private interface Answer {
        /** Empty if the znode does not exist. */
        Optional<Children> await() throws InterruptedException;
    }

    private final ZabraClient client;
    private final int depthMax;
    private final boolean skipsUnreadable;

    /** The next one is first. */
    private final Deque<Pending> pending = new ArrayDeque<>();

    private Subtree(ZabraClient client, int depthMax, boolean skipsUnreadable) {
        this.client = client;
        this.depthMax = depthMax;
        this.skipsUnreadable = skipsUnreadable;
    }

    /**
     * Visits each path in the order of ZooKeeper's {@code ls -R}: the children of a znode in
     * alphabetical order, then what is below the first one, and so on.
     *
     * @throws ClientException if the root does not exist, or the client may not read a znode
     */
    static void visit(ZabraClient client, String root, Consumer<String> visitor)
            throws InterruptedException {
        new Subtree(client, Integer.MAX_VALUE, false)
                .run(
                        root,
                        node -> {
                            if (node.depth() == 0) {
                                visitor.accept(root);
                            }
                            node.children().forEach(visitor);
                        });
    }

    /**
     * Visits each znode directly before its subtree.
     *
     * @throws ClientException if the root does not exist, or the client may not read it
     */
    static void walk(ZabraClient client, String root, int depthMax, Consumer<Node> visitor)
            throws InterruptedException {
        new Subtree(client, depthMax, true).run(root, visitor);
    }

    private void run(String root, Consumer<Node> visitor) throws InterruptedException {
        pending.push(new Pending(root, 0, true));
        while (!pending.isEmpty()) {
            askAhead();
            await(pending.pop())
                    .ifPresent(node -> {
                        visitor.accept(node);
                        int last = node.children().size() - 1;
                        for (int i = last; i >= 0; i--) {
                            pending.push(
                                    new Pending(
                                            node.children().get(i), node.depth() + 1, i == last));
                        }
                    });
        }
    }

    /** Sends the next requests, unless the first of them is already sent. */
    private void askAhead() {
        int asked = 0;
        for (Pending next : pending) {
            if (next.answer != null || asked == AHEAD) {
                return;
            }
            next.answer = ask(next);
            asked++;
        }
    }

    /** The deepest level needs only the stat, however many children it has. */
    private Answer ask(Pending znode) {
        if (znode.depth == depthMax) {
            Reply<Optional<Stat>> reply = client.exists(znode.path);
            return () -> reply.await().map(stat -> new Children(List.of(), stat));
        }
        Reply<Children> reply = client.children(znode.path);
        return () -> Optional.of(reply.await());
    }

    private Optional<Node> await(Pending znode) throws InterruptedException {
        try {
            return znode.answer
                    .await()
                    .map(found ->
                            new Node(
                                    znode.path,
                                    znode.depth,
                                    znode.last,
                                    Optional.of(found.stat()),
                                    found.names().stream()
                                            .sorted()
                                            .map(name -> Paths.child(znode.path, name))
                                            .toList()));
        } catch (ClientException e) {
            if (znode.depth > 0 && e.code() == ErrorCode.NONODE) {
                return Optional.empty();
            }
            if (znode.depth > 0 && e.code() == ErrorCode.NOAUTH && skipsUnreadable) {
                return Optional.of(
                        new Node(znode.path, znode.depth, znode.last, Optional.empty(), List.of()));
            }
            throw e;
        }
    }

    /** All paths, parents before their children. */
    static List<String> list(ZabraClient client, String root) throws InterruptedException {
        List<String> paths = new ArrayList<>();
        visit(client, root, paths::add);
        return paths;
    }
}
