package zabra.tree.session;

/**
 * Another server that tells the leader which of its sessions are active. A report may be late, so
 * the leader knows only that it was made between the ping and the arrival. Replica thread only.
 */
public final class SessionReporter {
    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    private long askedMillis = LONG_AGO;
    private long arrivedMillis = LONG_AGO;

    /**
     * A report has come, perhaps an empty one.
     *
     * @param askedMillis when the leader sent the ping that this report answers
     */
    public void reported(long askedMillis, long nowMillis) {
        this.askedMillis = Math.max(this.askedMillis, askedMillis);
        arrivedMillis = nowMillis;
    }

    /** The leader knows every session that was active at that server before this time. */
    long askedMillis() {
        return askedMillis;
    }

    /** The lease of that server began at this time or earlier. */
    long arrivedMillis() {
        return arrivedMillis;
    }
}
