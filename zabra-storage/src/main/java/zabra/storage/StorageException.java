package zabra.storage;

/**
 * Files that cannot be used as they are: damaged, contradictory or unreadable. The message names
 * the file, the offset where there is one, what is wrong, and what to do. Nothing was changed on
 * disk.
 */
public final class StorageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What sort of trouble, for who must choose an exit code. */
    public enum Kind {
        /** A file's content is damaged, or files contradict each other. */
        DAMAGED,
        /** Snapshots among the logs or logs among the snapshots: the configuration is wrong. */
        MISPLACED,
        /** Needed files are not there. */
        MISSING,
        /** The directory of the log lacks the file that {@link NewestLog} names. */
        WITHOUT_LOG,
        /** A member's log is there, but its snapshots and epochs are not. */
        WITHOUT_SNAPSHOTS
    }

    /** Ends the message about a damaged log or snapshot. */
    private static final String ADVICE =
            ". Nothing was changed. If other servers of the ensemble are healthy, move this"
                + " server's data directory aside (keep myid) and restart: it will copy their data."
                + " If they are too few, see docs/recovery.md#the-quorum-is-lost-for-good. If this"
                + " is the only copy, restore a backup, or keep what lies before the damage: zabra"
                + " rescue does that for a member, and zabra restore --plan --at for a single"
                + " server";

    private final Kind kind;
    private final String problem;

    public StorageException(String message) {
        this(Kind.DAMAGED, message, null);
    }

    public StorageException(String message, Throwable cause) {
        this(Kind.DAMAGED, message, cause);
    }

    public StorageException(Kind kind, String message) {
        this(kind, message, null);
    }

    public StorageException(Kind kind, String message, Throwable cause) {
        this(kind, message, "", cause);
    }

    StorageException(Kind kind, String problem, String advice, Throwable cause) {
        super(problem + advice, cause);
        this.kind = kind;
        this.problem = problem;
    }

    /** The same failure, with the advice for a server that cannot start. */
    StorageException withAdvice() {
        return new StorageException(kind, problem, ADVICE, getCause());
    }

    public Kind kind() {
        return kind;
    }

    /** The message without the advice to replace the data by hand. */
    public String problem() {
        return problem;
    }
}
