package zabra.peer.connection;

import zabra.peer.limits.MemoryLimits;
import zabra.peer.port.Clock;
import zabra.peer.read.ReplySizes;
import zabra.protocol.OpCode;
import zabra.protocol.Route;

/**
 * Ends the turn of a connection, so that the lane releases the tree lock and reads its other
 * sockets in between. A turn lasts a few milliseconds and one request. While the lane has modest
 * clients, it also has a limited number of frames. Lane thread only.
 */
final class Turn {
    private static final long MICROS_MAX = 3_000;

    /** So many short requests, or comparisons of ACL entries, need one reading of the clock. */
    private static final int SHORT_STEPS = 128;

    private static final int FRAMES_MAX = 64;

    /** For this long after a long turn, a connection is not modest. */
    private static final int HEAVY_MILLIS = 1_000;

    /** For this long after a modest client's request, turns are short. */
    private static final int PROTECTED_MILLIS = 100;

    private final LaneState lane;
    private final Clock clock;
    private final Waits waits;
    private final int id;
    private int pass;
    private int frames;
    private long startMicros;

    /** The work since the clock was read, and the lane's comparisons at that time. */
    private int steps;

    private long comparisons;
    private boolean unlimited;
    private boolean interrupted;
    private long heavyUntilMillis = Long.MIN_VALUE;

    Turn(LaneState lane, Clock clock, Waits waits) {
        this.lane = lane;
        this.clock = clock;
        this.waits = waits;
        id = ++lane.lastTurnId;
        pass = lane.pass - 1;
    }

    /** Counts a frame. Returns false if it must wait for the lane's next pass. */
    boolean take(OpCode op, Route route, int length) {
        if (hasRoom(op, route, length)) {
            return true;
        }
        waits.begin(WaitReason.TURN);
        return false;
    }

    boolean isWaiting() {
        return waits.has(WaitReason.TURN);
    }

    /** The other connections have had their turn. */
    void endWait() {
        waits.end(WaitReason.TURN);
    }

    private boolean hasRoom(OpCode op, Route route, int length) {
        if (pass != lane.pass) {
            begin();
        } else if (isTimeOver()) {
            heavyUntilMillis = lane.nowMillis() + HEAVY_MILLIS;
            interrupted = true;
            return false;
        }
        boolean isShort =
                length <= MemoryLimits.SMALL_BYTES
                        && (route == Route.ORDERED || ReplySizes.isAtMostOneZnode(op));
        steps += isShort ? 1 : SHORT_STEPS;
        if (++frames <= FRAMES_MAX) {
            return true;
        }
        heavyUntilMillis = lane.nowMillis() + HEAVY_MILLIS;
        return unlimited
                || lane.modestTurnId == id
                || lane.nowMillis() >= lane.protectedUntilMillis;
    }

    private void begin() {
        pass = lane.pass;
        frames = 0;
        startMicros = lane.nowMicros();
        countAgain();
        if (lane.nowMillis() >= heavyUntilMillis) {
            lane.modestTurnId = id;
            lane.protectedUntilMillis = lane.nowMillis() + PROTECTED_MILLIS;
        }
    }

    private void countAgain() {
        steps = 0;
        comparisons = lane.scratch.checks.comparisons();
    }

    private boolean isTimeOver() {
        if (steps + lane.scratch.checks.comparisons() - comparisons < SHORT_STEPS) {
            return false;
        }
        if (clock.monotonicMicros() - startMicros >= MICROS_MAX) {
            return true;
        }
        countAgain();
        return false;
    }

    /** From now on only time ends a turn. */
    void removeFrameLimit() {
        unlimited = true;
        interrupted = false;
    }

    /** Whether time has ended a turn since {@link #removeFrameLimit}. */
    boolean wasInterrupted() {
        return interrupted;
    }
}
