package zabra.admin.reports;

import java.util.Optional;
import zabra.peer.access.TypedIdentity;
import zabra.peer.access.TypedPath;
import zabra.protocol.Printable;

/**
 * Selects the requests of a load report.
 *
 * @param recent the last five minutes, instead of five seconds
 * @param value a session id such as {@code 0x1a2b}, an identity or a path; empty without a filter
 */
public record LoadQuery(boolean recent, Filter filter, String value) {

    /** What the value names. */
    public enum Filter {
        NONE,
        SESSION,
        IDENTITY,
        PATH
    }

    public static LoadQuery all(boolean recent) {
        return new LoadQuery(recent, Filter.NONE, "");
    }

    /** Says why the filter may not select the requests that were meant. */
    public Optional<String> mistake() {
        Optional<String> mistake =
                switch (filter) {
                    case NONE, SESSION -> Optional.empty();
                    case IDENTITY -> TypedIdentity.stored(value).mistake();
                    case PATH -> TypedPath.mistake(value);
                };
        return mistake.map(text -> Printable.line("the filter may match nobody: " + text));
    }
}
