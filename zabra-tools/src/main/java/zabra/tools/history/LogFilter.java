package zabra.tools.history;

import java.util.List;
import java.util.Set;
import zabra.protocol.Paths;

/**
 * Selects changes. All conditions must hold. An empty list or set selects everything.
 *
 * @param paths subtrees
 * @param since the first moment, inclusive
 * @param until the last moment, inclusive
 */
public record LogFilter(
        List<String> paths,
        Moment since,
        Moment until,
        Set<Long> sessions,
        Set<Change.Kind> kinds) {
    /** The moment before all transactions. */
    public static final Moment BEGINNING = new Moment(Moment.Kind.ZXID, 0);

    boolean matches(Change change) {
        return (kinds.isEmpty() || kinds.contains(change.kind()))
                && (sessions.isEmpty() || sessions.contains(change.txn().sessionId()))
                && (paths.isEmpty()
                        || paths.stream().anyMatch(path -> Paths.isIn(change.path(), path)));
    }
}
