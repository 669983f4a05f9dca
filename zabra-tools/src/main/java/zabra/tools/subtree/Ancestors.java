package zabra.tools.subtree;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import zabra.admin.export.Node;
import zabra.client.ClientException;
import zabra.client.Permissions;
import zabra.client.ZabraClient;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Stat;

/**
 * Finds the znodes above a subtree that an undo must look at: the missing ones, the first that
 * exists, which may need a higher sequence number, and those that an interrupted undo left open.
 */
final class Ancestors {
    private record Pair(Node past, Node live) {}

    private Ancestors() {}

    /**
     * Visits each past ancestor with its live state, from the top. The live state has the past data
     * and ACL, because an undo does not change those.
     *
     * @param ancestors the nearest first
     */
    static void visit(ZabraClient client, List<Node> ancestors, Nodes.PairVisitor visitor)
            throws IOException, InterruptedException {
        List<Pair> pairs = new ArrayList<>();
        boolean found = false;
        for (Node past : ancestors) {
            Node live = stillOpen(client, past);
            if (live == null && found) {
                continue;
            }
            if (live == null) {
                live =
                        client.exists(past.path())
                                .await()
                                .map(stat -> live(past, past.acl(), stat))
                                .orElse(null);
            }
            found = live != null;
            pairs.add(new Pair(past, live));
        }
        for (Pair pair : pairs.reversed()) {
            visitor.visit(pair.past(), pair.live());
        }
    }

    /** Returns null unless the znode still has the ACL of {@link Rights#opened}. */
    private static Node stillOpen(ZabraClient client, Node past) throws InterruptedException {
        try {
            Permissions permissions = client.getAcl(past.path()).await();
            Node live = live(past, permissions.acl(), permissions.stat());
            return Rights.isStillOpen(live, past) ? live : null;
        } catch (ClientException e) {
            if (e.code() == ErrorCode.NONODE || e.code() == ErrorCode.NOAUTH) {
                return null;
            }
            throw e;
        }
    }

    private static Node live(Node past, List<Acl> acl, Stat stat) {
        return Node.of(past.path(), past.data(), acl, stat, stat.ephemeralOwner());
    }
}
