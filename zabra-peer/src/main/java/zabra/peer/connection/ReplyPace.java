package zabra.peer.connection;

import zabra.peer.port.Delivery;

/**
 * Measures how fast one connection gets its long replies, and says how much room that leaves for
 * the replies of other connections. Lane thread only.
 */
final class ReplyPace {
    private enum State {
        /** The reply has just begun, and takes room for its bytes. */
        NEW,
        /** The last reply was fast, and makes room for another. Case: a crowd on a fast link. */
        FAST,
        /** The reply takes room only for the bytes that will soon arrive. Case: a lost machine. */
        SLOW,
        /** The client does not read, so the reply takes no room. Case: frozen clients. */
        REFUSED,
        /** The connection has no long reply. */
        OVER
    }

    /** A reply is fast if it arrives within this time. It then makes room for as long. */
    private static final int FAST_MILLIS = 100;

    /** With this time, two replies take all room on a link of 5 Mbit/s. */
    private static final int SOON_MILLIS = 2_000;

    /** A reply starts late if its first bytes need so much longer than a round trip. */
    private static final int LATE_MILLIS = 10;

    /** A reply without an arrived byte keeps its room until TCP has sent a lost packet again. */
    private static final int RESEND_MILLIS = 300;

    private State state = State.OVER;
    private long roomBytes;

    // The reply that is measured.
    private long replyBytes;
    private long beganMillis;
    private long arrivedBytes;
    private boolean startedLate;

    /** The bytes that have not arrived, also those of later replies. */
    private long owedBytes;

    private long confirmedBytes;
    private long measuredMillis;

    boolean isOver() {
        return state == State.OVER;
    }

    /** The room that this connection makes for other replies. Negative if it takes room. */
    long roomBytes() {
        return roomBytes;
    }

    boolean isUnderWay() {
        return state == State.NEW || state == State.SLOW;
    }

    /** Whether the connection has just got a reply of this length fast. */
    boolean isFastFor(long bytes) {
        return state == State.FAST && bytes <= replyBytes;
    }

    void begin(long bytes, ConnectionOutput output, long now) {
        if (state == State.OVER) {
            confirmedBytes = output.delivery().confirmedBytes();
        }
        if (owedBytes == 0 || bytes > replyBytes) {
            restart(now);
            if (!isFastFor(bytes)) {
                replyBytes = bytes;
                enter(State.NEW, -bytes);
            }
        }
        owedBytes += bytes;
    }

    /**
     * @param moreToCome whether the server may still make output for the replies that have begun
     * @param signs gets what the reply shows about the link
     */
    void measure(ConnectionOutput output, boolean moreToCome, SlowReplies.Signs signs, long now) {
        Delivery delivery = output.delivery();
        long bytes = Math.max(0, delivery.confirmedBytes() - confirmedBytes);
        if (arrivedBytes == 0 && bytes > 0 && isUnderWay()) {
            startedLate = measuredMillis - beganMillis > delivery.roundTripMillis() + LATE_MILLIS;
            signs.starts++;
            signs.lateStarts += startedLate ? 1 : 0;
        }
        if (state == State.SLOW) {
            signs.bytes += bytes;
            signs.millis += now - measuredMillis;
        }
        confirmedBytes = delivery.confirmedBytes();
        measuredMillis = now;
        arrivedBytes += bytes;
        boolean wasOwed = owedBytes > 0;
        boolean idle = delivery.state() == Delivery.State.DONE && output.bytes() == 0;
        owedBytes = idle && !moreToCome ? 0 : Math.max(0, owedBytes - bytes);
        boolean isYoung = ageMillis(now) <= FAST_MILLIS;
        boolean hasArrived = wasOwed && (owedBytes == 0 || arrivedBytes >= replyBytes);
        if (hasArrived && isYoung) {
            restart(now);
            enter(State.FAST, replyBytes);
        } else if (owedBytes > 0 && delivery.state() == Delivery.State.REFUSED) {
            enter(State.REFUSED, 0);
        } else if (owedBytes == 0 && !isYoung) {
            end();
        } else {
            takeRoom(output, isYoung, now);
        }
    }

    /** Sets the room that a reply takes while it is under way. */
    private void takeRoom(ConnectionOutput output, boolean isYoung, long now) {
        boolean serverIsSlow = !isYoung && output.bytes() > 0 && !output.isBlocked();
        boolean mayAwaitResend =
                arrivedBytes == 0 && owedBytes > 0 && ageMillis(now) < RESEND_MILLIS;
        if (startedLate || serverIsSlow) {
            // The client is not the cause. Cases: a full link, and TLS on a tenth of a core.
            enter(isYoung ? State.NEW : State.SLOW, -replyBytes);
        } else if (mayAwaitResend) {
            enter(State.NEW, -replyBytes);
        } else if (!isYoung) {
            enter(State.SLOW, -Math.min(replyBytes, arrivedBytes * SOON_MILLIS / ageMillis(now)));
        } else if (state != State.FAST) {
            enter(State.NEW, -Math.min(replyBytes, owedBytes));
        }
    }

    /** The time since the measured reply began. */
    long ageMillis(long now) {
        return now - beganMillis;
    }

    void end() {
        owedBytes = 0;
        enter(State.OVER, 0);
    }

    private void restart(long now) {
        beganMillis = now;
        measuredMillis = now;
        arrivedBytes = 0;
        startedLate = false;
    }

    private void enter(State next, long room) {
        state = next;
        roomBytes = room;
    }
}
