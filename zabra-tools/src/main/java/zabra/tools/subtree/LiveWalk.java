package zabra.tools.subtree;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import zabra.client.Children;
import zabra.client.ClientException;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Stat;
import zabra.tools.text.TreeOrder;

/**
 * Lists the paths and stats of a live subtree in tree order. It sends many requests at once, but
 * keeps only a small part of the subtree in memory.
 */
final class LiveWalk {
    record Found(String path, Stat stat) {}

    private static final int WINDOW = 1000;

    /** One round stops asking for lists of children when they have this many names. */
    private static final int NAMES_MAX = 20_000;

    private final ZabraClient client;
    private final String after;

    /** What remains to be visited, in order. */
    private final Deque<Item> frontier = new ArrayDeque<>();

    private sealed interface Item {}

    private record Unread(String path) implements Item {}

    private record Unlisted(Found found) implements Item {}

    private record Ready(Found found) implements Item {}

    private record Siblings(String parent, Iterator<String> names) implements Item {}

    private interface Answer {
        List<Item> await() throws InterruptedException;
    }

    /** Leaves out the paths up to {@code after}, which may be empty. */
    LiveWalk(ZabraClient client, String root, String after) {
        this.client = client;
        this.after = after;
        frontier.add(new Unread(root));
    }

    /** Returns null at the end. */
    Found next() throws InterruptedException {
        while (!frontier.isEmpty()) {
            if (frontier.peek() instanceof Ready(Found found)) {
                frontier.pop();
                if (TreeOrder.compare(found.path(), after) > 0) {
                    return found;
                }
            } else {
                advance();
            }
        }
        return null;
    }

    private void advance() throws InterruptedException {
        List<Answer> answers = new ArrayList<>();
        long names = 0;
        while (answers.size() < WINDOW && names < NAMES_MAX && !frontier.isEmpty()) {
            switch (frontier.pop()) {
                case Siblings siblings -> takeOne(siblings);
                case Unread(String path) -> answers.add(read(path));
                case Unlisted(Found found) -> {
                    names += found.stat().numChildren();
                    answers.add(list(found));
                }
                case Ready ready -> answers.add(() -> List.of(ready));
            }
        }
        for (Answer answer : answers.reversed()) {
            answer.await().reversed().forEach(frontier::push);
        }
    }

    private void takeOne(Siblings siblings) {
        if (siblings.names().hasNext()) {
            String path = Paths.child(siblings.parent(), siblings.names().next());
            frontier.push(siblings);
            if (!Node.isSystem(path)
                    && (TreeOrder.compare(path, after) > 0 || Paths.isIn(after, path))) {
                frontier.push(new Unread(path));
            }
        }
    }

    private Answer read(String path) {
        Reply<Optional<Stat>> reply = client.exists(path);
        return () -> {
            Stat stat = reply.await().orElse(null);
            if (stat == null) {
                return List.of();
            }
            Found found = new Found(path, stat);
            return List.of(stat.numChildren() == 0 ? new Ready(found) : new Unlisted(found));
        };
    }

    private Answer list(Found found) {
        Reply<Children> reply = client.children(found.path());
        return () -> {
            Children children = unlessDeleted(reply);
            if (children == null) {
                return List.of();
            }
            List<String> names = new ArrayList<>(children.names());
            names.sort(null);
            return List.of(new Ready(found), new Siblings(found.path(), names.iterator()));
        };
    }

    /** Returns null if the znode no longer exists. */
    static <T> T unlessDeleted(Reply<T> reply) throws InterruptedException {
        try {
            return reply.await();
        } catch (ClientException e) {
            if (e.code() == ErrorCode.NONODE) {
                return null;
            }
            throw e;
        }
    }
}
