package zabra.peer.tenant;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import zabra.peer.load.RequestClass;
import zabra.protocol.Id;
import zabra.tree.acl.Acls;

/**
 * The limits that apply to one connection. Its lane only, except for {@link #count} and {@link
 * #refusesWatch}, which need the tree lock.
 */
public final class ClientLimits {
    /** Instead of a delay: too many new sessions wait. */
    public static final long REFUSED = -1;

    /** Clients give up on a server that takes much longer. */
    private static final int NEW_SESSION_DELAY_MILLIS_MAX = 2_000;

    /** A client counts as slowed for this long after a wait has begun. */
    private static final int SLOWED_MILLIS = 3_000;

    private static final LimitShare[] NONE = {};

    /** The heap that a share takes, with an allowance of its own. */
    private static final int SHARE_BYTES = 384;

    /** Ephemerals of the request that completes as number {@code request}. */
    private record Pending(long request, Allowance allowance, int count) {}

    private volatile LimitShare[] shares = NONE;

    /** Limits from later versions never refuse this session. */
    private long openedInVersion = -1;

    /** Null until it is needed. */
    private ArrayDeque<Pending> pending;

    private long completed;

    private volatile String lastDelayedBy;
    private volatile long lastDelayMillis;

    /** The connection creates its session, instead of returning with one. */
    public void setNewSession(TenantLimits.Version now) {
        openedInVersion = now.number();
    }

    /**
     * Charges a new session. Returns how many milliseconds it must wait, or {@link #REFUSED}.
     *
     * @param mayQueue whether it may wait behind others
     */
    public long newSessionDelay(
            boolean mayQueue,
            TenantLimits.Version version,
            List<Id> identities,
            Acls acls,
            long nowMillis) {
        List<ActiveLimit> matching =
                version.limits().stream()
                        .filter(limit ->
                                limit.countsNewSessions() && limit.rule().matches(identities, acls))
                        .toList();
        // A refused session must take nothing from the other limits.
        if (matching.stream()
                .anyMatch(limit ->
                        limit.refusesNewSession(
                                mayQueue ? NEW_SESSION_DELAY_MILLIS_MAX : 1, nowMillis))) {
            return REFUSED;
        }
        long until = nowMillis;
        for (ActiveLimit limit : matching) {
            long turn = limit.chargeNewSession(nowMillis);
            if (turn > until) {
                until = turn;
                noteDelay(limit.rule(), nowMillis);
            }
        }
        return until - nowMillis;
    }

    private void noteDelay(LimitRule rule, long nowMillis) {
        lastDelayMillis = nowMillis;
        lastDelayedBy = rule.name();
    }

    /**
     * The name of a limit that has made the client wait in the last seconds, or null. Any thread.
     */
    public String limitedBy(long nowMillis) {
        return nowMillis - lastDelayMillis <= SLOWED_MILLIS ? lastDelayedBy : null;
    }

    public boolean isEmpty() {
        return shares.length == 0;
    }

    public int heapBytes() {
        return shares.length * SHARE_BYTES;
    }

    /**
     * Finds the limits for these identities. The caller holds the tree lock.
     *
     * @param existing counts the connection's watches or ephemerals on matching paths
     */
    public void select(
            TenantLimits.Version version,
            List<Id> identities,
            Acls acls,
            long nowMillis,
            ToLongBiFunction<Resource, Predicate<String>> existing) {
        List<LimitShare> old = new ArrayList<>(List.of(shares));
        List<LimitShare> selected = new ArrayList<>();
        for (ActiveLimit limit : version.limits()) {
            if (limit.rule().matches(identities, acls)) {
                selected.add(
                        old.stream()
                                .filter(share -> share.limit == limit)
                                .findFirst()
                                .orElseGet(() -> join(limit, nowMillis, existing)));
            }
        }
        old.removeAll(selected);
        old.forEach(LimitShare::release);
        shares = selected.toArray(NONE);
    }

    private LimitShare join(
            ActiveLimit limit,
            long nowMillis,
            ToLongBiFunction<Resource, Predicate<String>> existing) {
        LimitShare share = new LimitShare(limit, nowMillis);
        for (Resource resource : List.of(Resource.WATCHES, Resource.EPHEMERALS)) {
            if (share.limits(resource)) {
                share.count(resource, existing.applyAsLong(resource, share.rule::covers));
            }
        }
        if (share.rule.path() == null
                && (limit.since > openedInVersion || share.hasRoom(Resource.SESSIONS, 1))) {
            share.count(Resource.SESSIONS, 1);
        }
        return share;
    }

