package zabra.tools.subtree;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import zabra.client.Permissions;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.protocol.Acl;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.Stat;

/**
 * Reads a subtree of a running ensemble. Each revision is read before its data and ACL. The stream
 * is empty if the root does not exist.
 */
final class LiveNodes implements Nodes {
    private static final int WINDOW = 1000;
    private static final int WINDOW_BYTES = 4 << 20;

    private record Read(LiveWalk.Found found, Reply<Znode> znode, Reply<Permissions> permissions) {}

    private final ZabraClient client;
    private final LiveWalk walk;
    private final Deque<Read> reads = new ArrayDeque<>();
    private long bytes;
    private String deleted;

    /** Leaves out the paths up to {@code after}, which may be empty. */
    LiveNodes(ZabraClient client, String root, String after) throws InterruptedException {
        this.client = client;
        client.sync(root).await();
        walk = new LiveWalk(client, root, after);
    }

    @Override
    public Node next() throws InterruptedException {
        while (true) {
            if (reads.size() <= WINDOW / 2) {
                fill();
            }
            Read read = reads.poll();
            if (read == null) {
                return null;
            }
            String path = read.found().path();
            Stat stat = read.found().stat();
            bytes -= stat.dataLength();
            Znode znode = LiveWalk.unlessDeleted(read.znode());
            Permissions permissions = LiveWalk.unlessDeleted(read.permissions());
            if (deleted != null && Paths.isIn(path, deleted)) {
                continue;
            }
            if (znode != null && permissions != null) {
                return Node.of(
                        path,
                        znode.data() == null ? null : Slice.of(znode.data()),
                        permissions.acl(),
                        stat,
                        znode.stat().ephemeralOwner());
            }
            deleted = path;
        }
    }

    private void fill() throws InterruptedException {
        while (reads.size() < WINDOW && bytes < WINDOW_BYTES) {
            LiveWalk.Found found = walk.next();
            if (found == null) {
                return;
            }
            bytes += found.stat().dataLength();
            reads.add(new Read(found, client.get(found.path()), client.getAcl(found.path())));
        }
    }

    /**
     * Servers hide password hashes from a client without the ADMIN permission. A copy of such an
     * ACL would lock its user out.
     */
    static void checkAclVisible(Node node) throws IOException {
        for (Acl entry : node.acl()) {
            if (entry.id().scheme().equals("digest") && entry.id().id().endsWith(":x")) {
                throw new IOException(
                        "the server hides the ACL of "
                                + node.path()
                                + ". Use --auth-file with the super user, or with a user who has"
                                + " the ADMIN permission");
            }
        }
    }
}
