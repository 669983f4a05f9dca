package zabra.consensus.zab;

import java.util.Set;
import java.util.TreeSet;
import zabra.protocol.quorum.Notification;

/**
 * Keeps this server away from a leader that lacks its committed history. Such a leader exists after
 * other voters have lost their data.
 *
 * <p>An outdated vote looks the same. So the server tries again, first at once and then after
 * growing pauses, and it reports only a refusal that repeats. During a pause it ignores the votes
 * for all leaders that it has refused, but takes part in other elections.
 */
final class Refusals {
    private static final int REPORTED_FROM = 3;
    private static final int REPORTED_LATE_FROM = 5;
    private static final int PAUSE_TICKS_MAX = 128;

    private final PhaseContext member;
    private final Set<Long> leaders = new TreeSet<>();
    private int count;
    private int pauseTicks;
    private long pauseEnd = Long.MIN_VALUE;

    Refusals(PhaseContext member) {
        this.member = member;
    }

    /** Ends the calling phase, which must not do anything afterwards. */
    void refuse(long refused, String why) {
        refuse(refused, why, REPORTED_FROM);
    }

    /** The same, for a leader whose votes name an epoch below this server's. */
    void refuseEpoch(long refused, long epoch) {
        long own = member.history().currentEpoch();
        // A healthy leader names the previous epoch until it has synchronized a quorum.
        refuse(
                refused,
                "it is in epoch " + epoch + ", and this server was in epoch " + own,
                epoch == own - 1 ? REPORTED_LATE_FROM : REPORTED_FROM);
    }

    private void refuse(long refused, String why, int reportedFrom) {
        leaders.add(refused);
        pauseEnd = member.now() + member.ticks(pauseTicks);
        pauseTicks = Math.clamp(2L * pauseTicks, 1, PAUSE_TICKS_MAX);
        if (++count >= reportedFrom) {
            member.effects().leaderRefused(refused, why);
        }
        member.look("leader " + refused + " is behind this server: " + why);
    }

    boolean ignores(Notification vote) {
        return member.now() < pauseEnd && leaders.contains(vote.leader());
    }

    /** This server is part of an established epoch. */
    void clear() {
        leaders.clear();
        count = 0;
        pauseTicks = 0;
        pauseEnd = Long.MIN_VALUE;
    }
}
