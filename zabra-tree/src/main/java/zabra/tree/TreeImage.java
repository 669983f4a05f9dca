package zabra.tree;

import java.util.List;
import java.util.Map;
import zabra.protocol.Acl;
import zabra.protocol.snapshot.ImageReleasedException;
import zabra.protocol.snapshot.StateImage;
import zabra.protocol.snapshot.StateVisitor;
import zabra.protocol.snapshot.ZnodeRecord;

/**
 * The state of one instant. Sessions and ACLs are copies; the znodes are shared with the tree,
 * which never changes again what it has once shown to an image.
 */
final class TreeImage implements StateImage {
    private static final byte[] ROOT_PATH = {};

    private final long lastZxid;
    private final long digest;
    private final long[] sessionIds;
    private final int[] timeouts;
    private final List<List<Acl>> acls;
    private final int aclCount;
    private final long znodeCount;

    // No local variable keeps these while the visitor runs. Both are null after the release.
    private volatile NamespaceImage names;
    private volatile TreeWalk walk;

    TreeImage(long lastZxid, Map<Long, Integer> sessions, ZnodeStore store) {
        this.lastZxid = lastZxid;
        digest = store.digest();
        sessionIds = new long[sessions.size()];
        timeouts = new int[sessions.size()];
        int at = 0;
        for (Map.Entry<Long, Integer> session : sessions.entrySet()) {
            sessionIds[at] = session.getKey();
            timeouts[at++] = session.getValue();
        }
        acls = store.acls.copy();
        aclCount = store.acls.count();
        NamespaceImage shown = store.names.image();
        znodeCount = 1L + shown.znodes().descendants(shown.root());
        names = shown;
    }

    @Override
    public long lastZxid() {
        return lastZxid;
    }

    @Override
    public long digest() {
        return digest;
    }

    @Override
    public long znodeCount() {
        return znodeCount;
    }

    @Override
    public void accept(StateVisitor visitor) {
        visitor.begin(sessionIds.length, aclCount);
        for (int i = 0; i < sessionIds.length; i++) {
            visitor.session(sessionIds[i], timeouts[i]);
        }
        for (int i = 0; i < acls.size(); i++) {
            if (acls.get(i) != null) {
                visitor.acl(i + 1, acls.get(i));
            }
        }
        beginWalk();
        ZnodeRecord record = new ZnodeRecord();
        while (readNext(record)) {
            visitor.znode(record);
        }
        visitor.end();
    }

    private void beginWalk() {
        NamespaceImage shown = names;
        if (shown != null) {
            walk = new TreeWalk(shown.znodes(), shown.root(), ROOT_PATH, 0);
        }
        if (names == null) {
            walk = null;
        }
    }

    private boolean readNext(ZnodeRecord record) {
        TreeWalk current = walk;
        if (current == null) {
            throw new ImageReleasedException();
        }
        if (!current.next()) {
            return false;
        }
        current.read(record);
        return true;
    }

    @Override
    public void release() {
        names = null;
        walk = null;
    }
}
