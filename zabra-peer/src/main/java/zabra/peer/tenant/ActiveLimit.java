package zabra.peer.tenant;

import java.util.concurrent.atomic.AtomicLong;
import zabra.peer.load.RequestClass;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;

/** A limit in force on this server, with its counters. Thread-safe. */
public final class ActiveLimit {
    /** The rule's path, as {@link RequestClass} takes it. */
    final byte[] subtree;

    /** The {@link TenantLimits.Version#number} that brought it. */
    final long since;

    final Allowance shared;
    private final LimitRule rule;
    private final Counts exceeded = new Counts();
    private final AtomicLong sessions = new AtomicLong();
    private final AtomicLong passedEarly = new AtomicLong();

    /**
     * New sessions do not wait behind requests, so that a flood of requests locks nobody out. Null
     * if the limit does not count them.
     */
    private final RateBucket newSessions;

    ActiveLimit(LimitRule rule, long since, long nowMillis) {
        this.rule = rule;
        this.since = since;
        subtree = RequestClass.subtree(rule.path() == null ? Paths.ROOT : rule.path());
        shared = new Allowance(rule, nowMillis);
        newSessions =
                shared.requests != null && coversAll() && !rule.perSession()
                        ? new RateBucket(rule.max().get(Resource.REQUESTS), nowMillis)
                        : null;
    }

    /** Whether it applies to all znodes, and to requests without a path. */
    boolean coversAll() {
        return subtree.length == 0;
    }

    /** How many parts of the request it covers. */
    int requestsOf(RequestClass request) {
        return coversAll() ? request.requests() : request.partsIn(subtree);
    }

    /**
     * Whether the request needs a share in this limit. A ping needs one only if the limit counts
     * sessions.
     *
     * @param request null for one whose paths are not known yet
     */
    boolean isUsedBy(RequestClass request) {
        return request == null
                ? coversAll()
                : requestsOf(request) > 0
                        && (request.op() != OpCode.PING || rule.limits(Resource.SESSIONS));
    }

    boolean countsNewSessions() {
        return newSessions != null;
    }

    /** Whether the sessions that wait already need that long. A refusal counts as an excess. */
    boolean refusesNewSession(int delayMillisMax, long nowMillis) {
        boolean refuses =
                rule.enforced()
                        && newSessions.take(0, nowMillis, true) - nowMillis >= delayMillisMax;
        if (refuses) {
            exceeded.add(Resource.REQUESTS, 1);
        }
        return refuses;
    }

    /** Returns when the session may open. */
    long chargeNewSession(long nowMillis) {
        // It uses up the rate of requests, too, but adds nothing to their debt.
        shared.requests.take(1, nowMillis, false);
        long turn = newSessions.take(1, nowMillis, rule.enforced());
        if (turn > nowMillis) {
            exceeded.add(Resource.REQUESTS, 1);
        }
        return rule.enforced() ? turn : nowMillis;
    }

    public LimitRule rule() {
        return rule;
    }

    /** The watches, sessions and ephemerals of all its clients, if it limits them. */
    public Counts used() {
        return shared.used;
    }

    /** How many requests have exceeded it. */
    public Counts exceeded() {
        return exceeded;
    }

    /**
     * The connected sessions that it matches. With a path below the root, only the sessions that
     * have used that subtree count.
     */
    public long sessions() {
        return sessions.get();
    }

    void countSession(int change) {
        sessions.addAndGet(change);
    }

    /** How many requests have run before their turn, or without a share. */
    public long passedEarly() {
        return passedEarly.get();
    }

    void countPassedEarly(int requests) {
        passedEarly.addAndGet(requests);
    }
}
