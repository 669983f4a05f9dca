package zabra.admin.findings;

/** What a finding means for somebody who wants to stop a server. */
public enum StopRule {
    NONE(""),
    OUTAGE("The named servers may stop, with an outage."),
    DISCOUNTS("This server may stop. The others cannot rely on it."),
    UNKNOWN("It is unknown whether a server that serves may stop."),
    DOUBTS("The answer is unknown for this server."),
    ENDANGERS("The named servers must not stop, because the quorum needs them."),
    OVERLOADS("The named servers must not stop, because their clients need them."),
    WAIT("No server that serves may stop."),
    FORBIDS("Stop no server."),
    DISQUALIFIES("Stop no server. The others cannot rely on this server."),
    BLOCKS("The check fails, also with `--accept`.");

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
