package zabra.tools.history;

import java.util.Set;
import java.util.function.Predicate;
import zabra.server.data.history.Change;

/**
 * Selects changes. All conditions must hold. An empty set selects everything.
 *
 * @param paths also gets the empty path of a change that concerns no znode
 * @param since the first moment, inclusive
 * @param until the last moment, inclusive
 */
public record LogFilter(
        Predicate<String> paths,
        Moment since,
        Moment until,
        Set<Long> sessions,
        Set<Change.Kind> kinds) {
    /** The moment before all transactions. */
    public static final Moment BEGINNING = new Moment(Moment.Kind.ZXID, 0);

    boolean matches(Change change) {
        return (kinds.isEmpty() || kinds.contains(change.kind()))
                && (sessions.isEmpty() || sessions.contains(change.txn().sessionId()))
                && paths.test(change.path());
    }
}
