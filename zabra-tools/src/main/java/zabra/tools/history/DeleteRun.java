package zabra.tools.history;

/**
 * A run of deletes inside a subtree, and what speaks for an accident.
 *
 * @param deleter its session
 * @param ordinary how many are of the kind that the application itself makes
 * @param backwards rises by one for each step to a lower sequence number, and falls by two for each
 *     step to a higher one. Consumers go up, and a recursive delete often goes down
 * @param lastPath the znode that it deleted last
 * @param tookRoot whether it deleted the root of the subtree
 * @param outside the deletes of the same run outside the subtree, without the ordinary ones
 * @param mayBeCut whether it may have begun in a part of the log that the files lack
 * @param generation how often a deleted lasting znode was created again before the run began
 * @param meant whether the user has ended the search at its delete of the root
 */
public record DeleteRun(
        ChangeRun changes,
        Deleter deleter,
        long ordinary,
        long backwards,
        String lastPath,
        boolean tookRoot,
        long outside,
        boolean mayBeCut,
        long generation,
        boolean meant) {
    private static final int BACKWARDS_MIN = 3;

    /** What one session did inside the subtree. It changes until the whole log is read. */
    public static final class Deleter {
        /** A command may take this long to connect and to list, and then this for each delete. */
        private static final long START_MILLIS = 10_000;

        private static final long DELETE_MILLIS = 10;

        long openedMillis;
        long lastDeleteMillis;
        long deletes;

        /** Whether it has also created or changed znodes. */
        boolean works;

        boolean closed;

        /** Whether it only deleted, without waiting, and then ended, as a command does. */
        boolean isShort() {
            return closed
                    && !works
                    && lastDeleteMillis - openedMillis < START_MILLIS + deletes * DELETE_MILLIS;
        }
    }

    boolean isSuspect() {
        return meant || ordinary < changes.count() || backwards >= BACKWARDS_MIN;
    }

    long firstZxid() {
        return changes.first().zxid();
    }

    long lastZxid() {
        return changes.last().zxid();
    }

    /** Joins a later run of the same session. {@code earlier} may be null. */
    static DeleteRun join(DeleteRun earlier, DeleteRun later) {
        return earlier == null
                ? later
                : new DeleteRun(
                        earlier.changes.plus(later.changes),
                        earlier.deleter,
                        earlier.ordinary + later.ordinary,
                        earlier.backwards + later.backwards,
                        later.lastPath,
                        later.tookRoot,
                        earlier.outside + later.outside,
                        earlier.mayBeCut,
                        earlier.generation,
                        later.meant);
    }

    DeleteRun withOutside(long count) {
        return new DeleteRun(
                changes,
                deleter,
                ordinary,
                backwards,
                lastPath,
                tookRoot,
                count,
                mayBeCut,
                generation,
                meant);
    }
}
