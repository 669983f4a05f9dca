package zabra.peer.connection;

/**
 * Ends the turn of a connection that sends very much, so that the lane reads its other sockets in
 * between. Without modest clients on the lane, turns have no limit. Lane thread only.
 */
final class Turn {
    private static final int FRAMES_MAX = 64;

    /** For this long after a long turn, a connection is not modest. */
    private static final int HEAVY_MILLIS = 1_000;

    /** For this long after a modest client's request, turns are short. */
    private static final int PROTECTED_MILLIS = 100;

    private final LaneState lane;
    private final int id;
    private int pass;
    private int frames;
    private boolean unlimited;
    private long heavyUntilMillis = Long.MIN_VALUE;

    Turn(LaneState lane) {
        this.lane = lane;
        id = ++lane.lastTurnId;
        pass = lane.pass - 1;
    }

    /** Counts a frame. Returns false if it must wait for the lane's next pass. */
    boolean take() {
        if (pass != lane.pass) {
            pass = lane.pass;
            frames = 0;
            if (lane.nowMillis() >= heavyUntilMillis) {
                lane.modestTurnId = id;
                lane.protectedUntilMillis = lane.nowMillis() + PROTECTED_MILLIS;
            }
        }
        if (++frames <= FRAMES_MAX) {
            return true;
        }
        heavyUntilMillis = lane.nowMillis() + HEAVY_MILLIS;
        return unlimited
                || lane.modestTurnId == id
                || lane.nowMillis() >= lane.protectedUntilMillis;
    }

    void removeLimit() {
        unlimited = true;
    }
}
