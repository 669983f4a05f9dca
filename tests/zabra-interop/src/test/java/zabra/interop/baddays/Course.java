package zabra.interop.baddays;

import java.util.ArrayList;
import java.util.List;

/**
 * What an ensemble did while a fault recurred.
 *
 * @param elections by how much the epoch rose
 * @param arrived whether the awaited event came while the fault still recurred
 * @param waitMillis the time until that event, or else until the end of the fault
 */
record Course(long elections, boolean arrived, long waitMillis) {
    /** Zabra cannot tell the first long silences from a failure, and keeps its clients. */
    private static final int TOLERATED_ELECTIONS = 3;

    /** Sessions expire only at a tick. */
    private static final long TICK_MILLIS = 2000;

    /** Where this course is worse: {@code elections}, {@code wait} or {@code endless wait}. */
    List<String> lossesAgainst(Course zookeeper) {
        List<String> losses = new ArrayList<>();
        if (elections > zookeeper.elections + TOLERATED_ELECTIONS) {
            losses.add("elections");
        }
        if (!arrived) {
            losses.add("endless wait");
        } else if (Measure.WRITES.isWorse(waitMillis - TICK_MILLIS, zookeeper.waitMillis)) {
            losses.add("wait");
        }
        return losses;
    }
}
