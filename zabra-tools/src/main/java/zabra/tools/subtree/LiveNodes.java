package zabra.tools.subtree;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import zabra.admin.export.Node;
import zabra.client.ClientException;
import zabra.client.Permissions;
import zabra.client.Reply;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.protocol.Slice;
import zabra.protocol.Stat;
import zabra.tools.text.TreeOrder;

/**
 * Reads a subtree of a running ensemble. Each revision is read with its ACL, and before its data.
 * The stream is empty if the root does not exist.
 */
final class LiveNodes implements Nodes {
    private static final int WINDOW = 1000;
    private static final int WINDOW_BYTES = 4 << 20;

    private record Read(String path, Stat stat, List<Acl> acl, Reply<Znode> znode) {}

    private final ZabraClient client;
    private final TreeWalk walk;
    private final String after;
    private final Deque<Read> reads = new ArrayDeque<>();
    private long bytes;
    private String deleted;

    /** Leaves out the paths up to {@code after}, which may be empty. */
    LiveNodes(ZabraClient client, String root, String after) throws InterruptedException {
        this.client = client;
        client.sync(root).await();
        this.after = after;
        walk =
                TreeWalk.withAcls(
                        client,
                        root,
                        path -> !Node.isSystem(path) && (isNew(path) || Paths.isIn(after, path)));
    }

    /** Reads a znode without listing its children. Returns null if it does not exist. */
    static Node one(ZabraClient client, String path) throws InterruptedException {
        Permissions permissions = unlessDeleted(client.getAcl(path));
        Znode znode = permissions == null ? null : unlessDeleted(client.get(path));
        return znode == null ? null : node(path, znode, permissions.acl(), permissions.stat());
    }

    private static Node node(String path, Znode znode, List<Acl> acl, Stat stat) {
        return Node.of(
                path,
                znode.data() == null ? null : Slice.of(znode.data()),
                acl,
                stat,
                znode.stat().ephemeralOwner());
    }

    private boolean isNew(String path) {
        return TreeOrder.compare(path, after) > 0;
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
            String path = read.path();
            Stat stat = read.stat();
            bytes -= stat.dataLength();
            Znode znode = unlessDeleted(read.znode());
            if (deleted != null && Paths.isIn(path, deleted)) {
                continue;
            }
            List<Acl> acl = read.acl();
            if (znode != null && !Node.keepsAcl(stat, znode.stat())) {
                // Reads both again, because the old ACL might open the new data to more users.
                Reply<Znode> data = client.get(path);
                Permissions permissions = unlessDeleted(client.getAcl(path));
                znode = permissions == null ? null : unlessDeleted(data);
                acl = permissions == null ? acl : permissions.acl();
            }
            if (znode != null) {
                return node(path, znode, acl, stat);
            }
            deleted = path;
        }
    }

    private void fill() throws InterruptedException {
        List<TreeWalk.Found> unread = new ArrayList<>();
        while (reads.size() + unread.size() < WINDOW && bytes < WINDOW_BYTES) {
            TreeWalk.Found found = walk.next();
            if (found == null) {
                break;
            }
            if (isNew(found.path())) {
                bytes += found.stat().orElseThrow().dataLength();
                unread.add(found);
            }
        }
        reads.addAll(Together.send(client, unread, this::read));
    }

    private Read read(TreeWalk.Found found) {
        String path = found.path();
        return new Read(path, found.stat().orElseThrow(), found.acl(), client.get(path));
    }

    /** Returns null if the znode no longer exists. */
    private static <T> T unlessDeleted(Reply<T> reply) throws InterruptedException {
        try {
            return reply.await();
        } catch (ClientException e) {
            if (e.code() == ErrorCode.NONODE) {
                return null;
            }
            throw e;
        }
    }

    static void checkAclVisible(Node node) throws IOException {
        if (node.hasHiddenAcl()) {
            throw new IOException(
                    "the server hides the ACL of "
                            + node.path()
                            + ". Use --auth-file with the super user, or with a user who has"
                            + " the ADMIN permission");
        }
    }
}
