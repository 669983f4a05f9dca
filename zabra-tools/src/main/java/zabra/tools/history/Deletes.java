package zabra.tools.history;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * All deletes at or below a path in the searched part of a log: the facts for {@link Accidents}.
 * Each delete is either in {@code runs} or in {@code rest}. The facts have a limited size, however
 * long the log is.
 *
 * @param first the first transaction that was searched
 * @param runs those that may belong to an accident, or that the user has named; the oldest first
 * @param undone the first zxids of the runs whose znodes are back, or were ephemerals. Each has the
 *     zxid at which its last znode returned, or 0
 * @param oldestZxid the first transaction that the snapshots allow to take back
 * @param isOrdinary whether the application itself deletes such znodes
 */
public record Deletes(
        String root,
        Point first,
        Point last,
        long total,
        List<DeleteRun> runs,
        Map<Long, Long> undone,
        Rest rest,
        long oldestZxid,
        Predicate<String> isOrdinary) {

    /**
     * The deletes that are only counted.
     *
     * @param sums those of clients, one sum for each session
     * @param unnamed those of the sessions for which {@code sums} had no room
     * @param automatic those that no client asked for: see {@link DeleteRuns#automatic}
     * @param droppedMillis the end of the newest possible accident for which there was no room
     */
    public record Rest(List<ChangeRun> sums, long unnamed, long automatic, long droppedMillis) {}

    /** Says what was searched, so that the result cannot mislead. */
    public String searched() {
        return "Searched " + first + " to " + last + ".";
    }
}
