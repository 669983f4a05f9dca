package zabra.peer.network;

import java.util.concurrent.TimeUnit;

/**
 * Limits how fast messages may gather for a ZooKeeper that joins. ZooKeeper reads nothing while it
 * writes its snapshot. Under many writes its link would overflow in each attempt.
 *
 * <p>Once the queue is a quarter full, writes become so slow that it is at most three quarters full
 * after the time of this attempt. After that time no write waits.
 *
 * <p>A ZooKeeper that hangs looks the same as one that writes its snapshot, and initLimit may be
 * hours. So the first attempt gets only seconds. A ZooKeeper that returns after its link has
 * overflowed does not hang, and gets twice the time.
 *
 * <p>Loop only, unless a method says otherwise.
 */
final class JoinBacklog {
    private static final int FIRST_MILLIS = 15_000;

    /** An attempt gets at most four minutes. */
    private static final int DOUBLINGS_MAX = 4;

    private final LinkOptions options;

    /** A quarter of the queue. */
    private final long quarterBytes;

    private boolean upToDate;
    private volatile long slowMillis;
    private volatile boolean joining;
    private volatile boolean large;
    private volatile long largeSinceNanos;

    JoinBacklog(LinkOptions options) {
        this.options = options;
        quarterBytes = options.syncQueuedBytesMax() / 4;
    }

    /**
     * A member that runs ZooKeeper has introduced itself.
     *
     * @param overflows how many links of that member have overflowed since its last complete join
     */
    void begin(int overflows) {
        slowMillis =
                Math.min(options.joinMillis(), FIRST_MILLIS << Math.min(overflows, DOUBLINGS_MAX));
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
        } else if (!large && queuedBytes > quarterBytes) {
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
        double timeShare =
                (double) (nowNanos - largeSinceNanos) / TimeUnit.MILLISECONDS.toNanos(slowMillis);
        return timeShare < 1 && queuedBytes > quarterBytes + timeShare * 2 * quarterBytes;
    }
}
