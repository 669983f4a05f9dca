package zabra.peer.connection;

import zabra.peer.exchange.ClientLease;
import zabra.peer.exchange.Mailbox;
import zabra.tree.session.SessionTracker;

/**
 * Keeps the output of one connection back while the {@link ClientLease} has run out. Lane thread
 * only.
 */
final class LeaseGate {
    private final ClientLease lease;
    private final Mailbox mailbox;
    private final Runnable retry;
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
     * @param session null before it is open
     */
    boolean isOpen(SessionTracker.Session session, long nowMillis) {
        if (session == null || lease.allows(session.timeoutMillis(), nowMillis)) {
            return true;
        }
        if (!waiting) {
            waiting = true;
            lease.onRenewal(() -> mailbox.execute(this::renewed));
        }
        return lease.allows(session.timeoutMillis(), nowMillis);
    }

    private void renewed() {
        waiting = false;
        retry.run();
    }
}
