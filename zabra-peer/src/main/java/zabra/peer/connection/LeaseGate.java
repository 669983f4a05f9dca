package zabra.peer.connection;

import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientLease;
import zabra.peer.exchange.Mailbox;
import zabra.peer.port.Clock;

/**
 * Keeps the output of one connection back while the {@link ClientLease} has run out. Lane thread
 * only.
 */
final class LeaseGate {
    private final ClientLease lease;
    private final Clock clock;
    private final Mailbox mailbox;
    private final Runnable retry;
    private final Waits waits;
    private int timeoutMillis;

    /**
     * @param retry called when output that was kept back may be sent
     */
    LeaseGate(ClientLease lease, Clock clock, Mailbox mailbox, Waits waits, Runnable retry) {
        this.lease = lease;
        this.clock = clock;
        this.mailbox = mailbox;
        this.waits = waits;
        this.retry = retry;
    }

    /**
     * The client has asked for a session. A returning one is answered before the session is
     * attached.
     */
    void setSessionTimeout(int millis) {
        timeoutMillis = millis;
    }

    boolean isOpen(ClientHandle connection) {
        if (!lease.isLimited() || timeoutMillis == 0 || connection.isLocal()) {
            return true;
        }
        // The lane's time is that of the batch's start. A long request or a pause may lie between.
        long nowMillis = clock.monotonicMillis();
        if (lease.allows(timeoutMillis, nowMillis)) {
            return true;
        }
        if (!waits.has(WaitReason.LEASE)) {
            waits.begin(WaitReason.LEASE);
            lease.onRenewal(() -> mailbox.execute(this::renewed));
        }
        return lease.allows(timeoutMillis, nowMillis);
    }

    private void renewed() {
        waits.end(WaitReason.LEASE);
        retry.run();
    }
}
