package zabra.admin.survey;

/** Whether a caller has the facts of a server, and otherwise why they are missing. */
public enum Evidence {
    TOLD,

    /** The server runs ZooKeeper. A stop excuses only this case. */
    CANNOT_TELL,

    /** The server does not tell its facts to this caller. */
    HIDDEN,

    /** The facts, or some of them, have not arrived. */
    LATE;

    /** Whether there are facts that the caller has not seen. */
    public boolean isMissing() {
        return this == HIDDEN || this == LATE;
    }
}
