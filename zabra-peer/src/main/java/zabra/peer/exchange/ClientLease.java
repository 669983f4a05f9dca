package zabra.peer.exchange;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Says until when this server may send to a client. A client gives up its connection after two
 * thirds of its session timeout without a message. No leader expires a session sooner than one
 * timeout after the last confirmation. So the server may send for one third. See "Leases" in
 * docs/internals/zab.md.
 *
 * <p>The replica renews the lease. Any thread may ask.
 */
public final class ClientLease {
    private static final long UNLIMITED = Long.MAX_VALUE;

    private final long minMillis;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private volatile long confirmedMillis = UNLIMITED;

    /**
     * @param minMillis the lease of very short sessions, which heartbeats could not renew in time
     */
    public ClientLease(long minMillis) {
        this.minMillis = minMillis;
    }

    /**
     * @param millis when a quorum last confirmed the leader; {@link Long#MAX_VALUE} for no limit
     */
    public void renew(long millis) {
        confirmedMillis = millis;
        for (int left = waiting.size(); left > 0; left--) {
            waiting.remove().run();
        }
    }

    public boolean isLimited() {
        return confirmedMillis != UNLIMITED;
    }

    public boolean allows(int sessionTimeoutMillis, long nowMillis) {
        return nowMillis - lengthMillis(sessionTimeoutMillis) <= confirmedMillis;
    }

    public long lengthMillis(int sessionTimeoutMillis) {
        return Math.max(minMillis, sessionTimeoutMillis / 3);
    }

    public long confirmedMillis() {
        return confirmedMillis;
    }

    /**
     * Runs the action on the replica thread at the next renewal. That may just have happened, so
     * ask again afterwards.
     */
    public void onRenewal(Runnable action) {
        waiting.add(action);
    }
}
