package zabra.client.session;

/**
 * Says how long to wait for a server. The silence timeout doubles each time that it runs out, so a
 * client of slow servers does not keep moving.
 */
final class Timeouts {
    private static final long SILENCE_MILLIS_DEFAULT = 1_000;
    private static final long CONNECT_MILLIS_MIN = 1_000;
    private static final long TICK_MILLIS_MAX = 100;
    private static final long RECOVERY_MILLIS = 10_000;
    private static final int DOUBLINGS_MAX = 6;
    private static final long UPLOAD_MILLIS_PER_KIB = 16;

    private final long configuredSilenceMillis;
    private final ServerList servers;
    private volatile int sessionMillis;
    private int doublings;
    private long changedMillis;

    Timeouts(SessionOptions options, ServerList servers) {
        this.servers = servers;
        configuredSilenceMillis = options.silenceMillis();
        sessionMillis = options.timeoutMillis();
    }

    void onNegotiated(int millis) {
        sessionMillis = millis;
    }

    void onSilence(long now) {
        doublings = Math.min(doublings + 1, DOUBLINGS_MAX);
        changedMillis = now;
    }

    void onHeard(long now) {
        if (doublings > 0 && now - changedMillis > RECOVERY_MILLIS) {
            doublings--;
            changedMillis = now;
        }
    }

    int sessionMillis() {
        return sessionMillis;
    }

    long tickMillis() {
        return Math.max(1, Math.min(sessionMillis / 32, TICK_MILLIS_MAX));
    }

    private long baseSilenceMillis() {
        if (configuredSilenceMillis > 0) {
            return configuredSilenceMillis;
        }
        // A client that leaves its only server gains nothing, and loses its replies.
        return servers.count() > 1 ? SILENCE_MILLIS_DEFAULT : Integer.MAX_VALUE;
    }

    long silenceMillis() {
        return baseSilenceMillis() << doublings;
    }

    /**
     * The time that a request may need to reach the server. Its limit leaves a lock's holder time
     * to move to another server.
     */
    long uploadMillis(int bytes) {
        return Math.min((bytes >> 10) * UPLOAD_MILLIS_PER_KIB, sessionMillis / 4);
    }

    /** No connection outlasts this silence. The servers' leases rely on it. */
    long silenceMillisMax() {
        return sessionMillis * 2L / 3;
    }

    long pingMillis() {
        return Math.min(baseSilenceMillis() / 2, sessionMillis / 8);
    }

    long connectMillis() {
        return Math.min(silenceMillis(), connectMillisMax());
    }

    long connectMillisMax() {
        return Math.max(CONNECT_MILLIS_MIN, sessionMillis / servers.count());
    }

    /** After this time without a server, the client gives its session up. */
    long expiryMillis() {
        return sessionMillis * 4L / 3;
    }
}
