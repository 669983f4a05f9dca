package zabra.peer.tenant;

import java.util.concurrent.atomic.AtomicLong;

/** What the clients that share a limit have used of it. Thread-safe. */
final class Allowance {
    /** Null if that rate is not limited. */
    final RateBucket requests;

    final RateBucket bytes;
    final Counts used = new Counts();

    /** Ephemerals whose requests are in flight. */
    final AtomicLong pendingEphemerals = new AtomicLong();

    Allowance(LimitRule rule, long nowMillis) {
        requests = bucket(rule.max().get(Resource.REQUESTS), nowMillis);
        bytes = bucket(rule.max().get(Resource.BYTES), nowMillis);
    }

    private static RateBucket bucket(Long perSecond, long nowMillis) {
        return perSecond == null ? null : new RateBucket(perSecond, nowMillis);
    }
}
