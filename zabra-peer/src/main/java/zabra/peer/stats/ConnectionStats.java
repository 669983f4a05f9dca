package zabra.peer.stats;

import zabra.protocol.OpCode;

/**
 * The counters of a connection, for operators. The lane's thread writes them, and any thread reads
 * them. The numbers may belong to slightly different moments, which is enough for the four-letter
 * words.
 */
public final class ConnectionStats {
    private final long establishedMillis;
    private final boolean secure;
    private volatile boolean resetWanted;
    private long received;
    private long sent;
    private OpCode lastOperation;
    private long lastCxid = -1;
    private long lastZxid = -1;
    private long lastResponseMillis;
    private long lastLatency;
    private long minLatency = Long.MAX_VALUE;
    private long maxLatency;
    private long totalLatency;

    public ConnectionStats(long establishedMillis, boolean secure) {
        this.establishedMillis = establishedMillis;
        this.secure = secure;
    }

    /** Whether it uses TLS. */
    public boolean isSecure() {
        return secure;
    }

    public void onReceived() {
        if (resetWanted) {
            reset();
        }
        received++;
    }

    public void onRequest(OpCode op, int xid) {
        // Storing a reference costs more than comparing it.
        if (lastOperation != op) {
            lastOperation = op;
        }
        if (xid > 0) {
            lastCxid = xid;
        }
    }

    public void onSent(long zxid, long latencyMillis, long nowMillis) {
        sent++;
        lastZxid = zxid;
        lastResponseMillis = nowMillis;
        lastLatency = latencyMillis;
        totalLatency += latencyMillis;
        minLatency = Math.min(minLatency, latencyMillis);
        maxLatency = Math.max(maxLatency, latencyMillis);
    }

    private void reset() {
        resetWanted = false;
        received = 0;
        sent = 0;
        lastOperation = null;
        lastCxid = -1;
        lastZxid = -1;
        lastResponseMillis = 0;
        lastLatency = 0;
        minLatency = Long.MAX_VALUE;
        maxLatency = 0;
        totalLatency = 0;
    }

    /** Resets the counters at the next request. Any thread. */
    public void requestReset() {
        resetWanted = true;
    }

    public long establishedMillis() {
        return establishedMillis;
    }

    public long received() {
        return resetWanted ? 0 : received;
    }

    public long sent() {
        return resetWanted ? 0 : sent;
    }

    /** Null before the first request. */
    public OpCode lastOperation() {
        return resetWanted ? null : lastOperation;
    }

    public long lastCxid() {
        return resetWanted ? -1 : lastCxid;
    }

    public long lastZxid() {
        return resetWanted ? -1 : lastZxid;
    }

    /** Monotonic milliseconds; 0 for none. */
    public long lastResponseMillis() {
        return resetWanted ? 0 : lastResponseMillis;
    }

    public long lastLatency() {
        return resetWanted ? 0 : lastLatency;
    }

    public long minLatency() {
        long least = minLatency;
        return resetWanted || least == Long.MAX_VALUE ? 0 : least;
    }

    public long averageLatency() {
        long replies = sent();
        return replies == 0 ? 0 : totalLatency / replies;
    }

    public long maxLatency() {
        return resetWanted ? 0 : maxLatency;
    }
}
