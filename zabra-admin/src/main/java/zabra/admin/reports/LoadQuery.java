package zabra.admin.reports;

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
}
