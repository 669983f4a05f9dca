package zabra.server.serving.ensemble;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Decides how many clients should move to other servers. When servers are restarted one after the
 * other, the first ones end up with the clients of all, and the last one with none: clients stay
 * where they are. A server that has far more clients than its share disconnects a few at a time.
 * They connect to another server, with their sessions and watches.
 *
 * <p>One thread.
 */
final class RebalancePolicy {
    /** The delay after the server begins to serve, so that all servers can return. */
    private static final long QUIET_MILLIS = 60_000;

    /** A server may keep its share times this factor, plus the slack. */
    private static final double FAR = 1.5;

    private static final int SLACK = 20;

    /** The clients allowed above the share when an operator asked for rebalancing. */
    private static final int SLACK_WHEN_ASKED = 1;

    /** One in so many clients moves in a second. */
    private static final int PART = 100;

    /** A client that comes back to this server stays at least this long. */
    private static final long STAY_MILLIS = 600_000;

    private final Map<Long, Long> movedAt = new LinkedHashMap<>();
    private long servingSince = -1;

    /**
     * How many clients should move now.
     *
     * @param serving whether this server serves
     * @param own the sessions that are connected here
     * @param all the sessions of the ensemble
     * @param servers how many servers there are
     * @param asked whether an operator has asked for it
     */
    int due(long nowMillis, boolean serving, int own, int all, int servers, boolean asked) {
        if (!serving) {
            servingSince = -1;
            return 0;
        }
        if (servingSince < 0) {
            servingSince = nowMillis;
        }
        if (servers < 2 || (!asked && nowMillis - servingSince < QUIET_MILLIS)) {
            return 0;
        }
        double share = (double) all / servers;
        int excess =
                asked ? (int) (own - share) - SLACK_WHEN_ASKED : (int) (own - FAR * share) - SLACK;
        return Math.clamp(excess, 0, Math.max(1, own / PART));
    }

    /**
     * Records a move, or returns false if the client was moved recently: it may know only this
     * server.
     */
    boolean move(long sessionId, long nowMillis) {
        Iterator<Long> times = movedAt.values().iterator();
        while (times.hasNext() && nowMillis - times.next() >= STAY_MILLIS) {
            times.remove();
        }
        return movedAt.putIfAbsent(sessionId, nowMillis) == null;
    }
}
