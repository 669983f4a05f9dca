package zabra.peer.replica;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import zabra.peer.access.AccessControl;
import zabra.peer.access.AccessState;
import zabra.peer.access.ClientAccess;
import zabra.peer.access.StoredAccess;
import zabra.peer.exchange.ClientRequest;
import zabra.peer.load.RequestClass;
import zabra.protocol.HeapBytes;
import zabra.protocol.Id;
import zabra.protocol.JuteReader;
import zabra.tree.prepare.WriteRequest;

/**
 * Applies the access rules to requests that no lane here has checked under the present rules:
 * forwarded writes, and requests that have waited. Replica thread only.
 */
final class ReplicaAccess {
    private static final byte[] STORED = RequestClass.subtree(StoredAccess.PATH);
    private static final byte[] NOTHING = {};
    private static final int CACHED_MAX = 1_000;
    private static final int CACHED_BYTES_MAX = 1_024;

    private final AccessControl control;
    private final JuteReader body = new JuteReader();
    private final RequestClass classified = new RequestClass(body);

    /** The rights of the learners' clients, by their identities. */
    private final Map<List<Id>, ClientAccess> cached = new HashMap<>();

    /** The state that {@link #cached} belongs to. */
    private AccessState cachedState;

    ReplicaAccess(AccessControl control) {
        this.control = control;
    }

    /** Whether the request may run now. It counts a refusal. */
    boolean allows(WriteRequest request) {
        boolean idle = control.state().isIdle();
        if (request instanceof ClientRequest own && (idle || own.isStillAllowed())) {
            return true;
        }
        request.body().readBy(body);
        classified.read(request.op());
        // ZooKeeper forwards anybody's change of the rules, also the first one.
        boolean changesRules = request.op().writesZnodes() && classified.partsIn(STORED) > 0;
        boolean allowed =
                changesRules
                        ? accessOf(request.identities()).isAdministrator()
                        : idle || rulesAllow(accessOf(request.identities()));
        classified.shrink();
        body.wrap(NOTHING, 0, 0);
        return allowed;
    }

    private boolean rulesAllow(ClientAccess access) {
        boolean allowed = access.allows(classified);
        if (!allowed) {
            access.refused(classified);
        }
        return allowed;
    }

    @SuppressWarnings("ReferenceEquality") // Each change makes a new state.
    private ClientAccess accessOf(List<Id> identities) {
        if (cachedState != control.state() || cached.size() == CACHED_MAX) {
            cachedState = control.state();
            cached.clear();
        }
        ClientAccess access = cached.get(identities);
        if (access == null) {
            access = control.of(identities);
            if (HeapBytes.ofIdentities(identities) <= CACHED_BYTES_MAX) {
                cached.put(identities, access);
            }
        }
        return access;
    }
}
