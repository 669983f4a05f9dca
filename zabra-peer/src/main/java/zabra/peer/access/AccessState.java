package zabra.peer.access;

import org.jspecify.annotations.Nullable;

/**
 * What one version of the znode {@link StoredAccess#PATH} means on this server. Immutable, except
 * for the record and the lists.
 *
 * @param enforced null if only ACLs count
 * @param rehearsed null without a rehearsal
 * @param record null unless the server watches
 * @param refused since the last trial began
 * @param wouldRefuse since the rehearsal began
 * @param problem what is wrong with the znode; empty if nothing is
 */
public record AccessState(
        StoredAccess stored,
        Change change,
        @Nullable Rules enforced,
        @Nullable Rules rehearsed,
        @Nullable UseRecord record,
        Refusals refused,
        Refusals wouldRefuse,
        String problem) {
    /**
     * The last change of the znode.
     *
     * @param version of the znode; -1 without one
     * @param wallMillis the leader's clock at the change
     * @param seenMillis this server's monotonic clock when it read the change
     */
    public record Change(int version, long zxid, long wallMillis, long seenMillis) {}

    /** The state without the znode. The refusals of earlier rules stay in their list. */
    static AccessState none(Refusals refused) {
        return new AccessState(
                StoredAccess.NONE,
                new Change(-1, -1, 0, 0),
                null,
                null,
                null,
                refused,
                new Refusals(),
                "");
    }

    /** Whether requests need not be looked at. */
    public boolean isIdle() {
        return enforced == null && rehearsed == null && record == null;
    }

    /**
     * How long the trial still lasts; {@link Long#MAX_VALUE} without one. The wall clock covers
     * restarts, and the monotonic clock covers a wall clock that is behind.
     */
    public long revertsInMillis(long wallMillis, long monotonicMillis) {
        long passed = Math.max(wallMillis - change.wallMillis, monotonicMillis - change.seenMillis);
        return stored.trial()
                .map(trial -> Math.max(0, trial.timeoutMillis() - passed))
                .orElse(Long.MAX_VALUE);
    }
}
