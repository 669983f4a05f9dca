package zabra.tools.subtree;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import zabra.client.Children;
import zabra.client.ClientException;
import zabra.client.Permissions;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;

/**
 * Walks through a subtree of a running ensemble in {@link zabra.tools.text.TreeOrder}. It sends
 * many requests at once, but keeps only a small part of the subtree in memory. It skips znodes that
 * are deleted meanwhile. A request that fails ends the walk at its znode, not earlier. One thread.
 */
public final class TreeWalk {
    /**
     * A visited znode.
     *
     * @param depth 0 for the root of the walk
     * @param last whether it is the last of its siblings
     * @param stat empty if the client may not read it
     * @param acl empty unless the walk reads the ACLs. It is not older than the stat
     * @param children their sorted names; none at the deepest level of the walk
     */
    public record Found(
            String path,
            int depth,
            boolean last,
            Optional<Stat> stat,
            List<Acl> acl,
            List<String> children) {}

    /** One round asks for no more lists when it knows that they have this many names. */
    private static final int NAMES_MAX = 20_000;

    private enum Mode {
        /** Reads each stat first, and lists only the znodes that have children. */
        STATS_FIRST(1000),
        /** The same, with the request that also gives the ACL. */
        ACLS_FIRST(1000),
        /** Lists each znode, because older ZooKeepers check an ACL only then. */
        LISTS(200),
        /** The same, and continues after a znode that the client may not read. */
        LISTS_WHAT_IT_MAY(200);

        /** The most znodes in one round of requests. */
        private final int window;

        Mode(int window) {
            this.window = window;
        }

        boolean listsFirst() {
            return this == LISTS || this == LISTS_WHAT_IT_MAY;
        }
    }

    private sealed interface Item {}

    private record Unread(String path, int depth, boolean last) implements Item {
        Found found(Optional<Stat> stat, List<Acl> acl, List<String> children) {
            return new Found(path, depth, last, stat, acl, children);
        }
    }

    private record Unlisted(Unread znode, Permissions first) implements Item {}

    private record Siblings(Found parent, Iterator<String> names) implements Item {}

    private record Ready(Found found) implements Item {}

    private record Failed(ClientException cause) implements Item {}

    private interface Answer {
        List<Item> await() throws InterruptedException;
    }

    private final ZabraClient client;
    private final Mode mode;
    private final int depthMax;
    private final Predicate<String> enters;

    /** What remains to be visited, in order. */
    private final Deque<Item> frontier = new ArrayDeque<>();

    private TreeWalk(
            ZabraClient client, String root, Mode mode, int depthMax, Predicate<String> enters) {
        this.client = client;
        this.mode = mode;
        this.depthMax = depthMax;
        this.enters = enters;
        frontier.add(new Unread(root, 0, true));
    }

    /**
     * A walk in which each znode has a stat. It is empty if the root does not exist.
     *
     * @param enters whether to visit a path below the root, and its subtree
     */
    static TreeWalk of(ZabraClient client, String root, Predicate<String> enters) {
        return new TreeWalk(client, root, Mode.STATS_FIRST, Integer.MAX_VALUE, enters);
    }

    /** The same, and each znode also has its ACL. */
    static TreeWalk withAcls(ZabraClient client, String root, Predicate<String> enters) {
        return new TreeWalk(client, root, Mode.ACLS_FIRST, Integer.MAX_VALUE, enters);
    }

    /**
     * Visits each znode directly before its subtree, also those that the client may not read.
     *
     * @throws ClientException if the root does not exist, or the client may not read it
     */
    public static void walk(ZabraClient client, String root, int depthMax, Consumer<Found> visitor)
            throws InterruptedException {
        new TreeWalk(client, root, Mode.LISTS_WHAT_IT_MAY, depthMax, _ -> true).forEach(visitor);
    }

    /**
     * Visits each path in the order of ZooKeeper's {@code ls -R}: the children of a znode in
     * alphabetical order, then what is below the first one, and so on.
     *
     * @throws ClientException if the root does not exist, or the client may not read a znode
     */
    public static void visit(ZabraClient client, String root, Consumer<String> visitor)
            throws InterruptedException {
        new TreeWalk(client, root, Mode.LISTS, Integer.MAX_VALUE, _ -> true)
                .forEach(found -> {
                    if (found.depth() == 0) {
                        visitor.accept(root);
                    }
                    found.children()
                            .forEach(name -> visitor.accept(Paths.child(found.path(), name)));
                });
    }

