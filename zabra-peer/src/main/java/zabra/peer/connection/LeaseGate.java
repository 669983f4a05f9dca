package zabra.peer.connection;

import zabra.peer.exchange.ClientHandle;
import zabra.peer.exchange.ClientLease;
import zabra.peer.exchange.Mailbox;

/**
 * Keeps the output of one connection back while the {@link ClientLease} has run out. Lane thread
 * only.
 */
final class LeaseGate {
    private final ClientLease lease;
    private final Mailbox mailbox;
    private final Runnable retry;
    private int timeoutMillis;
    private boolean waiting;

    /**
     * @param retry called when output that was kept back may be sent
     */
    LeaseGate(ClientLease lease, Mailbox mailbox, Runnable retry) {
        this.lease = lease;
        this.mailbox = mailbox;
        this.retry = retry;
    }

    /**
     * The client has asked for a session. A returning one is answered before the session is
     * attached.
     */
    void setSessionTimeout(int millis) {
        timeoutMillis = millis;
    }

    boolean isOpen(ClientHandle connection, long nowMillis) {
        if (lease.allows(timeoutMillis, nowMillis) || timeoutMillis == 0 || connection.isLocal()) {
            return true;
        }
        if (!waiting) {
            waiting = true;
            lease.onRenewal(() -> mailbox.execute(this::renewed));
        }
        return lease.allows(timeoutMillis, nowMillis);
    }

    private void renewed() {
        waiting = false;
        retry.run();
    }
}
