package zabra.peer.tenant;

import zabra.peer.load.RequestClass;

/**
 * One connection's part in one limit. Its lane only, except for {@link #count} and {@link
 * #refuses}.
 */
final class LimitShare {
    final ActiveLimit limit;
    final LimitRule rule;
    final Allowance allowance;
    private final Counts own = new Counts();
    private boolean released;
    private boolean charged;

    /** The next request waits until the earlier ones are paid for. */
    private long notBeforeMillis;

    LimitShare(ActiveLimit limit, long nowMillis) {
        this.limit = limit;
        rule = limit.rule();
        allowance = rule.perSession() ? new Allowance(rule, nowMillis) : limit.shared;
        // A new connection must not pass those that wait.
        charge(0, 0, false, nowMillis);
    }

    boolean limits(Resource resource) {
        return rule.max().containsKey(resource);
    }

    /** How many of its parts this limit covers. */
    int requestsOf(RequestClass request) {
        return limit.subtree.length == 0 ? request.requests() : request.partsIn(limit.subtree);
    }

    int ephemeralsOf(RequestClass request) {
        return limits(Resource.EPHEMERALS) ? request.ephemeralsIn(limit.subtree) : 0;
    }

    /** Whether a request whose paths are not known yet probably falls under it. */
    boolean isLikely() {
        return charged || limit.subtree.length == 0;
    }

    long notBeforeMillis() {
        return notBeforeMillis;
    }

    void charge(int requests, long bytes, boolean early, long nowMillis) {
        boolean keepsDebt = rule.enforced() && !early;
        long paid =
                Math.max(
                        take(allowance.requests, Resource.REQUESTS, requests, keepsDebt, nowMillis),
                        take(allowance.bytes, Resource.BYTES, bytes, keepsDebt, nowMillis));
        charged |= requests > 0;
        notBeforeMillis = rule.enforced() ? paid : nowMillis;
    }

    private long take(
            RateBucket bucket, Resource resource, long amount, boolean keepsDebt, long nowMillis) {
        long paid = bucket == null ? nowMillis : bucket.take(amount, nowMillis, keepsDebt);
        if (paid > nowMillis && amount > 0) {
            limit.exceeded().add(resource, 1);
        }
        return paid;
    }

    boolean hasRoom(Resource resource, long more) {
        return !limits(resource) || allowance.used.get(resource) + more <= rule.max().get(resource);
    }

    /** Counts an excess, and returns whether the limit refuses it. */
    boolean refuses(Resource resource, long more) {
        if (hasRoom(resource, more)) {
            return false;
        }
        limit.exceeded().add(resource, 1);
        return rule.enforced();
    }

    /** Whether the session is still to be counted. */
    boolean lacksSession() {
        return limits(Resource.SESSIONS) && own.get(Resource.SESSIONS) == 0;
    }

    synchronized void count(Resource resource, long change) {
        if (!released && limits(resource)) {
            own.add(resource, change);
            allowance.used.add(resource, change);
            if (rule.perSession()) {
                limit.used().add(resource, change);
            }
        }
    }

    synchronized void release() {
        for (Resource resource : Resource.values()) {
            count(resource, -own.get(resource));
        }
        released = true;
    }
}
