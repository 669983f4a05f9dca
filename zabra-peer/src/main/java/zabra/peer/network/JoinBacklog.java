package zabra.peer.network;

import java.util.concurrent.TimeUnit;

/**
 * Limits how fast messages may gather for a ZooKeeper that joins. ZooKeeper reads nothing while it
 * writes its snapshot. Under many writes its link would overflow in each attempt.
 *
 * <p>Once the queue is a quarter full, writes become so slow that it is at most three quarters full
 * after {@link LinkOptions#joinMillis}. After that time no write waits.
 *
 * <p>Loop only, unless a method says otherwise.
 */
final class JoinBacklog {
    private final LinkOptions options;
    private final long freeBytes;
    private boolean upToDate;
    private volatile boolean joining;
    private volatile boolean large;
    private volatile long largeSinceNanos;

    JoinBacklog(LinkOptions options) {
        this.options = options;
        freeBytes = options.syncQueuedBytesMax() / 4;
    }

    /** A member that runs ZooKeeper has introduced itself. */
    void begin() {
        joining = true;
    }

    /** UPTODATE is queued. The join ends when ZooKeeper has read most of the backlog. */
    void upToDate() {
        upToDate = true;
    }

    /** So many bytes wait now. */
    void update(long queuedBytes, long nowNanos) {
        if (upToDate && queuedBytes <= options.queuedBytesMax() / 4) {
            joining = false;
        } else if (!large && queuedBytes > freeBytes) {
            largeSinceNanos = nowNanos;
            large = true;
        }
    }

    /** Any thread. */
    boolean isJoining() {
        return joining;
    }

    /** Whether writes must wait, because the backlog has grown too fast. Any thread. */
    boolean isTooLarge(long queuedBytes, long nowNanos) {
        if (!large) {
            return false;
        }
        double used =
                (double) (nowNanos - largeSinceNanos)
                        / TimeUnit.MILLISECONDS.toNanos(options.joinMillis());
        return used < 1 && queuedBytes > freeBytes + used * 2 * freeBytes;
    }
}
