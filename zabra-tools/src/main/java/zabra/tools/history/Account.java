package zabra.tools.history;

import java.util.List;

/**
 * What becomes of each delete at or below a path. The parts always add up to {@code total}.
 *
 * @param taken the runs that the undo takes back, the oldest first
 * @param unusual runs that stay, but do not look like the application's work; the newest first
 * @param ordinary the other deletes that stay, one sum for each session; the largest first
 * @param unnamed more deletes that stay, of sessions that were too many to remember
 * @param needless deletes that leave nothing to bring back: the znodes are back already, or were
 *     ephemerals or empty containers
 */
public record Account(
        long total,
        List<ChangeRun> taken,
        List<ChangeRun> unusual,
        List<ChangeRun> ordinary,
        long unnamed,
        long needless) {
    public Account {
        long sum = count(taken) + count(unusual) + count(ordinary) + unnamed + needless;
        if (sum != total) {
            throw new IllegalStateException("accounted for " + sum + " of " + total + " deletes");
        }
    }

    /** The number of deletes that stay. */
    public long staying() {
        return count(unusual) + count(ordinary) + unnamed;
    }

    public static long count(List<ChangeRun> runs) {
        return runs.stream().mapToLong(ChangeRun::count).sum();
    }
}
