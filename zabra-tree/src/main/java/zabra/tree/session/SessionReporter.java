package zabra.tree.session;

/** Another server that tells the leader which of its sessions are active. Replica thread only. */
public final class SessionReporter {
    private long reportedMillis;
    private long newerMillis = Long.MIN_VALUE;

    /** A report has come, perhaps an empty one. */
    public void reported(long nowMillis) {
        reported(nowMillis, Long.MIN_VALUE);
    }

    /**
     * A report has come that another one may have overtaken.
     *
     * @param newerMillis when the other one came; the least value for none
     */
    public void reported(long nowMillis, long newerMillis) {
        reportedMillis = nowMillis;
        this.newerMillis = newerMillis;
    }

    long newerMillis() {
        return newerMillis;
    }

    long reportedMillis() {
        return reportedMillis;
    }
}
