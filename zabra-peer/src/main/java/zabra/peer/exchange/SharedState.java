package zabra.peer.exchange;

import java.util.ArrayList;
import java.util.List;
import zabra.peer.access.AccessControl;
import zabra.peer.access.SessionOwners;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.load.Accounting;
import zabra.peer.output.SharedPieces;
import zabra.peer.tenant.TenantLimits;
import zabra.tree.DataTree;
import zabra.tree.acl.Acls;
import zabra.tree.watch.Watches;

/**
 * The state that the replica and all lanes use. {@code treeLock} guards the tree; the rest is
 * thread-safe.
 */
public record SharedState(
        DataTree tree,
        TreeLock treeLock,
        Watches watches,
        Acls acls,
        MemoryBudget budget,
        SharedPieces pieces,
        ClientLease lease,
        Accounting accounting,
        Restrictions restrictions,
        Extensions extensions) {
    private static final int SLICE_PATHS = 1024;

    /**
     * What restricts single clients: the settings of administrators, and watches that did not fit.
     */
    public record Restrictions(
            TenantLimits limits,
            AccessControl access,
            EventGate eventGate,
            UnrestoredSessions unrestored) {
        public Restrictions(TenantLimits limits, AccessControl access, EventGate eventGate) {
            this(limits, access, eventGate, new UnrestoredSessions());
        }
    }

    /**
     * The ephemerals of a session, in path order. Takes the tree lock for one slice at a time, so
     * the caller must not hold that lock, and the list may miss concurrent changes.
     */
    public List<String> listEphemerals(long sessionId) {
        List<String> all = new ArrayList<>();
        List<String> slice;
        do {
            String last = all.isEmpty() ? "" : all.getLast();
            slice = treeLock.read(() -> tree.ephemeralsAfter(sessionId, last, SLICE_PATHS));
            all.addAll(slice);
        } while (slice.size() == SLICE_PATHS);
        return all;
    }

    public TenantLimits limits() {
        return restrictions.limits;
    }

    public AccessControl access() {
        return restrictions.access;
    }

    public SessionOwners sessionOwners() {
        return new SessionOwners(tree, access());
    }

    public UnrestoredSessions unrestored() {
        return restrictions.unrestored;
    }

    public EventGate eventGate() {
        return restrictions.eventGate;
    }
}
