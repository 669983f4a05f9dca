package zabra.admin.findings;

/** What a finding means for somebody who wants to stop a server. */
public enum StopRule {
    NONE("no effect"),
    OUTAGE(
            "the named servers may stop, because no better moment comes. Their clients wait"
                    + " meanwhile"),
    DISCOUNTS("the others cannot rely on this server. The server itself may stop"),
    UNKNOWN("it is unknown whether a server may stop"),
    ENDANGERS("the named servers must not stop"),
    WAIT("no server that serves may stop"),
    FORBIDS("the same, and this server must not stop even if it serves nobody"),
    DISQUALIFIES("both `forbids` and `discounts`"),
    BLOCKS("the check fails, also with `--accept`");

    private final String meaning;

    StopRule(String meaning) {
        this.meaning = meaning;
    }

    /** Whether the other servers must be a quorum without the server that has the finding. */
    public boolean discounts() {
        return this == DISCOUNTS || this == DISQUALIFIES;
    }

    /** For the manual, in Markdown. */
    public String meaning() {
        return meaning;
    }
}
