package zabra.peer.replica;

import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientLease;

/**
 * Disconnects clients whose {@link ClientLease} is not renewed, while they can still save their
 * sessions at another server. Replica thread only.
 */
final class LeaseWatch {
    private static final int INTERVAL_MILLIS = 100;

    private final ReplicaParts parts;
    private final ClientLease lease;
    private long nextMillis = Long.MIN_VALUE;
    private long servingSince;

    LeaseWatch(ReplicaParts parts) {
        this.parts = parts;
        lease = parts.shared().lease();
    }

    /** This server has joined an epoch. Its first lease is on the way. */
    void serving() {
        servingSince = parts.ports().clock().monotonicMillis();
    }

    void time(long nowMillis) {
        if (nowMillis < nextMillis || lease.allows(0, nowMillis)) {
            return;
        }
        nextMillis = nowMillis + INTERVAL_MILLIS;
        long age = nowMillis - Math.max(servingSince, lease.confirmedMillis());
        parts.sessions().forEachConnection(connection -> check(connection, age));
    }

    private void check(ClientHandle connection, long ageMillis) {
        int timeout = connection.session().timeoutMillis();
        long length = lease.lengthMillis(timeout);
        if (ageMillis > length && !connection.isLocal() && !connection.isAborted()) {
            parts.ports().events().leaseRanOut(ageMillis, timeout);
            if (ageMillis > 2 * length) {
                connection.abort();
            }
        }
    }
}
