package zabra.tree.session;

/** Another server that tells the leader which of its sessions are active. Replica thread only. */
public final class SessionReporter {
    private long reportedMillis;

    /** A report has come, perhaps an empty one. */
    public void reported(long nowMillis) {
        reportedMillis = nowMillis;
    }

    long reportedMillis() {
        return reportedMillis;
    }
}
