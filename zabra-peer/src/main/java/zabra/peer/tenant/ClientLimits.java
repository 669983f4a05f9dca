package zabra.peer.tenant;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import zabra.peer.limits.Account;
import zabra.peer.load.RequestClass;
import zabra.protocol.Id;
import zabra.tree.acl.Acls;

/**
 * The limits that apply to one connection. The connection gets its share in a limit when it first
 * uses that limit. A limit does not apply while the memory has no room for the share.
 *
 * <p>Its lane only, except for {@link #count} and {@link #refusesWatch}, which need the tree lock.
 */
public final class ClientLimits {
    /** Instead of a delay: too many new sessions wait. */
    public static final long REFUSED = -1;

    /** Clients give up on a server that takes much longer. */
    private static final int NEW_SESSION_DELAY_MILLIS_MAX = 2_000;

    /** A client counts as slowed for this long after a wait has begun. */
    private static final int SLOWED_MILLIS = 3_000;

    private static final LimitShare[] NONE = {};

    /** Ephemerals of the request that completes as number {@code request}. */
    private record Pending(long request, Allowance allowance, int count) {}

    private volatile LimitShare[] shares = NONE;

    /** The limits that match the client, and in which it has no share yet. */
    private volatile LimitSet unused = LimitSet.NONE;

    /** Null before the first {@link #select}. */
    private Account memory;

    private long selectedMillis;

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
        // Reads the fields in this order, because join() adds the share first.
        return unused.isEmpty() && shares.length == 0;
    }

    /**
     * Finds the limits for these identities. The caller holds the tree lock.
     *
     * @param account pays for the shares; the same in each call
     * @param existing counts the connection's watches or ephemerals on matching paths
     */
    public void select(
            TenantLimits.Version version,
            List<Id> identities,
            Acls acls,
            Account account,
            long nowMillis,
            ToLongBiFunction<Resource, Predicate<String>> existing) {
        memory = account;
        selectedMillis = nowMillis;
        LimitSet before = unused;
        keepOnly(LimitSet.of(version.limits(), limit -> limit.rule().matches(identities, acls)));
        unused.stream()
                .filter(limit -> !before.contains(limit))
                .forEach(limit -> countExisting(limit, existing));
    }

    private synchronized void keepOnly(LimitSet matching) {
        countMatches(-1);
        List<LimitShare> kept = new ArrayList<>();
        LimitSet others = matching;
        for (LimitShare share : shares) {
            if (matching.contains(share.limit)) {
                kept.add(share);
                others = others.without(share.limit);
            } else {
                share.release();
                memory.add(-LimitShare.heapBytes(share.rule));
            }
        }
        shares = kept.toArray(NONE);
        unused = others;
        countMatches(1);
    }

    /** See {@link ActiveLimit#sessions}. */
    private void countMatches(int change) {
        for (LimitShare share : shares) {
            share.limit.countSession(change);
        }
        for (int i = unused.next(0); i >= 0; i = unused.next(i + 1)) {
            if (unused.get(i).coversAll()) {
                unused.get(i).countSession(change);
            }
        }
    }

    private void countExisting(
            ActiveLimit limit, ToLongBiFunction<Resource, Predicate<String>> existing) {
        LimitRule rule = limit.rule();
        for (Resource resource : List.of(Resource.WATCHES, Resource.EPHEMERALS)) {
            long count = rule.limits(resource) ? existing.applyAsLong(resource, rule::covers) : 0;
            if (count > 0) {
                join(limit).ifPresent(share -> share.count(resource, count));
            }
        }
        if (rule.path() == null && rule.limits(Resource.SESSIONS)) {
            join(limit)
                    .filter(share ->
                            limit.since > openedInVersion || share.hasRoom(Resource.SESSIONS, 1))
                    .ifPresent(share -> share.count(Resource.SESSIONS, 1));
        }
    }

    /** Returns the share in a limit, and makes it if the limit is unused and there is room. */
    private synchronized Optional<LimitShare> join(ActiveLimit limit) {
        if (hasRoomFor(limit) && unused.contains(limit)) {
            memory.add(LimitShare.heapBytes(limit.rule()));
            LimitShare[] more = Arrays.copyOf(shares, shares.length + 1);
            more[shares.length] = new LimitShare(limit, selectedMillis);
            shares = more;
            unused = unused.without(limit);
            limit.countSession(limit.coversAll() ? 0 : 1);
        }
        return Optional.ofNullable(shareIn(limit));
    }

    /** Limits that only count leave half of the memory to those that are enforced. */
    private boolean hasRoomFor(ActiveLimit limit) {
        return memory.used() < (limit.rule().enforced() ? memory.max() : memory.max() / 2);
    }

    /** Null if there is none. */
    private LimitShare shareIn(ActiveLimit limit) {
        for (LimitShare share : shares) {
            if (share.limit == limit) {
                return share;
            }
        }
        return null;
    }

    /**
     * Makes the shares that a request needs. Call it before the questions about that request.
     *
     * @param request null for one whose paths are not known yet
     */
    public void use(RequestClass request) {
        LimitSet left = unused;
        for (int i = left.next(0); i >= 0; i = left.next(i + 1)) {
            if (left.get(i).isUsedBy(request) && hasRoomFor(left.get(i))) {
                join(left.get(i));
            }
        }
    }

    /** The same for a new watch or ephemeral, which may come without a request for its path. */
    private void use(Resource resource, String path) {
        LimitSet left = unused;
        for (int i = left.next(0); i >= 0; i = left.next(i + 1)) {
            LimitRule rule = left.get(i).rule();
            if (rule.covers(path) && rule.limits(resource) && hasRoomFor(left.get(i))) {
                join(left.get(i));
            }
        }
    }

    /**
     * Counts the session for the limits that cover the request. Returns one without room for it, or
     * null.
     */
    public LimitRule admitSession(RequestClass request) {
        for (LimitShare share : shares) {
            if (share.lacksSession() && share.limit.requestsOf(request) > 0) {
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
                    && (request == null ? share.isLikely() : share.limit.requestsOf(request) > 0)) {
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
            int requests = share.limit.requestsOf(request);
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
        LimitSet left = unused;
        for (int i = left.next(0); i >= 0; i = left.next(i + 1)) {
            if (left.get(i).isUsedBy(request)) {
                // The memory had no room for the share.
                left.get(i).countPassedEarly(left.get(i).requestsOf(request));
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
        LimitShare share = shareIn(limit);
        return share == null ? 0 : share.allowance.used.get(resource);
    }

    public boolean refusesWatch(String path, int count) {
        use(Resource.WATCHES, path);
        for (LimitShare share : shares) {
            if (share.rule.covers(path) && share.refuses(Resource.WATCHES, count)) {
                return true;
            }
        }
        return false;
    }

    /** The connection has more or fewer watches or ephemerals. */
    public void count(Resource resource, String path, int change) {
        if (change > 0) {
            use(resource, path);
        }
        for (LimitShare share : shares) {
            if (share.rule.covers(path)) {
                share.count(resource, change);
            }
        }
    }

    /** Gives up all limits until the next {@link #select}. */
    public void release() {
        releasePending(Long.MAX_VALUE);
        keepOnly(LimitSet.NONE);
    }
}
