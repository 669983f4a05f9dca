package zabra.peer.tenant;

import zabra.peer.load.RequestClass;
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

    ActiveLimit(LimitRule rule, long since, long nowMillis) {
        this.rule = rule;
        this.since = since;
        subtree = RequestClass.subtree(rule.path() == null ? Paths.ROOT : rule.path());
        shared = new Allowance(rule, nowMillis);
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
}
