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

    /**
     * @param cameMillis since when the limit matches the connection
     */
    LimitShare(ActiveLimit limit, long cameMillis) {
        this.limit = limit;
        rule = limit.rule();
        allowance = rule.perSession() ? new Allowance(rule, cameMillis) : limit.shared;
        // A new connection must not pass those that wait.
        notBeforeMillis =
                rule.enforced()
                        ? Math.max(
                                firstTurn(allowance.requests, cameMillis),
                                firstTurn(allowance.bytes, cameMillis))
                        : cameMillis;
    }

    private static long firstTurn(RateBucket bucket, long cameMillis) {
        return bucket == null ? cameMillis : bucket.firstTurn(cameMillis);
    }

    /** The heap that a share takes, with its allowance if that is its own. */
    static int heapBytes(LimitRule rule) {
        return rule.perSession() ? 416 : 160;
    }

    int ephemeralsOf(RequestClass request) {
        return rule.limits(Resource.EPHEMERALS) ? request.ephemeralsIn(limit.subtree) : 0;
    }

    /** Whether a request whose paths are not known yet probably falls under it. */
    boolean isLikely() {
        return charged || limit.coversAll();
    }

    long notBeforeMillis() {
        return notBeforeMillis;
    }

    void charge(int requests, long bytes, boolean early, long nowMillis) {
        if (early && notBeforeMillis > nowMillis) {
            limit.countPassedEarly(requests);
        }
        boolean keepsDebt = rule.enforced() && !early;
        long paid =
                Math.max(
                        take(allowance.requests, Resource.REQUESTS, requests, keepsDebt, nowMillis),
                        take(allowance.bytes, Resource.BYTES, bytes, keepsDebt, nowMillis));
        charged = true;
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
        return !rule.limits(resource)
                || allowance.used.get(resource) + more <= rule.max().get(resource);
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
        return rule.limits(Resource.SESSIONS) && own.get(Resource.SESSIONS) == 0;
    }

    synchronized void count(Resource resource, long change) {
        if (!released && rule.limits(resource)) {
            // What the connection got while the memory had no room for this share is not counted.
            long counted = Math.max(change, -own.get(resource));
            own.add(resource, counted);
            allowance.used.add(resource, counted);
            if (rule.perSession()) {
                limit.used().add(resource, counted);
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
