package zabra.consensus.zab;

/** Why a member does not vote. Each reason rests on a fact in the member's files. */
public enum Abstention {
    /** The directories have no data. The member may have had some, or may be new. */
    EMPTY("it has no data"),

    /** The member has started without data, and has copied a tree that may lack the last writes. */
    UNFINISHED_COPY("it has lost its data, and its copy may lack the last writes"),

    /** A snapshot or a log cannot be read, or all snapshots are missing. */
    DAMAGED("its data is damaged"),

    /** The log file that the member has recorded is not in the directory of the log. */
    WITHOUT_LOG("its transaction log is missing"),

    /**
     * A restore has left an exclusion, and the member has not heard a quorum that it does not
     * exclude. The excluded voters would otherwise adopt its vote, and elect no leader among
     * themselves.
     */
    RESTORED("it waits for a quorum of servers with the same restore");

    private final String text;

    Abstention(String text) {
        this.text = text;
    }

    /** The reason for operators. It completes "This server does not vote, because". */
    public String text() {
        return text;
    }
}