    /** The paths of {@link #visit}, so parents come before their children. */
    public static List<String> list(ZabraClient client, String root) throws InterruptedException {
        List<String> paths = new ArrayList<>();
        visit(client, root, paths::add);
        return paths;
    }

    private void forEach(Consumer<Found> visitor) throws InterruptedException {
        for (Found found = next(); found != null; found = next()) {
            visitor.accept(found);
        }
    }

    /** Returns null at the end. */
    Found next() throws InterruptedException {
        while (!frontier.isEmpty()) {
            switch (frontier.peek()) {
                case Ready(Found found) -> {
                    frontier.pop();
                    return found;
                }
                case Failed(ClientException cause) -> throw cause;
                case Unread _, Unlisted _, Siblings _ -> advance();
            }
        }
        return null;
    }

    /** Sends one round of requests for the first items, and replaces these by the answers. */
    private void advance() throws InterruptedException {
        List<Supplier<Answer>> requests = new ArrayList<>();
        long names = 0;
        while (requests.size() < mode.window && names < NAMES_MAX && !frontier.isEmpty()) {
            Item item = frontier.pop();
            switch (item) {
                case Siblings siblings -> takeOne(siblings);
                case Unread znode ->
                        requests.add(() ->
                                mode.listsFirst() && znode.depth() < depthMax
                                        ? readChildren(znode, null)
                                        : readStat(znode));
                case Unlisted(Unread znode, Permissions first) -> {
                    names += first.stat().numChildren();
                    requests.add(() -> readChildren(znode, first));
                }
                case Ready _, Failed _ -> requests.add(() -> () -> List.of(item));
            }
        }
        for (Answer answer : Together.send(client, requests, Supplier::get).reversed()) {
            answer.await().reversed().forEach(frontier::push);
        }
    }

    private void takeOne(Siblings siblings) {
        Iterator<String> names = siblings.names();
        if (names.hasNext()) {
            String path = Paths.child(siblings.parent().path(), names.next());
            frontier.push(siblings);
            if (enters.test(path)) {
                frontier.push(new Unread(path, siblings.parent().depth() + 1, !names.hasNext()));
            }
        }
    }

    private Answer readStat(Unread znode) {
        if (mode == Mode.ACLS_FIRST) {
            Reply<Permissions> reply = client.getAcl(znode.path());
            return catching(znode, () -> afterStat(znode, reply.await()));
        }
        Reply<Optional<Stat>> reply = client.exists(znode.path());
        return catching(
                znode,
                () ->
                        reply.await()
                                .map(stat -> afterStat(znode, new Permissions(List.of(), stat)))
                                .orElse(List.of()));
    }

    private List<Item> afterStat(Unread znode, Permissions first) {
        return List.of(
                first.stat().numChildren() == 0 || znode.depth() == depthMax
                        ? new Ready(znode.found(Optional.of(first.stat()), first.acl(), List.of()))
                        : new Unlisted(znode, first));
    }

    /**
     * A walk with ACLs keeps the stat that came with the ACL. The newer stat of the list would hide
     * a change of that ACL.
     *
     * @param first null unless the stat has been read
     */
    private Answer readChildren(Unread znode, Permissions first) {
        Reply<Children> reply = client.children(znode.path());
        return catching(
                znode,
                () -> {
                    Children children = LongChildList.await(client, znode.path(), reply);
                    List<String> names = children.names().stream().sorted().toList();
                    Found found =
                            mode == Mode.ACLS_FIRST
                                    ? znode.found(Optional.of(first.stat()), first.acl(), names)
                                    : znode.found(Optional.of(children.stat()), List.of(), names);
                    return List.of(new Ready(found), new Siblings(found, names.iterator()));
                });
    }

    /** Decides what an error of the server means for the walk. */
    private Answer catching(Unread znode, Answer answer) {
        return () -> {
            try {
                return answer.await();
            } catch (ClientException e) {
                boolean isRoot = znode.depth() == 0;
                if (e.code() == ErrorCode.NONODE && (!isRoot || !mode.listsFirst())) {
                    return List.of();
                }
                if (e.code() == ErrorCode.NOAUTH && !isRoot && mode == Mode.LISTS_WHAT_IT_MAY) {
                    return List.of(new Ready(znode.found(Optional.empty(), List.of(), List.of())));
                }
                return List.of(new Failed(e));
            }
        };
    }
}