    /**
     * Counts the session for the limits that cover the request. Returns one without room for it, or
     * null.
     */
    public LimitRule admitSession(RequestClass request) {
        for (LimitShare share : shares) {
            if (share.lacksSession() && share.requestsOf(request) > 0) {
                if (share.limit.since <= openedInVersion && share.refuses(Resource.SESSIONS, 1)) {
                    return share.rule;
                }
                share.count(Resource.SESSIONS, 1);
            }
        }
        return null;
    }

    /** How long a request must wait; null stands for one whose paths are not known yet. */
    public long delayMillis(RequestClass request, long nowMillis) {
        long until = nowMillis;
        for (LimitShare share : shares) {
            if (share.notBeforeMillis() > until
                    && (request == null ? share.isLikely() : share.requestsOf(request) > 0)) {
                until = share.notBeforeMillis();
                noteDelay(share.rule, nowMillis);
            }
        }
        return until - nowMillis;
    }

    /** Whether the request's ephemerals fit, if those in flight are counted or not. */
    public boolean hasRoomForEphemerals(RequestClass request, boolean withPending) {
        for (LimitShare share : shares) {
            int count = share.rule.enforced() ? share.ephemeralsOf(request) : 0;
            if (count > 0
                    && !share.hasRoom(
                            Resource.EPHEMERALS,
                            count + (withPending ? share.allowance.pendingEphemerals.get() : 0))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Charges a request that was answered or passed on.
     *
     * @param inFlight the connection's requests in the replica, including this one
     * @param early whether the request has not waited for its rates. It then adds nothing to a
     *     debt, which would otherwise grow without a bound
     */
    public void charge(
            RequestClass request, long replyBytes, int inFlight, boolean early, long nowMillis) {
        for (LimitShare share : shares) {
            int requests = share.requestsOf(request);
            if (requests > 0) {
                share.charge(
                        requests,
                        request.bytesIn(share.limit.subtree)
                                + replyBytes * requests / request.requests(),
                        early,
                        nowMillis);
                chargeEphemerals(share, share.ephemeralsOf(request), inFlight);
            }
        }
    }

    private void chargeEphemerals(LimitShare share, int count, int inFlight) {
        if (count == 0) {
            return;
        }
        if (!share.hasRoom(Resource.EPHEMERALS, count + share.allowance.pendingEphemerals.get())) {
            share.limit.exceeded().add(Resource.EPHEMERALS, 1);
        }
        if (inFlight > 0) {
            pending = pending == null ? new ArrayDeque<>() : pending;
            pending.add(new Pending(completed + inFlight, share.allowance, count));
            share.allowance.pendingEphemerals.addAndGet(count);
        }
    }

    /** The replica has finished the oldest request. */
    public void completed() {
        // Most clients never have pending ephemerals, and need no count.
        if (pending != null) {
            releasePending(++completed);
        }
    }

    private void releasePending(long lastRequest) {
        while (pending != null
                && !pending.isEmpty()
                && pending.getFirst().request() <= lastRequest) {
            Pending done = pending.removeFirst();
            done.allowance().pendingEphemerals.addAndGet(-done.count());
        }
    }

    /** What counts against that limit for this connection; 0 if it does not apply. Any thread. */
    public long used(ActiveLimit limit, Resource resource) {
        for (LimitShare share : shares) {
            if (share.limit == limit) {
                return share.allowance.used.get(resource);
            }
        }
        return 0;
    }

    public boolean refusesWatch(String path, int count) {
        for (LimitShare share : shares) {
            if (share.rule.covers(path) && share.refuses(Resource.WATCHES, count)) {
                return true;
            }
        }
        return false;
    }

    /** The connection has more or fewer watches or ephemerals. */
    public void count(Resource resource, String path, int change) {
        for (LimitShare share : shares) {
            if (share.rule.covers(path)) {
                share.count(resource, change);
            }
        }
    }

    /** The connection is closed. */
    public void release() {
        releasePending(Long.MAX_VALUE);
        for (LimitShare share : shares) {
            share.release();
        }
        shares = NONE;
    }
}
