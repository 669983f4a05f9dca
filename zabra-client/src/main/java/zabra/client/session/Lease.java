package zabra.client.session;

import java.util.ArrayDeque;
import zabra.protocol.OpCode;

/**
 * Computes a time before which no leader can expire the session.
 *
 * <p>An answered ping does not give such a time: a follower answers pings although it has lost its
 * leader. Let T be the session timeout. Three requests on one connection do:
 *
 * <ol>
 *   <li>Any request, sent at time t, is answered. The server has now marked the session as active.
 *   <li>A sync or write, sent at least T/4 after that answer, is answered. The leader pings its
 *       followers every half tick, and T is at least two ticks. So a ping came before this answer,
 *       and the server has sent its report of active sessions.
 *   <li>A write, sent after that answer, is committed. It followed the report, so the leader has
 *       the report. Any later leader starts after this write, and grants a full timeout.
 * </ol>
 *
 * <p>So the session lives until t + T. A connect request replaces the first two steps, because the
 * leader itself renews the session for it.
 *
 * <p>Zabra may change its leader under an open connection. It then guarantees 2T/3 after each reply
 * (docs/internals/zab.md, "Leases"). The lease is the shorter of the two, less a margin for timers
 * and clock rates.
 *
 * <p>Send times and the end include {@link Driver#suspendedMillis}. The wait of step 2 does not, so
 * a jump of the wall clock can only shorten the lease.
 */
final class Lease {
    /**
     * What was known when a request was sent.
     *
     * @param markedMillis the latest t for which the request is step 2
     * @param reportedMillis the latest t for which the request is step 3
     */
    record Stamp(long sentMillis, long markedMillis, long reportedMillis) {}

    private record Answer(long sentMillis, long answeredMillis) {}

    private final ArrayDeque<Answer> recent = new ArrayDeque<>();
    private long timeoutMillis = Integer.MAX_VALUE;
    private long markedMillis;
    private long reportedMillis;
    private long endMillis;
    private long suspendedMillis;

    void onTick(long totalSuspendedMillis) {
        suspendedMillis = totalSuspendedMillis;
    }

    /** A server has accepted the connect request that was sent at this time. */
    void onAttached(long sentMillis, int negotiatedMillis) {
        if (negotiatedMillis < timeoutMillis) {
            timeoutMillis = negotiatedMillis;
            endMillis = 0;
        }
        recent.clear();
        markedMillis = sentMillis;
        reportedMillis = sentMillis;
    }

    /** The next session may have another timeout, and starts without a lease. */
    void onExpired() {
        timeoutMillis = Integer.MAX_VALUE;
        endMillis = 0;
    }

    Stamp stamp(long now) {
        while (!recent.isEmpty() && now - recent.getFirst().answeredMillis() > timeoutMillis / 4) {
            markedMillis = Math.max(markedMillis, recent.removeFirst().sentMillis());
        }
        return new Stamp(now + suspendedMillis, markedMillis, reportedMillis);
    }

    /** A request or a ping is answered. */
    void onAnswer(Stamp stamp, long now) {
        if (recent.isEmpty() || now - recent.getLast().answeredMillis() > timeoutMillis / 64) {
            recent.add(new Answer(stamp.sentMillis(), now));
        }
    }

    void onSuccess(OpCode op, Stamp stamp) {
        boolean write = op.writesZnodes() && op != OpCode.SET_ACL && !op.isOfKeeper();
        if (write || op == OpCode.SYNC) {
            reportedMillis = Math.max(reportedMillis, stamp.markedMillis());
        }
        if (write) {
            long byReport = stamp.reportedMillis() + timeoutMillis * 15 / 16;
            long byReply = stamp.sentMillis() + timeoutMillis * 5 / 8;
            endMillis = Math.max(endMillis, Math.min(byReport, byReply));
        }
    }

    long endMillis() {
        return endMillis;
    }
}
