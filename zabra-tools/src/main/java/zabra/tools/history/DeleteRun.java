package zabra.tools.history;

/**
 * A run of deletes inside a subtree, and what speaks for an accident.
 *
 * @param ordinary how many are of the kind that the application itself makes
 * @param backwards how many more steps led to a lower sequence number than two times those to a
 *     higher one. Consumers go up, and a recursive delete often goes down
 * @param tookRoot whether it deleted the root of the subtree
 * @param outside the deletes of the same run outside the subtree
 * @param mayBeCut whether it may have begun in a part of the log that the files lack
 */
record DeleteRun(
        ChangeRun changes,
        DeleteRuns.Writer writer,
        long ordinary,
        long backwards,
        boolean tookRoot,
        long outside,
        boolean mayBeCut) {
    private static final int BACKWARDS_MIN = 3;

    boolean isSuspect() {
        return ordinary < changes.count() || backwards >= BACKWARDS_MIN;
    }

    /** Whether its session has ended, and did nothing else inside the subtree. */
    boolean isWholeSession() {
        return writer.closed && !writer.works && writer.deletes == changes.count();
    }

    DeleteRun and(Change delete, boolean isOrdinary, int direction, boolean isRoot) {
        return new DeleteRun(
                changes.and(delete),
                writer,
                ordinary + (isOrdinary ? 1 : 0),
                backwards + (direction < 0 ? 1 : -2L * direction),
                isRoot,
                outside,
                mayBeCut);
    }

    DeleteRun withOutside(long count) {
        return new DeleteRun(changes, writer, ordinary, backwards, tookRoot, count, mayBeCut);
    }
}
