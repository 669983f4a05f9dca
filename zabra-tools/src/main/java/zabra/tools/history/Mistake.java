package zabra.tools.history;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import zabra.protocol.Zxid;

/**
 * What an undo has found in the log, and takes back.
 *
 * @param runs sum up the changes for the user
 * @param doubts why the changes may be more or less than the user means
 * @param isConsumed whether a later delete of a znode by another session also ends all below it
 */
public record Mistake(
        Selection selection,
        List<ChangeRun> runs,
        List<String> doubts,
        Predicate<String> isConsumed) {

    /** The moment whose tree the undo needs. Fails if no snapshot is old enough for it. */
    public Moment before(Source source) throws IOException {
        long zxid = selection.firstZxid();
        long oldest = oldestZxid(source);
        if (oldest == Long.MAX_VALUE) {
            throw new IOException(source.histories().getFirst().range());
        }
        if (oldest > zxid) {
            throw tooShort(
                    "the changes began at "
                            + runs.getFirst().first()
                            + ", but no snapshot is that old",
                    oldest);
        }
        return new Moment(Moment.Kind.BEFORE_ZXID, zxid);
    }

    /** The first transaction that can be taken back; {@code Long.MAX_VALUE} without one. */
    static long oldestZxid(Source source) throws IOException {
        long oldest = Long.MAX_VALUE;
        for (History history : source.histories()) {
            oldest = Math.min(oldest, history.first().map(Point::zxid).orElse(Long.MAX_VALUE));
        }
        return oldest;
    }

    /** The failure for files that have only the part from {@code zxid} on. */
    public static IOException tooShort(String reason, long zxid) {
        return new MissingLogException(
                "the files do not reach back far enough: "
                        + reason
                        + ". Give a backup, or another server's files, with --from. To take back"
                        + " only the part that these files have, add --since "
                        + Zxid.toString(zxid));
    }
}
