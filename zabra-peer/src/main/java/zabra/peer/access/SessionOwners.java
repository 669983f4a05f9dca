package zabra.peer.access;

import java.util.List;
import java.util.Optional;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Paths;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;

/**
 * Keeps a client from deleting protected ephemerals by ending their session. Anybody can compute a
 * session's password, so a return to a session proves nothing. The caller must be allowed to read
 * the tree.
 */
public final class SessionOwners {
    /** A session with more ephemerals keeps its timeout, because a search would delay writes. */
    private static final int SEARCHED_EPHEMERALS_MAX = 1_000;

    private final DataTree tree;
    private final AccessControl control;

    public SessionOwners(DataTree tree, AccessControl control) {
        this.tree = tree;
        this.control = control;
    }

    /**
     * An ephemeral of the session that this client could not delete, and could not both create and
     * write. The right to create alone proves nothing where everybody may register.
     */
    public Optional<String> protectedEphemeral(long sessionId, List<Id> identities) {
        ClientAccess rules = control.of(identities);
        ZnodeView view = new ZnodeView();
        for (String path : tree.ephemerals(sessionId)) {
            String parent = Paths.parent(path);
            boolean allowed =
                    (rules.allows(path, Need.DELETE) && gives(parent, Acl.DELETE, identities, view))
                            || (rules.allows(path, Need.CREATE_EPHEMERAL)
                                    && rules.allows(path, Need.WRITE)
                                    && gives(parent, Acl.CREATE, identities, view)
                                    && gives(path, Acl.WRITE, identities, view));
            if (!allowed) {
                return Optional.of(path);
            }
        }
        return Optional.empty();
    }

    /** Whether the znode's ACL gives the permission, or lets the client give it to itself. */
    private boolean gives(String path, int permission, List<Id> identities, ZnodeView view) {
        return tree.find(path, view)
                && control.acls().allows(view.acl(), permission | Acl.ADMIN, identities);
    }

    /**
     * The timeout for a client that returns to a session. A session with protected ephemerals gets
     * no shorter timeout, because the session would then expire between two pings of its owner. A
     * client asks before its login, so the rule holds for every client.
     *
     * @param hasPending whether the session has ephemerals that the tree may not show yet. They
     *     count as protected
     */
    public int timeoutMillis(long sessionId, int askedMillis, boolean hasPending) {
        int presentMillis = tree.sessions().getOrDefault(sessionId, 0);
        boolean keepsTimeout =
                askedMillis < presentMillis
                        && (hasPending
                                || tree.ephemeralCount(sessionId) > SEARCHED_EPHEMERALS_MAX
                                || protectedEphemeral(sessionId, List.of()).isPresent());
        return keepsTimeout ? presentMillis : askedMillis;
    }
}
